// Counts how often a run reaches each rare branch (core/base/sometimes.h): a code location that at
// least one run of a campaign should reach.
#ifndef PAXOSSTORE_SIM_LIB_KERNEL_SOMETIMES_H_
#define PAXOSSTORE_SIM_LIB_KERNEL_SOMETIMES_H_

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "core/base/sometimes.h"
#include "sim/lib/kernel/counts.h"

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
    for (const auto& reached : reached_) counts.emplace(reached);
    return counts;
  }

 private:
  void Reach(RareBranch branch) override {
    const auto [position, is_new] = positions_.try_emplace(branch.hash(), reached_.size());
    if (is_new) reached_.emplace_back(branch.name(), 0);
    ++reached_[position->second].second;
  }

  SometimesSink* const previous_;
  std::vector<std::pair<std::string_view, uint64_t>> reached_;  // each branch's name and count
  absl::flat_hash_map<uint64_t, size_t> positions_;  // indexes into reached_, by the name's hash
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_KERNEL_SOMETIMES_H_
