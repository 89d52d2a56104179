#include "sim/run/buggify.h"

namespace paxosstore::sim {
namespace {

constexpr BuggifyInfo kRareChoices[] = {
#define PAXOSSTORE_BUGGIFY(name, what) \
  {BuggifyPoint::name, std::string_view(#name).substr(1), what},
#include "core/base/buggify.def"
#undef PAXOSSTORE_BUGGIFY
};

// An active point fires once in 2 to 128 visits. Some bugs need it to fire nearly always, and
// others hardly ever.
constexpr uint64_t kRarities = 7;

#ifdef PAXOSSTORE_PLANTED_BUGS
void Install(BuggifySource* source) { internal_buggify::source = source; }
#else
void Install(BuggifySource*) {}
#endif

}  // namespace

std::span<const BuggifyInfo> BuggifyPoints() { return kRareChoices; }

#ifdef PAXOSSTORE_PLANTED_BUGS
bool BuggifyIsCompiledIn() { return true; }
#else
bool BuggifyIsCompiledIn() { return false; }
#endif

Buggify::Buggify(uint64_t seed, Ratio active, Decisions* decisions, const EventQueue* queue)
    : decisions_(decisions), queue_(queue) {
  for (const BuggifyInfo& info : kRareChoices) {
    RandomStream draws(SubSeed(SubSeed(seed, "buggify"), info.name), nullptr);
    const bool on = draws.Chance(active);
    const uint64_t rarity = draws.Below(kRarities);
    if (on) chances_[static_cast<size_t>(info.point)] = {1, uint64_t{2} << rarity};
  }
  Install(this);
}

Buggify::~Buggify() { Install(nullptr); }

bool Buggify::Fires(BuggifyPoint point) {
  const auto index = static_cast<size_t>(point);
  if (chances_[index].numerator == 0) return false;
  const ActorId actor = queue_->running();
  const uint32_t stream = actor.value() << 8 | static_cast<uint32_t>(index);
  const Occasion occasion = moments_[index].Next(stream, queue_->now());
  const bool fires = decisions_->At(Purpose::kBuggify, occasion, actor).Chance(chances_[index]);
  counts_[index] += fires ? 1 : 0;
  return fires;
}

}  // namespace paxosstore::sim
