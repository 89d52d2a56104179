// The objects of a shard. Loads them into memory, evicts them, and carries out what their protocol
// asks for.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_H_

#include <cstdint>
#include <optional>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "core/replica/commit_notices.h"
#include "core/replica/group/members.h"
#include "core/replica/group/unanimity.h"
#include "core/replica/inheritance.h"
#include "core/replica/object.h"
#include "core/replica/read_queries.h"
#include "core/replica/resident_objects.h"
#include "core/replica/shard_core.h"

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

  // Null after the store has failed, and if this replica does not hold the object.
  Object* Get(std::string_view name);
  // Null unless the object is in memory. Peek does not count as a use.
  Object* Find(std::string_view name) { return resident_.Find(name); }
  const Object* Peek(std::string_view name) const { return resident_.Peek(name); }
  void ForEach(absl::FunctionRef<void(Object&)> visit) { resident_.ForEach(visit); }
  const ResidentObjects& resident() const { return resident_; }

  // Carries out what the object's protocol asks for, and everything that follows from it.
  void CarryOut(Object& object, ProtocolStep&& step);
  // Carries out only what the protocol asks for.
  void Do(Object& object, ProtocolStep& step);
  // By the shortest path. REQUIRES: ObjectProtocol::MayPropose.
  void Propose(Object& object, ValuePtr value);
  // Another node has passed on a request to this one.
  void OnPassedOn(const ForwardQuery& query);
  // Starts a read for the requests in `object.reading`. Without requests it only finishes a pending
  // entry.
  void StartRead(Object& object);
  // Tells `to` the state of the object, unless that would repeat a large value too soon.
  void Answer(Object& object, NodeId to, const ReadQuery& query);
  // Takes in such an answer.
  void Receive(Object& object, NodeId from, const ReadReply& reply);
  // Such values are not sent without need (sent_values.h). `value` may be null.
  bool IsLarge(const ValuePtr& value) const;
  // The pending value is large, and not durable yet.
  bool IsWritingLarge(const Object& object) const;
  void Settle(Object& object);
  // Tells the store that the newest entry is chosen. REQUIRES: log().needs_mark().
  void MarkChosen(Object& object);
  // The state that the disk should have of the object; nothing if the object is not in memory.
  std::optional<LogState> Recall(std::string_view name);
  void Weigh(Object& object) { resident_.Weigh(object); }
  // At the end of a turn: sends its questions, and evicts unused objects if there are too many.
  void EndTurn();
  // Another replica waits for the notice, if one is owed.
  void SendNotice(Object& object) { notices_.Send(object); }

  // The members have changed. REQUIRES: no request waits for an object that was given away.
  void Regroup();
  // Takes the object out of memory. Returns false if it is still in use.
  bool Evict(std::string_view name);

  // In memory and in the store.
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
  SlotCounts live_difference_;  // of the objects in memory, to what the store counts
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_H_
