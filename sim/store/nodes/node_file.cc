#include "sim/store/nodes/node_file.h"

#include <crypt.h>

#include <memory>

#include "net/node/config.pb.h"
#include "net/node/settings/shard_settings.h"
#include "net/node/settings/text_file.h"
#include "net/node/settings/units.h"
#include "sim/store/nodes/node_certificates.h"

namespace paxosstore::sim {
namespace {

void WriteUsers(const ServerSettings& server, NodeId self, config::Resp* resp) {
  if (server.password.empty()) return resp->set_protected_mode(false);
  const std::string hash = PasswordHash(server.password, self);
  const auto add = [&](const char* name) {
    config::User* const user = resp->add_users();
    user->set_name(name);
    user->set_hash(hash);
    return user;
  };
  add("default");
  if (!server.has_limited_users) return;
  add(kReaderUser)->set_role("read");
  add(kTenantUser)->add_key_prefixes(kTenantPrefix);
}

void WriteServerSettings(const ServerSettings& server, NodeId self, config::Resp* resp) {
  WriteUsers(server, self, resp);
  resp->set_forward(server.forward);
  resp->set_fan_out(server.fan_out);
  if (server.output_max > 0) resp->set_output_max(std::to_string(server.output_max));
  if (server.pipeline_max > 0) resp->set_pipeline_max(server.pipeline_max);
  if (server.in_flight_max > 0) resp->set_in_flight_max(server.in_flight_max);
  if (server.clients_max > 0) resp->set_clients_max(server.clients_max);
  if (server.idle_timeout.ns > 0)
    resp->set_idle_timeout(settings::DurationText(server.idle_timeout));
  if (server.drain_max.ns > 0) resp->set_drain_max(settings::DurationText(server.drain_max));
}

}  // namespace

// Uses the cheapest method of crypt(3), since each login repeats the work. Every node has its own
// salt, as if the password had been hashed on each machine.
std::string PasswordHash(const std::string& password, NodeId node) {
  const auto memory = std::make_unique<crypt_data>();
  return crypt_r(password.c_str(), ("$1$node" + ToString(node)).c_str(), memory.get());
}

std::string ConfigText(const NodeFile& file, WorldOptions world, const NodeOptions& options) {
  config::Config config;
  config.set_cluster(file.cluster);
  config.set_self(file.self.value());
  config.set_data_dir(file.data_dir);
  for (const NodeFile::Entry& entry : file.nodes) {
    config::Node* const node = config.add_nodes();
    node->set_id(entry.id.value());
    node->set_host(entry.host);
    node->set_peer_port(kPeerPort);
    node->set_resp_port(kClientPort);
    node->set_metrics_port(kMetricsPort);
    if (!entry.zone.empty()) node->set_zone(entry.zone);
  }
  for (const NodeId member : file.initial_members) config.add_initial_members(member.value());
  config.set_shards(world.shards);
  config.set_threads(options.threads);
  if (options.server.single_objects) {
    for (const char* prefix : kDeclaredPrefixes)
      config.mutable_single_objects()->add_prefixes(prefix);
  }
  WriteServerSettings(options.server, file.self, config.mutable_resp());
  settings::BindShard(settings::FieldWriter(&config), {.shards = world.shards, .simulated = true},
                      {&*world.shard, &world.store, &world.engines});
  return WithTlsSettings(settings::WriteLines(config), options);
}

}  // namespace paxosstore::sim
