// Anti-entropy repairs what no access touches. In each interval it does two things:
//
// - It compares fingerprints with the other replicas, and fetches missed entries
//   (range_comparer.h).
// - It takes a *step* through the next few objects, in the order of their names. This finds pending
//   entries whose proposer is gone, forgotten votes, and elements that are behind. A *round* of
//   steps covers all objects.
//
// A step sends a digest to another replica of each group (set of slots on the same nodes). The
// digest lists the step's undecided votes, and has checksums of some values (value_comparer.h).
// While the cluster may have nodes without fingerprints, it lists the versions of all objects of
// the step.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_ANTI_ENTROPY_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_ANTI_ENTROPY_H_

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/replica/context/members.h"
#include "core/replica/elements/object_elements.h"
#include "core/replica/objects/objects.h"
#include "core/replica/repair/damaged_files.h"
#include "core/replica/repair/digest_answers.h"
#include "core/replica/repair/inventory.h"
#include "core/replica/repair/range_comparer.h"
#include "core/replica/repair/recovery.h"
#include "core/replica/repair/scrubber.h"
#include "core/replica/repair/value_comparer.h"

namespace paxosstore {

class AntiEntropy {
 public:
  AntiEntropy(ShardCore* core, Members* members, Objects* objects, ObjectElements* elements,
              Recovery* recovery, RangeCopies* ranges, Inventory* inventory, DamagedFiles* damaged)
      : core_(core),
        members_(members),
        objects_(objects),
        elements_(elements),
        recovery_(recovery),
        ranges_(ranges),
        inventory_(inventory),
        damaged_(damaged),
        comparer_(core, members, objects, ranges),
        answers_(core, members, objects),
        values_(core),
        scrubber_(core, &members->groups, [this](const std::string& name) { values_.Add(name); }) {}

  // Starts the periodic background comparison with other replicas.
  void Start();
  void Receive(NodeId from, const VersionDigest& digest);
  void Receive(const VersionDigestReply& reply);
  // Returns true if the last comparison of all objects with other replicas found almost none that
  // differ.
  bool found_little() const { return comparer_.found_little(); }
  // Call this after a change of members.
  void Regroup() { comparer_.Regroup(); }

  // Checks that no reply is awaited while the object versions to compare are still being read, and
  // checks the invariants of the parts.
  void CheckInvariants() const;

 private:
  // A run of objects that are consecutive by name, as the local store knows them.
  struct Page {
    // The name and newest chosen entry of each object, except those that have moved to other nodes.
    // The list is empty if ranges are compared instead.
    std::vector<VersionDigest::Item> items;
    // The number of objects scanned, including those that have moved to other nodes.
    size_t seen = 0;
    std::string upto;
    std::vector<std::string> pending;
    // The objects whose data in the storage engine does not match their newest chosen entry.
    std::vector<std::string> behind;
    // The objects on which this replica may have forgotten votes.
    std::vector<std::string> recovering;
    bool last = false;
  };

  bool ComparesRanges() const;
  bool YieldsToOtherWork() const;
  void SettleAlone();
  void MarkRowsAfterWrites();
  void NextStep();
  void BeginRound();
  void Read(VersionDigest digest, size_t left);
  Page ReadPage(std::string_view after, size_t objects, bool lists);
  void SendDigest(VersionDigest digest, bool last);
  NodeId ChoosePeer(const Group& group);
  void RepairPage(const Page& page);
  bool MarkOrNote(const std::string& name);
  uint32_t Settle();
  void EndStep();
  void HurryOn();

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  ObjectElements* elements_;
  Recovery* recovery_;
  RangeCopies* ranges_;
  Inventory* inventory_;
  DamagedFiles* damaged_;
  RangeComparer comparer_;
  DigestAnswers answers_;
  ValueComparer values_;
  Scrubber scrubber_;

  // The name of the last object offered to a peer for comparison. Empty if the next step starts
  // again at the first object.
  std::string cursor_;
  // The fingerprint of the whole store in the previous interval, and its fingerprint at the time
  // when the chosen marks of rows were last written (objects/row_marker.h).
  uint64_t last_fingerprint_ = 0, marked_fingerprint_ = 0;
  // True if the RangeComparer was fetching missed entries without a budget when the current
  // interval began. Steps that would start ahead of the interval then wait for half an interval,
  // because only the RangeComparer can make the replica healthy.
  bool catches_up_ = false;
  // The state of the latest step, which compares one page of objects with other replicas.
  struct {
    Instant begun;
    uint64_t number = 0;
    // The scanned objects whose last log entry may still be undecided. They are decided with Paxos
    // after the peer has replied.
    std::vector<std::string> unsettled;
    // The number of peers that have not yet replied to this step's list of object versions.
    uint32_t awaited = 0;
    // The number of objects whose entries this step's replies have repaired so far.
    uint32_t differing = 0;
    // True if the step started ahead of the regular interval, to speed up repair.
    bool hurried = false;
    // True while the step is still reading the object versions that it will send.
    bool reading = false;
  } step_;
  // The state of the current pass over all objects.
  struct {
    // The number of objects found to differ from a peer's in the current pass over all objects.
    uint64_t differing = 0;
    // The number of objects at the start of the current pass, minus those scanned since. It becomes
    // negative if new objects prolong the pass.
    int64_t expected = 0;
    // True if the last round found little to repair, so that the next one need not hurry.
    bool found_little = false;
    // True if a peer failed to reply during the current pass over all objects, so that the pass
    // cannot prove that few objects differ.
    bool has_gaps = true;
  } round_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_ANTI_ENTROPY_H_
