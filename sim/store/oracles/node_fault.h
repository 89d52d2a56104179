// The kinds of fault that a node can have, and the latencies at the other nodes during such faults.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_NODE_FAULT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_NODE_FAULT_H_

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "core/runtime/time.h"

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
  kSeveral,
};
inline constexpr std::array<std::string_view, 10> kNodeFaultNames = {
    "no fault",    "down",      "paused",    "cut off",      "bad links",
    "wrong clock", "slow disk", "full disk", "damaged disk", "several at once"};

// Statistics of the time from the arrival of a request at a node to its answer.
struct Latencies {
  uint64_t answers = 0;
  Duration sum = {};
  Duration slowest = {};
  Duration longest_gap = {};  // The longest time without any answer while a request was open.

  Duration mean() const { return answers == 0 ? Duration() : sum / static_cast<int64_t>(answers); }
  void Add(const Latencies& more) {
    answers += more.answers;
    sum = sum + more.sum;
    slowest = std::max(slowest, more.slowest);
    longest_gap = std::max(longest_gap, more.longest_gap);
  }
  friend bool operator==(const Latencies&, const Latencies&) = default;
};
// The request latencies at healthy nodes, indexed by the kind of fault (NodeFault) that other
// replicas had at the time.
using LatenciesByFault = std::array<Latencies, kNodeFaultNames.size()>;

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_NODE_FAULT_H_
