// Finds the few operations that show that an object's history is not linearizable, in a form that
// can be drawn as a diagram.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_HISTORY_EVIDENCE_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_HISTORY_EVIDENCE_H_

#include <cstdint>
#include <vector>

#include "sim/lib/check/evidence.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

// Returns a few operations that show why a history is not linearizable. `operations` are those of
// one object, sorted by start. The result is empty if they are linearizable, or if the search
// `budget` (search.h) runs out.
Evidence FindEvidence(const std::vector<Operation>& operations, uint64_t budget);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_HISTORY_EVIDENCE_H_
