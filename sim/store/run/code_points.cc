#include "sim/store/run/code_points.h"

namespace paxosstore::sim {
namespace {

constexpr PointInfo kRareChoices[] = {
#define PAXOSSTORE_BUGGIFY(name, what) {std::string_view(#name).substr(1), what},
#include "core/base/buggify.def"
#undef PAXOSSTORE_BUGGIFY
};

constexpr PointInfo kRareBranches[] = {
#define PAXOSSTORE_SOMETIMES(name, what) {std::string_view(#name).substr(1), what},
#include "core/base/sometimes.def"
#undef PAXOSSTORE_SOMETIMES
#define PAXOSSTORE_THRESHOLD(name, scope, least, most, what) \
  {std::string_view(#name "Crossed").substr(1), "threshold: " what},
#define PAXOSSTORE_SETTING(name, member, ...) PAXOSSTORE_THRESHOLD(name, __VA_ARGS__)
#include "sim/store/run/thresholds.def"
#undef PAXOSSTORE_SETTING
#undef PAXOSSTORE_THRESHOLD
};

}  // namespace

std::span<const PointInfo> BuggifyPoints() { return kRareChoices; }
std::span<const PointInfo> SometimesPoints() { return kRareBranches; }

}  // namespace paxosstore::sim
