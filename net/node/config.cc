#include "net/node/config.h"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "core/model/key_prefixes.h"
#include "core/paxos/group.h"
#include "core/replica/context/shard_options.h"
#include "core/runtime/files.h"
#include "net/node/config.pb.h"
#include "net/node/settings/fields.h"
#include "net/node/settings/shard_settings.h"
#include "net/node/settings/text_file.h"
#include "net/server/options.h"
#include "net/server/password_hash.h"
#include "net/server/users.h"

namespace paxosstore {
namespace {

using settings::FieldReader;

void ReadUserRights(const settings::FieldReader& in, net::User* user) {
  in.Texts("key_prefixes", &user->key_prefixes);
  in.Check(user->key_prefixes.size() <= model::kKeyPrefixesMax, "key_prefixes",
           "a user has at most " + std::to_string(model::kKeyPrefixesMax) + "; use shorter ones");
  for (const std::string& prefix : user->key_prefixes) {
    in.Check(!prefix.empty(), "key_prefixes", "is empty; omit the field to allow all keys");
    in.Check(!prefix.ends_with('*'), "key_prefixes", "is a prefix, not a pattern; remove the *");
  }
  std::string role = user->key_prefixes.empty() ? "admin" : "write";
  in.Text("role", &role);
  in.Check(role == "admin" || role == "write" || role == "read", "role",
           "is not one of admin, write, read");
  in.Check(role != "admin" || user->key_prefixes.empty(), "key_prefixes",
           "cannot limit an administrator; give this user the role write or read");
  user->role = role == "admin"   ? net::UserRole::kAdmin
               : role == "write" ? net::UserRole::kWrite
                                 : net::UserRole::kRead;
}

// Reads the field `users` of the block `resp`. Errors quote no value, because a password or a hash
// may have been put into the wrong field.
void ReadUsers(const settings::FieldReader& resp, std::vector<net::User>* users) {
  std::set<std::string> names;
  resp.Each("users", users, [&names](const settings::FieldReader& in, net::User* user) {
    user->name = "default";
    in.Text("name", &user->name);
    in.Check(!user->name.empty(), "name", "is empty; give the user a name");
    in.Check(names.insert(user->name).second, "name",
             "is also that of an earlier user; give each user its own name");
    in.Require("hash");
    in.Text("hash", &user->hash);
    in.Check(net::IsPasswordHash(user->hash), "hash",
             "is not a password hash; create one with paxosstored --hash-password");
    ReadUserRights(in, user);
  });
}

constexpr uint32_t kShardsMax = 64;

void ReadNode(const FieldReader& in, NodeConfig::Node* node) {
  uint32_t id = 0;
  for (const char* required : {"id", "host", "peer_port", "resp_port"}) in.Require(required);
  in.Number("id", 1, 1'000'000, &id);
  in.Text("host", &node->host);
  in.Number("peer_port", 1, 65'535, &node->peer_port);
  in.Number("resp_port", 1, 65'535, &node->resp_port);
  in.Number("metrics_port", 1, 65'535, &node->metrics_port);
  in.Text("zone", &node->zone);
  in.Check(IsZoneName(node->zone), "zone",
           "is longer than 64 bytes or contains control characters");
  node->id = NodeId(id);
}

// Two nodes on one machine must not share a port.
void CheckPorts(const FieldReader& whole, const NodeConfig& config) {
  const uint32_t shards = config.shards;
  std::set<std::pair<std::string, uint32_t>> taken;
  for (const NodeConfig::Node& node : config.nodes) {
    bool unique = taken.emplace(node.host, node.resp_port).second;
    if (node.metrics_port != 0) {
      unique = taken.emplace(node.host, node.metrics_port).second && unique;
    }
    whole.Check(node.peer_port + shards <= 65'536, "nodes",
                "node " + ToString(node.id) + " needs " + std::to_string(shards) +
                    " consecutive ports starting at peer_port, none above 65535");
    for (uint32_t s = 0; s < shards; ++s) {
      unique = taken.emplace(node.host, node.peer_port + s).second && unique;
    }
    whole.Check(unique, "nodes",
                "node " + ToString(node.id) + " uses a port of " + node.host +
                    " that is already in use (a node uses resp_port, and " +
                    std::to_string(shards) + " starting at peer_port)");
  }
}

bool CheckZones(const FieldReader& whole, const NodeConfig& config) {
  const size_t count = config.nodes.size();
  std::map<std::string, size_t> zones;
  for (const NodeConfig::Node& node : config.nodes) ++zones[node.zone];
  if (!config.initial_members.empty()) return true;
  if (!config.BootstrappedInZones()) {
    const bool apart = zones.size() == (zones.contains("") ? 1 : count);
    whole.Check(apart, "nodes",
                "each of " + std::to_string(count) +
                    " nodes holds all keys: give each a different `zone`, or none");
    return apart;
  }
  const bool equal = zones.size() == Placement::kZones && !zones.contains("") &&
                     std::ranges::all_of(zones, [&config](const auto& zone) {
                       return zone.second == config.NodesOfZone();
                     });
  whole.Check(equal, "nodes",
              std::to_string(count) + " nodes need three zones with " +
                  std::to_string(config.NodesOfZone()) + " nodes each: give each node its `zone`");
  return equal;
}

bool IsSizeOfCluster(size_t nodes) {
  return nodes == 5 || (nodes > 0 && nodes % Placement::kZones == 0 &&
                        nodes <= Placement::kZones * Placement::kNodesOfZoneMax);
}

void ReadInitialMembers(const FieldReader& whole, NodeConfig& config) {
  std::vector<uint32_t> given;
  whole.Numbers("initial_members", &given);
  const std::set<uint32_t> ids(given.begin(), given.end());
  const bool known_size = ids.empty() || IsSizeOfCluster(ids.size());
  whole.Check(known_size && ids.size() == given.size() && !ids.contains(0), "initial_members",
              "expected 3, 5, or 6, 9 ... 156 different ids, from 1");
  if (known_size && ids.size() == given.size()) {
    for (const uint32_t id : given) config.initial_members.emplace_back(id);
  }
  if (!config.BootstrappedInZones()) std::ranges::sort(config.initial_members);
  whole.Flag("joins", &config.joins);
}

void ReadNodes(const FieldReader& whole, NodeConfig& config) {
  whole.Each("nodes", &config.nodes, ReadNode);
  std::ranges::sort(config.nodes, {}, &NodeConfig::Node::id);
  const size_t count = config.nodes.size();
  const bool known_size = !config.initial_members.empty() || count == 1 || IsSizeOfCluster(count);
  whole.Check(
      known_size, "nodes",
      std::to_string(count) + " nodes; a cluster has 3 or 5 (or 1), or 6, 9 ... 156 in zones");
  for (size_t i = 1; i < count; ++i) {
    whole.Check(config.nodes[i].id != config.nodes[i - 1].id, "nodes",
                "id " + ToString(config.nodes[i].id) + " occurs twice");
  }
  if (known_size && CheckZones(whole, config)) CheckPorts(whole, config);
}

void ReadSelf(const FieldReader& whole, std::optional<uint32_t> override, NodeConfig& config) {
  uint32_t self = 0;
  whole.Number("self", 1, 1'000'000, &self);
  self = override.value_or(self);
  config.self = NodeId(self);
  const bool known = config.Find(config.self) != nullptr;
  whole.Check(self != 0, "self", "is missing; set it, or pass --node on the command line");
  whole.Check(self == 0 || known, "self",
              "there is no node " + std::to_string(self) + " among the nodes");
}

void ReadTls(const FieldReader& in, NodeConfig& config) {
  using enum net::TlsMode;
  const auto mode = [&in](const char* field) {
    std::string word = "required";
    in.Word(field, {"off", "optional", "required"}, &word);
    return word == "off" ? kOff : word == "optional" ? kOptional : kRequired;
  };
  const auto path = [&](const char* field, bool is_needed) {
    std::string text;
    in.Text(field, &text);
    in.Check(!text.empty() || !is_needed, field, "is missing; docs/TLS.md shows how to create it");
    in.Check(text.find("-----BEGIN") == text.npos, field, "expected a path, not a file's contents");
    return config.Resolve(text);
  };
  net::TlsSettings& tls = config.tls;
  tls.clients = mode("clients");
  tls.peers = mode("peers");
  tls.certificate_file = path("certificate_file", tls.enabled());
  tls.key_file = path("key_file", tls.enabled());
  tls.ca_file = path("ca_file", tls.peers != kOff);
}

void ReadSingleObjects(const FieldReader& in, DeclaredObjects& declared) {
  const auto add = [&](const char* field, std::string object) {
    const absl::Status added = declared.Add(std::move(object));
    in.Check(added.ok(), field, std::string(added.message()));
  };
  std::vector<std::string> prefixes;
  std::vector<uint32_t> databases;
  in.Texts("prefixes", &prefixes);
  in.Numbers("databases", &databases);
  for (const std::string& prefix : prefixes) {
    in.Check(!prefix.empty(), "prefixes", "is empty; for all keys, write `databases: 0`");
    if (!prefix.empty()) add("prefixes", std::string(kPrefixMarker) + prefix);
  }
  for (const uint32_t database : databases) {
    in.Check(database < kDatabases, "databases", "expected a number from 0 to 15");
    if (database < kDatabases) add("databases", ObjectOfDatabase(database));
  }
}

template <typename Io>
void BindResp(const Io& io, net::ServerOptions* server) {
  io.Number("clients_max", 1, 1'000'000, &server->clients_max);
  io.Number("pipeline_max", 1, 1'000'000, &server->pipeline_max);
  io.Number("in_flight_max", 1, 100'000'000, &server->in_flight_max);
  io.Time("wait_max", Milliseconds(1), Seconds(3600), &server->wait_max);
  io.Size("bulk_max", 1 << 10, model::kValueBytesMax, &server->bulk_bytes_max);
  io.Size("output_max", 1 << 20, uint64_t{1} << 40, &server->output_bytes_max);
  io.Size("memory_max", 1 << 20, uint64_t{1} << 40, &server->memory_max);
  io.Time("idle_timeout", Seconds(0), Seconds(1'000'000), &server->idle_timeout);
  io.Time("drain_max", Seconds(1), Seconds(3600), &server->drain_max);
  io.Flag("fan_out", &server->fan_out);
  io.Flag("forward", &server->forward);
  io.Flag("protected_mode", &server->protected_mode);
}

template <typename Io>
void BindPeers(const Io& io, net::TcpNetworkOptions* network) {
  io.Size("queue_max", 64 << 10, uint64_t{1} << 40, &network->outgoing.queue_bytes_max);
  io.Time("heartbeat_every", Milliseconds(10), Seconds(60), &network->heartbeat_every);
  io.Number("silent_heartbeats", 2, 1000, &network->silent_heartbeats_max);
  io.Time("redial_max", Milliseconds(10), Seconds(3600), &network->outgoing.redial_max);
}

// Binds the settings that have a default. REQUIRES: `config->shards` is already set.
template <typename Io>
void BindSettings(System& system, const Io& io, bool any_size, NodeConfig* config) {
  config->shard->resident_bytes_max = system.limits().memory_bytes / 8 / config->shards;
  config->server.in_flight_max *= config->shards;
  io.Sub("resp", true, [config](const Io& in) { BindResp(in, &config->server); });
  io.Sub("peers", true, [config](const Io& in) { BindPeers(in, &config->network); });
  settings::BindShard(io, {.shards = config->shards, .simulated = any_size},
                      {&*config->shard, &config->store, &config->engines});
  io.Sub("log", true, [config](const Io& in) {
    in.Word("level", {"debug", "info", "warn", "error"}, &config->log_level);
  });
}

void Read(System& system, const FieldReader& whole, std::optional<uint32_t> self, bool any_size,
          NodeConfig& config) {
  for (const char* required : {"cluster", "data_dir", "nodes"}) whole.Require(required);
  whole.Text("cluster", &config.cluster);
  whole.Text("data_dir", &config.data_dir);
  whole.Number("shards", 1, kShardsMax, &config.shards);
  whole.Number("threads", 1, 1024, &config.threads);
  ReadInitialMembers(whole, config);
  if (whole.Has("nodes")) {
    ReadNodes(whole, config);
    ReadSelf(whole, self, config);
  }
  whole.Sub("resp", true, [&](const FieldReader& in) {
    in.Text("listen", &config.resp_listen);
    ReadUsers(in, &config.server.users);
  });
  whole.Sub("peers", true, [&](const FieldReader& in) {
    in.Text("listen", &config.peer_listen);
    in.Text("secret_file", &config.secret_file);
  });
  whole.Sub("tls", true, [&](const FieldReader& in) { ReadTls(in, config); });
  whole.Sub("single_objects", true,
            [&](const FieldReader& in) { ReadSingleObjects(in, config.single_objects); });
  BindSettings(system, whole, any_size, &config);
  // Replicas have their own heartbeats, which must not time out before the connection does.
  const Duration silence = config.network.heartbeat_every * config.network.silent_heartbeats_max;
  config.shard->silent_heartbeats_max = std::max(config.shard->silent_heartbeats_max,
                                                 silence.ns / config.shard->heartbeat_every.ns + 1);
}

}  // namespace

const NodeConfig::Node* NodeConfig::Find(NodeId id) const {
  const auto found = std::ranges::find(nodes, id, &Node::id);
  return found == nodes.end() ? nullptr : &*found;
}

std::string NodeConfig::Resolve(const std::string& path) const {
  return path.starts_with('/') ? path : file.substr(0, file.rfind('/') + 1) + path;
}

const NodeConfig::Node& NodeConfig::Self() const {
  CHECK(Find(self) != nullptr);
  return *Find(self);
}

std::vector<NodeId> NodeConfig::NodeIds() const {
  std::vector<NodeId> ids;
  for (const Node& node : nodes) ids.push_back(node.id);
  return ids;
}

std::vector<NodeId> NodeConfig::InitialMembersByZone() const {
  if (!initial_members.empty()) return initial_members;
  std::vector<NodeId> ids = NodeIds();
  const auto first_of_zone = [this](NodeId id) {
    return std::ranges::find(nodes, Find(id)->zone, &Node::zone)->id;
  };
  std::ranges::stable_sort(ids, {}, first_of_zone);
  return ids;
}

Placement NodeConfig::MakePlacement() const {
  return Placement::Of(InitialMembersByZone(), shards);
}

absl::StatusOr<NodeConfig> ParseConfig(System& system, const std::string& text,
                                       const std::string& file, std::optional<uint32_t> self,
                                       bool any_size) {
  config::Config message;
  NodeConfig config;
  config.file = file;
  const auto read = [&](const FieldReader& whole) { Read(system, whole, self, any_size, config); };
  RETURN_IF_ERROR(settings::ReadFields(text, file, &message, read, /*has_secrets=*/true));
  if (config.resp_listen.empty()) config.resp_listen = config.Self().host;
  if (config.peer_listen.empty()) config.peer_listen = config.Self().host;
  config.tls.host = config.Self().host;
  return config;
}

absl::StatusOr<NodeConfig> LoadConfig(System& system, const std::string& file,
                                      std::optional<uint32_t> self, bool any_size) {
  const absl::StatusOr<std::string> text = ReadWholeFile(system.files(), file);
  if (!text.ok())
    return absl::Status(text.status().code(),
                        file + ": cannot be read: " + ReasonOf(text.status()));
  return ParseConfig(system, *text, file, self, any_size);
}

std::string DefaultSettings(System& system) {
  config::Config message;
  NodeConfig config;
  message.set_shards(config.shards);
  BindSettings(system, settings::FieldWriter(&message), false, &config);
  std::string text;
  google::protobuf::TextFormat::PrintToString(message, &text);
  return text;
}

}  // namespace paxosstore
