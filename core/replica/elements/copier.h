// Copies an object's elements (hash fields, table rows and so on) from other replicas when the
// local storage engine is behind: as log entries, as the changed elements, or in full, whichever is
// cheapest (element_copy.h). If a request waits for the object, it is copied as fast as the other
// replicas answer. Other objects are copied at a limited rate.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_COPIER_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_COPIER_H_

#include <vector>

#include "core/replica/context/members.h"
#include "core/replica/elements/applier.h"
#include "core/replica/elements/open_copies.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

class Copier {
 public:
  Copier(ShardCore* core, Members* members, Objects* objects, Applier* applier, OpenCopies* copies)
      : core_(core), members_(members), objects_(objects), applier_(applier), copies_(copies) {}

  // Brings the object's data in the storage engine up to its newest chosen entry; call this before
  // commands are evaluated. Returns false if the shard has failed, or if data must first be copied
  // from other replicas; the object is then processed again when it has arrived. `wanted` means
  // that a request waits, so the copy is not throttled.
  bool Prepare(Object& object, bool wanted);
  // Call this when reading the object from the storage engine has failed with `status`. After
  // DataLoss its data is dropped and copied from the other replicas. Any other error fails the
  // shard.
  void Replace(Object& object, const absl::Status& status);
  // Starts to copy the object's data from other replicas, unless a copy is running. `wanted` means
  // that a request waits for the object, so the copy is not throttled.
  void Start(Object& object, bool wanted);
  void Receive(NodeId from, const ElementsReply& reply);
  // Ends the copies of objects that have moved away, and resends the queries of the others. Call
  // this after a change of members, and after Objects::Regroup.
  void Regroup();
  // Schedules a flush of the object's copied elements, and then drops the copy that they replace.
  void MakeDurable(Object& object);
  // Returns the number of finished copies that are not durable yet.
  uint64_t unflushed() const { return unflushed_; }
  // Returns whether elements that had been lost were copied, but are outdated or not durable yet.
  bool IsRestoring() const;

  // Checks that each running copy has a timer and reads from a replica of its object, and that each
  // finished copy that waits for a flush of the storage engine is counted in its object.
  void CheckInvariants() const;

 private:
  void DoWithout(Object& object);
  // Asks a responsive replica for the next part of the object's data. `again` is true if the query
  // is a retry because no useful reply has arrived.
  void AskDonor(Object& object, bool again = false);
  void Send(const Object& object, ElementsQuery query);
  void OnUselessReply(Object& object);
  void Arm(Duration delay);
  void OnTimer();
  // Continues the copy with entries from the local log. Returns false if the log has none that
  // advance the copy.
  void ResumeInShare(Object& object);
  bool TakeOwnEntries(Object& object);
  void Take(Object& object, const ElementsReply& reply);
  void Import(Object& object, const ElementCopy::Step& step, uint64_t bytes);
  void Finish(Object& object, const ElementsReply& reply, const ElementCopy::Step& step);
  void AskOn(Object& object, uint64_t bytes);
  void Pause(Object& object, Duration pause);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Applier* applier_;
  OpenCopies* copies_;
  // The objects whose data was copied from other replicas and waits for a flush of the engine.
  std::vector<Object*> copied_;
  uint64_t unflushed_ = 0;
  // The number of the oldest unflushed copies, up to the last one that has restored lost elements.
  uint64_t unflushed_restores_ = 0;
  TimerId timer_;
  Instant timer_at_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_COPIER_H_
