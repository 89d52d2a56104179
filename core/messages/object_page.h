// One page of a listing of the objects of a shard.
#ifndef PAXOSSTORE_CORE_MESSAGES_OBJECT_PAGE_H_
#define PAXOSSTORE_CORE_MESSAGES_OBJECT_PAGE_H_

#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "absl/functional/any_invocable.h"

namespace paxosstore {

// Where a page begins. A listing that starts after a name is ordered by name. A listing that starts
// from a place (core/base/place.h) is ordered by place, and never splits the objects of one place
// across pages.
struct FromPlace {
  uint32_t place = 0;
};
using ListFrom = std::variant<std::string, FromPlace>;

// The reason given when a listing by place is refused because the majority includes an older
// binary.
inline constexpr char kListsOnlyByName[] =
    "a replica runs an older version that can list objects only by name";

struct ObjectPage {
  std::string refused;               // if not empty: why the listing was refused
  std::vector<std::string> objects;  // sorted by name
  std::string upto;                  // by name: the next page starts after this name
  uint32_t next_place = 0;  // by place: start of the next page; kObjectPlaces if `finished`
  bool finished = false;
  uint64_t live_keys = 0;  // total over all objects of the shard

  static ObjectPage Refused(std::string why) {
    ObjectPage page;
    page.refused = std::move(why);
    return page;
  }
};
using ObjectPageFn = absl::AnyInvocable<void(ObjectPage) &&>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_MESSAGES_OBJECT_PAGE_H_
