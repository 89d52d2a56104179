// The clocks of this machine: CLOCK_MONOTONIC and CLOCK_REALTIME.
#ifndef PAXOSSTORE_NET_ASIO_SYSTEM_CLOCK_H_
#define PAXOSSTORE_NET_ASIO_SYSTEM_CLOCK_H_

#include "core/runtime/runtime.h"

namespace paxosstore::net {

// A Clock that reads the operating system's clocks. It has no state, so one object can serve all
// threads.
class SystemClock : public Clock {
 public:
  Instant Now() const override;
  WallTime WallNow() const override;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_ASIO_SYSTEM_CLOCK_H_
