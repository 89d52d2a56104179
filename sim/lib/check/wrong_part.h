// Finds the small part of a history that shows that it is not linearizable, for any data type.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_WRONG_PART_H_
#define PAXOSSTORE_SIM_LIB_CHECK_WRONG_PART_H_

#include <cstdint>
#include <vector>

#include "sim/lib/check/steps.h"

namespace paxosstore::sim {

// A subset of a history's operations that is not linearizable by itself, and so proves that the
// whole history is not.
struct WrongPart {
  struct Piece {
    uint32_t operation;
    // The operation's start and end. The end is Span::kNever if this part treats the operation as
    // unanswered.
    Span span;
  };
  // The operations of this part, in the order of their starts; empty if no such part was found.
  std::vector<Piece> pieces;
  // The states that are possible before this part, in ascending order. Empty means the initial
  // state, because nothing was done earlier. Earlier operations that may still take effect are
  // included in `pieces`, without an end.
  std::vector<Steps::StateId> before;
};

// Returns a small part of a non-linearizable history that shows the violation. Every operation in
// the result is needed for it. The part begins where the state that the last operation needs was
// still possible, so it shows how that state was lost. If this would take many operations, it
// begins later. The result is empty if `budget` (search.h) runs out first.
WrongPart FindWrongPart(Steps& steps, uint64_t budget);

// Removes from `part` the operations that its violation does not need. Returns an empty part if
// `part` alone does not show a violation of linearizability.
WrongPart MakeSmaller(Steps& steps, WrongPart part, uint64_t budget);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_WRONG_PART_H_
