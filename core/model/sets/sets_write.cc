// SADD, SREM, SPOP, SMOVE. All keep the key's expiry.
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/scattered.h"
#include "core/model/seed.h"

namespace paxosstore::model {
namespace {

Reply EvaluateSadd(const Command& command, Keyspace& keys) {
  Scattered set(keys, command.args[0], KeyType::kSet);
  if (set.wrong_type()) return WrongTypeError();
  int64_t added = 0;
  for (size_t i = 1; i < command.args.size(); ++i) added += set.Add(command.args[i]) ? 1 : 0;
  return Reply::Integer(added);
}

Reply EvaluateSrem(const Command& command, Keyspace& keys) {
  Scattered set(keys, command.args[0], KeyType::kSet);
  if (set.wrong_type()) return WrongTypeError();
  int64_t removed = 0;
  for (size_t i = 1; i < command.args.size(); ++i) removed += set.Delete(command.args[i]) ? 1 : 0;
  return Reply::Integer(removed);
}

Reply EvaluateSpop(const Command& command, Keyspace& keys) {
  const auto [args, seed] = SplitSeed(command);
  if (args.size() > 2) return SyntaxError();
  const bool several = args.size() == 2;
  const std::optional<int64_t> count = several ? ParseInt64(args[1]) : 1;
  if (count.value_or(-1) < 0) return NotPositiveError();
  Scattered set(keys, command.args[0], KeyType::kSet);
  if (set.wrong_type()) return WrongTypeError();
  if (set.size() == 0) return several ? Reply::Set({}) : Reply::Null();
  std::vector<std::string> picked = set.Pick(static_cast<uint64_t>(*count), seed);
  const std::vector<std::string> gone = MUTATE(
      kOthersTakenThanTold, picked, set.Pick(static_cast<uint64_t>(*count), args.size() + seed));
  DECISION(CurrentObject(), "pops the members {} of set {}", gone, command.args[0]);
  set.RemoveAll(gone);
  return several ? Reply::Set(Bulks(std::move(picked))) : FirstBulk(std::move(picked));
}

Reply EvaluateSmove(const Command& command, Keyspace& keys) {
  const std::string& source = command.args[0];
  const std::string& target = command.args[1];
  const std::string& member = command.args[2];
  if (keys.Find(source) == nullptr) return Reply::Integer(0);
  if (HoldsOther(keys.Find(source), KeyType::kSet) || HoldsOther(keys.Find(target), KeyType::kSet))
    return WrongTypeError();
  if (!Scattered(keys, source, KeyType::kSet).Has(member)) return Reply::Integer(0);
  if (source == target) return Reply::Integer(1);
  const bool known = Scattered(keys, target, KeyType::kSet).Has(member);
  DECISION(CurrentObject(), "moves member {} from set {} to {} (is there already: {})", member,
           source, target, known);
  if (known && PLANTED_BUG(kMovedMemberStays)) return Reply::Integer(1);
  // Each set is looked up again, because key entries move in memory when one is added or removed.
  Scattered(keys, source, KeyType::kSet).Delete(member);
  Scattered(keys, target, KeyType::kSet).Add(member);
  return Reply::Integer(1);
}

}  // namespace

std::span<const CommandSpec> SetWrites() {
  static constexpr CommandSpec kRows[] = {
      {"sadd", -3, kGrowFast, 1, 1, 1, CommandGroup::kSet, "1.0.0", "Adds members; creates the key",
       EvaluateSadd},
      {"smove", 4, kGrowFast, 1, 2, 1, CommandGroup::kSet, "1.0.0",
       "Moves a member from one set to another", EvaluateSmove},
      {"spop", -2, kWriteFast | kFlagRandom, 1, 1, 1, CommandGroup::kSet, "1.0.0",
       "Removes and returns random members", EvaluateSpop, 0,
       "A final SEED n makes the choice repeatable"},
      {"srem", -3, kWriteFast, 1, 1, 1, CommandGroup::kSet, "1.0.0", "Removes members",
       EvaluateSrem},
  };
  return kRows;
}

}  // namespace paxosstore::model
