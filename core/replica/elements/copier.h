// Copies elements from other replicas when the own ones are behind: as log entries, as changes, or
// as an image, whichever is cheapest (element_copy.h). If a request waits for the object, it is
// copied as fast as the donors answer. Other objects are copied at a limited rate.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_COPIER_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_COPIER_H_

#include <vector>

#include "core/replica/elements/applier.h"
#include "core/replica/elements/open_copies.h"
#include "core/replica/group/members.h"
#include "core/replica/objects.h"

namespace paxosstore {

class Copier {
 public:
  Copier(ShardCore* core, Members* members, Objects* objects, Applier* applier, OpenCopies* copies)
      : core_(core), members_(members), objects_(objects), applier_(applier), copies_(copies) {}

  // Call this before commands are evaluated. False: the elements are not current yet; the object is
  // processed again when they have arrived. `wanted`: a request waits for them.
  bool Prepare(Object& object, bool wanted);
  // The object's elements could not be read. If they are damaged, they are copied from the other
  // replicas.
  void Replace(Object& object, const absl::Status& status);
  void Start(Object& object, bool wanted);
  void Receive(NodeId from, const ElementsReply& reply);
  // The members have changed, and the objects know it.
  void Regroup();

 private:
  void DoWithout(Object& object);
  // `again`: the same question, as no answer has come.
  void AskDonor(Object& object, bool again = false);
  void Arm(Duration delay);
  void OnTimer();
  // False if there are none that lead on.
  bool TakeOwnEntries(Object& object);
  void Take(Object& object, const ElementsReply& reply);
  void Finish(Object& object, const ElementsReply& reply, const ElementCopy::Step& step);
  void AskOn(Object& object, uint64_t bytes);
  void MakeDurable(Object& object);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Applier* applier_;
  OpenCopies* copies_;
  std::vector<Object*> copied_;  // to be flushed
  TimerId timer_;
  Instant timer_at_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_COPIER_H_
