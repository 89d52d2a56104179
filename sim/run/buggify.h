// Decides for one run where core and storage make rare but legal choices (core/base/buggify.h). The
// seed and the name of a point decide whether it is active in this run. Whether an active point
// fires is an ordinary random choice of the actor whose event runs.
#ifndef PAXOSSTORE_SIM_RUN_BUGGIFY_H_
#define PAXOSSTORE_SIM_RUN_BUGGIFY_H_

#include <array>
#include <span>
#include <string_view>

#include "core/base/buggify.h"
#include "sim/kernel/decisions.h"
#include "sim/kernel/event_queue.h"

namespace paxosstore::sim {

struct BuggifyInfo {
  BuggifyPoint point;
  std::string_view name;    // for example "TinyGroup"
  std::string_view choice;  // a description of the rare choice
};

// Returns all buggify points in the order of the catalogue, which is that of BuggifyCounts.
std::span<const BuggifyInfo> BuggifyPoints();
// Returns true in the simulation build (targets *_planted). In other builds no point ever fires.
bool BuggifyIsCompiledIn();

class Buggify final : public BuggifySource {
 public:
  // Until this object is destroyed, the points of this thread use it. `active` is the chance that a
  // point is active in this run. Both pointers must outlive this.
  Buggify(uint64_t seed, Ratio active, Decisions* decisions, const EventQueue* queue);
  ~Buggify();
  Buggify(const Buggify&) = delete;
  Buggify& operator=(const Buggify&) = delete;

  bool Fires(BuggifyPoint point) override;
  bool MayFire(BuggifyPoint point) const override {
    return chances_[static_cast<size_t>(point)].numerator != 0;
  }
  // Disables all points. The liveness guarantees hold only without the rare choices.
  void Stop() { chances_.fill(Ratio{}); }
  const BuggifyCounts& counts() const { return counts_; }

 private:
  Decisions* const decisions_;
  const EventQueue* const queue_;
  // For each point, the chance that it fires when it is reached.
  std::array<Ratio, kBuggifyPoints> chances_;
  std::array<Moments, kBuggifyPoints> moments_;
  BuggifyCounts counts_{};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_BUGGIFY_H_
