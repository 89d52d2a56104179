#include "sim/store/explore/explorer.h"

#include <algorithm>
#include <functional>
#include <queue>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "sim/store/explore/state_space.h"

namespace paxosstore::sim {
namespace {

constexpr uint64_t kAskEvery = 4096;

using GoesOn = absl::FunctionRef<bool(const Exploration&)>;

// The base of both searches: breadth-first expansion, and reconstruction of the path to a failure.
class Search {
 public:
  explicit Search(const SmallWorldLimits& limits) : space_(&limits) {}
  virtual ~Search() = default;

  Exploration Run(GoesOn goes_on) {
    Reach(space_.First(), 0, {});
    for (uint64_t done = 0; !open_.empty() && !result_.failure.has_value(); ++done) {
      if (done % kAskEvery == 0 && !goes_on(result_)) return std::move(result_);
      const uint32_t next = open_.top();
      open_.pop();
      reached_[next].open = false;
      result_.depth = std::max(result_.depth, reached_[next].depth);
      Expand(next);
    }
    result_.complete = !result_.failure.has_value();
    return std::move(result_);
  }

 protected:
  struct Reached {
    StateSpace::State state;
    uint32_t from = 0;
    uint32_t depth = 0;
    Move by;
    bool open = true;  // true while the state waits to be expanded
  };

  // Records that the move `by` leads from reached_[from] to `state`, and queues the state for
  // expansion unless a known state covers it.
  virtual void Add(const StateSpace::State& state, uint32_t from, const Move& by) = 0;

  void AddNew(const StateSpace::State& state, uint32_t from, const Move& by) {
    const uint32_t depth = reached_.empty() ? 0 : reached_[from].depth + 1;
    open_.push(static_cast<uint32_t>(reached_.size()));
    reached_.push_back({state, from, depth, by});
    ++result_.states;
  }

  StateSpace space_;
  // The states to expand, earliest reached first. A state that must be expanded again thus comes
  // before its successors, which avoids expanding them a third time.
  std::priority_queue<uint32_t, std::vector<uint32_t>, std::greater<>> open_;
  std::vector<Reached> reached_;

 private:
  void Reach(const StateSpace::State& reached, uint32_t from, const Move& by) {
    std::optional<Failure> failure;
    const StateSpace::State state = space_.Saturate(reached, &failure, [](const Move&) {});
    if (failure.has_value()) return Fail(from, by, failure);
    Add(state, from, by);
  }

  void Expand(uint32_t number) {
    const StateSpace::State state = reached_[number].state;
    space_.ForEachMove(state, [&](const Move& move, const StateSpace::State& next,
                                  const std::optional<Failure>& failure) {
      ++result_.moves;
      if (result_.failure.has_value()) return;
      if (failure.has_value()) return Fail(number, move, failure);
      Reach(next, number, move);
    });
  }

  void Fail(uint32_t from, const Move& last, const std::optional<Failure>& failure) {
    result_.failure = failure;
    std::vector<Move> moves{last};
    for (uint32_t at = from; at != 0; at = reached_[at].from) moves.push_back(reached_[at].by);
    std::reverse(moves.begin(), moves.end());
    result_.path = Tell(moves);
  }

  // Returns the texts of `moves`, including the intermediate moves that only send messages.
  std::vector<std::string> Tell(const std::vector<Move>& moves) {
    std::vector<std::string> path;
    const auto say = [&](const Move& move) { path.push_back(space_.Text(move)); };
    std::optional<Failure> failure;
    StateSpace::State state = space_.Saturate(space_.First(), &failure, say);
    for (const Move& move : moves) {
      say(move);
      state = space_.Make(state, move, &failure);
      if (!failure.has_value()) state = space_.Saturate(state, &failure, say);
    }
    return path;
  }

  Exploration result_;
};

// Explores exactly the reachable states. Additional messages in transit never disable a move. So if
// two states differ only in their messages and one has a superset, the other is skipped.
class ExactSearch final : public Search {
 public:
  using Search::Search;

 private:
  void Add(const StateSpace::State& state, uint32_t from, const Move& by) override {
    uint8_t order = 0;
    std::vector<std::vector<uint32_t>>& sets = seen_[space_.KeyOf(state, &order)];
    std::vector<uint32_t> messages = space_.MessagesInKey(state.messages, order);
    for (const std::vector<uint32_t>& held : sets) {
      if (std::includes(held.begin(), held.end(), messages.begin(), messages.end())) return;
    }
    std::erase_if(sets, [&](const std::vector<uint32_t>& held) {
      return std::includes(messages.begin(), messages.end(), held.begin(), held.end());
    });
    sets.push_back(std::move(messages));
    AddNew(state, from, by);
  }

  absl::flat_hash_map<StateSpace::State, std::vector<std::vector<uint32_t>>> seen_;
};

// Explores a superset of the reachable states: a message counts as in transit if it was so in any
// schedule that led to the same replicas and history. If this search finds no failure, none exists.
class WideSearch final : public Search {
 public:
  // With kApart, schedules that differ in their replies to reads are not merged. That yields many
  // more states.
  enum class Replies { kMixed, kApart };

  WideSearch(const SmallWorldLimits& limits, Replies replies) : Search(limits), replies_(replies) {}

 private:
  void Add(const StateSpace::State& state, uint32_t from, const Move& by) override {
    uint8_t order = 0;
    StateSpace::State key = space_.KeyOf(state, &order);
    if (replies_ == Replies::kApart) {
      key.messages = space_.Exchanged(space_.RepliesIn(state.messages), order, 0);
    }
    const auto [at, added] =
        seen_.try_emplace(key, Seen{static_cast<uint32_t>(reached_.size()), order});
    if (added) return AddNew(state, from, by);
    const Seen& seen = at->second;
    Reached& held = reached_[seen.number];
    const uint32_t both =
        space_.Union(held.state.messages, space_.Exchanged(state.messages, order, seen.order));
    if (both == held.state.messages) return;
    held.state.messages = both;
    if (!held.open) open_.push(seen.number);
    held.open = true;
  }

  struct Seen {
    uint32_t number = 0;  // the index in reached_
    uint8_t order = 0;    // the order of the replicas in the state's key
  };
  const Replies replies_;
  absl::flat_hash_map<StateSpace::State, Seen> seen_;
};

}  // namespace

Exploration Explore(const SmallWorldLimits& limits, GoesOn goes_on) {
  Exploration wide = WideSearch(limits, WideSearch::Replies::kMixed).Run(goes_on);
  if (wide.failure.has_value() && limits.lost_disks > 0) {
    // The failure may be spurious: the recovering replica may have got the reply of each peer from
    // a schedule in which only the other peer has voted.
    Exploration apart = WideSearch(limits, WideSearch::Replies::kApart).Run(goes_on);
    if (apart.complete) return apart;
  }
  if (!wide.failure.has_value()) return wide;
  Exploration exact = ExactSearch(limits).Run(goes_on);
  if (!exact.failure.has_value() && !exact.complete) exact.suspected = wide.failure;
  return exact;
}

}  // namespace paxosstore::sim
