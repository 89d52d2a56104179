// Anti-entropy: each step sends another replica a digest: the versions (newest chosen entries) of
// the next few objects, in the order of their names. A replica that is behind gets one message for
// each such object. This finds what no access touches: missed entries, and pending ones whose
// proposer is gone. A step is small, so that repair never starves clients. If this replica holds
// several groups (sets of slots on the same nodes), the digest goes to at least one replica of each
// group. A digest also carries checksums of some values (value_comparer.h).
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_ANTI_ENTROPY_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_ANTI_ENTROPY_H_

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "core/replica/context/members.h"
#include "core/replica/elements/object_elements.h"
#include "core/replica/objects/objects.h"
#include "core/replica/repair/damaged_files.h"
#include "core/replica/repair/inventory.h"
#include "core/replica/repair/recovery.h"
#include "core/replica/repair/scrubber.h"
#include "core/replica/repair/value_comparer.h"

namespace paxosstore {

class AntiEntropy {
 public:
  AntiEntropy(ShardCore* core, Members* members, Objects* objects, ObjectElements* elements,
              Recovery* recovery, Inventory* inventory, DamagedFiles* damaged)
      : core_(core),
        members_(members),
        objects_(objects),
        elements_(elements),
        recovery_(recovery),
        inventory_(inventory),
        damaged_(damaged),
        values_(core),
        scrubber_(core, &members->groups, [this](const std::string& name) { values_.Add(name); }) {}

  // Starts the periodic background comparison with other replicas.
  void Start();
  void Receive(NodeId from, const VersionDigest& digest);
  void Receive(const VersionDigestReply& reply);
  // Returns true if the last comparison of all objects with other replicas found almost none that
  // differ.
  bool found_little() const { return round_.found_little; }

  // Checks that no reply is awaited while the object versions to compare are still being read, and
  // checks the scrubber's invariants.
  void CheckInvariants() const;

 private:
  // A run of objects that are consecutive by name, as the local store knows them.
  struct Page {
    // The name and newest chosen entry of each object, except those that have moved to other nodes.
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

  struct Difference {
    std::string object;
    // The object's newest chosen entry at the peer and at this replica.
    EntryId theirs, ours;
  };
  // The messages that remain to be sent in response to another replica's list of object versions.
  // `reply` is sent last.
  struct Answers {
    NodeId to;
    VersionDigestReply reply;
    std::deque<Difference> left;
    Instant begun;
    // The name of the last differing object that was handled; empty before the first.
    std::string last = {};
  };

  void SettleAlone();
  void NextStep();
  void BeginRound();
  // Schedules `next` after a pause that is proportional to the time spent since `begun`.
  template <typename F>
  void GoOn(Instant begun, F next);
  void Read(VersionDigest digest, size_t left);
  Page ReadPage(std::string_view after, size_t objects);
  void SendDigest(VersionDigest digest, bool last);
  NodeId ChoosePeer(const Group& group);
  void RepairPage(const Page& page);
  bool MarkOrNote(const std::string& name);
  uint32_t Settle();
  void HurryOn(uint32_t found);
  void Compare(NodeId from, VersionDigest digest, Page ours);
  bool ReadShared(NodeId other, std::string_view upto, size_t objects, Page& page) const;
  void UseMemory(std::vector<VersionDigest::Item>& items) const;
  void Answer(Answers answers);
  bool Answer(NodeId to, const Difference& difference);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  ObjectElements* elements_;
  Recovery* recovery_;
  Inventory* inventory_;
  DamagedFiles* damaged_;
  ValueComparer values_;
  Scrubber scrubber_;

  // The name of the last object offered to a peer for comparison. Empty if the next step starts
  // again at the first object.
  std::string cursor_;
  // The state of the latest step, which compares one page of objects with other replicas.
  struct {
    Instant begun;
    uint64_t number = 0;
    // The scanned objects whose last log entry may still be undecided. They are decided with Paxos
    // after the peer has replied.
    std::vector<std::string> unsettled;
    // The number of peers that have not yet replied to this step's list of object versions.
    uint32_t awaited = 0;
    // The number of objects whose versions differ from a peer's, in this step's replies so far.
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
    bool found_little = false;
    // True if a peer failed to reply during the current pass over all objects, so that the pass
    // cannot prove that few objects differ.
    bool has_gaps = true;
  } round_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_ANTI_ENTROPY_H_
