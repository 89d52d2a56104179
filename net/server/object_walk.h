// Lists the objects for one KEYS or FLUSHALL in a way that guarantees termination.
//
// Clients may add keys ahead of the walk as fast as the walk reads or clears them, but listing
// alone is much faster. So once the walk has visited more objects than the shard initially had
// keys, it lists all remaining objects at once and continues from that list.
#ifndef PAXOSSTORE_NET_SERVER_OBJECT_WALK_H_
#define PAXOSSTORE_NET_SERVER_OBJECT_WALK_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "net/server/backend.h"

namespace paxosstore::net {

// Removes the objects of all databases but 0 from a listing.
void KeepDatabaseZero(std::vector<std::string>& objects);

class ObjectWalk {
 public:
  // Lists about `limit` objects of `shard` whose names follow `after`, and passes the page to
  // `done`. `done` may run inside the call, and has to keep this object alive.
  void List(Backend& backend, uint32_t shard, std::string after, uint32_t limit, ObjectPageFn done);

 private:
  void ListRest(Backend& backend, std::string after, ObjectPageFn done);

  uint32_t shard_ = 0;
  std::optional<uint64_t> keys_at_first_;
  uint64_t passed_ = 0;
  // The names of the remaining objects in ascending order, once they have been listed all at once.
  std::optional<std::vector<std::string>> rest_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_OBJECT_WALK_H_
