// The kinds of fault that a node can have, and the latencies at the other nodes during such faults.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_NODE_FAULT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_NODE_FAULT_H_

#include <paxsim/performance.h>

#include <array>
#include <cstdint>
#include <string_view>

#include "core/runtime/runtime.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

enum class NodeFault : uint8_t {
  kNone,
  kDown,
  kPaused,
  kCutOff,
  kBadLinks,
  kWrongClock,
  kSlowDisk,
  kFullDisk,
  kDamagedDisk,
  kSlowProcessor,
  kSeveral,
};
inline constexpr std::array<std::string_view, 11> kNodeFaultNames = {
    "no fault",  "down",      "paused",       "cut off",        "bad links",      "wrong clock",
    "slow disk", "full disk", "damaged disk", "slow processor", "several at once"};

// The request latencies at healthy nodes, indexed by the kind of fault (NodeFault) that other
// replicas had at the time.
using LatenciesByFault = std::array<Latencies, kNodeFaultNames.size()>;

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_NODE_FAULT_H_
