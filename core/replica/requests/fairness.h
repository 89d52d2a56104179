// Lets replicas that write the same object take turns when they cannot leave their writes to one
// proposer (delegation.h): during an upgrade, for the store's own writes, or if the owner refuses.
//
// Back-off cannot achieve this. The replica that won the previous log entry owns the next one: it
// may skip the prepare phase. It proposes that entry in the same message that announces the
// previous one, so a competing replica can only help to choose the owner's value. A replica whose
// writes keep losing therefore *claims* the next entry. The other replicas propose nothing until
// the claimant has won an entry, unless their own writes have waited longer.
//
// A claim is not a lease: safety does not depend on it. It lasts about as long as its sender had
// waited. An unsuccessful claim is repeated with twice the duration, and the gap between claims is
// twice their duration. So a replica that cannot use its claims blocks the others for at most a
// third of the time. If the claimant or a majority is far away, each claim lasts two round trips
// longer. If the disks of a majority are slow, it lasts four syncs longer.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_FAIRNESS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_FAIRNESS_H_

#include <string>

#include "core/replica/objects/objects.h"

namespace paxosstore {

class Fairness {
 public:
  // A replica asks the others to leave an object's next log entry to it once its waiting writes
  // have lost this many entries, or fewer if they have waited for ShardOptions::resend_after.
  // Switching the proposer takes about three round trips, so it should not happen at every entry.
  static constexpr uint32_t kPassedOverMax = 4;

  Fairness(ShardCore* core, Members* members, Objects* objects)
      : core_(core), members_(members), objects_(objects) {}

  // Updates the record of which replicas wait to write the object, after a new entry was chosen.
  // `is_served` is true if this replica's last proposal took effect, or the owner proposes for it.
  // If its writes keep losing, asks the other replicas to pause theirs.
  void OnChosen(Object& object, bool is_served);
  // Call this after each slice of a long write. Sends a claim that precedes all others, so that the
  // other replicas leave the next entry to this one for as long as it makes progress.
  void KeepTurn(Object& object);
  void Receive(NodeId from, const std::string& name, const EntryClaim& claim);
  // Returns true if this replica must not propose for the object now, because another replica whose
  // writes have waited longer has claimed the next log entry. The object's requests are processed
  // again when that claim ends.
  bool Yields(const Object& object) const;

 private:
  void PassOver(Object& object);
  void Claim(const Object& object, EntryId since, Duration pause);
  Duration PauseMax() const;

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_FAIRNESS_H_
