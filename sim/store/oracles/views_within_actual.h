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

#include <paxsim/judge.h>

#include <string>
#include <vector>

#include "core/paxos/paxos_message.h"
#include "sim/store/library.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

class ViewsWithinActual {
 public:
  static constexpr char kName[] = "views within actual";

  explicit ViewsWithinActual(Judge* judge) : judge_(judge) {}

  // Checks `view`, the acceptor state that `node` believes node `of` to have at `entry`. It must
  // not exceed what `of` has made durable.
  void OnSentView(const ObjectTrack& object, EntryId entry, EntryTrack& track, NodeId node,
                  NodeId of, const SentState& view);
  // Reports that `node` has announced the loss of its votes on `object`. Former members do not get
  // the announcement, so they may keep their view. Call this before the votes are erased from
  // `object`.
  void OnForgotten(NodeId node, const ObjectTrack& object);
  // Reports that `node` has deleted its votes on `object` because it is no longer a member. Nodes
  // in older configurations may keep their view. Call this before the votes are erased from
  // `object`.
  void OnDeleted(NodeId node, const ObjectTrack& object);
  // Reports that `node` has restarted from an old copy of its disk. No other node knows that, so
  // all may keep their view of `node`. Call this before the votes are erased from `object`.
  void OnOldDisk(NodeId node, const ObjectTrack& object);

 private:
  // Votes that the node `forgetful` has lost, and that some other nodes may still believe in
  // because they were not notified.
  struct Untold {
    std::string object;
    NodeId forgetful;
    std::vector<NodeId> removed;
    // A copy of the object's entries from before the lost votes were erased.
    std::vector<EntryTrack> entries;
    // A node whose configuration id is lower than this may still believe in the lost votes.
    // SIZE_MAX allows that for all nodes.
    size_t left_in = 0;
  };

  Judge* const judge_;
  std::vector<Untold> untold_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_VIEWS_WITHIN_ACTUAL_H_
