// Oracle "repair is complete". It checks what a replica claims after it has lost data.
//
// - A replica has rejoined only when its neighbours and the keepers of the configuration have
//   durably fenced its earlier generations. It then knows the fences that they have sent it, and
//   uses a configuration that is no older than any that it knew before the loss. A disk that
//   another one has replaced does not rejoin with its votes.
// - It knows all objects only when, in each of its groups, a quorum without itself has listed them.
//   votes_remembered.h checks the objects themselves.
// - It does not report that its data is complete while it asks others for elements.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_COMPLETE_REPAIR_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_COMPLETE_REPAIR_H_

#include <array>
#include <cstdint>
#include <map>
#include <utility>

#include "sim/store/oracles/claim_book.h"

namespace paxosstore::sim {

class CompleteRepair {
 public:
  static constexpr char kName[] = "repair is complete";

  explicit CompleteRepair(ClaimBook* book) : book_(book) {}

  // Reports that `node` has opened its store, and has read `stored` from it.
  void OnOpened(NodeId node, const Generations& stored);
  // Records that `from` confirms the new generation (count of data losses) of `to`.
  void OnRejoinReply(NodeId from, NodeId to, const RejoinReply& reply);
  // Checks the claim of `node` that it has rejoined after a data loss: the other replicas must have
  // durably confirmed its new generation (count of losses), `now.own`.
  void OnRejoined(NodeId node, const Generations& now);
  // Checks the claim of `node` that it knows which objects exist: a quorum must have listed them.
  void OnKnowsAll(NodeId node);
  // Checks that `node`, which asks a peer for an object's data, also reports that it lacks data.
  void OnAsksForElements(NodeId node, const ElementsQuery& query);

 private:
  // Maps a node to its generation (count of data losses) and the length of its log in that
  // generation. Replicas use the pair to reject the node if it returns with an older disk.
  using Fences = std::map<NodeId, std::pair<Generation, uint64_t>>;
  // The rejoin replies sent to one node, by sender and confirmed generation. If a sender has
  // replied several times, the value is the minimum of their Fences, because any one reply may be
  // the one that arrives.
  using Confirmations = std::map<std::pair<NodeId, Generation>, Fences>;

  void CheckConfirmedBy(NodeId other, NodeId node, const Generations& now);

  ClaimBook* const book_;
  // For each node, the rejoin replies that were sent to it since its store was last opened.
  std::array<Confirmations, kNodesMax> confirmations_;
  std::array<Generation, kNodesMax> last_rejoined_{};
  // The nodes that have restarted on an old disk that looks intact, although they had already
  // rejoined with a newer disk.
  NodeMask replaced_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_COMPLETE_REPAIR_H_
