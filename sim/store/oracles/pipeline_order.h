// Oracle "pipelines keep their order": the requests of one connection for one object take effect in
// the order in which they were sent. A request whose outcome is unknown may take effect later.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PIPELINE_ORDER_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PIPELINE_ORDER_H_

#include <optional>
#include <string>

#include "sim/store/model/history/history.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kPipelineOrderName, "pipelines keep their order",
               "The requests of one connection for one object take effect in the order in which "
               "they were sent.");

// Checks that two requests of one connection for one object took effect in the order in which they
// were sent. Describes the violation, or returns nullopt if there is none. `are_adjacent` means
// that no other request can have reached the node between the two.
std::optional<std::string> FindOvertaking(const Operation& earlier, const Operation& later,
                                          bool are_adjacent);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PIPELINE_ORDER_H_
