// A replica that has lost its log does not know which objects it has voted on. So it must recover
// every object that it does not know. For new objects this costs a round trip to all others, and
// all of them must be up. The inventory ends this state. It copies and confirms all slots, range by
// range (ranges/range_confirmation.h). If no other replica has an object, nothing was ever decided
// about it. A second pass over all slots then confirms the objects that this replica has learned of
// during the first.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_INVENTORY_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_INVENTORY_H_

#include <optional>
#include <string>

#include "core/replica/context/members.h"
#include "core/replica/objects/objects.h"
#include "core/replica/ranges/range_confirmation.h"
#include "core/replica/repair/recovery.h"

namespace paxosstore {

class Inventory final : private RangeConfirmation::Handler {
 public:
  Inventory(ShardCore* core, Members* members, Objects* objects, Recovery* recovery,
            RangeCopies* copies)
      : core_(core), members_(members), objects_(objects), recovery_(recovery), copies_(copies) {}

  // Starts the inventory if one is due, and resumes the recoveries of single objects that have
  // paused. Call it periodically.
  void Continue();
  // Returns true if this replica has lost its disk, and can restore all its objects: all other
  // replicas are up, and a quorum of them can vote.
  bool FetchesAll() const;
  // Lists the objects that this replica holds: all that may have keys if `query.with_keys` is set
  // (a client's KEYS or SCAN), and otherwise those that it shares with `from`.
  void Receive(NodeId from, const ListQuery& query);
  void OnRecovered(const Object& object);
  // Discards the progress of the inventory, so that it starts over. Call this after a change of
  // members.
  void Regroup() {
    pass_.reset();
    has_begun_second_pass_ = false;
  }

  // Checks that the first pass over the slots runs only while this replica does not know all
  // objects.
  void CheckInvariants() const;

 private:
  bool NeedsWork(const EntryStore::Summary& record) const override { return record.recovering; }
  bool Confirm(const std::string& name) override { return recovery_->EndUnopposed(name); }
  void Resolve(const std::string& name) override;
  void OnConfirmed() override;

  void BeginPass();
  void End();

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Recovery* recovery_;
  RangeCopies* copies_;
  std::optional<RangeConfirmation> pass_;
  bool has_begun_second_pass_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_INVENTORY_H_
