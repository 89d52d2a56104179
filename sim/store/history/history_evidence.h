// Finds the few operations that show that an object's history is not linearizable, ready to be
// drawn.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_HISTORY_EVIDENCE_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_HISTORY_EVIDENCE_H_

#include <cstdint>
#include <vector>

#include "sim/check/evidence.h"
#include "sim/store/history/history.h"

namespace paxosstore::sim {

// `operations` are those of one object, in the order of their starts. The result is empty if
// `budget` (search.h) ends first, or if they are linearizable.
Evidence FindEvidence(const std::vector<Operation>& operations, uint64_t budget);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_HISTORY_EVIDENCE_H_
