// Binds the level of a scenario, and the options of whole nodes.
#include <string>
#include <utility>

#include "scenarios/bind.h"

namespace paxosstore::scenarios {
namespace {

template <typename Io>
void BindWholeNode(const Io& io, sim::NodeOptions* node) {
  io.Number("threads", 1, 16, &node->threads);
  io.Flag("host_names", &node->host_names);
  io.Flag("secret", &node->has_secret);
  for (const auto& [field, mode] :
       {std::pair("tls_clients", &node->server.tls), std::pair("tls_peers", &node->peer_tls)}) {
    if (Io::kReads || *mode != "off") io.Word(field, {"off", "optional", "required"}, mode);
  }
  io.Size("socket_buffer", 256, 16 << 20, &node->socket_buffer_bytes);
  sim::ServerSettings* const server = &node->server;
  io.Text("password", &server->password);
  io.Flag("forward", &server->forward);
  io.Flag("fan_out", &server->fan_out);
  if (Io::kReads || server->single_objects) io.Flag("single_objects", &server->single_objects);
  if (Io::kReads || server->output_max > 0)
    io.Size("output_max", 1 << 20, 1 << 30, &server->output_max);
  for (const auto& [field, limit] : {std::pair("pipeline_max", &server->pipeline_max),
                                     std::pair("in_flight_max", &server->in_flight_max),
                                     std::pair("clients_max", &server->clients_max)}) {
    if (Io::kReads || *limit > 0) io.Number(field, 1, 1'000'000, limit);
  }
  for (const auto& [field, limit] : {std::pair("idle_timeout", &server->idle_timeout),
                                     std::pair("drain_max", &server->drain_max)}) {
    if (Io::kReads || limit->ns > 0) io.Time(field, Seconds(1), Seconds(3600), limit);
  }
}

}  // namespace

template <typename Io>
void BindLevel(const Io& io, sim::Scenario* scenario) {
  std::string level = scenario->level == sim::Level::kNodes ? "nodes" : "shards";
  io.Word("level", {"shards", "nodes"}, &level);
  scenario->level = level == "nodes" ? sim::Level::kNodes : sim::Level::kShards;
  io.Sub("node", true, [&](const Io& sub) { BindWholeNode(sub, &scenario->node); });
  if constexpr (Io::kReads)
    io.Check(level == "nodes" || !io.Has("node"), "node", "needs level: \"nodes\"");
}

template void BindLevel(const FieldReader&, sim::Scenario*);
template void BindLevel(const FieldWriter&, sim::Scenario*);

}  // namespace paxosstore::scenarios
