// Iterates over the objects of a store, round after round. A round covers the objects that existed
// at its start. So it ends however fast new objects are created, unlike an iteration in name order.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_ROUND_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_ROUND_H_

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/paxoslog/stored_objects.h"

namespace paxosstore {

class ObjectRound {
 public:
  // Returns the name of the next object, or nullopt at the end of a round. The following call then
  // begins the next round.
  std::optional<std::string_view> Next(const StoredObjects& store);

 private:
  // The index of the next object in the store (see StoredObjects::NameOf), and the index at which
  // the current round ends.
  uint64_t next_ = 0, end_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_ROUND_H_
