// SINTER, SUNION, SDIFF, and their relatives that count or store the result.
#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/btree_set.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/scattered.h"

namespace paxosstore::model {
namespace {

using Sources = std::span<const std::string>;
using Members = std::vector<std::string>;

bool AnyOther(Keyspace& keys, Sources sources) {
  return std::any_of(sources.begin(), sources.end(), [&](const std::string& key) {
    return HoldsOther(keys.Find(key), KeyType::kSet);
  });
}

// Opens the source sets. REQUIRES: AnyOther has looked up all sources, so no expired key is removed
// while the sets are in use.
std::vector<Scattered> Open(Keyspace& keys, Sources sources) {
  std::vector<Scattered> sets;
  sets.reserve(sources.size());
  for (const std::string& key : sources) sets.emplace_back(keys, key, KeyType::kSet);
  return sets;
}

// Returns up to `most` common members. The cost is proportional to the size of the smallest set.
Members Intersect(Keyspace& keys, Sources sources, uint64_t most) {
  const std::vector<Scattered> sets = Open(keys, sources);
  const auto smallest = std::ranges::min_element(sets, {}, &Scattered::size);
  Members common;
  smallest->ScanAll([&](std::string_view member, std::string_view) {
    const bool in_all = std::ranges::all_of(
        sets, [&](const Scattered& set) { return &set == &*smallest || set.Has(member); });
    if (in_all) common.emplace_back(member);
    return common.size() < most;
  });
  return common;
}

Members InterAll(Keyspace& keys, Sources sources) {
  return Intersect(keys, sources, std::numeric_limits<uint64_t>::max());
}

// Returns the members of all sources in ascending order.
Members Union(Keyspace& keys, Sources sources) {
  absl::btree_set<std::string> all;
  for (const Scattered& set : Open(keys, sources)) {
    set.ScanAll([&](std::string_view member, std::string_view) {
      all.emplace(member);
      return true;
    });
  }
  return {all.begin(), all.end()};
}

// Reads the sets that are smaller than the first one, and looks members up in the others. So the
// cost is at most proportional to the total size of all sets.
Members Difference(Keyspace& keys, Sources sources) {
  const std::vector<Scattered> sets = Open(keys, sources);
  std::vector<std::string> smaller;
  std::vector<const Scattered*> larger;
  for (size_t i = 1; i < sets.size(); ++i) {
    if (sets[i].size() < sets[0].size()) {
      smaller.push_back(sources[i]);
    } else {
      larger.push_back(&sets[i]);
    }
  }
  const Members excluded = Union(keys, smaller);
  Members left;
  sets[0].ScanAll([&](std::string_view member, std::string_view) {
    const bool elsewhere =
        std::binary_search(excluded.begin(), excluded.end(), member) ||
        std::ranges::any_of(larger, [&](const Scattered* set) { return set->Has(member); });
    if (!elsewhere) left.emplace_back(member);
    return true;
  });
  return left;
}

using Operation = Members (*)(Keyspace& keys, Sources sources);

Reply TellSet(const Command& command, Keyspace& keys, Operation operation) {
  if (AnyOther(keys, command.args)) return WrongTypeError();
  return Reply::Set(Bulks(operation(keys, command.args)));
}

// Stores the result at the first key, replacing its previous value and expiry.
Reply StoreSet(const Command& command, Keyspace& keys, Operation operation) {
  const Sources sources = Sources(command.args).subspan(1);
  if (AnyOther(keys, sources)) return WrongTypeError();
  if (PLANTED_BUG(kTargetClearedFirst)) keys.Erase(command.args[0]);
  const Members result = operation(keys, sources);
  DECISION(CurrentObject(), "stores the members {}, computed from the sets {}, in {}", result,
           sources, command.args[0]);
  keys.Erase(command.args[0]);
  Scattered target(keys, command.args[0], KeyType::kSet);
  for (const std::string& member : result) target.Add(member);
  return Reply::Integer(std::ssize(result));
}

Reply EvaluateSintercard(const Command& command, Keyspace& keys) {
  const std::optional<int64_t> count = ParseInt64(command.args[0]);
  if (count.value_or(0) < 1) return KeyCountError();
  if (*count >= std::ssize(command.args))
    return Reply::Error("ERR Number of keys can't be greater than number of args");
  const Sources sources = Sources(command.args).subspan(1, static_cast<size_t>(*count));
  std::optional<int64_t> limit = 0;
  for (size_t i = sources.size() + 1; i < command.args.size(); i += 2) {
    if (!EqualsIgnoreCase(command.args[i], "limit") || i + 1 == command.args.size())
      return SyntaxError();
    limit = ParseInt64(ArgAt(command.args, i + 1));
    if (limit.value_or(-1) < 0) return NegativeError("LIMIT");
  }
  if (AnyOther(keys, sources)) return WrongTypeError();
  const uint64_t most =
      *limit == 0 ? std::numeric_limits<uint64_t>::max() : static_cast<uint64_t>(*limit);
  return Reply::Integer(std::ssize(Intersect(keys, sources, most)));
}

}  // namespace

std::span<const CommandSpec> SetAlgebra() {
  static constexpr CommandSpec kRows[] = {
      {"sdiff", -2, kRead, 1, -1, 1, CommandGroup::kSet, "1.0.0",
       "Returns the members of the first set that no other has", EvaluateWith<TellSet, Difference>},
      {"sdiffstore", -3, kGrow, 1, -1, 1, CommandGroup::kSet, "1.0.0", "Stores the result of SDIFF",
       EvaluateWith<StoreSet, Difference>},
      {"sinter", -2, kRead, 1, -1, 1, CommandGroup::kSet, "1.0.0",
       "Returns the members that all sets have", EvaluateWith<TellSet, InterAll>},
      {"sintercard", -3, kRead, 0, 0, 0, CommandGroup::kSet, "7.0.0",
       "Counts the members that all sets have", EvaluateSintercard, 1},
      {"sinterstore", -3, kGrow, 1, -1, 1, CommandGroup::kSet, "1.0.0",
       "Stores the result of SINTER", EvaluateWith<StoreSet, InterAll>},
      {"sunion", -2, kRead, 1, -1, 1, CommandGroup::kSet, "1.0.0",
       "Returns the members that any of the sets has", EvaluateWith<TellSet, Union>},
      {"sunionstore", -3, kGrow, 1, -1, 1, CommandGroup::kSet, "1.0.0",
       "Stores the result of SUNION", EvaluateWith<StoreSet, Union>},
  };
  return kRows;
}

}  // namespace paxosstore::model
