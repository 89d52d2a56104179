// Decides for one run where core and storage make rare but legal choices (core/base/buggify.h).
// Each such place in the code is a buggify point. The seed and the name of a point decide whether
// it is active in this run. Whether an active point fires is an ordinary random choice of the actor
// whose event runs.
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
  std::string_view name;    // the name of the buggify point, for example "TinyGroup"
  std::string_view choice;  // a description of the rare choice that the point makes
};

// Returns all buggify points (places where the code may make a rare but legal choice), in the order
// of core/base/buggify.def and of BuggifyCounts.
std::span<const BuggifyInfo> BuggifyPoints();
// Returns true if this binary contains the buggify points, as the *_planted targets do. In other
// builds no point ever fires.
bool BuggifyIsCompiledIn();

class Buggify final : public BuggifySource {
 public:
  // Installs this object as the thread's BuggifySource until it is destroyed. `active` is the
  // chance that a buggify point is active in this run. `decisions` and `queue` must outlive this
  // object.
  Buggify(uint64_t seed, Ratio active, Decisions* decisions, const EventQueue* queue);
  ~Buggify();
  Buggify(const Buggify&) = delete;
  Buggify& operator=(const Buggify&) = delete;

  bool Fires(BuggifyPoint point) override;
  bool MayFire(BuggifyPoint point) const override {
    return chances_[static_cast<size_t>(point)].numerator != 0;
  }
  // Disables all buggify points, because the liveness guarantees hold only without their rare
  // choices.
  void Stop() { chances_.fill(Ratio{}); }
  const BuggifyCounts& counts() const { return counts_; }

 private:
  Decisions* const decisions_;
  const EventQueue* const queue_;
  // For each buggify point, the chance that it fires when the code reaches it; zero if it is
  // inactive.
  std::array<Ratio, kBuggifyPoints> chances_;
  std::array<Moments, kBuggifyPoints> moments_;
  BuggifyCounts counts_{};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_BUGGIFY_H_
