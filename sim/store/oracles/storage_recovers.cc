// Oracle "storage recovers": a disk that only crashed, stalled or failed a sync can be opened, and
// its replica does not conclude that it has lost its votes.
#include <algorithm>

#include "core/model/object_state.h"
#include "core/paxoslog/default_object.h"
#include "core/paxoslog/request_window.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class StorageRecovers final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  // DataLoss is allowed only after an injected disk fault.
  void OnStopped(ObservedReplica& self, const absl::Status& status, bool refused) override {
    if (!absl::IsDataLoss(status)) return;
    if (!tally().JudgedUnless(self.HasLostData() || self.HasSeenDiskError(), kHarmed)) return;
    Fail(self, (refused ? "cannot start: " : "stops: ") + std::string(status.message()));
  }

  // A binary opens each directory whose data format it knows, so no record may need a later format.
  void OnDurable(NodeId node, const ObjectTrack& object, const EntryRecord& record) override {
    const ObservedReplica& self = cluster().replica(node, object);
    if (record.value == nullptr || self.shard() == nullptr) return;
    const Value& value = *record.value;
    // The first bytes of a state and of a request window name their encodings.
    const uint32_t needed = std::max(
        {value.payload.starts_with('\x05') ? model::kDataFormatOfScriptTime : 0,
         value.payload.starts_with('\x06') ? model::kDataFormatOfKeyVersions : 0,
         value.skips() ? kDataFormatOfDefaultObjects : 0,
         value.window.starts_with(std::string_view("\x80\x00", 2)) ? kDataFormatOfTokens : 0});
    if (needed > self.entries().data_format() && self.IsUnharmed())
      Fail(self, "stores a value of " + object.name + " that needs a later data format");
  }

  // Repair would hide this failure, because the other replicas restore everything. An initial
  // member that has not voted yet may restart as one that has lost its votes. A guest does not
  // report whether its store is new.
  void OnOpened(ObservedReplica& self) override {
    const Generations& stored = self.claims().generations;
    if (tally().ExemptIf(!self.IsUnharmed(), kHarmed) || !JudgesClaimOf(self)) return;
    if (!stored.announced && stored.blank == 0 && HasStoredVote(self))
      Fail(self, "has lost votes, although its disk lost nothing");
  }

  // An initial member may have to rejoin if disks are lost in the bootstrap. A node that was added
  // is recognised by the number of its disk, unless it has used that disk for an earlier membership
  // and deleted it since (see WasAddedTwiceWithOneDisk).
  void OnAnnounced(ObservedReplica& self) override {
    const Generations now = self.generations();
    const Member* const own = now.configuration.Find(self.node());
    if (self.IsUnharmed() && own != nullptr && own->blank != 0 && own->blank != self.left_with())
      Fail(self, "has rejoined, although its disk lost nothing");
  }

  // The oracle "promises monotone" reports a replica that considers itself new although it has
  // voted.
  void OnNewReplica(ObservedReplica& self) override {
    if (!self.claims().has_learnt_while_empty) return;
    Fail(self,
         "begins as a new replica, although it has stored objects as having lost their votes");
  }

 private:
  static constexpr char kHarmed[] = "the disk has lost data or returned errors";

  static bool HasStoredVote(const ObservedReplica& self) {
    const auto has_vote = [&](const EntryTrack& entry) {
      return !entry.durable_promise[IndexOf(self.node())].IsNone();
    };
    return std::ranges::any_of(self.book().ledger().objects(), [&](const ObjectTrack& object) {
      return object.members.shard == self.shard_id() &&
             std::ranges::any_of(object.entries, has_vote);
    });
  }
};
STORE_ORACLE(StorageRecovers, "storage recovers",
             "After a power cut, a slow disk or a failed sync, the store can be opened again, and "
             "every object in it can be read.");

}  // namespace
}  // namespace paxosstore::sim
