// What a node reports about itself and its cluster in INFO, HELLO, CLUSTER and MOVED.
#ifndef PAXOSSTORE_NET_SERVER_NODE_FACTS_H_
#define PAXOSSTORE_NET_SERVER_NODE_FACTS_H_

#include <atomic>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/cluster/declared_objects.h"
#include "core/cluster/placement.h"

namespace paxosstore::net {

// The data format of the node's data directory, and the nodes that delay an upgrade to the newest.
struct DataFormats {
  uint32_t now = 0;
  uint32_t newest = 0;  // the newest format that this node can read
  // The nodes that have not yet announced that they can read the data format `newest`.
  std::vector<NodeId> awaited;
};

// What this node knows of the cluster's declared objects (docs/SINGLE_OBJECTS.md).
struct DeclarationStatus {
  DeclaredObjects agreed;
  // The declarations by which this node chooses the object of a key. They may be ahead of `agreed`.
  DeclaredObjects routing;
  std::string state = "agreed";
  // The nodes for which the change that this node's file requests is waiting.
  std::vector<NodeId> awaited = {};
  DeclaredObjects requested = {};  // the declarations in this node's file
  uint64_t committed_moves = 0;    // how often keys have been moved into declared objects
  friend bool operator==(const DeclarationStatus&, const DeclarationStatus&) = default;
};

// The key move that an operator has last asked this node for (CLUSTER MOVEKEYS).
struct KeyMoveRequest {
  bool is_open = false;  // whether the move has yet to be committed or cancelled
  uint64_t copied_objects = 0;
  std::string failure = {};  // why the move was refused or cancelled; empty if it was not
};

struct NodeFacts {
  NodeId self;
  // Maps objects to shards and nodes. It outlives the server.
  const Placement* placement = nullptr;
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
    // The node's port for clients.
    uint16_t port = 0;
    uint16_t peer_port = 0;
    std::string zone = {};
    friend auto operator<=>(const Peer&, const Peer&) = default;
  };
  // This node and all nodes that hold data and whose addresses are known, in ascending order.
  std::vector<Peer> all;
  std::vector<Peer> idle;  // nodes that hold no data, but may have clients
  // The nodes that this node cannot reach, once the outage has lasted longer than a short delay.
  std::set<NodeId> down;
  // The node ids that two processes use at once, each formatted as "ID=HOST:PORT/HOST:PORT" with
  // the peer addresses of both processes.
  std::vector<std::string> twins;
  // The configuration of shard 0, which says which nodes hold which slots. It may be empty if the
  // membership has never changed.
  Configuration holders;
  DeclarationStatus declarations;
  // Whether the cluster may have declared objects (DeclarationUse::reads_record). Unlike
  // `declarations`, this flag does not lag behind the handshakes. It is null or outlives the
  // server.
  const std::atomic<bool>* reads_declarations = nullptr;

  // Returns the name of the object of `key`. It is valid while `key` and `declarations` are.
  std::string_view ObjectOf(uint32_t database, std::string_view key) const {
    return declarations.routing.ObjectOf(database, key);
  }
  // Returns all known nodes: those that hold data (`all`) and those that hold none (`idle`).
  std::vector<Peer> Everybody() const;
  // Returns the address and zone of the node `id`. REQUIRES: the field `all` lists that node.
  const Peer& Find(NodeId id) const;
  // Returns whether this node cannot reach a quorum of `order`, the nodes that hold a slot. If
  // exactly half of them are unreachable, `reaches_all` decides: it says whether this node reaches
  // a quorum for every slot.
  bool IsCutOffFrom(const Placement::Nodes& order, bool reaches_all) const;
  // Returns the slot ranges, each with a non-empty list of its nodes in the order in which clients
  // should try them. Unreachable nodes come last, or first if this node reaches no quorum for the
  // range. If `reaches_all` is false (some slot has no reachable quorum), this node comes after the
  // other nodes that it reaches.
  std::vector<Placement::SlotRange> SlotRanges(bool reaches_all = true) const;
  // Returns the nodes that hold `object`, in the order in which clients should try them.
  Placement::Nodes OrderOf(std::string_view object) const;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_NODE_FACTS_H_
