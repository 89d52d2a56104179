// The range of each numeric setting, and the option that it sets. Most settings change only the
// speed of a node, so this check looks at the parsed configuration instead of a running node.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_SETTING_RANGES_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_SETTING_RANGES_H_

#include <string>

#include "sim/store/nodes/mistakes/setups.h"

namespace paxosstore::sim {

// Parses a file in which random settings have random valid values, and one in which all are just
// outside their ranges. Returns what the parser has done wrong, or an empty string.
std::string FindMisreadSetting(System& system, RandomStream& random);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_SETTING_RANGES_H_
