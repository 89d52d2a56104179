// Oracle "views within actual": a replica's view of another replica never exceeds what that
// replica's platter has held. Once a replica has announced that it has forgotten its votes, they no
// longer count as held.
//
// The replica announces this only to the members. A node that was removed earlier, and has not
// learnt of its removal, may keep these votes in its view, but no others. It can decide nothing new
// with them (DESIGN section 7). The same holds for a node that has not learnt that another node has
// given the shard away.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_VIEWS_WITHIN_ACTUAL_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_VIEWS_WITHIN_ACTUAL_H_

#include <string>
#include <vector>

#include "core/paxos/paxos_message.h"
#include "sim/store/oracles/judge.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

class ViewsWithinActual {
 public:
  static constexpr char kName[] = "views within actual";

  explicit ViewsWithinActual(Judge* judge) : judge_(judge) {}

  // `node` sends `view` as its view of `of`.
  void OnSentView(const ObjectTrack& object, EntryId entry, EntryTrack& track, NodeId node,
                  NodeId of, const SentState& view);
  // Call this before the votes of `node` are taken out of `object`.
  void OnForgotten(NodeId node, const ObjectTrack& object);
  // Call this instead of OnForgotten if `node` has deleted its votes because it is no longer a
  // member.
  void OnDeleted(NodeId node, const ObjectTrack& object);
  // Call this before the votes of `node` are taken out of `object` because it has restarted from an
  // old copy of its disk. No other node knows of that, so each may keep its earlier view of `node`.
  void OnOldDisk(NodeId node, const ObjectTrack& object);

 private:
  struct Untold {
    std::string object;
    NodeId forgetful;
    std::vector<NodeId> removed;
    std::vector<EntryTrack> entries;  // The entries as they were before the votes were removed.
    // A node whose configuration is older than this one may keep its view. SIZE_MAX allows that for
    // all nodes.
    size_t left_in = 0;
  };

  Judge* const judge_;
  std::vector<Untold> untold_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_VIEWS_WITHIN_ACTUAL_H_
