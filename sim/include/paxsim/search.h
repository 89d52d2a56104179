// The exact linearizability check: a just-in-time search (Wing and Gong, with Lowe's memoisation).
// It goes through the events of a history and keeps every possible situation, that is, a state
// together with the operations that have yet to take effect.
//
// The search does an operation only when the end of an operation forces it. Of two ways to the same
// state, it keeps the one that has less to do and may do more (frontier.h). sim/lib/check/README.md
// explains why this, and everything else that the search leaves out, loses no order.
//
// With many unanswered operations there are still too many situations. Beyond a width, situations
// are *joined* or *dropped*. A joined situation may do everything that its parts may do, so a
// violation is still real. After dropping, an order that is found is still real. The width grows
// until one of both decides. Memory grows with the width, not with the history. The budget limits
// the work, and *undecided* is never a pass.
#ifndef PAXSIM_SEARCH_H_
#define PAXSIM_SEARCH_H_

#include <paxsim/detail/frontier.h>
#include <paxsim/steps.h>

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

namespace paxsim {

enum class Verdict : uint8_t { kLinearizable, kViolation, kUndecided };

// The name of the failure of a simulated run whose history is too hard to check.
inline constexpr char kHistoryUndecided[] = "linearizability is undecided";

// The resource that a linearizability search ran out of when its verdict is undecided.
enum class Shortage : uint8_t {
  kBudget,
  kMemory,  // the states take too much memory (Steps::IsFull)
  kSlots,   // more than OpenSet::kSlots operations are in progress at once
};
// Returns a human-readable description of what the search ran out of.
std::string_view ToString(Shortage shortage);

struct SearchResult {
  Verdict verdict = Verdict::kUndecided;
  // The number of an operation. For kViolation, no order explains the history up to the end of this
  // operation. For kUndecided, the search stopped at this operation.
  uint32_t culprit = 0;
  // The largest limit on the situations kept per event (SweepOptions::width) that the search
  // needed.
  size_t width = 0;
  // How much of the budget was used.
  uint64_t spent = 0;
  // The resource that the search ran out of, if the verdict is kUndecided.
  Shortage shortage = Shortage::kBudget;
};

// Decides whether the history in `steps` is linearizable. `budget` limits the work, which is
// counted and not timed. Checking one situation costs one unit, and the transitions and comparisons
// that it needs are charged too, so a unit takes about a microsecond. The verdict is undecided if
// the budget runs out, or if more than OpenSet::kSlots answered operations are in progress at once.
SearchResult SearchLinearization(Steps& steps, uint64_t budget);

// While this object exists, all searches of this thread call `stop` regularly, and end undecided
// once it returns true. Simulated runs never use it, because their verdicts must not depend on real
// time.
class SearchInterrupt {
 public:
  explicit SearchInterrupt(std::function<bool()> stop);
  ~SearchInterrupt();
  SearchInterrupt(const SearchInterrupt&) = delete;
  SearchInterrupt& operator=(const SearchInterrupt&) = delete;
};

// What a sweep does with the situations beyond SweepOptions::width: merge them or discard them.
enum class Excess : uint8_t { kJoin, kDrop };

struct SweepOptions {
  uint64_t budget = 0;
  // The maximum number of situations (candidate states of the search) to keep after each event.
  size_t width = 0;
  Excess excess = Excess::kJoin;
  std::vector<Steps::StateId> first = {Steps::kFirst};  // possible initial states
  // An optional callback that receives the number of an event of the history, and all situations
  // that are possible after it.
  std::function<void(uint64_t event, const std::vector<Standing>& standings)> watch = {};
};

// The result of Sweep, which makes one pass of the linearizability search with a limited width. The
// verdict is kUndecided if merging or discarding situations could have changed it.
struct SweepResult {
  Verdict verdict = Verdict::kUndecided;
  uint32_t culprit = 0;
  uint64_t spent = 0;  // how much of the budget was used
  // Whether the verdict is kUndecided only for lack of SweepOptions::width.
  bool too_narrow = false;
};
SweepResult Sweep(Steps& steps, const SweepOptions& options);

}  // namespace paxsim

#endif  // PAXSIM_SEARCH_H_
