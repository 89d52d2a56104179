// The order in which the operations of one object took effect according to the log. This order is
// only a hint, which the caller must verify.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_HINTS_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_HINTS_H_

#include <vector>

#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

// The operations that took effect at, or were answered with, one version (log entry) of an object.
struct HintedVersion {
  // The operations whose request ids appear in this version's log entry, in the order of the entry.
  std::vector<const Operation*> logged;
  // The operations that were answered with this version but do not appear in its log entry, sorted
  // by start. They changed nothing (reads, a SETNX of a present key), or their requests had no ids.
  std::vector<const Operation*> loose;
};

// Groups the operations of one object by the version at which they took effect, in ascending order.
// Unanswered operations that do not appear in the log are omitted.
std::vector<HintedVersion> SortByHints(const std::vector<Operation>& operations);

// Returns true if `operation` is an unanswered write that does not appear in the log. It may still
// have taken effect if its request had no id.
bool IsUnseenWrite(const Operation& operation);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_HINTS_H_
