// Recovers objects that this replica may have voted on and forgotten. This part asks the other
// replicas about them, and handles the operator's command. The rule for voting again is in
// core/replica/protocol/vote_recovery.h.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_RECOVERY_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_RECOVERY_H_

#include <string>

#include "core/replica/group/members.h"
#include "core/replica/objects.h"

namespace paxosstore {

class Recovery {
 public:
  Recovery(ShardCore* core, Members* members, Objects* objects)
      : core_(core), members_(members), objects_(objects) {}

  // Does nothing while another replica may still believe forgotten votes. The object is tried again
  // later.
  void Start(Object& object);
  // A reply that may belong to a question of this part.
  void Receive(Object& object, NodeId from, const ReadReply& reply);
  // A newer entry may be chosen, which the replies were waiting for. While somebody writes without
  // a break, new replies would always name a later one.
  void LookAgain(Object& object);

  // The operator's command, as for Shard::Recover: use what is left of the object, or of all
  // objects.
  bool MakeDo(const std::string& name);
  bool MakeDoWithAny();
  // The command for all objects is active now.
  bool MakesDo() const { return core_->Now() < make_do_until_; }

 private:
  void End(Object& object, ProtocolStep step);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Instant make_do_until_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_RECOVERY_H_
