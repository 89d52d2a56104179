// ZRANGE and its relatives: ZRANGEBYSCORE, ZRANGEBYLEX, the same backwards, ZRANGESTORE, and
// ZREMRANGEBYRANK, ZREMRANGEBYSCORE, ZREMRANGEBYLEX.
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/sorted_sets/member_range.h"
#include "core/model/sorted_sets/sorted_set.h"

namespace paxosstore::model {
namespace {

using By = MemberRange::By;

struct RangeOptions {
  std::optional<By> by;         // if nullopt, BYSCORE or BYLEX may set it
  std::optional<bool> reverse;  // if nullopt, REV may set it
  bool may_tell_scores = true;
  bool scores = false;
  int64_t offset = 0, count = -1;
};

// Returns an error reply, or nullopt on success.
std::optional<Reply> ParseRangeOptions(std::span<const std::string> args, RangeOptions& options) {
  std::optional<By> by = options.by;
  std::optional<bool> reverse = options.reverse;
  for (size_t i = 0; i < args.size(); ++i) {
    if (options.may_tell_scores && EqualsIgnoreCase(args[i], "withscores")) {
      options.scores = true;
    } else if (EqualsIgnoreCase(args[i], "limit") && i + 2 < args.size()) {
      const auto offset = ParseInt64(ArgAt(args, i + 1)), count = ParseInt64(ArgAt(args, i + 2));
      if (!offset.has_value() || !count.has_value()) return NotAnIntegerError();
      options.offset = *offset;
      options.count = *count;
      i += 2;
    } else if (!reverse.has_value() && EqualsIgnoreCase(args[i], "rev")) {
      reverse = true;
    } else if (!by.has_value() && EqualsIgnoreCase(args[i], "bylex")) {
      by = By::kName;
    } else if (!by.has_value() && EqualsIgnoreCase(args[i], "byscore")) {
      by = By::kScore;
    } else {
      return SyntaxError();
    }
  }
  options.by = by.value_or(By::kRank);
  options.reverse = reverse.value_or(false);
  if (options.count != -1 && options.by == By::kRank) {
    return Reply::Error(
        "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
  }
  if (options.scores && options.by == By::kName) {
    return Reply::Error("ERR syntax error, WITHSCORES not supported in combination with BYLEX");
  }
  return std::nullopt;
}

// The members that the arguments (key, from, to, options) select, or an error.
struct FoundPart {
  std::optional<Reply> error;
  SortedSet::Part part{};
};
FoundPart FindRange(std::span<const std::string> args, const SortedSet& set,
                    RangeOptions& options) {
  std::optional<Reply> error = ParseRangeOptions(args.subspan(3), options);
  if (error.has_value()) return {std::move(error)};
  const bool swapped = *options.reverse && options.by != By::kRank;
  const MemberRange range(*options.by, args[swapped ? 2 : 1], args[swapped ? 1 : 2], error);
  if (error.has_value()) return {std::move(error)};
  if (set.wrong_type()) return {WrongTypeError()};
  const SortedSet::Part part = range.In(set, *options.reverse);
  if (options.by == By::kRank) return {std::nullopt, part};
  return {std::nullopt, Limited(part, *options.reverse, options.offset, options.count)};
}

Reply TellRange(const Command& command, Keyspace& keys, RangeOptions options) {
  const SortedSet set(keys, command.args[0]);
  FoundPart range = FindRange(command.args, set, options);
  if (range.error.has_value()) return *std::move(range.error);
  std::vector<Reply> items;
  items.reserve(range.part.count * (options.scores ? 2 : 1));
  set.Scan(range.part, *options.reverse, [&](std::string_view member, Score score) {
    items.push_back(Reply::Bulk(std::string(member)));
    if (options.scores) items.push_back(Reply::Double(ToString(score)));
    return true;
  });
  return options.scores ? Reply::Pairs(std::move(items)) : Reply::Array(std::move(items));
}

Reply TellRangeBy(const Command& command, Keyspace& keys, By by, bool reverse) {
  return TellRange(command, keys, {.by = by, .reverse = reverse});
}

Reply EvaluateZrange(const Command& command, Keyspace& keys) {
  return TellRange(command, keys, {});
}

Reply EvaluateZrangestore(const Command& command, Keyspace& keys) {
  RangeOptions options;
  options.may_tell_scores = false;
  const std::span<const std::string> args = std::span(command.args).subspan(1);
  const SortedSet source(keys, args[0]);
  FoundPart range = FindRange(args, source, options);
  if (range.error.has_value()) return *std::move(range.error);
  std::vector<std::pair<std::string, Score>> found;
  source.Scan(range.part, *options.reverse, [&](std::string_view member, Score score) {
    found.emplace_back(member, score);
    return true;
  });
  keys.Erase(command.args[0]);
  SortedSet target(keys, command.args[0]);
  for (const auto& [member, score] : found) target.Put(member, score);
  return Reply::Integer(std::ssize(found));
}

Reply RemoveIn(const Command& command, Keyspace& keys, By by) {
  std::optional<Reply> error;
  const MemberRange range(by, command.args[1], command.args[2], error);
  if (error.has_value()) return *std::move(error);
  SortedSet set(keys, command.args[0]);
  if (set.wrong_type()) return WrongTypeError();
  const SortedSet::Part part = range.In(set);
  if (part.count == set.size()) {
    keys.Erase(command.args[0]);
  } else {
    set.RemovePart(part, /*reverse=*/false, [](std::string_view, Score) { return true; });
  }
  return Reply::Integer(static_cast<int64_t>(part.count));
}

}  // namespace

std::span<const CommandSpec> SortedSetRanges() {
  static constexpr CommandSpec kRows[] = {
      {"zrange", -4, kRead, 1, 1, 1, CommandGroup::kSortedSet, "1.2.0",
       "Returns the members from one rank, score or name to another", EvaluateZrange, 0,
       kScoreDigitsDiffer},
      {"zrangebylex", -4, kRead, 1, 1, 1, CommandGroup::kSortedSet, "2.8.9",
       "Returns the members from one name to another",
       EvaluateWith<TellRangeBy, By::kName, /*reverse=*/false>},
      {"zrangebyscore", -4, kRead, 1, 1, 1, CommandGroup::kSortedSet, "1.0.5",
       "Returns the members with scores from one to another",
       EvaluateWith<TellRangeBy, By::kScore, /*reverse=*/false>},
      {"zrangestore", -5, kGrow, 1, 2, 1, CommandGroup::kSortedSet, "6.2.0",
       "Stores the result of ZRANGE", EvaluateZrangestore},
      {"zremrangebylex", 4, kWrite, 1, 1, 1, CommandGroup::kSortedSet, "2.8.9",
       "Removes the members from one name to another", EvaluateWith<RemoveIn, By::kName>},
      {"zremrangebyrank", 4, kWrite, 1, 1, 1, CommandGroup::kSortedSet, "2.0.0",
       "Removes the members from one rank to another", EvaluateWith<RemoveIn, By::kRank>},
      {"zremrangebyscore", 4, kWrite, 1, 1, 1, CommandGroup::kSortedSet, "1.2.0",
       "Removes the members with scores from one to another", EvaluateWith<RemoveIn, By::kScore>},
      {"zrevrange", -4, kRead, 1, 1, 1, CommandGroup::kSortedSet, "1.2.0",
       "Returns the members from one rank to another, the highest score first",
       EvaluateWith<TellRangeBy, By::kRank, /*reverse=*/true>},
      {"zrevrangebylex", -4, kRead, 1, 1, 1, CommandGroup::kSortedSet, "2.8.9",
       "Returns the members from one name back to another",
       EvaluateWith<TellRangeBy, By::kName, /*reverse=*/true>},
      {"zrevrangebyscore", -4, kRead, 1, 1, 1, CommandGroup::kSortedSet, "2.2.0",
       "Returns the members with scores from one back to another",
       EvaluateWith<TellRangeBy, By::kScore, /*reverse=*/true>},
  };
  return kRows;
}

}  // namespace paxosstore::model
