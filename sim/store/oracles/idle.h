// Oracle "an idle cluster is quiet": some time after the last request and the last fault, no disk
// is written to, and the only messages are the periodic ones, at their usual rate.
//
// This class measures for how long the cluster has been quiet. The idle phase of a run
// (sim/store/run/idle_phase.cc) demands a quiet period that is longer than every timer of a shard.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_IDLE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_IDLE_H_

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "core/messages/message.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/shard.h"
#include "sim/store/oracles/oracle.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(
    kIdleName, "an idle cluster is quiet",
    "Without clients and faults, the cluster stops writing and sends only periodic messages.");

class Idle {
 public:
  // Starts to measure at `now` for how long the cluster is quiet. `options` gives the timer
  // periods.
  Idle(const ShardOptions& options, Instant now) : options_(options), quiet_since_(now) {}

  // Reports a sent message. It ends the quiet period unless it is periodic and within its rate.
  void OnSend(const Hop& hop, const Message& message, Instant now);
  // Ends the current quiet period because of an activity, such as a disk write. `what` describes
  // the activity for the failure message.
  void OnActivity(std::string what, Instant now);

  // Returns true if nothing has happened for longer than any retry or periodic task may wait.
  bool IsQuiet(Instant now) const;
  // Describes what has ended the last quiet period.
  const std::string& last_activity() const { return last_activity_; }

 private:
  const ShardOptions options_;
  Instant quiet_since_;
  std::string last_activity_;
  // The number of periodic messages sent in the current quiet period, by route (Hop::Key) and
  // message type.
  std::map<std::pair<uint64_t, size_t>, int64_t> sent_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_IDLE_H_
