// Visits in which strangers play peers of the spare node, and check what the node learns from them.
// Each visit returns what the node has done wrong, or an empty string.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_PLAYED_PEERS_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_PLAYED_PEERS_H_

#include <memory>
#include <set>
#include <string>

#include "sim/store/nodes/mistakes/setups.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// The state that all visits of one node share.
struct VisitContext {
  // Marks `flaw` as one that no delay can explain, and returns it.
  std::string Certain(std::string flaw) {
    is_certain = true;
    return flaw;
  }

  OperatorDesk& desk;
  Tally& tally;
  Computer& machine;
  const NodeSetup& setup;
  const std::string address;
  const std::unique_ptr<EventLoop> loop;
  std::set<std::string> challenges = {};
  uint32_t last_id = 900;
  bool is_certain = false;
};

// Makes random numbers of good and bad connections, which the metrics must count exactly.
// REQUIRES: the node serves.
std::string CompareConnectionCounters(VisitContext& visit, RandomStream random);

// Connects as two new nodes. The node must dial them, pass their addresses on, use the addresses
// that they report, and forget a node that leaves. REQUIRES: the node admits remote peers, and uses
// no TLS for them.
std::string ExchangeSightings(VisitContext& visit, RandomStream random);

// Connects as a new node, and answers the node's own connections wrongly. The node must close each
// of them, and dial again after growing delays. REQUIRES: the same as for ExchangeSightings.
std::string MisleadDialler(VisitContext& visit, RandomStream random);

// Announces random bootstrap ids, declarations and data formats, as members and as another node.
// REQUIRES: the node admits remote peers without TLS, and its cluster has three or five members.
std::string AnnounceClusterState(VisitContext& visit, RandomStream random);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_PLAYED_PEERS_H_
