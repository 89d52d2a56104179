// The configuration of a node: parses and checks the file, and turns it into the options of the
// parts.
//
// Every error has its place: "node.textproto:12:3: consensus.resend_after: ...". All errors are
// reported, not only the first.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_CONFIG_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_CONFIG_H_

#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/base/ids.h"
#include "core/replica/group/placement.h"
#include "core/replica/shard.h"
#include "net/server/options.h"
#include "net/transport/tcp_network.h"
#include "storage/engines/engine_options.h"
#include "storage/log/file_format.h"
#include "storage/options.h"

namespace paxosstore {

struct NodeConfig {
  struct Node {
    NodeId id;
    std::string host;
    uint16_t peer_port = 0;
    uint16_t resp_port = 0;
    std::string zone = {};
    uint16_t metrics_port = 0;  // 0: none
  };

  std::string file;
  std::string cluster;
  NodeId self;
  std::string data_dir;
  std::vector<Node> nodes;       // ascending by id
  std::vector<NodeId> founders;  // as FoundersByZone; empty: all `nodes`
  bool joins = false;
  uint32_t shards = 1;   // of each set
  uint32_t groups = 1;   // sets of shards (Placement)
  uint32_t threads = 0;  // 0: by the processors
  std::string resp_listen;
  std::string peer_listen;
  std::string secret_file;    // empty: the usual one
  net::ClusterSecret secret;  // not read with the configuration: see secret_file.h
  std::string log_level = "info";
  net::ServerOptions server;
  net::TcpNetworkOptions network;
  ShardOptions shard;
  storage::StoreOptions store;
  storage::EngineOptions engines;
  uint32_t reads_upto = storage::kDataFormat;  // tests play a later program

  const Node& Self() const;
  // Null if the file does not name it.
  const Node* Find(NodeId id) const;
  std::vector<NodeId> NodeIds() const;
  // As a mini-cluster of 6, 9, 12 ...
  bool FoundedInZones() const { return CountFounders() > 5; }
  uint32_t CountFounders() const {
    return static_cast<uint32_t>(founders.empty() ? nodes.size() : founders.size());
  }
  // Those of the first zone, then those of the next; 3 or 5 ascending. The zone with the smallest
  // id comes first, whatever their names are.
  std::vector<NodeId> FoundersByZone() const;
  Placement MakePlacement() const;
  uint32_t NodesOfZone() const { return CountFounders() / Placement::kZones; }
  // How many shards each founder holds at first, and how many there are.
  uint32_t ShardsHere() const;
  uint32_t AllShards() const { return shards * groups; }
};

// `self` overrides the value in the file. InvalidArgument with one line for each error; NotFound if
// the file cannot be read.
// `any_size`: sizes and times may be those of a simulated node. `groups`: if the file does not say.
absl::StatusOr<NodeConfig> LoadConfig(const std::string& file, std::optional<uint32_t> self,
                                      bool any_size = false, uint32_t groups = 1);
// The same for a text. Errors use `file` as its name.
absl::StatusOr<NodeConfig> ParseConfig(const std::string& text, const std::string& file,
                                       std::optional<uint32_t> self, bool any_size = false,
                                       uint32_t groups = 1);

// Every setting that has a default, with it, as a part of such a file.
std::string DefaultSettings();

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_CONFIG_H_
