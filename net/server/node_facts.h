// What a node reports about itself and its cluster in INFO, HELLO, CLUSTER and MOVED.
#ifndef PAXOSSTORE_NET_SERVER_NODE_FACTS_H_
#define PAXOSSTORE_NET_SERVER_NODE_FACTS_H_

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/cluster/placement.h"

namespace paxosstore::net {

// The data format of the node's data directory, and the nodes that delay an upgrade to the newest.
struct DataFormats {
  uint32_t now = 0;
  uint32_t newest = 0;          // the newest format that this node can read
  std::vector<NodeId> awaited;  // nodes that have not yet announced support for `newest`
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
  // This node and all nodes that hold data and whose addresses are known, in ascending order.
  std::vector<Peer> all;
  std::vector<Peer> idle;  // nodes that hold no data, but may have clients
  std::set<NodeId> down;   // nodes that this node has been unable to reach for a short time
  // One "ID=HOST:PORT/HOST:PORT" for each node id that two processes claim, with their peer ports.
  std::vector<std::string> twins;
  Configuration holders;  // of shard 0; may be empty if the members have never changed

  // Returns the nodes of `all` and `idle`.
  std::vector<Peer> Everybody() const;
  // Returns the entry of the node `id`. REQUIRES: that node is in the member `all`.
  const Peer& Find(NodeId id) const;
  // Whether any quorum of `order`, the holders of a slot, can only be among the nodes that are
  // `down`. `reaches_all` says whether this node reaches a majority for every slot
  // (Backend::QuorumReachable).
  bool IsCutOffFrom(const Placement::Nodes& order, bool reaches_all) const;
  // Like the functions of Placement with the same names, but each order is non-empty and contains
  // only nodes of `all`. Nodes that are `down` come last, or first if this node is cut off from the
  // slots. If `reaches_all` is false, this node comes after the other nodes that it reaches.
  std::vector<Placement::SlotRange> SlotRanges(bool reaches_all = true) const;
  Placement::Nodes OrderOf(std::string_view object) const;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_NODE_FACTS_H_
