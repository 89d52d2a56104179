#include "core/model/sorted_sets/sorted_set.h"

#include <algorithm>
#include <functional>
#include <vector>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/elements/element_batch.h"

namespace paxosstore::model {
namespace {

// The first byte of an element's name identifies its kind.
constexpr char kMember = 'm', kPosition = 'p', kMarker = 'r';
constexpr size_t kScoreBytes = 8;

std::string PositionOf(Score score, std::string_view member) {
  return Encode(score).append(member);
}

std::string Stored(const std::string& position) { return kPosition + position; }

// KeyEntry::value holds the number of levels of the rank index in one byte, or is empty for 0.
uint32_t LevelsOf(const KeyEntry* entry) {
  if (entry == nullptr || entry->value.empty()) return 0;
  return static_cast<uint8_t>(entry->value[0]);
}

}  // namespace

bool IsMember(std::string_view stored) { return stored.starts_with(kMember); }
std::string_view MemberIn(std::string_view stored) { return FromScattered(stored.substr(1)); }

SortedSet::SortedSet(Keyspace& keys, std::string_view key)
    : keys_(keys),
      key_(key),
      members_(keys, key, KeyType::kSortedSet, kMember),
      ranks_(members_.items(), kPosition, kMarker,
             wrong_type() ? 0 : LevelsOf(members_.items().entry())) {}

std::optional<Score> SortedSet::ScoreOf(std::string_view member) const {
  const std::optional<std::string> score = members_.Get(member);
  if (!score.has_value()) return std::nullopt;
  return DecodeScore(*score);
}

void SortedSet::Put(std::string_view member, Score score) {
  const std::optional<Score> before = ScoreOf(member);
  DECISION(CurrentObject(), "gives member {} of {} the score {} (before: {})", member, key_, score,
           before);
  members_.Put(member, Encode(score), /*is_new=*/!before.has_value());
  if (before.has_value()) {
    const std::string old = Stored(PositionOf(*before, member));
    if (!PLANTED_BUG(kOldScoreStays)) {
      members_.items().Remove(old, /*counts=*/false);
      ranks_.Removed({&old, 1});
    }
  }
  const std::string position = PositionOf(score, member);
  members_.items().Put(Stored(position), {}, /*is_new=*/false);
  ranks_.Added(position, size());
  if (ranks_.levels() != LevelsOf(members_.items().entry())) {
    keys_.FindForChange(key_)->value = std::string(1, static_cast<char>(ranks_.levels()));
  }
}

void SortedSet::RemoveRun(std::span<const std::string> run) {
  std::vector<std::string> members;
  members.reserve(run.size());
  for (const std::string_view stored : run) {
    SpendOnCopy(stored.size());
    members.emplace_back(stored.substr(1 + kScoreBytes));
    DECISION(CurrentObject(), "removes member {} with score {} from {}", members.back(),
             DecodeScore(stored.substr(1)), key_);
  }
  members_.items().RemoveRun(run, /*counts=*/false);
  if (!PLANTED_BUG(kRanksCountRemoved)) ranks_.Removed(run);
  members_.RemoveAll(members);  // deleting the last member also deletes the index
}

void SortedSet::RemovePart(Part part, bool reverse, Visit visit) {
  std::vector<std::string> run;
  Scan(part, reverse, [&](std::string_view member, Score score) {
    run.emplace_back(Stored(Encode(score))).append(member);
    return visit(member, score);
  });
  if (reverse) std::ranges::reverse(run);
  if (!run.empty()) RemoveRun(run);
}

// Removes in descending order. Each removal searches for the markers before it, and in ascending
// order would have to skip all those that were just deleted.
uint64_t SortedSet::RemoveAll(std::span<const std::string> members) {
  std::vector<std::string> positions;
  for (const std::string& member : members) {
    if (const auto score = ScoreOf(member)) positions.push_back(Stored(PositionOf(*score, member)));
  }
  std::ranges::sort(positions, std::greater());
  positions.erase(std::unique(positions.begin(), positions.end()), positions.end());
  for (const std::string& position : positions) RemoveRun({&position, 1});
  return positions.size();
}

uint64_t SortedSet::RankOf(Score score, std::string_view member) const {
  return ranks_.RankOf(PositionOf(score, member));
}

void SortedSet::Scan(Part part, bool reverse, Visit visit) const {
  if (part.count == 0) return;
  const auto tell = [&](std::string_view stored, std::string_view) {
    const std::string_view position = stored.substr(1);
    return visit(position.substr(kScoreBytes), DecodeScore(position)) && --part.count > 0;
  };
  const std::string all = Stored({}), end(1, kPosition + 1);
  if (reverse) {
    const std::string last = Stored(ranks_.PositionAt(part.rank + part.count - 1)) + '\0';
    members_.items().Scan({.from = all, .to = last, .reverse = true}, tell);
  } else {
    const std::string first = Stored(ranks_.PositionAt(part.rank));
    members_.items().Scan({.from = first, .to = end}, tell);
  }
}

}  // namespace paxosstore::model
