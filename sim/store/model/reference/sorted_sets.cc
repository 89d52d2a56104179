// The commands for sorted sets. The order is computed anew for each command.
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

// Scores and members, in the order of their ranks.
using Ranking = std::vector<std::pair<double, std::string>>;

Ranking RankingOf(Call& call, const std::string& key, bool descending = false) {
  Ranking ranking;
  for (const auto& [member, score] : call.Get<SortedSet>(key)) ranking.emplace_back(score, member);
  std::sort(ranking.begin(), ranking.end());
  if (descending) std::ranges::reverse(ranking);
  return ranking;
}

double ParseScore(Call& call, const std::string& text) {
  char* end = nullptr;
  const double score = std::strtod(text.c_str(), &end);
  call.Require(!text.empty() && *end == '\0' && !std::isnan(score));
  return score;
}

// The model stores no infinite scores, so that no sum is undefined.
double ParseFiniteScore(Call& call, const std::string& text) {
  const double score = ParseScore(call, text);
  call.Require(std::isfinite(score));
  return std::isfinite(score) ? score : 0;
}

Reply ScoreReply(double score) {
  char text[32];
  std::snprintf(text, sizeof(text), "%.17g", score);
  return Reply::Double(text);
}

Reply RankingReply(const Ranking& ranking, bool with_scores) {
  std::vector<Reply> items;
  for (const auto& [score, member] : ranking) {
    items.push_back(Reply::Bulk(member));
    if (with_scores) items.push_back(ScoreReply(score));
  }
  return with_scores ? Reply::Pairs(std::move(items)) : Reply::Array(std::move(items));
}

// Selects the members between the ranks in arguments 1 and 2.
template <bool kDescending>
Ranking ByRank(Call& call) {
  const Ranking all = RankingOf(call, call[0], kDescending);
  const auto [begin, end] = ClampRange(call.Integer(1), call.Integer(2), all.size());
  return Ranking(all.begin() + begin, all.begin() + end);
}

// Selects the members between the scores in arguments 1 and 2. A "(" excludes the bound itself.
template <bool kDescending>
Ranking ByScore(Call& call) {
  const std::string &low = call[kDescending ? 2 : 1], &high = call[kDescending ? 1 : 2];
  const bool above = low.starts_with('('), below = high.starts_with('(');
  const double min = ParseScore(call, low.substr(above ? 1 : 0));
  const double max = ParseScore(call, high.substr(below ? 1 : 0));
  Ranking ranking = RankingOf(call, call[0], kDescending);
  std::erase_if(ranking, [&](const auto& one) {
    return (above ? one.first <= min : one.first < min) ||
           (below ? one.first >= max : one.first > max);
  });
  return ranking;
}

void RemoveRanked(Call& call, const std::string& key, const Ranking& ranking) {
  SortedSet& set = call.Edit<SortedSet>(key);
  for (const auto& [score, member] : ranking) set.erase(member);
}

template <Ranking (*kSelect)(Call&)>
Reply Zrange(Call& call) {
  size_t at = 3;
  const bool with_scores = call.Take(&at, "withscores");
  Ranking ranking = kSelect(call);
  if (call.Take(&at, "limit")) {
    const int64_t skipped = call.Integer(at++), count = call.Integer(at++);
    call.Require(skipped >= 0 && count > 0);
    const auto [begin, end] = ClampRange(skipped, skipped + count - 1, ranking.size());
    ranking = Ranking(ranking.begin() + begin, ranking.begin() + end);
  }
  call.Require(at == call.size());
  return RankingReply(ranking, with_scores);
}

template <Ranking (*kSelect)(Call&)>
Reply Zremrange(Call& call) {
  const Ranking selected = kSelect(call);
  RemoveRanked(call, call[0], selected);
  return Count(selected.size());
}

Reply Zcount(Call& call) { return Count(ByScore<false>(call).size()); }
Reply Zcard(Call& call) { return Count(call.Get<SortedSet>(call[0]).size()); }

Reply Zscore(Call& call) {
  const SortedSet& set = call.Get<SortedSet>(call[0]);
  return set.contains(call[1]) ? ScoreReply(set.at(call[1])) : Reply::Null();
}

template <bool kDescending>
Reply Zrank(Call& call) {
  const Ranking ranking = RankingOf(call, call[0], kDescending);
  const auto found = std::ranges::find(ranking, call[1], &Ranking::value_type::second);
  return found == ranking.end() ? Reply::Null() : Reply::Integer(found - ranking.begin());
}

Reply Zadd(Call& call) {
  size_t at = 1;
  const bool nx = call.Take(&at, "nx"), xx = !nx && call.Take(&at, "xx");
  const bool gt = !nx && call.Take(&at, "gt"), lt = !nx && !gt && call.Take(&at, "lt");
  const bool counts_changes = call.Take(&at, "ch");
  call.Require(at < call.size());
  SortedSet& set = call.Edit<SortedSet>(call[0]);
  size_t counted = 0;
  for (; at < call.size(); at += 2) {
    const double score = ParseFiniteScore(call, call[at]);
    const auto old = set.find(call[at + 1]);
    const bool is_new = old == set.end();
    if (is_new ? xx : nx || score == old->second || (score > old->second ? lt : gt)) continue;
    set[call[at + 1]] = score;
    counted += is_new || counts_changes ? 1 : 0;
  }
  return Count(counted);
}

