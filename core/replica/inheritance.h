// Gives objects without a record the state of their slot's default object, and a record of their
// own as soon as the two may differ (rules 1 and 2 of core/paxoslog/default_object.h).
#ifndef PAXOSSTORE_CORE_REPLICA_INHERITANCE_H_
#define PAXOSSTORE_CORE_REPLICA_INHERITANCE_H_

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/replica/object.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

class Objects;

class Inheritance {
 public:
  Inheritance(ShardCore* core, Objects* objects) : core_(core), objects_(objects) {}

  // Loads the default object of the slot of `name`. Returns null if it has no record, if `name` is
  // a default object itself, or if the store has failed.
  const Object* DefaultOf(std::string_view name);
  // Call this when an object without a record has been loaded. `from` is the result of DefaultOf.
  void OnLoaded(Object& object, const Object* from);
  // Call this before each record of the object is written.
  void BeforeWrite(Object& object);
  // Gives each of these objects a record, unless it has one.
  void Exclude(const std::vector<std::string>& names);
  // Makes sure that the store has a record with the object's current state.
  void Record(Object& object);
  // Call this before the default object of `slot` changes. Each object of the slot that is in
  // memory without a record then leaves memory, or gets a record if it is in use.
  void Detach(uint32_t slot);

 private:
  ObjectList<UnrecordedTag>& ListOf(uint32_t slot) { return lists_[slot % lists_.size()]; }

  ShardCore* core_;
  Objects* objects_;
  std::array<ObjectList<UnrecordedTag>, 256> lists_;  // The objects in memory without a record.
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_INHERITANCE_H_
