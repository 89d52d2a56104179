// One page of a listing of the objects of a shard.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECT_PAGE_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECT_PAGE_H_

#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "absl/functional/any_invocable.h"

namespace paxosstore {

// Where a page begins. After a name, the listing is in the order of names. From a place
// (core/base/place.h), it is in the order of places, and a page has all objects of each of its
// places.
struct FromPlace {
  uint32_t place = 0;
};
using ListFrom = std::variant<std::string, FromPlace>;

// The reason why a listing by place is refused if the majority includes an older program.
inline constexpr char kListsOnlyByName[] = "a replica lists its objects only by name";

struct ObjectPage {
  std::string refused;               // if not empty: why nothing is known
  std::vector<std::string> objects;  // sorted by name
  std::string upto;                  // by name: go on after this name
  uint32_t next_place = 0;           // by place: go on from this place; kObjectPlaces if `finished`
  bool finished = false;
  uint64_t live_keys = 0;  // of all the shard's objects

  static ObjectPage Refused(std::string why) {
    ObjectPage page;
    page.refused = std::move(why);
    return page;
  }
};
using ObjectPageFn = absl::AnyInvocable<void(ObjectPage) &&>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECT_PAGE_H_
