// Compares everything that a log says about its objects without reading the disk (StoredObjects)
// with the shadow: the lists in all orders, the summaries and the counts.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_LOG_LISTING_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_LOG_LISTING_H_

#include <optional>
#include <string>

#include "core/paxoslog/stored_objects.h"
#include "sim/store/oracles/shadow/log_shadow.h"

namespace paxosstore::sim {

// Compares the object lists, summaries and counts of `store` with the model `shadow`, and describes
// the first difference. Returns nullopt if there is none, or if the model does not know the state
// of some object. Takes time in proportion to the number of objects.
std::optional<std::string> FindWrongListing(const StoredObjects& store, const LogShadow& shadow);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_LOG_LISTING_H_
