// Oracle "chosen never forgotten": every majority includes a node that still knows a chosen value.
//
// "One chosen value" counts platters that have ever held an accept. This oracle looks at what they
// hold now. When a node comes back with less than it had, it checks the nodes that hold neither the
// newest chosen value (at the ballot at which it was chosen, or above) nor anything newer. There
// must be too few of them for a majority, because a majority could choose another value. Nodes that
// do not come back do not vote. Neither does a node that knows that the object is recovering, until
// it votes again.
//
// This is weaker than "promises monotone", which no single node may break. It reports when one disk
// too many has forgotten.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_CHOSEN_KEPT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_CHOSEN_KEPT_H_

#include <paxsim/judge.h>

#include "core/paxoslog/entry_store.h"
#include "sim/store/library.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

class ChosenKept {
 public:
  static constexpr char kName[] = "chosen never forgotten";

  explicit ChosenKept(Judge* judge) : judge_(judge) {}

  // Records that `record` has become durable on `node`. Checks the object if the record removes it
  // or ends its recovery.
  void OnDurable(ObjectTrack& object, NodeId node, const EntryRecord& record);
  // Records that `node` has restarted with `state`, and checks that no quorum lacks the object's
  // newest chosen value.
  void OnRecovered(ObjectTrack& object, NodeId node, const LogState& state);
  // Checks that no quorum of the newest configuration lacks the object's newest chosen value.
  // `node` is the first node to use that configuration.
  void OnNewMembers(const ObjectTrack& object, NodeId node);

 private:
  void Check(const ObjectTrack& object, NodeId back, const char* occasion);

  Judge* const judge_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_CHOSEN_KEPT_H_
