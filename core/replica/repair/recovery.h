// Recovers objects that this replica may have voted on and forgotten. This part asks the other
// replicas about them, and handles the operator's command. The rule for voting again is in
// core/replica/protocol/vote_recovery.h.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_RECOVERY_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_RECOVERY_H_

#include <string>

#include "core/replica/context/generation_tracker.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

class Recovery {
 public:
  Recovery(ShardCore* core, const GenerationTracker* generations, Objects* objects)
      : core_(core), generations_(generations), objects_(objects) {}

  // Starts to ask the other replicas about votes on the object that this one may have forgotten.
  // Does nothing if it is asking already, or until all of them have acknowledged its loss of data;
  // the object is then tried again later.
  void Start(Object& object);
  // Handles a read reply. If it answers a query about forgotten votes and completes the evidence
  // needed, this replica votes on the object again.
  void Receive(Object& object, NodeId from, const ReadReply& reply);
  // Lets this replica vote on the object again if the replies to its query about forgotten votes
  // now allow that, because an entry that they showed as pending has been chosen. Asking again
  // would not help: under continuous writes, new replies would always name a later entry.
  void CheckAgain(Object& object);
  // Lets this replica vote on a recorded object again, without loading it. Returns false, and does
  // nothing, if the object has no chosen entry here. REQUIRES: since this replica has rejoined, all
  // others have reported no newer version, promise or vote, and a quorum of them has intact votes.
  bool EndUnopposed(const std::string& name);

  // Forces recovery of the object from the state that the replicas have left, accepting a possible
  // loss of data. Returns false if this replica has no forgotten votes on it.
  bool ForceRecovery(const std::string& name);
  // For the next few seconds, forces recovery of all objects from the state that is left, accepting
  // a possible loss of data. Returns false if nothing is left to recover.
  bool ForceRecoveryOfAll();
  // Returns true while forced recovery of all objects is in effect.
  bool IsForced() const { return core_->Now() < forced_until_; }

  // Checks that forced recovery of all objects, which may lose data, ends within
  // kForcedRecoveryFor, however often the operator has asked for it.
  void CheckInvariants() const;

 private:
  // The operator's command to force the recovery of all objects stays in effect for this long.
  static constexpr Duration kForcedRecoveryFor = Seconds(5);

  void End(Object& object, ProtocolStep step);

  ShardCore* core_;
  const GenerationTracker* generations_;
  Objects* objects_;
  Instant forced_until_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_RECOVERY_H_
