// One page of a listing of the objects of a shard.
#ifndef PAXOSSTORE_CORE_MESSAGES_OBJECT_PAGE_H_
#define PAXOSSTORE_CORE_MESSAGES_OBJECT_PAGE_H_

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "absl/functional/any_invocable.h"

namespace paxosstore {

// The start of a page of objects listed in hash order. `place` is a position in that order
// (core/base/place.h). Objects with the same position are never split across pages.
struct FromPlace {
  uint32_t place = 0;
  // Whether the listing should try to fill in ObjectPage::types.
  bool with_types = false;
};
// Where a page of a listing begins: after an object name, for a listing in name order, or at a hash
// position, for a listing in hash order.
using ListFrom = std::variant<std::string, FromPlace>;

struct ObjectPage {
  // The reason why the listing was refused; empty on success.
  std::string refused;
  // The names of the objects on this page, in ascending order. If `types` is not empty, they are in
  // hash order instead.
  std::vector<std::string> objects;
  // The key type of each object, or an empty list. An empty string means that the type is unknown.
  // Any other string is the result of a consistent read: the object's only key has the object's
  // name and this type, as TYPE reports it.
  std::vector<std::string_view> types;
  // In a listing in name order, the name after which the next page starts.
  std::string upto;
  // In a listing in hash order, the hash position at which the next page starts; kObjectPlaces if
  // this is the last page.
  uint32_t next_place = 0;
  bool finished = false;
  // The number of keys in the whole shard, not only on this page.
  uint64_t live_keys = 0;

  static ObjectPage Refused(std::string why) {
    ObjectPage page;
    page.refused = std::move(why);
    return page;
  }
};
using ObjectPageFn = absl::AnyInvocable<void(ObjectPage) &&>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_MESSAGES_OBJECT_PAGE_H_
