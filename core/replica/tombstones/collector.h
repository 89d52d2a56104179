// Removes tombstones, one hash slot at a time (docs/DESIGN.md, "Removing tombstones"):
//
// 1. The collector makes a summary of the slot's tombstones, and waits for
//    ShardOptions::tombstone_lifetime.
// 2. It proposes a skip value that covers the summary to the slot's default object.
// 3. It proposes the same value to each tombstone that the value covers.
// 4. Each replica removes the records that now have the state of the default object.
//
// Steps 2 and 3 are ordinary Paxos rounds that need a majority. Step 4 changes no state, only how
// it is stored. So a collector may stop anywhere, and several may work on one slot. The preferred
// replica of the slot goes first, and the others wait twice as long.
#ifndef PAXOSSTORE_CORE_REPLICA_TOMBSTONES_COLLECTOR_H_
#define PAXOSSTORE_CORE_REPLICA_TOMBSTONES_COLLECTOR_H_

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/replica/elements/applier.h"
#include "core/replica/objects.h"
#include "core/replica/tombstones/tombstone_summary.h"

namespace paxosstore {

class Collector {
 public:
  Collector(ShardCore* core, Members* members, Objects* objects, Applier* applier)
      : core_(core), members_(members), objects_(objects), applier_(applier) {}

  // Starts the repeated steps.
  void Start();
  void Stop() { stopped_ = true; }
  void OnChosen(const Object& object);

 private:
  struct Plan {
    Instant due;                              // The time of the next visit.
    std::optional<TombstoneSummary> summary;  // The tombstones that the last visit left.
    bool proposed = false;                    // Step 2 is under way.
  };

  // The pass of DropOrphans over the engine's objects.
  struct Sweep {
    Generation generation;
    std::optional<std::string> after = "";  // The last object seen; nullopt if the pass has ended.
  };

  void Step();
  void StepIn(Duration delay);
  void FindSlots();
  void DropOrphans();
  Duration LifetimeIn(uint32_t slot) const;
  void Schedule(uint32_t slot, Duration delay);
  // These two return the number of objects that they have looked at.
  size_t Visit(uint32_t slot);
  size_t VisitTombstones(uint32_t slot, const Object& default_object);
  void VisitTombstone(Object& object, const Object& default_object, Plan& plan);
  void Propose(Object& object, ValuePtr value);
  void FlushEngine();
  void Remove(const std::string& name, EntryId version);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Applier* applier_;
  std::map<uint32_t, Plan> plans_;                 // by slot
  std::set<std::pair<Instant, uint32_t>> by_due_;  // the same slots
  std::vector<std::string> proposing_;             // Objects with a proposal of this collector.
  // The objects that wait for step 4, with their versions, before and after the engine's flush.
  std::map<std::string, EntryId> removable_, flushed_;
  uint64_t drops_flushed_ = 0;  // Applier::drops() before the last flush.
  Instant find_at_, remove_at_, step_at_;
  TimerId timer_;
  Sweep sweep_;
  bool stopped_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_TOMBSTONES_COLLECTOR_H_
