#include <paxsim/search.h>
#include <paxsim/steps.h>

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"

namespace paxsim {
namespace {

// Computes until when the effect of an unanswered operation could still be observed, so that the
// linearizability search can ignore the operation afterwards.
class Usefulness {
 public:
  // Analyses the history in `steps`. `traits` holds the traits of each operation (TraitsOfAll) and
  // must outlive this object.
  Usefulness(const Steps& steps, const std::vector<StepTraits>& traits);

  // Returns true if a later answer could still show the effect of the unanswered `operation`, were
  // it to take effect after the event number `event`.
  bool IsUseful(uint32_t operation, uint64_t event) const;

 private:
  const std::vector<StepTraits>& traits_;
  // For each state, the event number at which the last operation that requires this state ends.
  absl::flat_hash_map<uint32_t, uint64_t> wanted_until_;
  // The event number at which the last operation ends that depends on the state but does not
  // require one particular state.
  uint64_t any_until_ = 0;
};

std::vector<StepTraits> TraitsOfAll(const Steps& steps) {
  std::vector<StepTraits> traits;
  traits.reserve(steps.operations());
  for (uint32_t i = 0; i < steps.operations(); ++i) traits.push_back(steps.TraitsOf(i));
  return traits;
}

Usefulness::Usefulness(const Steps& steps, const std::vector<StepTraits>& traits)
    : traits_(traits) {
  for (uint32_t i = 0; i < traits.size(); ++i) {
    const StepTraits& which = traits[i];
    const Span span = steps.SpanOf(i);
    if (!which.counts || which.blind() || (!span.answered() && !which.writes)) continue;
    uint64_t& until = which.wants == StepTraits::kAny ? any_until_ : wanted_until_[which.wants];
    until = std::max(until, span.end);
  }
}

bool Usefulness::IsUseful(uint32_t operation, uint64_t event) const {
  if (traits_[operation].makes == StepTraits::kAny || any_until_ > event) return true;
  const auto until = wanted_until_.find(traits_[operation].makes);
  return until != wanted_until_.end() && until->second > event;
}

constexpr uint64_t kTriedAtLeast = 10'000;  // the least budget of a sweep
// The work of one situation has no bound, so it is counted in comparisons of two situations. These
// are the prices of one unit of the budget, and of one call of Steps::After.
constexpr uint64_t kComparisonsPerUnit = 32, kComparisonsPerTransition = 2;

thread_local std::function<bool()> stop_searches;

bool IsSearchInterrupted() { return stop_searches && stop_searches(); }

struct SearchEvent {
  uint64_t number;
  uint32_t index;  // the index of the operation
  bool end;
};

class Search {
 public:
  Search(Steps& steps, const SweepOptions& options);
  SweepResult Run();

 private:
  // A group of equivalent unanswered operations.
  struct Crowd {
    uint32_t operation;  // the index of one operation of the group
    uint32_t kind;
    uint32_t size = 0;
    OpenSet like;  // the open answered operations of this kind, which take effect first
  };
  // The intermediate situations in which the ending operation has not yet taken effect.
  struct Detours {
    Frontier standings;
    // For each situation, whether a blind write has just produced it and no read saw that write.
    std::vector<bool> idle;
    void Add(Standing standing, bool is_idle) {
      if (standings.Add(std::move(standing))) idle.push_back(is_idle);
    }
  };

  std::vector<SearchEvent> Events() const;
  // Begins the operation `index`. Returns false if too many operations are open at once.
  bool Begin(uint32_t index);
  void BeginUnanswered(uint32_t index);
  void ForgetCrowds();
  // Ends the operation `index`. Returns false if no valid order remains, or if the budget of the
  // search is used up.
  bool End(uint32_t index);
  void Open(uint32_t index, uint32_t slot);
  void Close(uint32_t slot);
  // Applies the operation `index` to `*to`. Returns false if it is impossible there. Sets `*seen`
  // to whether an open read agrees with the new state.
  bool Do(uint32_t index, Standing* to, bool* seen);
  bool Settle(Standing* standing);
  void Continue(const Standing& from, bool idle, uint32_t slot, Detours* detours, Frontier* kept);
  bool CanStillMake(const Standing& from, Steps::StateId state) const;
  void Limit();
  void Join();
  void Drop();
  void Keep(Standing standing, Frontier* kept) {
    if (kept->Add(std::move(standing)) && budget_ > 0) --budget_;
  }
  Steps::StateId After(Steps::StateId from, uint32_t index);
  // Takes work from the budget. `comparisons` is in the unit of kComparisonsPerUnit.
  void Charge(uint64_t comparisons);

