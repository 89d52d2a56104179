// Lists the objects for one KEYS or FLUSHALL, so that it ends.
//
// Clients may add keys ahead of the walk as fast as it reads or clears them. Only to list them is
// much faster. So once the walk has passed more objects than the shard had keys at first, it lists
// all the rest at once, and goes on with that list.
#ifndef PAXOSSTORE_NET_SERVER_OBJECT_WALK_H_
#define PAXOSSTORE_NET_SERVER_OBJECT_WALK_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "net/server/backend.h"

namespace paxosstore::net {

class ObjectWalk {
 public:
  // As Backend::ListObjects, but `done` may run inside the call. `done` has to keep this alive.
  void List(Backend& backend, uint32_t shard, std::string after, uint32_t limit, ObjectPageFn done);

 private:
  void ListRest(Backend& backend, std::string after, ObjectPageFn done);

  uint32_t shard_ = 0;
  std::optional<uint64_t> keys_at_first_;
  uint64_t passed_ = 0;
  std::optional<std::vector<std::string>> rest_;  // ascending
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_OBJECT_WALK_H_
