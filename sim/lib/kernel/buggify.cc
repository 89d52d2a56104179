#include <paxsim/buggify.h>

namespace paxsim {
namespace {

// An active point fires once in 2 to 128 visits. Some bugs need it to fire nearly always, and
// others hardly ever.
constexpr uint64_t kRarities = 7;

}  // namespace

Buggify::Buggify(uint64_t seed, Ratio active, Decisions* decisions, const EventQueue* queue,
                 std::span<const PointInfo> catalogue)
    : seed_(SubSeed(seed, "buggify")), active_(active), decisions_(decisions), queue_(queue) {
  for (uint32_t i = 0; i < catalogue.size(); ++i) Find(BuggifyPoint(catalogue[i].name)).key = i;
  internal_buggify::source = this;
}

Buggify::~Buggify() { internal_buggify::source = nullptr; }

Buggify::Point& Buggify::Find(BuggifyPoint point) {
  const auto [found, is_new] = positions_.try_emplace(point.hash(), points_.size());
  if (!is_new) return points_[found->second];
  points_.push_back({point.name(), static_cast<uint32_t>(point.hash())});
  RandomStream draws(SubSeed(seed_, point.name()), nullptr);
  const bool on = draws.Chance(active_);
  const uint64_t rarity = draws.Below(kRarities);
  if (on) points_.back().chance = {1, uint64_t{2} << rarity};
  return points_.back();
}

bool Buggify::Fires(BuggifyPoint point) {
  if (stopped_) return false;
  Point& state = Find(point);
  if (state.chance.numerator == 0) return false;
  const ActorId actor = queue_->running();
  const Occasion occasion = state.moments.Next(actor.value() << 8 ^ state.key, queue_->now());
  const bool fires = decisions_->At(purposes::kBuggify, occasion, actor).Chance(state.chance);
  state.fired += fires ? 1 : 0;
  if (fires) state.last_fired_at = queue_->now();
  return fires;
}

bool Buggify::HasFired(BuggifyPoint point, Instant since) const {
  const auto found = positions_.find(point.hash());
  if (found == positions_.end()) return false;
  const Point& state = points_[found->second];
  return state.fired > 0 && state.last_fired_at >= since;
}

Counts Buggify::counts() const {
  Counts counts;
  for (const Point& point : points_) {
    if (point.fired > 0) counts.emplace(point.name, point.fired);
  }
  return counts;
}

}  // namespace paxsim
