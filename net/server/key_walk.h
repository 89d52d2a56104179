// Walks over all keys of the cluster, page by page, in the order of names: for KEYS and RANDOMKEY.
#ifndef PAXOSSTORE_NET_SERVER_KEY_WALK_H_
#define PAXOSSTORE_NET_SERVER_KEY_WALK_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/model/reply.h"
#include "net/server/backend.h"
#include "net/server/object_walk.h"

namespace paxosstore::net {

// One read of an object returns at most this many keys.
inline constexpr uint64_t kKeysOfObject = 1000;

// Behind an object of a shard, or in it.
struct KeyPosition {
  uint32_t shard = 0;
  std::string object;
  std::optional<std::string> key = {};  // in the object, from this key on
};

struct KeyPage {
  struct Key {
    std::string name;
    std::string type;  // as TYPE tells it
  };
  std::vector<Key> keys;
  std::optional<KeyPosition> next;    // nothing: these were the last ones
  std::optional<model::Reply> error;  // then nothing else is known
};
using KeyPageFn = absl::AnyInvocable<void(KeyPage) &&>;

// The keys of about `objects` objects from a position on, or a thousand of one; possibly none,
// although there are more.
// Each object is read as it is now, so the pages together are no snapshot. `backend` must outlive
// the call. `walk`: for one who goes on to the end; `done` has to keep it alive.
void ReadKeys(Backend& backend, const KeyPosition& from, uint32_t objects, KeyPageFn done,
              ObjectWalk* walk = nullptr);

// Reads the keys of these objects of a shard, in the given order. KeyPage::next is set only if the
// page ends inside an object.
void ReadKeysOf(Backend& backend, uint32_t shard, std::vector<std::string> objects, KeyPageFn done);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_KEY_WALK_H_
