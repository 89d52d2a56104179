// The names that the namespace paxsim takes over from the runtime interfaces and from the
// simulator.
#ifndef PAXOSSTORE_SIM_LIB_PROCESS_NAMES_H_
#define PAXOSSTORE_SIM_LIB_PROCESS_NAMES_H_

#include "core/runtime/clock.h"
#include "core/runtime/disk.h"
#include "core/runtime/executor.h"
#include "core/runtime/network.h"
#include "core/runtime/random.h"
#include "core/runtime/stream.h"
#include "sim/lib/kernel/decisions.h"

namespace paxsim {

using paxosstore::Clock;
using paxosstore::Disk;
using paxosstore::Done;
using paxosstore::Duration;
using paxosstore::Endpoint;
using paxosstore::Executor;
using paxosstore::File;
using paxosstore::Frame;
using paxosstore::Instant;
using paxosstore::Listener;
using paxosstore::Microseconds;
using paxosstore::Milliseconds;
using paxosstore::Nanoseconds;
using paxosstore::Network;
using paxosstore::NodeId;
using paxosstore::OpenMode;
using paxosstore::Payload;
using paxosstore::Pending;
using paxosstore::Random;
using paxosstore::Seconds;
using paxosstore::Stream;
using paxosstore::Streams;
using paxosstore::TimerId;
using paxosstore::WallTime;
using paxosstore::Work;

// Everything in sim/lib/kernel, sim/lib/machines, sim/lib/faults and sim/lib/run can be used as
// paxsim::Name.
using namespace paxosstore::sim;  // NOLINT(google-build-using-namespace)

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_PROCESS_NAMES_H_
