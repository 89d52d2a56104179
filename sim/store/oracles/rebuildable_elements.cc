// Oracle "elements can be rebuilt": any quorum of undamaged disks can rebuild an object's elements.
//
// A disk covers a chosen entry if its log keeps that entry, or if its engine durably has the
// complete elements as of that entry or a later one. Whenever a replica drops elements or releases
// entries, each entry since the object's creation must be covered in every such quorum. Other
// oracles complete this one: "chosen never forgotten" judges the newest entry, and "the log returns
// what it was given" checks that cleaning removes only released entries.
#include <map>

#include "sim/store/oracles/observed_cluster.h"
#include "sim/store/oracles/shadow/store_shadow.h"

namespace paxosstore::sim {
namespace {

class RebuildableElements final : public Oracle {
 public:
  using Oracle::Oracle;

  void OnChosen(NodeId, const ObjectTrack& track, EntryId entry, const Value& value) override {
    const std::string& object = track.name;
    auto found = needed_.find(object);
    if (found == needed_.end()) {
      if (value.elements == Value::Elements::kNone) return;
      found = needed_.emplace(object, Entries{entry, entry}).first;
    }
    if (entry <= found->second.newest) return;
    found->second.newest = entry;
    if (value.elements != Value::Elements::kChanged) found->second.first = entry;
  }

  void OnDiscard(NodeId node, std::string_view object) override {
    cluster().AfterEvent([this, node, name = std::string(object)] { Check(node, name); });
  }

 private:
  // The chosen entries whose effects make up an object's elements.
  struct Entries {
    EntryId first, newest;
  };

  void Check(NodeId discarder, const std::string& object) const {
    const auto needed = needed_.find(object);
    if (needed == needed_.end()) return;
    const ObjectTrack& track = cluster().oracles().ledger().Of(object);
    if (track.exemption != nullptr) return tally().Exempt(track.exemption);
    const MembersTrack& members = track.members;
    std::map<NodeId, std::pair<const StoreShadow*, EntryId>> undamaged;
    for (const NodeId node : members.newest()) {
      const StoreShadow* const disk = cluster().replica(node, object).shadow();
      if (!disk->harmed() && !disk->falsified() && cluster().options().suspect_disk != node.value())
        undamaged[node] = {disk, disk->DurableElements(object)};
    }
    const auto is_quorum = [&](auto counts) {
      return members.IsQuorum(members.configurations.size() - 1, [&](NodeId node) {
        return undamaged.contains(node) && std::apply(counts, undamaged.at(node));
      });
    };
    const auto any = [](const StoreShadow*, EntryId) { return true; };
    if (!tally().JudgedUnless(!is_quorum(any), "the undamaged disks are no quorum")) return;
    for (EntryId entry = needed->second.newest; entry > needed->second.first;) {
      entry = entry.Previous();
      if (!is_quorum([&](const StoreShadow*, EntryId durable) { return durable < entry; })) return;
      const auto lacks = [&](const StoreShadow* disk, EntryId durable) {
        return durable < entry && !disk->KeepsEntry(object, entry);
      };
      if (!is_quorum(lacks)) continue;
      return Fail(object + ": after node " + ToString(discarder) +
                  " has discarded data, a quorum of undamaged disks has neither entry " +
                  ToString(entry) + " nor elements that include it");
    }
  }

  std::map<std::string, Entries, std::less<>> needed_;
};
STORE_ORACLE(RebuildableElements, "elements can be rebuilt",
             "Any quorum of undamaged disks has the elements and log entries that are needed to "
             "rebuild an object.");

}  // namespace
}  // namespace paxosstore::sim
