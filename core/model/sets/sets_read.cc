// SCARD, SISMEMBER, SMISMEMBER, SMEMBERS, SRANDMEMBER, SSCAN.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/commands/families.h"
#include "core/model/cursor.h"
#include "core/model/errors.h"
#include "core/model/limits.h"
#include "core/model/number.h"
#include "core/model/scattered.h"
#include "core/model/seed.h"

namespace paxosstore::model {
namespace {

Reply EvaluateScard(const Command& command, Keyspace& keys) {
  const Scattered set(keys, command.args[0], KeyType::kSet);
  if (set.wrong_type()) return WrongTypeError();
  return Reply::Integer(static_cast<int64_t>(set.size()));
}

Reply EvaluateSismember(const Command& command, Keyspace& keys) {
  const Scattered set(keys, command.args[0], KeyType::kSet);
  if (set.wrong_type()) return WrongTypeError();
  return Reply::Integer(set.Has(command.args[1]) ? 1 : 0);
}

Reply EvaluateSmismember(const Command& command, Keyspace& keys) {
  const Scattered set(keys, command.args[0], KeyType::kSet);
  if (set.wrong_type()) return WrongTypeError();
  std::vector<Reply> items;
  for (size_t i = 1; i < command.args.size(); ++i) {
    items.push_back(Reply::Integer(set.Has(command.args[i]) ? 1 : 0));
  }
  return Reply::Array(std::move(items));
}

Reply EvaluateSmembers(const Command& command, Keyspace& keys) {
  const Scattered set(keys, command.args[0], KeyType::kSet);
  if (set.wrong_type()) return WrongTypeError();
  std::vector<Reply> items;
  items.reserve(set.size());
  set.ScanAll([&](std::string_view member, std::string_view) {
    items.push_back(Reply::Bulk(std::string(member)));
    return true;
  });
  return Reply::Set(std::move(items));
}

Reply EvaluateSrandmember(const Command& command, Keyspace& keys) {
  const auto [args, seed] = SplitSeed(command);
  if (args.size() > 2) return SyntaxError();
  const bool several = args.size() == 2;
  const std::optional<int64_t> count = several ? ParseInt64(args[1]) : 1;
  if (!count.has_value()) return NotAnIntegerError();
  if (*count < -kRepeatsMax) return OutOfRangeError();
  const Scattered set(keys, command.args[0], KeyType::kSet);
  if (set.wrong_type()) return WrongTypeError();
  if (set.size() == 0) return several ? Reply::Array({}) : Reply::Null();
  ReplyBudget budget;
  std::vector<std::string> picked =
      *count < 0 ? set.PickWithRepeats(static_cast<uint64_t>(-*count), seed, budget)
                 : set.Pick(static_cast<uint64_t>(*count), seed);
  if (budget.exceeded()) return ReplyBudget::Error();
  return several ? Reply::Array(Bulks(std::move(picked))) : FirstBulk(std::move(picked));
}

Reply EvaluateSscan(const Command& command, Keyspace& keys) {
  const std::optional<uint64_t> cursor = ParseCursor(command.args[1]);
  if (!cursor.has_value() || !Scattered::IsCursor(*cursor)) return CursorError();
  const Scattered set(keys, command.args[0], KeyType::kSet);
  if (set.wrong_type()) return WrongTypeError();
  if (set.size() == 0) return CursorReply(0, {});
  std::optional<Reply> error;
  const CursorOptions options = ParseCursorOptions(command.args, 2, error);
  if (error.has_value()) return *std::move(error);
  std::vector<Reply> items;
  const uint64_t next =
      set.ScanFrom(*cursor, options.count, [&](std::string_view member, std::string_view) {
        if (options.Wants(member)) items.push_back(Reply::Bulk(std::string(member)));
        return true;
      });
  return CursorReply(next, std::move(items));
}

}  // namespace

std::span<const CommandSpec> SetReads() {
  static constexpr CommandSpec kRows[] = {
      {"scard", 2, kReadFast, 1, 1, 1, CommandGroup::kSet, "1.0.0", "Counts the members",
       EvaluateScard},
      {"sismember", 3, kReadFast, 1, 1, 1, CommandGroup::kSet, "1.0.0",
       "Returns whether a member exists", EvaluateSismember},
      {"smembers", 2, kRead, 1, 1, 1, CommandGroup::kSet, "1.0.0", "Returns all members",
       EvaluateSmembers},
      {"smismember", -3, kReadFast, 1, 1, 1, CommandGroup::kSet, "6.2.0",
       "Returns for several members whether they exist", EvaluateSmismember},
      {"srandmember", -2, kRead | kFlagRandom, 1, 1, 1, CommandGroup::kSet, "1.0.0",
       "Returns members at random", EvaluateSrandmember, 0,
       "A final SEED n makes the choice repeatable; at most 1,000,000 repeats"},
      {"sscan", -3, kRead, 1, 1, 1, CommandGroup::kSet, "2.8.0",
       "Returns some members, and the next cursor", EvaluateSscan, 0,
       "COUNT applies to small sets too"},
  };
  return kRows;
}

}  // namespace paxosstore::model
