// Goes through the objects of a store, round after round. A round takes in the objects that there
// were at its start. So it ends however fast new ones come, which one by names would not.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECT_ROUND_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECT_ROUND_H_

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/paxoslog/stored_objects.h"

namespace paxosstore {

class ObjectRound {
 public:
  // The name of the next object. None at the end of a round; the call after it begins the next.
  std::optional<std::string_view> Next(const StoredObjects& store);

 private:
  uint64_t next_ = 0, end_ = 0;  // as in StoredObjects::NameOf
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECT_ROUND_H_
