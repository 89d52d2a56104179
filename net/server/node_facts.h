// What a node tells about itself and its cluster: for INFO, HELLO, CLUSTER and MOVED.
#ifndef PAXOSSTORE_NET_SERVER_NODE_FACTS_H_
#define PAXOSSTORE_NET_SERVER_NODE_FACTS_H_

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/replica/group/placement.h"

namespace paxosstore::net {

// The data format of the node's folder, and what the newest one waits for.
struct DataFormats {
  uint32_t now = 0;
  uint32_t newest = 0;          // that this node reads
  std::vector<NodeId> awaited;  // have not announced yet that they read it too
};

struct NodeFacts {
  NodeId self;
  const Placement* placement = nullptr;  // outlives the server
  Incarnation incarnation;
  std::string cluster;
  std::string data_dir;
  std::string config_file;
  std::string version;
  uint16_t port = 0;
  DataFormats data_formats;
  struct Peer {
    NodeId id;
    std::string host;
    uint16_t port = 0;  // for clients
    uint16_t peer_port = 0;
    std::string zone = {};
    friend auto operator<=>(const Peer&, const Peer&) = default;
  };
  // This node, and those that hold anything, as far as it is known where they are; ascending.
  std::vector<Peer> all;
  std::vector<Peer> idle;  // hold nothing, but may have clients
  std::set<NodeId> down;   // this node has not reached them for a moment
  // For each node whose id two processes claim: "ID=HOST:PORT/HOST:PORT", with their peer ports.
  std::vector<std::string> twins;
  using Holders = std::map<uint32_t, Configuration>;
  Holders holders;  // as Placement::SlotRanges takes them

  // `all` and `idle`.
  std::vector<Peer> Everybody() const;
  // REQUIRES: it is one of `all`.
  const Peer& Find(NodeId id) const;
  // Whether a majority of these holders of a slot can only be among the nodes that are `down`.
  // `reaches_all`: this node reaches a majority for every slot (Backend::QuorumReachable).
  bool IsCutOffFrom(const Placement::Nodes& order, bool reaches_all) const;
  // As those of Placement, but each order has only nodes of `all`, one at least. Nodes that are
  // `down` come last, or first if this node is cut off from the slots. Unless it `reaches_all`,
  // this node comes after the others that it reaches.
  std::vector<Placement::SlotRange> SlotRanges(bool reaches_all = true) const;
  Placement::Nodes OrderOf(std::string_view object) const;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_NODE_FACTS_H_
