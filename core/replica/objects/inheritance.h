// Each hash slot has a default object, whose Paxos state stands for all objects of the slot that
// have no record in the store. This class gives such objects that state, and a record of their own
// as soon as the two may differ (rules 1 and 2 of core/paxoslog/default_object.h).
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_INHERITANCE_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_INHERITANCE_H_

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

class Objects;

class Inheritance {
 public:
  Inheritance(ShardCore* core, Objects* objects) : core_(core), objects_(objects) {}

  // Loads the default object of `name`'s slot, whose state stands for all objects there without a
  // record in the store. Returns null if the default object has no record, if `name` is a default
  // object itself, or if the store has failed.
  const Object* DefaultOf(std::string_view name);
  // Call this when an object without a record in the store has been loaded. `from` is the default
  // object whose state it has inherited, or null.
  void OnLoaded(Object& object, const Object* from);
  // Call this before each log record of the object is written. It first stores any state that the
  // object has only inherited. For a slot's default object it calls Detach.
  void BeforeWrite(Object& object);
  // Gives each object in `names` a record in the store, unless it has one. It then no longer
  // inherits the Paxos state of its slot's default object, which stands for all objects without a
  // record.
  void Exclude(const std::vector<std::string>& names);
  // Makes sure that the store has a record with the object's current state.
  void Record(Object& object);
  // Call this before a change to the default object of `slot`, whose state all objects without a
  // record in the store inherit. Each object of the slot that is in memory without a record then
  // leaves memory, or gets a record if it is in use.
  void Detach(uint32_t slot);

  // Checks that the object is listed as having no record if its state is only inherited. A listed
  // object must not be a default object, and must have no record in the store or on its way there.
  void CheckInvariants(const Object& object) const;

 private:
  ObjectList<UnrecordedTag>& ListOf(uint32_t slot) { return lists_[slot % lists_.size()]; }

  ShardCore* core_;
  Objects* objects_;
  // The objects in memory that have no record in the store, indexed by slot modulo 256.
  std::array<ObjectList<UnrecordedTag>, 256> lists_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_INHERITANCE_H_
