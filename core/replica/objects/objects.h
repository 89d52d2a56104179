// The objects of a shard. Loads them into memory, evicts them, and carries out what their protocol
// asks for.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECTS_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECTS_H_

#include <cstdint>
#include <optional>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "core/replica/context/members.h"
#include "core/replica/context/read_queries.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/context/unanimity.h"
#include "core/replica/objects/commit_notices.h"
#include "core/replica/objects/inheritance.h"
#include "core/replica/objects/object.h"
#include "core/replica/objects/resident_objects.h"

namespace paxosstore {

class Objects {
 public:
  Objects(ShardCore* core, Members* members)
      : inheritance(core, this),
        core_(core),
        members_(members),
        notices_(core, members),
        queries_(core, members),
        unanimity_(core, members) {}

  // Returns the object, and loads it from the store if it is not in memory. Returns null if the
  // store has failed, or if this replica does not hold the object.
  Object* Get(std::string_view name);
  // Returns the object if it is in memory, and null otherwise. Counts as a use, which delays
  // eviction.
  Object* Find(std::string_view name) { return resident_.Find(name); }
  // Returns the object if it is in memory, and null otherwise. Does not delay its eviction.
  const Object* Peek(std::string_view name) const { return resident_.Peek(name); }
  void ForEach(absl::FunctionRef<void(Object&)> visit) { resident_.ForEach(visit); }
  const ResidentObjects& resident() const { return resident_; }

  // Performs the writes, sends and timer changes in `step`. Then handles its results: processes a
  // newly chosen entry, queues commit notices, and resumes waiting requests.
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
  // Starts a read for the requests in `object.reading`. Without requests it only finishes a pending
  // entry.
  void StartRead(Object& object);
  // Answers the read query of `to` with the object's Paxos state, unless the reply would repeat a
  // large value that `to` may not have received yet.
  void Answer(Object& object, NodeId to, const ReadQuery& query);
  // Handles another replica's reply to a read query about the object.
  void Receive(Object& object, NodeId from, const ReadReply& reply);
  // Returns whether `value` exceeds ShardOptions::small_value_bytes_max, above which needless
  // resends are avoided. `value` may be null.
  bool IsLarge(const ValuePtr& value) const;
  // Returns true if this replica has accepted a value above ShardOptions::small_value_bytes_max at
  // the object's next entry, and is still writing it to disk.
  bool IsWritingLarge(const Object& object) const;
  void Settle(Object& object);
  // Records in the store that the newest entry is chosen. REQUIRES: log().needs_mark().
  void MarkChosen(Object& object);
  // Returns the state that the disk should hold for the object, or nullopt if the object is not in
  // memory.
  std::optional<LogState> Recall(std::string_view name);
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
  // Takes the object out of memory. Returns false if it is still in use.
  bool Evict(std::string_view name);

  // Returns the number of keys in `slots`, including changes that are known only in memory.
  uint64_t CountKeys(Slots slots) const;

  Inheritance inheritance;

 private:
  NodeId OwnerOfFirstEntry(std::string_view name) const;
  bool ClaimFormatOf(const EntryRecord& record);
  void Do(Object& object, Effects::Write& write);
  bool IsLarge(const PaxosMessage& message) const;
  bool MayStillBeWritten(Object& object, const ProtocolStep::Send& send);
  bool MayStillBeRead(Object& object, const ProtocolStep::Send& send);
  void Do(Object& object, ProtocolStep::Send& send);
  void Do(Object& object, const ProtocolStep::Ask& ask);
  void Do(Object& object, const ProtocolStep::SetAlarm& set);
  void Do(Object& object, const ProtocolStep::StopAlarm& stop);
  void BackOff(Object& object, const ProtocolStep::SetAlarm& set);
  void AskHowFar(Object& object);
  void OnAlarm(Object& object);
  void AskWitnessesAgain(Object& object);
  void AskRival(Object& object);
  bool RivalIsSilent(const Object& object, const ProtocolStep::SetAlarm& set) const;
  Duration TimeFor(const Object& object, const ProtocolStep::SetAlarm& set) const;
  void OnChosen(Object& object);
  void CountLive(Object& object);
  EntryRecord TakeMark(Object& object);

  ShardCore* core_;
  Members* members_;
  ResidentObjects resident_;
  CommitNotices notices_;
  ReadQueries queries_;
  Unanimity unanimity_;
  // For each slot, how many more keys the chosen values in memory have than the store has counted.
  SlotCounts live_difference_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECTS_H_
