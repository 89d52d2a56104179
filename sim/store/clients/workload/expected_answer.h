// Oracle "expected answer": a scripted operation has one of the outcomes that its scenario lists.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_EXPECTED_ANSWER_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_EXPECTED_ANSWER_H_

#include <string>
#include <vector>

#include "sim/lib/kernel/judge.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

// Reports a failure to `judge` unless `expect` is empty or has the outcome of the operation that
// has just ended. An outcome is "unknown", "not done", or the replies as RepliesInWords prints
// them. A single string or integer may also be given bare.
void CheckExpectedAnswer(const std::vector<std::string>& expect, const History& history,
                         History::Handle ended, Judge* judge);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_EXPECTED_ANSWER_H_
