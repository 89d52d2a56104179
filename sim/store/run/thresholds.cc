#include "sim/store/run/thresholds.h"

#include <algorithm>
#include <bit>

#include "core/base/check.h"
#include "core/base/threshold.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/run/swarm.h"

namespace paxosstore::sim {
namespace {

constexpr ThresholdInfo kThresholds[] = {
#define PAXOSSTORE_THRESHOLD(name, scope, least, most, what)                       \
  {std::string_view(#name).substr(1),                                              \
   ThresholdInfo::scope,                                                           \
   least,                                                                          \
   most,                                                                           \
   [](uint64_t value) { internal_threshold::lowered<HashOfName(#name)> = value; }, \
   nullptr},
#define PAXOSSTORE_SETTING(name, member, scope, least, most, what) \
  {std::string_view(#name).substr(1),                              \
   ThresholdInfo::scope,                                           \
   least,                                                          \
   most,                                                           \
   nullptr,                                                        \
   [](Scenario* s, uint64_t value) { s->member = static_cast<decltype(s->member)>(value); }},
#include "sim/store/run/thresholds.def"
#undef PAXOSSTORE_SETTING
#undef PAXOSSTORE_THRESHOLD
};

// Returns the chance that a run lowers a threshold of `scope`. The run has drawn `usual`.
Ratio ChanceToLower(ThresholdInfo::Scope scope, Level level, Ratio usual) {
  using enum ThresholdInfo::Scope;
  if (scope == kAlways) return {1, 1};
  const bool needs_nodes = scope == kNode || scope == kOperator;
  if (scope == kCounted || (needs_nodes && level != Level::kNodes)) return {0, 1};
  return scope == kOperator && usual.numerator > 0 ? Ratio{7, 10} : usual;
}

// Returns any value of a short range, or the least value of a long one times a power of two.
uint64_t DrawThresholdValue(RandomStream& random, const ThresholdInfo& info) {
  if (info.least == 0 || info.most < 10)
    return info.least + random.Below(info.most - info.least + 1);
  return info.least << random.Below(std::bit_width(info.most / info.least));
}

}  // namespace

std::span<const ThresholdInfo> AllThresholds() { return kThresholds; }

const ThresholdInfo* FindThreshold(std::string_view name) {
  for (const ThresholdInfo& info : kThresholds) {
    if (info.name == name && info.lower != nullptr && info.scope != ThresholdInfo::kCounted)
      return &info;
  }
  return nullptr;
}

void KeepUsualThresholds(ThresholdInfo::Scope scope, Scenario* scenario) {
  std::erase_if(scenario->thresholds,
                [scope](const auto& one) { return FindThreshold(one.first)->scope == scope; });
}

ScopedThresholds::ScopedThresholds(const ThresholdValues& values) {
  for (const auto& [name, value] : values) {
    const ThresholdInfo* const info = FindThreshold(name);
    CHECK_MSG(info != nullptr, name);
    info->lower(value);
  }
}

ScopedThresholds::~ScopedThresholds() {
  for (const ThresholdInfo& info : kThresholds) {
    if (info.lower != nullptr) info.lower(UINT64_MAX);
  }
}

void DrawThresholds(RandomStream& random, Scenario* scenario) {
  // Some runs have the values of a real node, and others have most thresholds tiny.
  const Ratio chance{(uint64_t{1} << random.Below(4)) - 1, 10};
  const uint64_t seed = random.Below(UINT64_MAX);
  for (const ThresholdInfo& info : kThresholds) {
    // Each threshold has its own stream, so that a new one does not change the others.
    RandomStream own(SubSeed(seed, info.name), nullptr);
    if (!own.Chance(ChanceToLower(info.scope, scenario->level, chance))) continue;
    const uint64_t value = DrawThresholdValue(own, info);
    if (info.set != nullptr) {
      info.set(scenario, value);
    } else {
      scenario->thresholds.emplace(info.name, value);
    }
  }
}

}  // namespace paxosstore::sim
