// The classes in this file count the rare branches that a run reaches, and decide where the code
// under test makes rare but legal choices.
#ifndef PAXSIM_BUGGIFY_H_
#define PAXSIM_BUGGIFY_H_

#include <paxsim/counts.h>
#include <paxsim/decisions.h>
#include <paxsim/event_queue.h>
#include <paxsim/runtime/hooks.h>

#include <cstdint>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"

namespace paxsim {

// --- Rare branches: code locations that at least one run of a campaign should reach ---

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

// Decides for one run where the code makes rare but legal choices (core/base/buggify.h). Each such
// place in the code is a buggify point. The seed and the name of a point decide whether it is
// active in this run. Whether an active point fires is an ordinary random choice of the actor whose
// event runs.

namespace purposes {
// Whether a buggify point fires. Occasion::stream identifies the actor and the point.
inline constexpr Purpose kBuggify("buggify", 19);
}  // namespace purposes

class Buggify final : public BuggifySource {
 public:
  // Installs this object as the thread's BuggifySource until it is destroyed. `active` is the
  // chance that a point is active in this run. The choices of a point in `catalogue` are keyed by
  // its position there, and those of other points by their names. `decisions` and `queue` must
  // outlive this object.
  Buggify(uint64_t seed, Ratio active, Decisions* decisions, const EventQueue* queue,
          std::span<const PointInfo> catalogue = {});
  ~Buggify();
  Buggify(const Buggify&) = delete;
  Buggify& operator=(const Buggify&) = delete;

  bool Fires(BuggifyPoint point) override;
  bool MayFire(BuggifyPoint point) override {
    return !stopped_ && Find(point).chance.numerator != 0;
  }
  // Disables all buggify points, because liveness guarantees hold only without their rare choices.
  void Stop() { stopped_ = true; }
  // Returns how often each point has fired.
  Counts counts() const;
  // Returns true if `point` has fired at `since` or later. With this an oracle can exempt only the
  // interval that a rare choice has disturbed.
  bool HasFired(BuggifyPoint point, Instant since) const;

 private:
  struct Point {
    std::string_view name;
    uint32_t key = 0;   // distinguishes the random choices of this point from those of others
    Ratio chance = {};  // the chance that the point fires at a visit; zero if it is inactive
    Moments moments = {};
    uint64_t fired = 0;
    Instant last_fired_at = {};
  };
  // Returns the state of `point`, which is created at the first call.
  Point& Find(BuggifyPoint point);

  const uint64_t seed_;
  const Ratio active_;
  Decisions* const decisions_;
  const EventQueue* const queue_;
  std::vector<Point> points_;
  absl::flat_hash_map<uint64_t, size_t> positions_;  // indexes into points_, by the name's hash
  bool stopped_ = false;
};

}  // namespace paxsim

#endif  // PAXSIM_BUGGIFY_H_
