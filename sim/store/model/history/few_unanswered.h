// The third layer of the linearizability check: guesses which unanswered writes took effect.
//
// An unanswered write may never take effect. So a history that is linearizable without some of
// these writes is also linearizable with them, and the search is much faster without them. This
// layer starts with none, and adds one whenever no order explains the answers. It picks the latest
// write that helps, because writes usually take effect soon. If none helps, nothing is proven.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FEW_UNANSWERED_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FEW_UNANSWERED_H_

#include <cstdint>
#include <vector>

#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

// Tries to prove a history linearizable with as few of its unanswered writes as possible, and
// returns true on success. False proves nothing: the search `budget` (search.h) ran out, no write
// helped, or there are no unanswered writes. `operations` are those of one object, sorted by start.
bool ProvenWithFewUnanswered(const std::vector<Operation>& operations, uint64_t budget);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FEW_UNANSWERED_H_
