// Oracle "removal changes nothing".
//
// A node that has a default object for a slot may remove the record of another object there only if
// its platter holds the same state for both (core/paxoslog/default_object.h). All other rules about
// default objects are judged by the other oracles, because Oracles reports each record of a default
// object also for every object that has no record on that platter.
#include "sim/store/oracles/oracle.h"

namespace paxosstore::sim {
namespace {

// Describes what `node` durably holds of the object.
std::string HeldState(const ObjectTrack& object, NodeId node) {
  const uint64_t version = object.nodes[IndexOf(node)].held_chosen;
  std::string text = "version " + std::to_string(version);
  if (version > 0) text += " with value " + ToString(object.entries[version - 1].chosen_id);
  if (version >= object.entries.size()) return text;
  const Ballot promise = object.entries[version].durable_promise[IndexOf(node)];
  return promise.IsNone() ? text : text + " and promise " + ToString(promise);
}

class HarmlessRemoval final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kVotes;
  using Oracle::Oracle;

  void OnInherits(NodeId node, const ObjectTrack& object,
                  const ObjectTrack& default_object) override {
    tally().Judged();
    const std::string own = HeldState(object, node), inherited = HeldState(default_object, node);
    if (own == inherited) return;
    Fail(object.name + ": node " + ToString(node) + " removes its record at " + own +
         ", and so inherits " + inherited);
  }
};
STORE_ORACLE(HarmlessRemoval, "removal changes nothing",
             "A replica removes the record of an object only if its platter has the same state for "
             "the default object of that slot.");

}  // namespace
}  // namespace paxosstore::sim
