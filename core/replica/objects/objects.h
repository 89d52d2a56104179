// The objects of a shard. Loads them into memory, evicts them, and carries out what their protocol
// asks for.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECTS_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECTS_H_

#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/replica/context/members.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/context/unanimity.h"
#include "core/replica/objects/alarms.h"
#include "core/replica/objects/commit_notices.h"
#include "core/replica/objects/inheritance.h"
#include "core/replica/objects/log_writer.h"
#include "core/replica/objects/object.h"
#include "core/replica/objects/object_forms.h"
#include "core/replica/objects/pending_watch.h"
#include "core/replica/objects/resident_objects.h"
#include "core/replica/objects/row_path.h"
#include "core/replica/objects/row_table.h"
#include "core/replica/objects/sender.h"

namespace paxosstore {

// The interface through which a shard's components are notified when an object is loaded, gets a
// new chosen entry or moves away. No method is called after the shard has failed.
class ObjectListener {
 public:
  // The object has just been loaded from the store.
  virtual void OnLoaded(Object& /*object*/) {}
  // The object has a newer chosen entry.
  virtual void OnChosen(Object& /*object*/) {}
  // A skip value (Value::skip_to) with the proposal id `id` was chosen for the row `name`, whose
  // version is now `version`. The listener must not load any Object during this call.
  virtual void OnRowSkipped(std::string_view /*name*/, EntryId /*version*/, ProposalId /*id*/) {}
  // The object is still in memory, but its slot has moved to other nodes.
  virtual void OnMovedAway(Object& /*object*/) {}

 protected:
  ~ObjectListener() = default;
};

class Objects {
 public:
  Objects(ShardCore* core, Members* members)
      : inheritance(core, this),
        writer(core, this),
        sender(core, members),
        rows(core, this),
        forms(core, this, &resident_, &alarms_),
        pending(core, &members->health, this),
        unanimity(core, &members->health),
        core_(core),
        members_(members),
        notices_(core, members),

        alarms_(core, members, this, &unanimity) {}

  // Sets the listeners that are notified of object events, in the order given. Call it before any
  // object is loaded.
  void SetListeners(std::vector<ObjectListener*> listeners) { listeners_ = std::move(listeners); }
  const std::vector<ObjectListener*>& listeners() const { return listeners_; }

  // Returns the Object. If there is none, promotes the row, reading from the store what is not
  // cached. Returns null if the store has failed, or if this replica does not hold the object.
  Object* Get(std::string_view name);
  // Returns the object if it is in memory, and null otherwise. Counts as a use, which delays
  // eviction.
  Object* Find(std::string_view name) { return resident_.Find(name); }
  // Returns the object if it is in memory, and null otherwise. Does not delay its eviction.
  const Object* Peek(std::string_view name) const { return resident_.Peek(name); }
  void ForEach(absl::FunctionRef<void(Object&)> visit) { resident_.ForEach(visit); }
  const ResidentObjects& resident() const { return resident_; }

  // Performs the writes, sends and timer changes that the object's Paxos protocol has requested in
  // `step`. Then processes a newly chosen entry, queues commit notices, and resumes waiting
  // requests.
  void CarryOut(Object& object, ProtocolStep&& step);
  // Performs only the writes, sends and timer changes in `step`. Unlike CarryOut, it does not
  // process a newly chosen entry or resume waiting requests.
  void Do(Object& object, ProtocolStep& step);
  // Proposes `value` for the object's next entry, and skips the prepare if this replica wrote the
  // previous entry or expects all three replicas to vote. REQUIRES: ObjectProtocol::MayPropose.
  void Propose(Object& object, ValuePtr value);
  // Call this when another node has forwarded a request to this one. If that node has retried or
  // has bypassed the object's usual replica, this one avoids waiting for a replica that may be
  // down.
  void OnForwarded(const ForwardQuery& query);
  // Starts a quorum read of the object. If `settles` is set, no request waits for the read, and it
  // only finishes a pending entry.
  void StartRead(Object& object, bool settles);
  // Handles another replica's reply to a read query about the object.
  void Receive(Object& object, NodeId from, const ReadReply& reply);
  // Starts to drive the object's undecided log entry to a decision, because the replica that
  // proposed it may have failed.
  void Settle(Object& object);
  // Returns the state that the disk should hold for the object, or nullopt if the object is not in
  // memory.
  std::optional<LogState> Recall(std::string_view name);
  // Measures the object's memory again. Call this when it may have changed.
  void Weigh(Object& object) { resident_.Weigh(object); }
  // Call this at the end of each task of the shard's executor. Sends the collected read queries,
  // and evicts unused objects if there are too many.
  void EndTurn();
  // If a notice that the object's newest entry is chosen is queued, sends it to the other replicas
  // at once. One of them may be waiting for it.
  void SendNotice(Object& object) { notices_.Send(object); }

  // Switches the objects in memory to their new replicas after a change of members. REQUIRES: no
  // request waits for an object that has moved away from this replica.
  void Regroup();
  // Takes the object out of memory, in either form. Returns false if it is still in use.
  bool Evict(std::string_view name);
  // Returns the replica that may write the object's first entry without a prepare, or 0 for none.
  NodeId OwnerOfFirstEntry(std::string_view name) const;

  // Marks the object as possibly changed, so that the next CheckInvariants examines it.
  void Touch(Object& object) { resident_.Touch(object); }
  // Checks the invariants of the components and of each object used since the last call. If this
  // replica still holds such an object, the object must refer to its current replica group, the
  // store must not be ahead of its log, and `also` is called with it for further checks.
  void CheckInvariants(absl::FunctionRef<void(const Object&)> also);

  Inheritance inheritance;
  LogWriter writer;
  Sender sender;
  RowTable rows;
  ObjectForms forms;
  PendingWatch pending;
  Unanimity unanimity;

 private:
  void OnChosen(Object& object);
  void Notify(void (ObjectListener::*event)(Object&), Object& object);

  ShardCore* core_;
  Members* members_;
  ResidentObjects resident_;
  CommitNotices notices_;
  Alarms alarms_;
  std::vector<ObjectListener*> listeners_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECTS_H_
