// A payload that describes itself, so that the simulator can show it without knowing its type.
#ifndef PAXOSSTORE_SIM_LIB_NETWORK_DESCRIBED_PAYLOAD_H_
#define PAXOSSTORE_SIM_LIB_NETWORK_DESCRIBED_PAYLOAD_H_

#include <cstdint>
#include <string>

#include "core/runtime/network.h"

namespace paxosstore::sim {

class DescribedPayload : public Payload {
 public:
  // Returns the name of the group of messages to which this one belongs in a trace.
  virtual std::string family() const = 0;
  // Returns the contents as one line of text.
  virtual std::string text() const = 0;
  // Returns the contents for the determinism hash. Override this if text() leaves something out.
  virtual std::string contents() const { return text(); }
  // Returns the approximate size on the wire, which matters on links with limited bandwidth.
  virtual uint64_t bytes() const { return 100; }
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_NETWORK_DESCRIBED_PAYLOAD_H_
