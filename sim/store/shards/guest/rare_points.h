// The buggify points of core/base/buggify.h, at which the code makes a rare but legal choice. Guest
// and simulator identify them by name, because builds have different sets of them.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_GUEST_RARE_POINTS_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_GUEST_RARE_POINTS_H_

#include <string_view>

#include "core/base/buggify.h"

namespace paxosstore::sim {

struct RarePoint {
  std::string_view name;
  BuggifyPoint point;
};
inline constexpr RarePoint kRarePoints[] = {
#define PAXOSSTORE_BUGGIFY(name, what) {#name, NamedAfterConstant<BuggifyPoint>(#name)},
#include "core/base/buggify.def"
#undef PAXOSSTORE_BUGGIFY
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_GUEST_RARE_POINTS_H_
