// The exact layer of the linearizability check: a just-in-time search (Wing and Gong, with Lowe's
// memoisation). It goes through the events and keeps every possible situation.
//
// The search does an operation only when the end of an operation forces it. Of two ways to the same
// state, it keeps the one that has less to do and may do more (frontier.h). README.md explains why
// this, and everything else that the search leaves out, loses no order.
//
// With many unanswered operations there are still too many situations. Beyond a width, situations
// are *joined* or *dropped*. A joined situation may do everything that its parts may do, so a
// violation is still real. After dropping, an order that is found is still real. The width grows
// until one of both decides. Memory grows with the width, not with the history. The budget limits
// the work, and *undecided* is never a pass.
#ifndef PAXOSSTORE_SIM_CHECK_SEARCH_H_
#define PAXOSSTORE_SIM_CHECK_SEARCH_H_

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "sim/check/frontier.h"
#include "sim/check/steps.h"

namespace paxosstore::sim {

enum class Verdict : uint8_t { kLinearizable, kViolation, kUndecided };

// What makes a search give up.
enum class Shortage : uint8_t {
  kBudget,
  kMemory,  // Steps::IsFull
  kSlots,   // too many operations are open at once
};
// For people.
std::string_view ToString(Shortage shortage);

struct SearchResult {
  Verdict verdict = Verdict::kUndecided;
  // kViolation: no order explains the history up to the end of this operation (its number).
  // kUndecided: where the search stopped.
  uint32_t culprit = 0;
  size_t width = 0;                       // the largest width that was needed; see SweepOptions
  uint64_t spent = 0;                     // the part of the budget that was used
  Shortage shortage = Shortage::kBudget;  // of kUndecided
};

// `budget` limits the number of situations that are checked. With more than OpenSet::kSlots
// answered operations open at once, the result is undecided.
SearchResult SearchLinearization(Steps& steps, uint64_t budget);

enum class Excess : uint8_t { kJoin, kDrop };

struct SweepOptions {
  uint64_t budget = 0;
  size_t width = 0;  // the number of situations to keep after an event
  Excess excess = Excess::kJoin;
  std::vector<Steps::StateId> first = {Steps::kFirst};  // the possible states at the start
  // Gets all situations that are possible after the event with this number.
  std::function<void(uint64_t event, const std::vector<Standing>& standings)> watch = {};
};

// One pass over the events. If joining or dropping makes the verdict doubtful, it is kUndecided.
struct SweepResult {
  Verdict verdict = Verdict::kUndecided;
  uint32_t culprit = 0;
  uint64_t spent = 0;       // the part of the budget that was used
  bool too_narrow = false;  // kUndecided: a larger width may decide
};
SweepResult Sweep(Steps& steps, const SweepOptions& options);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_CHECK_SEARCH_H_
