// The commands for sorted sets. The order is computed anew for each command.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

double ParseScore(Call& call, const std::string& text) {
  const std::optional<double> score = ToReal<double>(text);
  return call.Require(score.has_value()) ? *score : 0;
}

Reply RankingReply(const Ranking& ranking, bool with_scores) {
  std::vector<Reply> items;
  for (const auto& [score, member] : ranking) {
    items.push_back(Reply::Bulk(member));
    if (with_scores) items.push_back(ScoreReply(score));
  }
  return with_scores ? Reply::Pairs(std::move(items)) : Reply::Array(std::move(items));
}

enum RangeKind : uint8_t { kByRank, kByScore, kByName };

// Returns the rank at which a range of scores or names begins, or with `is_end` the rank after it.
// Redis leaves a range of names unspecified if the scores differ. The store bisects then too.
size_t RankOfBound(Call& call, const Ranking& all, RangeKind kind, const std::string& bound,
                   bool is_end) {
  if (kind == kByName && (bound == "-" || bound == "+")) return bound == "-" ? 0 : all.size();
  const bool exclusive = bound.starts_with('(');
  if (!call.Require(kind == kByScore || exclusive || bound.starts_with('['))) return 0;
  const std::string text = bound.substr(exclusive || kind == kByName ? 1 : 0);
  const double score = kind == kByScore && !text.empty() ? ParseScore(call, text) : 0;
  size_t low = 0;
  for (size_t high = all.size(); low < high;) {
    const size_t middle = (low + high) / 2;
    const std::partial_ordering order =
        kind == kByScore ? all[middle].first <=> score : all[middle].second <=> text;
    if (order < 0 || (order == 0 && exclusive != is_end)) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

// Selects members by the three arguments from `at` on: a key, and where the range begins and ends.
Ranking SelectRange(Call& call, size_t at, RangeKind kind, bool descending) {
  Ranking all = RankingOf(call.Get<SortedSet>(call[at]), descending && kind == kByRank);
  if (kind == kByRank) {
    const auto [begin, end] = ClampRange(call.Integer(at + 1), call.Integer(at + 2), all.size());
    KeepPage(all, begin, end - begin);
    return all;
  }
  const size_t begin =
      RankOfBound(call, all, kind, call[at + (descending ? 2 : 1)], /*is_end=*/false);
  all.resize(RankOfBound(call, all, kind, call[at + (descending ? 1 : 2)], /*is_end=*/true));
  KeepPage(all, static_cast<int64_t>(begin), -1);
  if (descending) std::ranges::reverse(all);
  return all;
}

Ranking SelectPage(Call& call, size_t at, const CallOptions& options, RangeKind kind,
                   bool descending) {
  const int64_t offset = options.Integer("limit", 0);
  int64_t count = -1;
  for (const CallOptions::Given& given : options.all()) {
    if (given.name == "limit") count = call.Integer(given.at + 1);
  }
  call.Require(kind != kByRank || count == -1);
  call.Require(kind != kByName || !options.Has("withscores"));
  Ranking ranking = SelectRange(call, at, kind, descending);
  if (kind != kByRank) KeepPage(ranking, offset, offset < 0 ? 0 : count);
  return ranking;
}

template <RangeKind kKind, bool kDescending>
Reply ZrangeBy(Call& call) {
  const CallOptions options(call, 3, {{"withscores"}, {"limit", 2}});
  return RankingReply(SelectPage(call, 0, options, kKind, kDescending), options.Has("withscores"));
}

template <bool kStores>
Reply Zrange(Call& call) {
  const size_t source = kStores ? 1 : 0;
  const CallOptions options(call, source + 3,
                            {{"withscores"}, {"limit", 2}, {"rev"}, {"byscore"}, {"bylex"}});
  for (const auto& [name, at] : options.all()) {
    call.Require(name == "withscores" ? !kStores : name == "limit" || at == options.At(name));
  }
  const std::string_view by = options.OneOf({"byscore", "bylex"});
  const RangeKind kind = by.empty() ? kByRank : by == "bylex" ? kByName : kByScore;
  const Ranking ranking = SelectPage(call, source, options, kind, options.Has("rev"));
  if (!kStores) return RankingReply(ranking, options.Has("withscores"));
  SortedSet stored;
  for (const auto& [score, member] : ranking) stored[member] = score;
  call.Put(call[0], std::move(stored));
  return Count(ranking.size());
}

void RemoveRanked(Call& call, const std::string& key, const Ranking& ranking) {
  SortedSet& set = call.Edit<SortedSet>(key);
  for (const auto& [score, member] : ranking) set.erase(member);
}

template <RangeKind kKind, bool kRemoves>
Reply CountRange(Call& call) {
  const Ranking selected = SelectRange(call, 0, kKind, /*descending=*/false);
  if (kRemoves) RemoveRanked(call, call[0], selected);
  return Count(selected.size());
}

Reply Zcard(Call& call) { return Count(call.Get<SortedSet>(call[0]).size()); }

Reply Zmscore(Call& call) {
  const SortedSet& set = call.Get<SortedSet>(call[0]);
  std::vector<Reply> scores;
  for (const std::string& member : call.From(1)) {
    scores.push_back(set.contains(member) ? ScoreReply(set.at(member)) : Reply::Null());
  }
  return Reply::Array(std::move(scores));
}

Reply Zscore(Call& call) { return Zmscore(call).items[0]; }

template <bool kDescending>
Reply Zrank(Call& call) {
  const bool with_score = CallOptions(call, 2, {{"withscore"}}).Has("withscore");
  const Ranking ranking = RankingOf(call.Get<SortedSet>(call[0]), kDescending);
  const auto found = std::ranges::find(ranking, call[1], &Ranking::value_type::second);
  if (found == ranking.end()) return with_score ? Reply::NullArray() : Reply::Null();
  const Reply rank = Reply::Integer(found - ranking.begin());
  return with_score ? Reply::Array({rank, ScoreReply(found->first)}) : rank;
}

template <bool kIncrements>
Reply Zadd(Call& call) {
  size_t at = 1;
  const CallOptions options(call, &at, {{"nx"}, {"xx"}, {"gt"}, {"lt"}, {"ch"}, {"incr"}});
  const std::string_view presence = options.OneOf({"nx", "xx"}),
                         order = options.OneOf({"nx", "gt", "lt"});
  const bool increments = kIncrements || options.Has("incr");
  Ranking given;
  for (; at < call.size(); at += 2) given.emplace_back(ParseScore(call, call[at]), call[at + 1]);
  call.Require(increments ? given.size() == 1 : !given.empty());
  SortedSet& set = call.Edit<SortedSet>(call[0]);
  size_t counted = 0;
  for (auto& [score, member] : given) {
    const bool is_new = !set.contains(member);
    if (presence == (is_new ? "xx" : "nx")) continue;
    double& stored = set[member];
    if (increments) score += stored;
    if (std::isnan(score)) return call.Fail("ERR resulting score is not a number (NaN)");
    if (!is_new && ((order == "gt" && score <= stored) || (order == "lt" && score >= stored)))
      continue;
    counted += is_new || (options.Has("ch") && score != stored) ? 1 : 0;
    stored = score;
    if (increments) return ScoreReply(score);
  }
  return increments ? Reply::Null() : Count(counted);
}

Reply Zrem(Call& call) {
  SortedSet& set = call.Edit<SortedSet>(call[0]);
  size_t removed = 0;
  for (const std::string& member : call.From(1)) removed += set.erase(member);
  return Count(removed);
}

Reply PopRanked(Call& call, const std::string& key, bool highest, int64_t count) {
  Ranking popped = RankingOf(call.Get<SortedSet>(key), highest);
  KeepPage(popped, 0, count);
  RemoveRanked(call, key, popped);
  return RankingReply(popped, /*with_scores=*/true);
}

template <bool kHighest>
Reply Zpop(Call& call) {
  if (call.size() == 1) return Reply::Array(PopRanked(call, call[0], kHighest, 1).items);
  return PopRanked(call, call[0], kHighest, call.Integer(1, 0));
}

template <bool kHighest>
Reply BlockingZpop(Call& call) {
  CheckTimeout(call, call.size() - 1);
  for (size_t i = 0; i + 1 < call.size(); ++i) {
    const std::vector<Reply> popped = PopRanked(call, call[i], kHighest, 1).items;
    if (!popped.empty()) return Reply::Array({Reply::Bulk(call[i]), popped[0], popped[1]});
    MayIgnoreWrongType(call);
  }
  return EndOfWait(call);
}

std::vector<Reply> PopPairs(Call& call, const std::string& key, bool highest, int64_t count) {
  const std::vector<Reply> flat = PopRanked(call, key, highest, count).items;
  std::vector<Reply> pairs;
  for (size_t i = 0; i < flat.size(); i += 2) pairs.push_back(Reply::Array({flat[i], flat[i + 1]}));
  return pairs;
}

template <bool kBlocks>
Reply Zmpop(Call& call) {
  return PopFromFirstKey(call, kBlocks, {"min", "max"}, PopPairs);
}

// The members of a plain set count as members with the score 1.
SortedSet ScoredSource(Call& call, const std::string& key) {
  const Entry* const entry = call.Find(key);
  const Set* const plain = entry == nullptr ? nullptr : std::get_if<Set>(entry->value.get());
  if (plain == nullptr) return call.Get<SortedSet>(key);
  SortedSet scored;
  for (const std::string& member : *plain) scored[member] = 1;
  return scored;
}

double ZeroIfNan(double score) { return std::isnan(score) ? 0 : score; }

// Sums depend on their order, so this function takes the smallest source first, as Redis does.
SortedSet MergeScored(std::vector<SortedSet> sources, std::string_view aggregate, bool intersects) {
  std::ranges::stable_sort(sources, {}, &SortedSet::size);
  SortedSet result;
  for (const SortedSet& source : sources) {
    for (const auto& [member, weighted] : source) {
      const auto [place, is_new] = result.emplace(member, ZeroIfNan(weighted));
      if (is_new) continue;
      const double a = place->second, b = intersects ? weighted : ZeroIfNan(weighted);
      place->second = aggregate == "min"   ? std::fmin(a, b)
                      : aggregate == "max" ? std::fmax(a, b)
                                           : ZeroIfNan(a + b);
    }
  }
  for (const SortedSet& source : sources) {
    std::erase_if(result,
                  [&](const auto& one) { return intersects && !source.contains(one.first); });
  }
  return result;
}

enum ScoredOperation : uint8_t { kZunion, kZinter, kZdiff };
enum ScoredResult : uint8_t { kReturned, kStored, kCounted };

Reply CombineScored(Call& call, ScoredOperation operation, ScoredResult use) {
  size_t at = use == kStored ? 1 : 0;
  const std::span<const std::string> keys = TakeKeys(call, &at);
  const CallOptions options(
      call, at, {{"weights", keys.size()}, {"aggregate", 1}, {"withscores"}, {"limit", 1}});
  std::vector<double> weights(keys.size(), 1);
  std::string_view aggregate = "sum";
  for (const auto& [name, value] : options.all()) {
    call.Require(name == "withscores"
                     ? use == kReturned
                     : operation != kZdiff && (name == "limit") == (use == kCounted));
    if (name == "aggregate") aggregate = call.Keyword(value, {"sum", "min", "max"});
    for (size_t i = 0; name == "weights" && i < keys.size(); ++i)
      weights[i] = ParseScore(call, call[value + i]);
  }
  const int64_t limit = options.Integer("limit", 0, 0);
  if (call.failed()) return *call.error();
  std::vector<SortedSet> sources;
  for (size_t i = 0; i < keys.size(); ++i) {
    for (auto& [member, score] : sources.emplace_back(ScoredSource(call, keys[i]))) {
      score *= weights[i];
      if (operation == kZdiff && i > 0) sources[0].erase(member);
    }
  }
  const SortedSet result = operation == kZdiff
                               ? sources[0]
                               : MergeScored(std::move(sources), aggregate, operation == kZinter);
  if (use == kReturned) return RankingReply(RankingOf(result), options.Has("withscores"));
  if (use == kStored) call.Put(call[0], result);
  return limit > 0 && limit < std::ssize(result) ? Reply::Integer(limit) : Count(result.size());
}

template <ScoredOperation kOperation, ScoredResult kUse>
Reply Zcombine(Call& call) {
  return CombineScored(call, kOperation, kUse);
}

}  // namespace

Ranking RankingOf(const SortedSet& set, bool descending) {
  Ranking ranking;
  for (const auto& [member, score] : set) ranking.emplace_back(score, member);
  std::sort(ranking.begin(), ranking.end());
  if (descending) std::ranges::reverse(ranking);
  return ranking;
}

std::span<const CommandRow> SortedSetCommands() {
  static constexpr CommandRow kRows[] = {
      {"zcard", kReads, 1, 1, Zcard},
      {"zscore", kReads, 2, 2, Zscore},
      {"zmscore", kReads, 2, CommandRow::kAny, Zmscore},
      {"zrank", kReads, 2, 3, Zrank<false>},
      {"zrevrank", kReads, 2, 3, Zrank<true>},
      {"zrange", kReads, 3, CommandRow::kAny, Zrange<false>},
      {"zrangestore", kWrites, 4, CommandRow::kAny, Zrange<true>},
      {"zrevrange", kReads, 3, CommandRow::kAny, ZrangeBy<kByRank, true>},
      {"zrangebyscore", kReads, 3, CommandRow::kAny, ZrangeBy<kByScore, false>},
      {"zrevrangebyscore", kReads, 3, CommandRow::kAny, ZrangeBy<kByScore, true>},
      {"zrangebylex", kReads, 3, CommandRow::kAny, ZrangeBy<kByName, false>},
      {"zrevrangebylex", kReads, 3, CommandRow::kAny, ZrangeBy<kByName, true>},
      {"zcount", kReads, 3, 3, CountRange<kByScore, false>},
      {"zlexcount", kReads, 3, 3, CountRange<kByName, false>},
      {"zremrangebyrank", kWrites, 3, 3, CountRange<kByRank, true>},
      {"zremrangebyscore", kWrites, 3, 3, CountRange<kByScore, true>},
      {"zremrangebylex", kWrites, 3, 3, CountRange<kByName, true>},
      {"zadd", kWrites, 3, CommandRow::kAny, Zadd<false>},
      {"zincrby", kWrites, 3, 3, Zadd<true>},
      {"zrem", kWrites, 2, CommandRow::kAny, Zrem},
      {"zpopmin", kWrites, 1, 2, Zpop<false>},
      {"zpopmax", kWrites, 1, 2, Zpop<true>},
      {"bzpopmin", kWrites, 2, CommandRow::kAny, BlockingZpop<false>},
      {"bzpopmax", kWrites, 2, CommandRow::kAny, BlockingZpop<true>},
      {"zmpop", kWrites, 3, CommandRow::kAny, Zmpop<false>},
      {"bzmpop", kWrites, 4, CommandRow::kAny, Zmpop<true>},
      {"zunion", kReads, 2, CommandRow::kAny, Zcombine<kZunion, kReturned>},
      {"zinter", kReads, 2, CommandRow::kAny, Zcombine<kZinter, kReturned>},
      {"zdiff", kReads, 2, CommandRow::kAny, Zcombine<kZdiff, kReturned>},
      {"zunionstore", kWrites, 3, CommandRow::kAny, Zcombine<kZunion, kStored>},
      {"zinterstore", kWrites, 3, CommandRow::kAny, Zcombine<kZinter, kStored>},
      {"zdiffstore", kWrites, 3, CommandRow::kAny, Zcombine<kZdiff, kStored>},
      {"zintercard", kReads, 2, CommandRow::kAny, Zcombine<kZinter, kCounted>},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
