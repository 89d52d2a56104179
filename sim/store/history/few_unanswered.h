// The third layer of the linearizability check: guesses which unanswered writes took effect.
//
// Any of them may never take effect. So if a history is linearizable without some of them, it is
// with them. The search is fast where few are left. So this begins without any, and adds one where
// no order explains the answers: the latest that helps, as what takes effect mostly does so soon.
// If none helps, this proves nothing.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_FEW_UNANSWERED_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_FEW_UNANSWERED_H_

#include <cstdint>
#include <vector>

#include "sim/store/history/history.h"

namespace paxosstore::sim {

// Returns true if the history was proven linearizable. False proves nothing: the budget (search.h)
// ran out, no write helped, or there are no unanswered writes. `operations` are those of one
// object, in the order of their starts.
bool ProvenWithFewUnanswered(const std::vector<Operation>& operations, uint64_t budget);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_FEW_UNANSWERED_H_
