// An experiment for comparing the simulated network with real TCP connections: two nodes send each
// other a message every few milliseconds, and one fault is injected between them.
#ifndef PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_LINK_TRIAL_H_
#define PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_LINK_TRIAL_H_

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"

namespace paxosstore::sim::calibrate {

struct LinkFault {
  enum class Kind : uint8_t {
    kCut,        // the link is blocked in both directions
    kCutOneWay,  // the link from node 1 to node 2 is blocked
    kReset,      // the connections between the nodes are reset
    kSlow,       // the link from node 1 has less bandwidth than node 1 needs
    kPause,      // the process of node 1 is suspended
    kPowerLoss,  // node 1 vanishes without closing connections, then restarts
  };
  Kind kind;
  Duration lasts;
};
// Returns a description such as "a cut for 2500 ms".
std::string ToString(const LinkFault& fault);

// The fault begins at kFaultAt. The trial ends kAftermath after the end of the fault.
inline constexpr Instant kFaultAt = Instant{} + Milliseconds(500);
inline constexpr Duration kAftermath = Seconds(4);
// The time in a trial by which the two nodes have connected. Earlier messages are ignored.
inline constexpr Instant kConnectedAt = Instant{} + Milliseconds(300);
inline constexpr Duration kSendEvery = Milliseconds(5);
inline constexpr uint64_t kMessageBytes = 200;
inline constexpr uint64_t kSlowBytesPerSecond = 30'000;

struct SentMessage {
  Instant at;
  std::optional<Instant> arrived;  // when the message arrived; nullopt if it was lost
};
// All messages of one trial. Element 0 has those from node 1 to node 2, and element 1 those from
// node 2 to node 1.
using Exchange = std::array<std::vector<SentMessage>, 2>;

// Runs one trial with `fault` on the simulated network, and returns its messages.
Exchange SimulateExchange(const LinkFault& fault, uint64_t seed);

// Runs one trial per fault over real TCP, and returns the messages of each trial. All trials run at
// the same time, each between two network namespaces of its own. Returns Unavailable if this
// machine does not allow that. REQUIRES: this process has only one thread, and calls this once.
absl::StatusOr<std::vector<Exchange>> RealExchanges(const std::vector<LinkFault>& faults);

}  // namespace paxosstore::sim::calibrate

#endif  // PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_LINK_TRIAL_H_
