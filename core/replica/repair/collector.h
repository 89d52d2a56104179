// Removes tombstones (records of objects without keys), one hash slot at a time (docs/DESIGN.md,
// "Removing tombstones"). Each slot has a default object, whose state stands for all objects
// without a record. A skip value has no keys and moves a log on to a later entry.
//
// 1. The collector makes a summary of the slot's tombstones, and waits for
//    ShardOptions::tombstone_lifetime.
// 2. It proposes a skip value that covers the summary to the slot's default object.
// 3. It proposes the same value to each tombstone that the value covers.
// 4. Each replica removes the records that now have the state of the default object.
//
// Steps 2 and 3 are ordinary Paxos rounds that need a majority. Step 4 changes no state, only how
// it is stored. So a collector may stop anywhere, and several may work on one slot. One replica of
// each slot (Members::Preferred) goes first, and the others wait twice as long.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_COLLECTOR_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_COLLECTOR_H_

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/model/object_state.h"
#include "core/paxoslog/object_log.h"
#include "core/paxoslog/request_window.h"
#include "core/replica/elements/applier.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

// What must outlive a set of tombstones (records of objects without keys): their newest chosen
// entry, the requests and proposals that they remember, and the counters of their state that never
// decrease. A skip value, which has no keys and moves a log on to a later entry (Value::skip_to),
// carries such a summary.
class TombstoneSummary {
 public:
  // Merges the state of the newest chosen entry of `log` into this summary. Returns false, and
  // changes nothing, if the entry is malformed.
  [[nodiscard]] bool Add(const ObjectLog& log);
  [[nodiscard]] bool Add(EntryId version, const ValueView& value);
  void Add(const TombstoneSummary& other);

  // Returns whether the newest entry of `default_log` is later than all the tombstones, and keeps
  // everything in this summary. `default_log` is the log of the slot's default object, whose state
  // stands for all objects without a record.
  bool IsCoveredBy(const ObjectLog& default_log) const;
  bool IsCoveredBy(const TombstoneSummary& of_default) const;
  // Returns a value without keys, with proposal id `id`, that holds this summary and moves a log on
  // to the entry after the newest tombstone.
  ValuePtr MakeSkip(ProposalId id) const;

 private:
  EntryId version_;
  RequestWindow window_;
  // These are the fields of model::ObjectState that never decrease.
  int64_t stamp_ms_ = 0, script_time_us_ = 0;
  uint64_t last_collection_ = 0;
};

class Collector final : public ObjectListener {
 public:
  Collector(ShardCore* core, Members* members, Objects* objects, Applier* applier)
      : core_(core), members_(members), objects_(objects), applier_(applier) {}

  // Starts the periodic search for tombstones and their removal.
  void Start();
  void Stop() { stopped_ = true; }
  void OnChosen(Object& object) override;
  void OnRowSkipped(std::string_view name, EntryId version, ProposalId id) override;

  // Checks that each slot whose tombstones await removal (`plans_`) has exactly one entry in the
  // schedule (`by_due_`).
  void CheckInvariants() const;

 private:
  struct Plan {
    // When the slot's tombstones are examined next.
    Instant due;
    // The state, such as versions and recent request ids, that must be preserved before the slot's
    // remaining tombstones (records of deleted keys) can be removed; nullopt if there is none.
    std::optional<TombstoneSummary> summary;
    // True while this replica proposes a log value that preserves the state of the slot's
    // tombstones (`summary`). The value goes to the slot's default object, which stands for all
    // objects without a record.
    bool proposed = false;
    // True until the tombstones are examined for the first time.
    bool is_new = true;
    // Maps each entry of a tombstone that another node has prepared to the time at which the
    // collector first saw the promise.
    std::map<std::pair<std::string, EntryId>, Instant> prepared;
  };

  // The progress of a scan for objects that the storage engine holds but the log has no record of.
  // The scan runs after each start and each loss of data.
  struct Sweep {
    Generation generation;
    // The name of the last object that the scan has examined; nullopt if the scan has ended.
    std::optional<std::string> after = "";
  };

  bool MayCollect() const;
  void Step();
  void StepIn(Duration delay);
  void FindSlots();
  void DropOrphans();
  bool IsPreferredIn(uint32_t slot) const;
  bool LeavesToPreferred(uint32_t slot);
  Duration LifetimeIn(uint32_t slot) const;
  Duration FirstWaitIn(uint32_t slot) const;
  void Schedule(uint32_t slot, Duration delay);
  void Postpone(uint32_t slot);
  // Takes the next step in removing the tombstones of `slot`. Returns about how many objects it has
  // examined.
  size_t Visit(uint32_t slot);
  // Examines the tombstones (records of deleted keys) of `slot`. If `default_object`, which stands
  // for all objects without a record, already preserves a tombstone's state, its value is proposed
  // to the tombstone to make that removable. Other tombstones are summarized for a later step.
  // Returns about how many objects were examined.
  size_t VisitTombstones(uint32_t slot, const Object& default_object);
  // Does what VisitTombstone does for those of `names` that are quiet rows, and removes them from
  // `names`.
  void VisitRows(std::vector<std::string>& names, const Object& default_object, Plan& plan);
  void VisitTombstone(Object& object, const Object& default_object, Plan& plan);
  void Propose(Object& object, ValuePtr value);
  void FlushEngine();
  void Remove(const std::string& name, EntryId version);
  void WriteRemoval(std::string_view name);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Applier* applier_;
  // Maps each slot that has tombstones to the progress of their removal.
  std::map<uint32_t, Plan> plans_;
  // The slots that have tombstones, ordered by the time at which each is examined next.
  std::set<std::pair<Instant, uint32_t>> by_due_;
  // The objects for which a proposal of this collector is still undecided.
  std::vector<std::string> proposing_;
  // These map each object whose record is to be removed to its newest chosen entry. An object moves
  // from `removable_` to `flushed_` once the deletion of its data in the engine is durable.
  std::map<std::string, EntryId> removable_, flushed_;
  // How many objects had been dropped from the storage engine (Applier::drops) when its last
  // completed flush began. No flush is needed until that count grows.
  uint64_t drops_flushed_ = 0;
  // The number of keys that the shard had when it last looked for new tombstones.
  uint64_t keys_seen_ = 0;
  // Until this time, the collector counts as behind with the slots in which it goes first.
  Instant behind_until_;
  Instant find_at_, remove_at_, step_at_;
  TimerId timer_;
  Sweep sweep_;
  bool stopped_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_COLLECTOR_H_
