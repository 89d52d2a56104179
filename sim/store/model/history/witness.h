// The first layer of the linearizability check. It proves a history with the order that the store
// itself suggests.
//
// Answers contain versions, and the log contains request ids. So the order in which operations took
// effect is nearly known. This layer builds a full order (the witness) from these hints, runs the
// model in this order, and checks that it respects real time. Success is a proof, whatever the
// source of the hints. Failure proves nothing: then narrowed_history.h helps the search. One cause
// of failure is an unanswered write whose place in the log is unknown, as in histories of guests
// and real nodes. The cost is O(n log n), unless many operations share one version.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_WITNESS_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_WITNESS_H_

#include <string>
#include <vector>

#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

// Returns true if the order that versions and the log suggest is a valid linearization of
// `operations` (those of one object, sorted by start). False proves nothing; `*obstacle`, unless
// null, then describes the operation that did not fit.
bool ProvenByWitness(const std::vector<Operation>& operations, std::string* obstacle = nullptr);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_WITNESS_H_
