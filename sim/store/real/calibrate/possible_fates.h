// What the simulated network may do to a message, by the time at which it is sent: whether it may
// be lost, and how late it may arrive. The fates are learned from many seeds, so they reflect the
// simulator's actual behavior.
#ifndef PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_POSSIBLE_FATES_H_
#define PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_POSSIBLE_FATES_H_

#include <array>
#include <map>
#include <string>
#include <vector>

#include "sim/store/real/calibrate/link_trial.h"

namespace paxosstore::sim::calibrate {

// Returns how much later than usual a message may arrive, estimated from the messages that arrived
// before any fault. On a busy machine, threads wait to be scheduled.
Duration SlackOf(const std::vector<Exchange>& real);

class PossibleFates {
 public:
  // Adds the losses and delays of the messages in one simulated trial to the possible outcomes.
  void Learn(const Exchange& simulated);

  // Describes the first message of `real` that was lost or delayed in a way that no simulated trial
  // showed. Returns an empty string if there is none. `slack` is the extra delay allowed for a busy
  // machine.
  std::string FindImpossible(const Exchange& real, Duration slack) const;

 private:
  struct Fate {
    bool lost = false;
    Duration took_max = {};
  };
  // Returns the worst simulated outcome (any loss, and the longest delay) of the messages that
  // `sender` sent within `slack` of `at`.
  Fate Around(size_t sender, Instant at, Duration slack) const;

  // The worst simulated outcome of a message, indexed by its sender and its send time in
  // milliseconds.
  std::array<std::map<int64_t, Fate>, 2> fates_;
};

}  // namespace paxosstore::sim::calibrate

#endif  // PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_POSSIBLE_FATES_H_
