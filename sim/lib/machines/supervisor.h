// Restarts a process that has stopped by itself: at once, then after longer and longer pauses. If
// it repeatedly exits during its start-up, the supervisor gives up.
#ifndef PAXOSSTORE_SIM_LIB_MACHINES_SUPERVISOR_H_
#define PAXOSSTORE_SIM_LIB_MACHINES_SUPERVISOR_H_

#include <cstdint>
#include <optional>

#include "core/runtime/backoff.h"
#include "core/runtime/time.h"

namespace paxosstore::sim {

class Supervisor {
 public:
  static constexpr uint32_t kRefusalsMax = 5;

  // Reports that the process has stopped. `refused` means that it did so during its start-up.
  // Returns the delay before the next start, or nullopt if the process stays down.
  std::optional<Duration> OnStopped(Instant now, bool refused) {
    if (now - last_ > kCalm) Reset();
    last_ = now;
    refusals_ = refused ? refusals_ + 1 : 0;
    if (refusals_ > kRefusalsMax) return std::nullopt;
    const uint32_t stops = stops_++;
    return stops == 0 ? Duration{} : kPauses.At(stops - 1);
  }
  // Forgets all earlier stops, as after a repair by an operator, so the next restart is immediate.
  void Reset() { stops_ = refusals_ = 0; }

 private:
  static constexpr ExponentialBackoff kPauses = ExponentialBackoff::Doubling(Milliseconds(20), 5);
  static constexpr Duration kCalm = Seconds(1);

  Instant last_;
  uint32_t stops_ = 0;
  uint32_t refusals_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_MACHINES_SUPERVISOR_H_
