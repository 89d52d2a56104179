// Iterates over all keys of the cluster, page by page, in name order, for KEYS and RANDOMKEY.
#ifndef PAXOSSTORE_NET_SERVER_KEY_WALK_H_
#define PAXOSSTORE_NET_SERVER_KEY_WALK_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/base/threshold.h"
#include "core/model/reply.h"
#include "net/server/backend.h"
#include "net/server/object_walk.h"

namespace paxosstore::net {

// One read of an object returns at most this many keys.
inline constexpr auto kKeysOfObject = THRESHOLD(kKeysOfObject, uint64_t{1000});

// The position at which an iteration over all keys continues: in `shard`, after `object`, or inside
// `object` if `key` is set.
struct KeyPosition {
  uint32_t shard = 0;
  std::string object;
  std::optional<std::string> key = {};  // the first key to read in `object`
};

// Returns the position of the first key of `database`. An iteration stays within its database.
KeyPosition StartOfDatabase(uint32_t database);

struct KeyPage {
  struct Key {
    std::string name;
    // The key's data type, as the command TYPE reports it.
    std::string type;
    uint32_t object_place = 0;  // the place of the key's object (core/base/place.h)
  };
  std::vector<Key> keys;
  // The position of the next page; nullopt if this is the last page.
  std::optional<KeyPosition> next;
  // The error reply if the read failed, in which case the other fields are invalid.
  std::optional<model::Reply> error;
};
using KeyPageFn = absl::AnyInvocable<void(KeyPage) &&>;

// Reads the keys of about `objects` objects starting at `from`, or up to kKeysOfObject keys of one
// large object. A page may be empty although more keys follow. Each object is read in its current
// state, so the pages together are not a snapshot. `backend` must stay alive until `done` runs. A
// caller that iterates to the end passes `walk`, which `done` has to keep alive.
void ReadKeys(Backend& backend, const KeyPosition& from, uint32_t objects, KeyPageFn done,
              ObjectWalk* walk = nullptr);

// Reads the keys of these objects of a shard, in the given order. KeyPage::next is set only if the
// page ends inside an object.
void ReadKeysOf(Backend& backend, uint32_t shard, std::vector<std::string> objects, KeyPageFn done);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_KEY_WALK_H_
