// Two nodes send each other a message every few milliseconds, and one fault is injected between
// them. This happens over real TCP connections and over the simulated network.
#ifndef PAXOSSTORE_SIM_CALIBRATE_LINK_TRIAL_H_
#define PAXOSSTORE_SIM_CALIBRATE_LINK_TRIAL_H_

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/time.h"

namespace paxosstore::paxsim::calibrate {

struct LinkFault {
  enum class Kind : uint8_t {
    kCut,        // nothing arrives, either way
    kCutOneWay,  // nothing from node 1 arrives
    kReset,      // all connections end
    kSlow,       // node 1 sends more than the link carries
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
// The nodes are connected by this time.
inline constexpr Instant kConnectedAt = Instant{} + Milliseconds(300);
inline constexpr Duration kSendEvery = Milliseconds(5);
inline constexpr uint64_t kMessageBytes = 200;
inline constexpr uint64_t kSlowBytesPerSecond = 30'000;

struct SentMessage {
  Instant at;
  std::optional<Instant> arrived;  // nullopt if the message was lost
};
// What node 1 sent to node 2, and what node 2 sent to node 1, in this order.
using Exchange = std::array<std::vector<SentMessage>, 2>;

Exchange SimulateExchange(const LinkFault& fault, uint64_t seed);

// Runs one trial per fault, all at the same time, each between two network namespaces of its own.
// REQUIRES: this process has only one thread, and calls this once. Unavailable if this machine does
// not allow it.
absl::StatusOr<std::vector<Exchange>> RealExchanges(const std::vector<LinkFault>& faults);

}  // namespace paxosstore::paxsim::calibrate

#endif  // PAXOSSTORE_SIM_CALIBRATE_LINK_TRIAL_H_
