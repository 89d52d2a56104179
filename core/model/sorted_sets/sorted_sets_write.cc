// ZADD, ZINCRBY, ZREM, ZPOPMIN, ZPOPMAX, ZMPOP, and the blocking BZPOPMIN, BZPOPMAX, BZMPOP. All
// keep the key's expiry.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/options.h"
#include "core/model/sorted_sets/sorted_set.h"

namespace paxosstore::model {
namespace {

struct AddOptions {
  bool nx = false, xx = false, gt = false, lt = false;  // when a score may be written
  bool changed = false;                                 // CH: the reply also counts changed members
  bool increment = false;
};

// Parses the options in args[1...]. Returns the index of the first score.
size_t ParseOptions(const std::vector<std::string>& args, AddOptions& options) {
  size_t i = 1;
  for (; i < args.size(); ++i) {
    if (EqualsIgnoreCase(args[i], "nx")) {
      options.nx = true;
    } else if (EqualsIgnoreCase(args[i], "xx")) {
      options.xx = true;
    } else if (EqualsIgnoreCase(args[i], "gt")) {
      options.gt = true;
    } else if (EqualsIgnoreCase(args[i], "lt")) {
      options.lt = true;
    } else if (EqualsIgnoreCase(args[i], "ch")) {
      options.changed = true;
    } else if (EqualsIgnoreCase(args[i], "incr")) {
      options.increment = true;
    } else {
      break;
    }
  }
  return i;
}

std::optional<Reply> Check(const AddOptions& options, size_t words) {
  if (words == 0 || words % 2 != 0) return SyntaxError();
  if (options.nx && options.xx) {
    return Reply::Error("ERR XX and NX options at the same time are not compatible");
  }
  if (options.nx + options.gt + options.lt > 1) {
    return Reply::Error("ERR GT, LT, and/or NX options at the same time are not compatible");
  }
  if (options.increment && words > 2) {
    return Reply::Error("ERR INCR option supports a single increment-element pair");
  }
  return std::nullopt;
}

bool MayWrite(const AddOptions& options, std::optional<Score> before, Score after) {
  if (!before.has_value()) return !options.xx;
  return !options.nx && (!options.gt || after > *before) && (!options.lt || after < *before);
}

Reply Add(const Command& command, Keyspace& keys, const AddOptions& options, size_t first) {
  const auto& args = command.args;
  std::vector<Score> scores;
  for (size_t i = first; i < args.size(); i += 2) {
    const std::optional<Score> score = ParseScore(args[i]);
    if (!score.has_value()) return NotAFloatError();
    scores.push_back(*score);
  }
  SortedSet set(keys, args[0]);
  if (set.wrong_type()) return WrongTypeError();
  int64_t added = 0, changed = 0;
  for (size_t i = 0; i < scores.size(); ++i) {
    const std::string& member = args[first + 2 * i + 1];
    const std::optional<Score> before = set.ScoreOf(member);
    std::optional<Score> score = scores[i];
    // With NX an existing member is not updated, so skip the sum, which might be NaN.
    if (options.increment && before.has_value() && !options.nx) score = Sum(*before, *score);
    if (!score.has_value()) return Reply::Error("ERR resulting score is not a number (NaN)");
    const bool writes = MayWrite(options, before, *score);
    if (writes && before != score) {
      set.Put(member, *score);
      ++(before.has_value() ? changed : added);
    }
    if (options.increment) return writes ? Reply::Double(ToString(*score)) : Reply::Null();
  }
  return Reply::Integer(options.changed ? added + changed : added);
}

Reply EvaluateZadd(const Command& command, Keyspace& keys) {
  AddOptions options;
  const size_t first = ParseOptions(command.args, options);
  if (std::optional<Reply> error = Check(options, command.args.size() - first))
    return *std::move(error);
  return Add(command, keys, options, first);
}

Reply EvaluateZincrby(const Command& command, Keyspace& keys) {
  return Add(command, keys, {.increment = true}, 1);
}

Reply EvaluateZrem(const Command& command, Keyspace& keys) {
  SortedSet set(keys, command.args[0]);
  if (set.wrong_type()) return WrongTypeError();
  return Reply::Integer(static_cast<int64_t>(set.RemoveAll(std::span(command.args).subspan(1))));
}

// Pops up to `count` members and returns: member, score, member, score ...
std::vector<Reply> PopFrom(SortedSet& set, uint64_t count, bool highest) {
  const uint64_t popped = std::min(count, set.size());
  std::vector<Reply> pairs;
  set.RemovePart({highest ? set.size() - popped : 0, popped}, highest,
                 [&](std::string_view member, Score score) {
                   pairs.push_back(Reply::Bulk(std::string(member)));
                   pairs.push_back(Reply::Double(ToString(score)));
                   return true;
                 });
  return pairs;
}

Reply PopMembers(const Command& command, Keyspace& keys, bool highest) {
  if (command.args.size() > 2) return SyntaxError();
  const bool several = command.args.size() == 2;
  const std::optional<int64_t> count = several ? ParseInt64(command.args[1]) : 1;
  if (count.value_or(-1) < 0) return NotPositiveError();
  SortedSet set(keys, command.args[0]);
  if (set.wrong_type()) return WrongTypeError();
  std::vector<Reply> pairs = PopFrom(set, static_cast<uint64_t>(*count), highest);
  return several ? Reply::Pairs(std::move(pairs)) : Reply::Array(std::move(pairs));
}

// Pops from the first non-empty sorted set. `args` is: numkeys key [key ...] END [COUNT count]
Reply PopFromAny(std::span<const std::string> args, Keyspace& keys, bool has_blocked = false) {
  PopFromFirst pop;
  if (std::optional<Reply> error = ParsePopFromFirst(args, "min", "max", pop))
    return *std::move(error);
  for (const std::string& key : pop.keys) {
    SortedSet set(keys, key);
    if (set.wrong_type() && has_blocked) continue;
    if (set.wrong_type()) return WrongTypeError();
    if (set.size() == 0) continue;
    std::vector<Reply> pairs = PopFrom(set, pop.count, pop.second_end), items;
    for (size_t i = 0; i < pairs.size(); i += 2) {
      items.push_back(Reply::Array({std::move(pairs[i]), std::move(pairs[i + 1])}));
    }
    return Reply::Array({Reply::Bulk(key), Reply::Array(std::move(items))});
  }
  return Reply::NullArray();
}

Reply EvaluateZmpop(const Command& command, Keyspace& keys) {
  return PopFromAny(command.args, keys);
}

// The evaluators of blocking commands never block; they only take what is available now.

// Pops one member from the first non-empty sorted set. The arguments are: key [key ...] timeout
Reply PopScored(const Command& command, Keyspace& keys, bool highest) {
  const std::span<const std::string> args = command.args;
  if (std::optional<Reply> error = CheckTimeout(args.back())) return *std::move(error);
  for (const std::string& key : args.first(args.size() - 1)) {
    SortedSet set(keys, key);
    if (set.wrong_type() && command.has_blocked) continue;
    if (set.wrong_type()) return WrongTypeError();
    if (set.size() == 0) continue;
    std::vector<Reply> items = PopFrom(set, 1, highest);
    items.insert(items.begin(), Reply::Bulk(key));
    return Reply::Array(std::move(items));
  }
  return Reply::NullArray();
}

Reply EvaluateBzmpop(const Command& command, Keyspace& keys) {
  if (std::optional<Reply> error = CheckTimeout(command.args[0])) return *std::move(error);
  return PopFromAny(std::span(command.args).subspan(1), keys, command.has_blocked);
}

}  // namespace

std::span<const CommandSpec> SortedSetWrites() {
  static constexpr CommandSpec kRows[] = {
      {"bzmpop", -5, kWrite | kFlagWaits, 0, 0, 0, CommandGroup::kSortedSet, "7.0.0",
       "ZMPOP that waits for members", EvaluateBzmpop, 2, kTypeChangeIgnored},
      {"bzpopmax", -3, kWriteFast | kFlagWaits, 1, -2, 1, CommandGroup::kSortedSet, "5.0.0",
       "Removes the member with the highest score of the first set that has any; waits for one",
       EvaluateWith<PopScored, /*highest=*/true>, 0, kTypeChangeIgnored},
      {"bzpopmin", -3, kWriteFast | kFlagWaits, 1, -2, 1, CommandGroup::kSortedSet, "5.0.0",
       "Removes the member with the lowest score of the first set that has any; waits for one",
       EvaluateWith<PopScored, /*highest=*/false>, 0, kTypeChangeIgnored},
      {"zadd", -4, kGrowFast, 1, 1, 1, CommandGroup::kSortedSet, "1.2.0",
       "Adds members with their scores, or changes scores", EvaluateZadd},
      {"zincrby", 4, kGrowFast, 1, 1, 1, CommandGroup::kSortedSet, "1.2.0",
       "Adds a number to the score of a member", EvaluateZincrby, 0, kScoreDigitsDiffer},
      {"zmpop", -4, kWrite, 0, 0, 0, CommandGroup::kSortedSet, "7.0.0",
       "Removes members with the lowest or highest scores of the first set that has any",
       EvaluateZmpop, 1},
      {"zpopmax", -2, kWriteFast, 1, 1, 1, CommandGroup::kSortedSet, "5.0.0",
       "Removes and returns the members with the highest scores",
       EvaluateWith<PopMembers, /*highest=*/true>},
      {"zpopmin", -2, kWriteFast, 1, 1, 1, CommandGroup::kSortedSet, "5.0.0",
       "Removes and returns the members with the lowest scores",
       EvaluateWith<PopMembers, /*highest=*/false>},
      {"zrem", -3, kWriteFast, 1, 1, 1, CommandGroup::kSortedSet, "1.2.0", "Removes members",
       EvaluateZrem},
  };
  return kRows;
}

}  // namespace paxosstore::model