  Steps& steps_;
  const SweepOptions& options_;
  uint64_t budget_;
  uint64_t unpaid_ = 0;  // the comparisons that do not yet amount to a unit of the budget
  // The traits of each operation, indexed like the operations.
  std::vector<StepTraits> traits_;
  const Usefulness usefulness_;
  std::vector<uint16_t> slot_of_;  // the slot of each open operation
  // For each slot of an OpenSet, the index of the open operation that occupies it.
  uint32_t open_[OpenSet::kSlots] = {};
  // For each slot, the slots of the equivalent operations that end earlier.
  OpenSet earlier_[OpenSet::kSlots];
  // The slots of all open operations, of those that only read, and of the writes that are possible
  // in every state.
  OpenSet taken_, readers_, always_;
  std::vector<Crowd> crowds_;
  absl::flat_hash_map<uint32_t, uint32_t> crowd_of_kind_;
  size_t crowds_max_ = 16;  // ForgetCrowds runs when there are this many crowds
  uint64_t now_ = 0;
  std::vector<Standing> standings_;
  bool exact_ = true;
};

Search::Search(Steps& steps, const SweepOptions& options)
    : steps_(steps),
      options_(options),
      budget_(options.budget),
      traits_(TraitsOfAll(steps)),
      usefulness_(steps, traits_),
      slot_of_(steps.operations()) {
  for (const Steps::StateId state : options.first) {
    standings_.emplace_back().state = state;
  }
}

Steps::StateId Search::After(Steps::StateId from, uint32_t index) {
  const uint64_t cost_before = steps_.ExtraCost();
  const Steps::StateId after = steps_.After(from, index);
  Charge(kComparisonsPerTransition + (steps_.ExtraCost() - cost_before) * kComparisonsPerUnit);
  return after;
}

void Search::Charge(uint64_t comparisons) {
  unpaid_ += comparisons;
  budget_ -= std::min(budget_, unpaid_ / kComparisonsPerUnit);
  unpaid_ %= kComparisonsPerUnit;
}

// Returns the starts and ends of the operations in order. Leaves out operations that are
// irrelevant: those that had no effect, and unanswered ones that cannot write.
std::vector<SearchEvent> Search::Events() const {
  std::vector<SearchEvent> events;
  for (uint32_t i = 0; i < traits_.size(); ++i) {
    const Span span = steps_.SpanOf(i);
    if (!traits_[i].counts || (!span.answered() && !traits_[i].writes)) continue;
    events.push_back({span.start, i, false});
    if (span.answered()) events.push_back({span.end, i, true});
  }
  std::sort(events.begin(), events.end(),
            [](const SearchEvent& a, const SearchEvent& b) { return a.number < b.number; });
  return events;
}

void Search::Open(uint32_t index, uint32_t slot) {
  const StepTraits& traits = traits_[index];
  slot_of_[index] = static_cast<uint16_t>(slot);
  open_[slot] = index;
  earlier_[slot] = {};
  if (traits.kind != StepTraits::kAny && traits.writes) {
    const uint64_t end = steps_.SpanOf(index).end;
    taken_.ForEach([&](uint32_t other) {
      if (traits_[open_[other]].kind != traits.kind) return;
      const bool before = steps_.SpanOf(open_[other]).end < end;
      before ? earlier_[slot].Insert(other) : earlier_[other].Insert(slot);
    });
    if (const auto crowd = crowd_of_kind_.find(traits.kind); crowd != crowd_of_kind_.end()) {
      crowds_[crowd->second].like.Insert(slot);
    }
  }
  taken_.Insert(slot);
  if (!traits.writes) readers_.Insert(slot);
  if (traits.writes && traits.always) always_.Insert(slot);
}

void Search::Close(uint32_t slot) {
  taken_.Erase(slot);
  readers_.Erase(slot);
  always_.Erase(slot);
  taken_.ForEach([&](uint32_t other) { earlier_[other].Erase(slot); });
  for (Crowd& crowd : crowds_) crowd.like.Erase(slot);
}

bool Search::Begin(uint32_t index) {
  if (!steps_.SpanOf(index).answered()) {
    BeginUnanswered(index);
    return true;
  }
  const uint32_t slot = taken_.FirstFree();
  if (slot == OpenSet::kSlots) return false;
  Open(index, slot);
  const bool writes = traits_[index].writes;
  for (Standing& standing : standings_) {
    const bool agrees = !writes && After(standing.state, index) == standing.state;
    if (!agrees) standing.must.Insert(slot);
    if (writes) standing.may.Insert(slot);
  }
  return true;
}

void Search::BeginUnanswered(uint32_t index) {
  if (!usefulness_.IsUseful(index, now_)) return;
  const uint32_t kind = traits_[index].kind;
  if (const auto known = crowd_of_kind_.find(kind);
      kind != StepTraits::kAny && known != crowd_of_kind_.end()) {
    ++crowds_[known->second].size;
    return;
  }
  if (crowds_.size() >= crowds_max_) ForgetCrowds();
  if (kind != StepTraits::kAny) crowd_of_kind_[kind] = static_cast<uint32_t>(crowds_.size());
  Crowd& crowd = crowds_.emplace_back(Crowd{index, kind, 1, {}});
  if (kind == StepTraits::kAny) return;
  taken_.ForEach([&](uint32_t slot) {
    if (traits_[open_[slot]].kind == kind) crowd.like.Insert(slot);
  });
}

// Removes the crowds that are used up in every situation, and those whose effect no later operation
// can observe.
void Search::ForgetCrowds() {
  std::vector<uint32_t> kept;
  for (uint32_t i = 0; i < crowds_.size(); ++i) {
    const bool left = std::any_of(standings_.begin(), standings_.end(),
                                  [&](const Standing& s) { return s.Used(i) < crowds_[i].size; });
    if (left && usefulness_.IsUseful(crowds_[i].operation, now_)) kept.push_back(i);
  }
  Frontier frontier;
  for (const Standing& standing : standings_) {
    Standing moved = standing;
    moved.used.clear();
    for (const uint32_t i : kept) moved.used.push_back(standing.Used(i));
    frontier.Add(std::move(moved));
  }
  Charge(frontier.TakeComparisons());
  standings_ = frontier.Take();
  std::vector<Crowd> crowds;
  crowd_of_kind_.clear();
  for (const uint32_t i : kept) {
    if (crowds_[i].kind != StepTraits::kAny) {
      crowd_of_kind_[crowds_[i].kind] = static_cast<uint32_t>(crowds.size());
    }
    crowds.push_back(crowds_[i]);
  }
  crowds_ = std::move(crowds);
  crowds_max_ = std::max<size_t>(16, crowds_.size() * 2);
}

bool Search::Settle(Standing* standing) {
  bool seen = false;
  (standing->must & readers_).ForEach([&](uint32_t slot) {
    if (After(standing->state, open_[slot]) != standing->state) return;
    standing->must.Erase(slot);
    seen = true;
  });
  return seen;
}

bool Search::Do(uint32_t index, Standing* to, bool* seen) {
  const Steps::StateId after = After(to->state, index);
  if (after == Steps::kMismatch) return false;
  to->state = after;
  if (traits_[index].blind()) to->must = to->must - always_;
  *seen = Settle(to);
  return true;
}

// Returns false if `from` is not in `state` and none of its remaining operations can produce that
// state. This prunes a situation before any operation is tried on it.
bool Search::CanStillMake(const Standing& from, Steps::StateId state) const {
  if (state == StepTraits::kAny || from.state == state) return true;
  const auto makes = [&](uint32_t operation) {
    return traits_[operation].makes == state || traits_[operation].makes == StepTraits::kAny;
  };
  bool found = false;
  from.may.ForEach([&](uint32_t slot) { found = found || makes(open_[slot]); });
  for (uint32_t i = 0; i < crowds_.size() && !found; ++i) {
    found = from.Used(i) < crowds_[i].size && makes(crowds_[i].operation);
  }
  return found;
}

// Tries each operation that can take effect next in `from`. A result goes to `kept` if the
// operation in the slot `ending` is then done, and to `detours` otherwise.
void Search::Continue(const Standing& from, bool idle, uint32_t ending, Detours* detours,
                      Frontier* kept) {
  from.may.ForEach([&](uint32_t slot) {
    const uint32_t index = open_[slot];
    // An equivalent operation that ends earlier goes first, unless that one may already have taken
    // effect while this one has not.
    const OpenSet& undone = from.must.Has(slot) ? from.must : from.may;
    if ((idle && traits_[index].blind()) || undone.Meets(earlier_[slot])) return;
    Standing next = from;
    bool seen = false;
    if (!Do(index, &next, &seen)) return;
    next.must.Erase(slot);
    next.may.Erase(slot);
    if (slot == ending || (readers_.Has(ending) && !next.must.Has(ending))) {
      return Keep(std::move(next), kept);
    }
    detours->Add(std::move(next), traits_[index].blind() && !seen);
  });
  const bool too_many = detours->standings.all().size() > 4 * options_.width;
  for (uint32_t i = 0; i < crowds_.size(); ++i) {
    const Crowd& crowd = crowds_[i];
    const bool blind = traits_[crowd.operation].blind();
    if (from.Used(i) >= crowd.size || (idle && blind) || from.may.Meets(crowd.like)) continue;
    Standing next = from;
    bool seen = false;
    if (!Do(crowd.operation, &next, &seen)) continue;
    if (next.state == from.state && next.must == from.must) continue;  // it changes nothing
    // To save situations, pretend that the crowd is unlimited. This is not done for operations that
    // can produce ever new states, such as appends.
    const bool as_if_more = too_many && options_.excess == Excess::kJoin &&
                            traits_[crowd.operation].makes != StepTraits::kAny;
    if (as_if_more) {
      exact_ = false;
    } else {
      next.Use(i);
    }
    if (readers_.Has(ending) && !next.must.Has(ending)) {
      Keep(std::move(next), kept);
    } else {
      detours->Add(std::move(next), blind && !seen);
    }
  }
}

bool Search::End(uint32_t index) {
  const uint32_t slot = slot_of_[index];
  Frontier kept;
  Detours detours;
  bool waiting = false;
  for (Standing& standing : standings_) {
    waiting = waiting || standing.must.Has(slot) || standing.may.Has(slot);
  }
  if (!waiting) {
    Close(slot);
    return budget_ > 0;
  }
  for (Standing& standing : standings_) {
    const bool owed = standing.must.Has(slot);
    const bool possible = standing.may.Has(slot);
    if (owed || possible) detours.Add(standing, false);
    if (owed) continue;
    standing.may.Erase(slot);
    Keep(std::move(standing), &kept);
  }
  const Steps::StateId wanted = traits_[index].wants;
  for (size_t i = 0; i < detours.standings.all().size() && budget_ > 0; ++i) {
    if (options_.excess == Excess::kDrop && i > 4 * options_.width) {
      exact_ = false;
      break;
    }
    const Standing from = detours.standings.all()[i];
    if (!CanStillMake(from, wanted)) continue;
    --budget_;
    Continue(from, detours.idle[i], slot, &detours, &kept);
    Charge(detours.standings.TakeComparisons() + kept.TakeComparisons());
    if (steps_.IsFull() || IsSearchInterrupted()) budget_ = 0;
  }
  Close(slot);
  standings_ = kept.Take();
  if (standings_.size() > options_.width) Limit();
  return budget_ > 0 && !standings_.empty();
}

void Search::Limit() {
  exact_ = false;
  options_.excess == Excess::kJoin ? Join() : Drop();
}

// Joins the situations that differ only in the unanswered operations that they have used. If too
// many remain, joins all situations that have the same state.
void Search::Join() {
  for (const bool only_used : {true, false}) {
    absl::flat_hash_map<Steps::StateId, std::vector<size_t>> by_state;
    std::vector<Standing> joint;
    for (const Standing& standing : standings_) {
      std::vector<size_t>& alike = by_state[standing.state];
      const auto at = std::find_if(alike.begin(), alike.end(), [&](size_t i) {
        return !only_used || (joint[i].must == standing.must && joint[i].may == standing.may);
      });
      if (at != alike.end()) {
        joint[*at].Join(standing);
      } else {
        alike.push_back(joint.size());
        joint.push_back(standing);
      }
    }
    standings_ = std::move(joint);
    if (standings_.size() <= options_.width) return;
  }
}

// Drops the situations beyond the width. Keeps the best situation of each state first, then the
// second best, and so on.
void Search::Drop() {
  const auto cost = [](const Standing& s) { return std::pair(s.UsedInAll(), s.must.Size()); };
  std::stable_sort(standings_.begin(), standings_.end(),
                   [&](const Standing& a, const Standing& b) { return cost(a) < cost(b); });
  absl::flat_hash_map<Steps::StateId, uint32_t> ranks;
  std::vector<std::pair<uint32_t, uint32_t>> order;  // rank, index
  for (uint32_t i = 0; i < standings_.size(); ++i) {
    order.emplace_back(ranks[standings_[i].state]++, i);
  }
  std::sort(order.begin(), order.end());
  order.resize(options_.width);
  std::vector<Standing> kept;
  for (const auto& [rank, index] : order) kept.push_back(std::move(standings_[index]));
  standings_ = std::move(kept);
}

SweepResult Search::Run() {
  const bool joins = options_.excess == Excess::kJoin;
  const auto result = [&](Verdict verdict, uint32_t culprit) {
    const bool sure = exact_ || (verdict == Verdict::kViolation) == joins;
    return SweepResult{sure ? verdict : Verdict::kUndecided, culprit, options_.budget - budget_,
                       !exact_ && !sure};
  };
  for (const SearchEvent& event : Events()) {
    now_ = event.number;
    if (!event.end) {
      if (!Begin(event.index)) return result(Verdict::kUndecided, event.index);
    } else if (!End(event.index)) {
      return result(budget_ > 0 ? Verdict::kViolation : Verdict::kUndecided, event.index);
    }
    if (options_.watch) options_.watch(event.number, standings_);
  }
  return result(Verdict::kLinearizable, 0);
}

}  // namespace

SearchInterrupt::SearchInterrupt(std::function<bool()> stop) { stop_searches = std::move(stop); }

SearchInterrupt::~SearchInterrupt() { stop_searches = nullptr; }

std::string_view ToString(Shortage shortage) {
  switch (shortage) {
    case Shortage::kMemory:
      return "no budget helps: the possible states take too much memory";
    case Shortage::kSlots:
      return "no budget helps: too many operations are open at once";
    case Shortage::kBudget:
      break;
  }
  return "undecided within the budget";
}

SweepResult Sweep(Steps& steps, const SweepOptions& options) {
  return Search(steps, options).Run();
}

// It is not known in advance whether dropping or joining decides, or at which width. So they
// alternate, and neither may spend much more of the budget than the other.
SearchResult SearchLinearization(Steps& steps, uint64_t budget) {
  struct Track {
    Excess excess;
    size_t width;
    uint64_t spent;
  };
  Track tracks[] = {{Excess::kDrop, 8, 0}, {Excess::kJoin, 8, 0}};
  uint32_t farthest = 0;
  const uint64_t all = budget;
  while (true) {
    const size_t turn = tracks[0].spent <= tracks[1].spent ? 0 : 1;
    Track& track = tracks[turn];
    const uint64_t fair = std::max(kTriedAtLeast, 2 * tracks[1 - turn].spent);
    const SweepOptions options{
        .budget = std::min(budget, fair), .width = track.width, .excess = track.excess};
    const SweepResult sweep = Sweep(steps, options);
    budget -= sweep.spent;
    if (sweep.verdict != Verdict::kUndecided) {
      return {sweep.verdict, sweep.culprit, track.width, all - budget};
    }
    farthest = std::max(farthest, sweep.culprit);
    const bool stopped = sweep.spent == options.budget;
    const auto undecided = [&](Shortage shortage) {
      return SearchResult{Verdict::kUndecided, farthest, track.width, all - budget, shortage};
    };
    if (steps.IsFull()) return undecided(Shortage::kMemory);
    if (!stopped && !sweep.too_narrow) return undecided(Shortage::kSlots);
    if (budget == 0 || IsSearchInterrupted()) return undecided(Shortage::kBudget);
    track.spent += sweep.spent;
    if (!stopped) track.width *= 2;
  }
}

}  // namespace paxsim
