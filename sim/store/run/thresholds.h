// The store's catalogue of thresholds (core/base/threshold.h), and the means to lower them.
#ifndef PAXOSSTORE_SIM_STORE_RUN_THRESHOLDS_H_
#define PAXOSSTORE_SIM_STORE_RUN_THRESHOLDS_H_

#include <cstdint>
#include <span>
#include <string_view>

#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

// One row of thresholds.def.
struct ThresholdInfo {
  // Says which runs of a swarm lower a threshold.
  enum Scope : uint8_t {
    kAlways,  // All runs do, because no run would reach the usual value of this setting.
    kData,    // Any run may.
    kShard,   // The threshold can delay requests or repair, so a focus may keep its usual value.
    kFormat,  // All nodes must agree on the value, so runs with guests keep the usual one.
    kNode,    // Only runs with whole nodes may.
    // Most runs with whole nodes do, because few have the procedure that meets the threshold.
    kOperator,
    // Crossings are only counted. Clients can rely on the value, or the swarm draws it together
    // with the workload that it needs.
    kCounted,
  };

  std::string_view name;  // for example "ListedNames"
  Scope scope;
  uint64_t least, most;  // the range of the values that a swarm draws; an age is in nanoseconds
  // Exactly one of these functions is set. They change a constant in this thread, or a setting.
  void (*lower)(uint64_t value);
  void (*set)(Scenario* scenario, uint64_t value);
};

std::span<const ThresholdInfo> AllThresholds();
// Returns the threshold with this name if Scenario::thresholds may contain it, and otherwise null.
const ThresholdInfo* FindThreshold(std::string_view name);
// Removes the thresholds of `scope` from Scenario::thresholds.
void KeepUsualThresholds(ThresholdInfo::Scope scope, Scenario* scenario);

// Lowers thresholds in this thread while the object exists. Guests keep the usual values.
class ScopedThresholds {
 public:
  // REQUIRES: FindThreshold knows each name, and the thread has no other ScopedThresholds.
  explicit ScopedThresholds(const ThresholdValues& values);
  ~ScopedThresholds();
  ScopedThresholds(const ScopedThresholds&) = delete;
  ScopedThresholds& operator=(const ScopedThresholds&) = delete;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_THRESHOLDS_H_
