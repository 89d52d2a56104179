#include "sim/store/real/calibrate/possible_fates.h"

#include <algorithm>

namespace paxosstore::sim::calibrate {
namespace {

int64_t Millis(Duration time) { return time.ns / 1'000'000; }

std::string ToText(Duration time) { return std::to_string(Millis(time)) + " ms"; }

}  // namespace

Duration SlackOf(const std::vector<Exchange>& real) {
  Duration latest;
  for (const Exchange& exchange : real) {
    for (const std::vector<SentMessage>& sent : exchange) {
      for (const SentMessage& message : sent) {
        const bool counts = message.at >= kConnectedAt && message.arrived.has_value() &&
                            *message.arrived < kFaultAt;
        if (counts) latest = std::max(latest, *message.arrived - message.at);
      }
    }
  }
  return Milliseconds(100) + latest * 3;
}

void PossibleFates::Learn(const Exchange& simulated) {
  for (size_t sender = 0; sender < simulated.size(); ++sender) {
    for (const SentMessage& message : simulated[sender]) {
      Fate& fate = fates_[sender][Millis(message.at - Instant{})];
      if (!message.arrived.has_value()) {
        fate.lost = true;
      } else {
        fate.took_max = std::max(fate.took_max, *message.arrived - message.at);
      }
    }
  }
}

PossibleFates::Fate PossibleFates::Around(size_t sender, Instant at, Duration slack) const {
  Fate fate;
  const std::map<int64_t, Fate>& fates = fates_[sender];
  const int64_t middle = Millis(at - Instant{});
  const auto end = fates.upper_bound(middle + Millis(slack));
  for (auto near = fates.lower_bound(middle - Millis(slack)); near != end; ++near) {
    fate.lost = fate.lost || near->second.lost;
    fate.took_max = std::max(fate.took_max, near->second.took_max);
  }
  return fate;
}

std::string PossibleFates::FindImpossible(const Exchange& real, Duration slack) const {
  for (size_t sender = 0; sender < real.size(); ++sender) {
    for (const SentMessage& message : real[sender]) {
      if (message.at < kConnectedAt || message.at + slack < kFaultAt) continue;
      const Fate fate = Around(sender, message.at, slack);
      const std::string which = "a message from node " + std::to_string(sender + 1) + ", sent " +
                                ToText(message.at - kFaultAt) + " after the fault began, ";
      if (!message.arrived.has_value()) {
        if (!fate.lost) return which + "was lost; the simulated network loses none";
      } else if (const Duration took = *message.arrived - message.at;
                 took > fate.took_max + slack) {
        return which + "arrived after " + ToText(took) + "; simulated ones take " +
               ToText(fate.took_max) + " at most";
      }
    }
  }
  return {};
}

}  // namespace paxosstore::sim::calibrate
