// Moves an object between its two forms. Objects::Get *promotes* a row to an Object, at any stage
// of a request. An Object that has become quiet is *demoted* to a row: when a row is needed, when
// it is evicted, or when it has not changed for a while.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_FORMS_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_FORMS_H_

#include <optional>
#include <string_view>

#include "core/replica/objects/alarms.h"
#include "core/replica/objects/resident_objects.h"
#include "core/replica/objects/row_table.h"

namespace paxosstore {

class ObjectForms {
 public:
  // An Object is demoted when it has not changed for between one and two such periods.
  static constexpr Duration kDemoteAfter = Milliseconds(50);

  ObjectForms(ShardCore* core, Objects* objects, ResidentObjects* resident, Alarms* alarms)
      : core_(core), objects_(objects), resident_(resident), alarms_(alarms) {}

  // --- promotion

  // Returns the row's state if all its values are in memory. Otherwise the store has the same
  // state.
  std::optional<LogState> StateOfRow(const Row& row) const;

  // All that a row leaves to its Object.
  struct TakenRow {
    std::optional<LogState> state;  // As StateOfRow returns it.
    RowHistory history;
    bool bundled = false;
    uint32_t keys_in_store = 0;
    std::optional<Instant> chosen_at;
  };
  // Empties the row, whose Object is about to be made.
  TakenRow TakeRow(std::string_view name);
  // Lets the new `object` continue where its row has stopped.
  void Promote(Object& object, const TakenRow& taken);
  // Sets the timer for the attempt or the read that `object` has taken over from a bundle, which
  // was sent at `sent_at`.
  void ResendAt(Object& object, Instant sent_at, Instant resend_at);
  // Tells `object` that the promise and vote of its row for `entry` are durable. REQUIRES: the
  // store has no later vote.
  void MarkDurable(Object& object, EntryId entry, RowBallots ballots);
  // Lets the object's timer expire now.
  void ExpireAlarm(Object& object) { alarms_->Expire(object); }

  // --- demotion

  // Returns true if the object is a row, demoting it first if it is a quiet Object. REQUIRES: no
  // caller holds that Object.
  bool MakeRow(std::string_view name);
  // Saves the state of an Object that is about to be destroyed in its row. Returns false, and does
  // nothing, if the Object is not quiet.
  bool SaveInRow(Object& object);
  // Call this when an Object was loaded or has a new chosen entry.
  void DemoteLater(Object& object);

  // Checks that the row of an object in memory is empty.
  void CheckInvariants(const Object& object) const;

 private:
  bool FitsRow(const Object& object) const;
  void DemoteDue();

  ShardCore* core_;
  Objects* objects_;
  ResidentObjects* resident_;
  Alarms* alarms_;
  // The candidates for demotion that were added in this period, and those of the period before.
  ObjectList<DemoteTag> recent_, due_;
  bool armed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_FORMS_H_