Reply Zincrby(Call& call) {
  const double amount = ParseFiniteScore(call, call[1]);
  return ScoreReply(call.Edit<SortedSet>(call[0])[call[2]] += amount);
}

Reply Zrem(Call& call) {
  SortedSet& set = call.Edit<SortedSet>(call[0]);
  size_t removed = 0;
  for (const std::string& member : call.From(1)) removed += set.erase(member);
  return Count(removed);
}

Reply PopRanked(Call& call, const std::string& key, bool highest, size_t count) {
  Ranking popped = RankingOf(call, key, highest);
  popped.resize(std::min(count, popped.size()));
  RemoveRanked(call, key, popped);
  return RankingReply(popped, /*with_scores=*/true);
}

template <bool kHighest>
Reply Zpop(Call& call) {
  if (call.size() == 1) return Reply::Array(PopRanked(call, call[0], kHighest, 1).items);
  call.Require(call.Integer(1) >= 0);
  return PopRanked(call, call[0], kHighest, static_cast<size_t>(call.Integer(1)));
}

// The last argument is the time-out.
template <bool kHighest>
Reply BlockingZpop(Call& call) {
  for (size_t i = 0; i + 1 < call.size(); ++i) {
    const std::vector<Reply> popped = PopRanked(call, call[i], kHighest, 1).items;
    if (!popped.empty()) return Reply::Array({Reply::Bulk(call[i]), popped[0], popped[1]});
  }
  return EndOfWait(call);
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

// The model knows two sources, so that the order of additions does not matter.
template <bool kIntersects>
Reply StoreTwoScored(Call& call) {
  size_t at = 4;
  const bool takes_max = call.Take(&at, "aggregate");
  call.Require(call[1] == "2" && (!takes_max || call.Take(&at, "max")) && at == call.size());
  SortedSet result = ScoredSource(call, call[2]);
  const SortedSet second = ScoredSource(call, call[3]);
  if (kIntersects) {
    std::erase_if(result, [&](const auto& one) { return !second.contains(one.first); });
  }
  for (const auto& [member, score] : second) {
    if (const auto both = result.find(member); both != result.end()) {
      both->second = takes_max ? std::max(both->second, score) : both->second + score;
    } else if (!kIntersects) {
      result[member] = score;
    }
  }
  call.Put(call[0], result);
  return Count(result.size());
}

Reply Zdiffstore(Call& call) {
  call.Require(call[1] == "2");
  SortedSet result = ScoredSource(call, call[2]);
  for (const auto& [member, score] : ScoredSource(call, call[3])) result.erase(member);
  call.Put(call[0], result);
  return Count(result.size());
}

Reply Zmscore(Call& call) {
  const SortedSet& set = call.Get<SortedSet>(call[0]);
  std::vector<Reply> scores;
  for (const std::string& member : call.From(1)) {
    scores.push_back(set.contains(member) ? ScoreReply(set.at(member)) : Reply::Null());
  }
  return Reply::Array(std::move(scores));
}

}  // namespace

std::span<const CommandRow> SortedSetCommands() {
  static constexpr CommandRow kRows[] = {
      {"zcard", kReads, 1, 1, Zcard},
      {"zcount", kReads, 3, 3, Zcount},
      {"zscore", kReads, 2, 2, Zscore},
      {"zrank", kReads, 2, 2, Zrank<false>},
      {"zrevrank", kReads, 2, 2, Zrank<true>},
      {"zrange", kReads, 3, 4, Zrange<ByRank<false>>},
      {"zrevrange", kReads, 3, 4, Zrange<ByRank<true>>},
      {"zrangebyscore", kReads, 3, 7, Zrange<ByScore<false>>},
      {"zadd", kWrites, 3, CommandRow::kAny, Zadd},
      {"zincrby", kWrites, 3, 3, Zincrby},
      {"zrem", kWrites, 2, CommandRow::kAny, Zrem},
      {"zremrangebyrank", kWrites, 3, 3, Zremrange<ByRank<false>>},
      {"zremrangebyscore", kWrites, 3, 3, Zremrange<ByScore<false>>},
      {"zpopmin", kWrites, 1, 2, Zpop<false>},
      {"zpopmax", kWrites, 1, 2, Zpop<true>},
      {"bzpopmin", kWrites, 2, CommandRow::kAny, BlockingZpop<false>},
      {"bzpopmax", kWrites, 2, CommandRow::kAny, BlockingZpop<true>},
      {"zunionstore", kWrites, 4, 6, StoreTwoScored<false>},
      {"zinterstore", kWrites, 4, 6, StoreTwoScored<true>},
      {"zdiffstore", kWrites, 4, 4, Zdiffstore},
      {"zmscore", kReads, 2, CommandRow::kAny, Zmscore},
      {"zrevrangebyscore", kReads, 3, 7, Zrange<ByScore<true>>},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
