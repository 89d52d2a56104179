#include "core/cluster/route.h"

#include <algorithm>

namespace paxosstore {

Placement::Nodes Route::OrderOf(std::string_view object, bool writes) const {
  Placement::Nodes order = placement->OrderOf(object, members);
  std::erase(order, self);
  const auto own = zones.find(self);
  if (writes || own == zones.end()) return order;
  const auto near = std::ranges::find_if(order, [&](NodeId node) {
    const auto named = zones.find(node);
    return own->second == (named != zones.end() ? named->second : members.Find(node)->zone);
  });
  if (near != order.end()) std::rotate(order.begin(), near, near + 1);
  return order;
}

}  // namespace paxosstore
