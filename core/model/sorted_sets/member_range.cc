#include "core/model/sorted_sets/member_range.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "core/model/errors.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

Score Next(Score score) { return {score.order + 1}; }

}  // namespace

MemberRange::MemberRange(By by, std::string_view min, std::string_view max,
                         std::optional<Reply>& error)
    : by_(by) {
  if (by == By::kScore) error = ParseScores(min, max);
  if (by == By::kName) error = ParseNames(min, max);
  if (by != By::kRank) return;
  const auto first = ParseInt64(min), last = ParseInt64(max);
  if (!first.has_value() || !last.has_value()) error = NotAnIntegerError();
  first_ = first.value_or(0);
  last_ = last.value_or(0);
}

std::optional<Reply> MemberRange::ParseScores(std::string_view min, std::string_view max) {
  const auto parse = [](std::string_view text, bool upper, std::optional<Bound>& out) {
    const bool open = text.starts_with('(');
    if (open) text.remove_prefix(1);
    const std::optional<Score> score = text.empty() ? Score() : ParseScore(text);
    if (score.has_value()) out = Bound{open == upper ? *score : Next(*score), {}};
    return score.has_value();
  };
  if (parse(min, false, from_) && parse(max, true, to_)) return std::nullopt;
  return Reply::Error("ERR min or max is not a float");
}

std::optional<Reply> MemberRange::ParseNames(std::string_view min, std::string_view max) {
  const auto parse = [](std::string_view text, bool upper, std::optional<Bound>& out) {
    if (text == "-") out = Bound{};
    if (text == "+" || text == "-") return true;
    if (!text.starts_with('(') && !text.starts_with('[')) return false;
    out = Bound{std::nullopt, std::string(text.substr(1))};
    // Appending a zero byte gives the smallest name after this one.
    if (text.starts_with('(') != upper) out->name += '\0';
    return true;
  };
  if (parse(min, false, from_) && parse(max, true, to_)) return std::nullopt;
  return Reply::Error("ERR min or max not valid string range item");
}

namespace {

std::pair<std::string, Score> MemberAt(const SortedSet& set, uint64_t rank) {
  std::pair<std::string, Score> found;
  set.Scan({rank, 1}, false, [&](std::string_view member, Score score) {
    found = {std::string(member), score};
    return false;
  });
  return found;
}

bool HaveOneScore(const SortedSet& set) {
  return MemberAt(set, 0).second == MemberAt(set, set.size() - 1).second;
}

// Does a binary search by name, although the scores differ and the names may not be in order. Redis
// leaves the result unspecified in this case, but some clients rely on it.
int64_t RankByName(const SortedSet& set, std::string_view name) {
  const auto ranks = std::views::iota(uint64_t{0}, set.size());
  const auto found = std::ranges::partition_point(
      ranks, [&](uint64_t rank) { return MemberAt(set, rank).first < name; });
  return found - ranks.begin();
}

}  // namespace

SortedSet::Part MemberRange::In(const SortedSet& set, bool reverse) const {
  const auto size = static_cast<int64_t>(set.size());
  if (size == 0) return {};
  int64_t first = 0, last = 0;
  if (by_ == By::kRank) {
    first = std::max<int64_t>(first_ < 0 ? first_ + size : first_, 0);
    last = std::min(last_ < 0 ? last_ + size : last_, size - 1);
    if (reverse) first = size - 1 - std::exchange(last, size - 1 - first);
  } else {
    const Score lowest = by_ == By::kName ? MemberAt(set, 0).second : Score();
    const bool by_name_alone = by_ == By::kName && !HaveOneScore(set);
    const auto rank_of = [&](const std::optional<Bound>& bound) {
      if (!bound.has_value()) return size;
      if (by_name_alone) return RankByName(set, bound->name);
      return static_cast<int64_t>(set.RankOf(bound->score.value_or(lowest), bound->name));
    };
    first = rank_of(from_);
    last = rank_of(to_) - 1;
  }
  if (first > last) return {};
  return {static_cast<uint64_t>(first), static_cast<uint64_t>(last - first + 1)};
}

SortedSet::Part Limited(SortedSet::Part part, bool reverse, int64_t offset, int64_t count) {
  if (offset < 0 || static_cast<uint64_t>(offset) >= part.count) return {};
  part.count -= static_cast<uint64_t>(offset);
  if (!reverse) part.rank += static_cast<uint64_t>(offset);
  if (count < 0 || static_cast<uint64_t>(count) >= part.count) return part;
  if (reverse) part.rank += part.count - static_cast<uint64_t>(count);
  part.count = static_cast<uint64_t>(count);
  return part;
}

}  // namespace paxosstore::model
