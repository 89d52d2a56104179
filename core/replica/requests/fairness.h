// Lets replicas that write the same object take turns.
//
// Back-off cannot do that. The owner of the next entry proposes it in the very message that tells
// of the last one, so whoever competes can only help to choose the owner's value. A replica whose
// writes are passed over therefore *claims* the next entry. The others propose nothing until it has
// had one, unless their own writes have waited longer.
//
// A claim is no lease: safety does not depend on it, and it ends after about as long as its sender
// had waited. One that was in vain is repeated for twice as long, with twice that time in between.
// So a replica that cannot use its claims takes at most a third of the time. If it is far, or
// a majority is, each claim lasts two round trips longer.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_FAIRNESS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_FAIRNESS_H_

#include <string>

#include "core/replica/objects.h"

namespace paxosstore {

class Fairness {
 public:
  // Handing an object over takes about three round trips, so it should not happen at every entry.
  // If entries are slow, fewer will do: those of `resend_after`.
  static constexpr uint32_t kPassedOverMax = 4;

  Fairness(ShardCore* core, Members* members, Objects* objects)
      : core_(core), members_(members), objects_(objects) {}

  // The object has a newer chosen entry. `won`: the last proposal of this replica took effect.
  void OnChosen(Object& object, bool won);
  void Receive(NodeId from, const std::string& name, const EntryClaim& claim);
  // True if another replica comes first. The object is looked at again when that ends.
  bool Yields(const Object& object) const;

 private:
  void PassOver(Object& object);
  Duration PauseMax() const;

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_FAIRNESS_H_
