// This header imports the interfaces through which a shard reaches the outside world.
#ifndef PAXOSSTORE_CORE_RUNTIME_RUNTIME_H_
#define PAXOSSTORE_CORE_RUNTIME_RUNTIME_H_

#include <paxsim/runtime/disk.h>
#include <paxsim/runtime/executor.h>
#include <paxsim/runtime/network.h>
#include <paxsim/runtime/random.h>
#include <paxsim/runtime/time.h>

#include "core/base/ids.h"

namespace paxosstore {

using paxsim::Clock;
using paxsim::Disk;
using paxsim::Done;
using paxsim::Draw;
using paxsim::Duration;
using paxsim::Executor;
using paxsim::ExponentialBackoff;
using paxsim::File;
using paxsim::Frame;
using paxsim::Instant;
using paxsim::Microseconds;
using paxsim::Milliseconds;
using paxsim::Nanoseconds;
using paxsim::Network;
using paxsim::OpenMode;
using paxsim::Payload;
using paxsim::Random;
using paxsim::ReadDone;
using paxsim::Seconds;
using paxsim::TimerId;
using paxsim::ToString;
using paxsim::WallTime;
using paxsim::Work;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_RUNTIME_RUNTIME_H_
