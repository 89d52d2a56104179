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

  void OnOpened(NodeId node, const Generations& stored);
  void OnRejoinReply(NodeId from, NodeId to, const RejoinReply& reply);
  // `node` claims that all others know its generation `now.own`.
  void OnRejoined(NodeId node, const Generations& now);
  void OnKnowsAll(NodeId node);
  void OnAsksForElements(NodeId node, const ElementsQuery& query);

 private:
  // For each node, its generation and the length of its log in that generation.
  using Fences = std::map<NodeId, std::pair<Generation, uint64_t>>;
  // For each sender and each generation that it has confirmed, the fences that all of these
  // confirmations include. Any one of them may be the one that arrives.
  using Confirmations = std::map<std::pair<NodeId, Generation>, Fences>;

  void CheckConfirmedBy(NodeId other, NodeId node, const Generations& now);

  ClaimBook* const book_;
  // The confirmations sent to each node in its current life.
  std::array<Confirmations, kNodesMax> confirmations_;
  std::array<Generation, kNodesMax> last_rejoined_{};
  // The nodes that run on a disk that looks intact, but that another disk has replaced.
  NodeMask replaced_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_COMPLETE_REPAIR_H_
