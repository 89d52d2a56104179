// ZCARD, ZSCORE, ZMSCORE, ZRANK, ZREVRANK, ZCOUNT, ZLEXCOUNT, ZRANDMEMBER, ZSCAN.
#include <cstdint>
#include <limits>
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
#include "core/model/seed.h"
#include "core/model/sorted_sets/member_range.h"
#include "core/model/sorted_sets/sorted_set.h"

namespace paxosstore::model {
namespace {

Reply TextOrNull(std::optional<Score> score) {
  return score.has_value() ? Reply::Double(ToString(*score)) : Reply::Null();
}

Reply EvaluateZcard(const Command& command, Keyspace& keys) {
  const SortedSet set(keys, command.args[0]);
  if (set.wrong_type()) return WrongTypeError();
  return Reply::Integer(static_cast<int64_t>(set.size()));
}

Reply EvaluateZscore(const Command& command, Keyspace& keys) {
  const SortedSet set(keys, command.args[0]);
  if (set.wrong_type()) return WrongTypeError();
  return TextOrNull(set.ScoreOf(command.args[1]));
}

Reply EvaluateZmscore(const Command& command, Keyspace& keys) {
  const SortedSet set(keys, command.args[0]);
  if (set.wrong_type()) return WrongTypeError();
  std::vector<Reply> items;
  for (size_t i = 1; i < command.args.size(); ++i) {
    items.push_back(TextOrNull(set.ScoreOf(command.args[i])));
  }
  return Reply::Array(std::move(items));
}

Reply RankIn(const Command& command, Keyspace& keys, bool reverse) {
  const bool with_score = command.args.size() > 2;
  if (command.args.size() > 3 || (with_score && !EqualsIgnoreCase(command.args[2], "withscore"))) {
    return SyntaxError();
  }
  const SortedSet set(keys, command.args[0]);
  if (set.wrong_type()) return WrongTypeError();
  const std::optional<Score> score = set.ScoreOf(command.args[1]);
  if (!score.has_value()) return with_score ? Reply::NullArray() : Reply::Null();
  const uint64_t before = set.RankOf(*score, command.args[1]);
  Reply rank = Reply::Integer(static_cast<int64_t>(reverse ? set.size() - 1 - before : before));
  if (!with_score) return rank;
  return Reply::Array({std::move(rank), Reply::Double(ToString(*score))});
}

Reply CountMembers(const Command& command, Keyspace& keys, MemberRange::By by) {
  std::optional<Reply> error;
  const MemberRange range(by, command.args[1], command.args[2], error);
  if (error.has_value()) return *std::move(error);
  const SortedSet set(keys, command.args[0]);
  if (set.wrong_type()) return WrongTypeError();
  return Reply::Integer(static_cast<int64_t>(range.In(set).count));
}

Reply EvaluateZrandmember(const Command& command, Keyspace& keys) {
  const auto [args, seed] = SplitSeed(command);
  const bool scores = args.size() == 3 && EqualsIgnoreCase(args[2], "withscores");
  const std::optional<int64_t> count = args.size() > 1 ? ParseInt64(args[1]) : 1;
  if (!count.has_value()) return NotAnIntegerError();
  if (args.size() > 3 || (args.size() == 3 && !scores)) return SyntaxError();
  const bool too_many = scores && *count > std::numeric_limits<int64_t>::max() / 2;
  if (*count < -kRepeatsMax || too_many) return OutOfRangeError();
  const SortedSet set(keys, args[0]);
  if (set.wrong_type()) return WrongTypeError();
  if (set.size() == 0) return args.size() > 1 ? Reply::Array({}) : Reply::Null();
  const Scattered& members = set.members();
  ReplyBudget budget;
  std::vector<std::string> picked =
      *count < 0 ? members.PickWithRepeats(static_cast<uint64_t>(-*count), seed, budget)
                 : members.Pick(static_cast<uint64_t>(*count), seed);
  if (budget.exceeded()) return ReplyBudget::Error();
  if (args.size() == 1) return FirstBulk(std::move(picked));
  if (!scores) return Reply::Array(Bulks(std::move(picked)));
  std::vector<Reply> pairs;
  for (std::string& member : picked) {
    const std::string score = ToString(set.ScoreOf(member).value_or(Score()));
    pairs.push_back(Reply::Bulk(std::move(member)));
    pairs.push_back(Reply::Double(score));
  }
  return Reply::Pairs(std::move(pairs));
}

Reply EvaluateZscan(const Command& command, Keyspace& keys) {
  const std::optional<uint64_t> cursor = ParseCursor(command.args[1]);
  if (!cursor.has_value() || !Scattered::IsCursor(*cursor)) return CursorError();
  const SortedSet set(keys, command.args[0]);
  if (set.wrong_type()) return WrongTypeError();
  if (set.size() == 0) return CursorReply(0, {});
  std::optional<Reply> error;
  const CursorOptions options = ParseCursorOptions(command.args, 2, error);
  if (error.has_value()) return *std::move(error);
  std::vector<Reply> items;
  const uint64_t next = set.members().ScanFrom(
      *cursor, options.count, [&](std::string_view member, std::string_view score) {
        if (!options.Wants(member)) return true;
        items.push_back(Reply::Bulk(std::string(member)));
        items.push_back(Reply::Bulk(ToString(DecodeScore(score))));
        return true;
      });
  return CursorReply(next, std::move(items));
}

}  // namespace

std::span<const CommandSpec> SortedSetReads() {
  static constexpr CommandSpec kRows[] = {
      {"zcard", 2, kReadFast, 1, 1, 1, CommandGroup::kSortedSet, "1.2.0", "Counts the members",
       EvaluateZcard},
      {"zcount", 4, kReadFast, 1, 1, 1, CommandGroup::kSortedSet, "2.0.0",
       "Counts the members with scores from one to another",
       EvaluateWith<CountMembers, MemberRange::By::kScore>},
      {"zlexcount", 4, kReadFast, 1, 1, 1, CommandGroup::kSortedSet, "2.8.9",
       "Counts the members from one name to another",
       EvaluateWith<CountMembers, MemberRange::By::kName>},
      {"zmscore", -3, kReadFast, 1, 1, 1, CommandGroup::kSortedSet, "6.2.0",
       "Returns the scores of several members", EvaluateZmscore, 0, kScoreDigitsDiffer},
      {"zrandmember", -2, kRead | kFlagRandom, 1, 1, 1, CommandGroup::kSortedSet, "6.2.0",
       "Returns members at random", EvaluateZrandmember, 0,
       "A final SEED n makes the choice repeatable; at most 1,000,000 repeats"},
      {"zrank", -3, kReadFast, 1, 1, 1, CommandGroup::kSortedSet, "2.0.0",
       "Returns how many members come before one", EvaluateWith<RankIn, /*reverse=*/false>, 0,
       "Also WITHSCORE, as in Redis 7.2"},
      {"zrevrank", -3, kReadFast, 1, 1, 1, CommandGroup::kSortedSet, "2.0.0",
       "Returns how many members come after one", EvaluateWith<RankIn, /*reverse=*/true>, 0,
       "Also WITHSCORE, as in Redis 7.2"},
      {"zscan", -3, kRead, 1, 1, 1, CommandGroup::kSortedSet, "2.8.0",
       "Returns some members with their scores, and the next cursor", EvaluateZscan, 0,
       "COUNT applies to small sets too"},
      {"zscore", 3, kReadFast, 1, 1, 1, CommandGroup::kSortedSet, "1.2.0",
       "Returns the score of a member", EvaluateZscore, 0, kScoreDigitsDiffer},
  };
  return kRows;
}

}  // namespace paxosstore::model
