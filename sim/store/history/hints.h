// The order in which the operations of one object took effect according to the log. This order is
// only a hint, which the caller must verify.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_HINTS_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_HINTS_H_

#include <vector>

#include "sim/store/history/history.h"

namespace paxosstore::sim {

// All operations that name one version.
struct HintedVersion {
  // The operations that the log names, in log order.
  std::vector<const Operation*> logged;
  // The operations that the log does not name, in the order of their starts. They changed nothing
  // (reads, a SETNX of a present key), or their requests had no names.
  std::vector<const Operation*> loose;
};

// Groups the operations by ascending version. Unanswered operations that the log does not name are
// omitted.
std::vector<HintedVersion> SortByHints(const std::vector<Operation>& operations);

// Returns true for an unanswered write that the log does not name. It may still have taken effect
// if its request had no name.
bool IsUnseenWrite(const Operation& operation);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_HINTS_H_
