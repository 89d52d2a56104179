// Counts how often a run reaches each rare branch (core/base/sometimes.h): a code location that at
// least one run of a campaign should reach.
#ifndef PAXOSSTORE_SIM_KERNEL_SOMETIMES_H_
#define PAXOSSTORE_SIM_KERNEL_SOMETIMES_H_

#include <cstdint>
#include <string_view>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "core/base/sometimes.h"
#include "sim/kernel/counts.h"

namespace paxosstore::sim {

// An entry of a program's catalogue of rare branches or of buggify points.
struct PointInfo {
  std::string_view name;  // for example "RepeatAnswered"
  std::string_view what;  // what happens at this point of the code; may be empty
};

// Counts the rare branches that this thread reaches while the object exists.
class SometimesCounter final : private SometimesSink {
 public:
  SometimesCounter() : previous_(internal_sometimes::sink) { internal_sometimes::sink = this; }
  ~SometimesCounter() { internal_sometimes::sink = previous_; }
  SometimesCounter(const SometimesCounter&) = delete;
  SometimesCounter& operator=(const SometimesCounter&) = delete;

  Counts counts() const {
    Counts counts;
    for (const auto& [hash, reached] : reached_) counts.emplace(reached);
    return counts;
  }

 private:
  void Reach(RareBranch branch) override {
    ++reached_.try_emplace(branch.hash(), branch.name(), 0).first->second.second;
  }

  SometimesSink* const previous_;
  // The name and the count of each branch, keyed by the hash of the name.
  absl::flat_hash_map<uint64_t, std::pair<std::string_view, uint64_t>> reached_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_KERNEL_SOMETIMES_H_
