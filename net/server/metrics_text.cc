#include "net/server/metrics_text.h"

#include <map>
#include <string_view>

#include "net/server/backend_snapshot.h"
#include "net/server/metric_fields.h"
#include "net/server/metrics_page.h"
#include "net/server/readiness.h"
#include "net/server/server_command.h"
#include "net/tls/node_tls.h"

namespace paxosstore::net {
namespace {

template <typename Stats>
MetricsPage& BeginField(MetricsPage& page, const MetricField<Stats>& field) {
  const std::string name = absl::StrCat("paxosstore_", field.name);
  return page.Begin(name, name.ends_with("_total") ? "counter" : "gauge", field.help);
}

void AddHealthMetrics(MetricsPage& page, const ServerCore& core, const BackendSnapshot& snapshot) {
  page.Gauge("ready", "1 if /readyz succeeds.").Sample(!WhyNotReady(core, snapshot).has_value());
  page.Gauge("quorum_reachable", "1 if a quorum is reachable for every key.")
      .Sample(core.backend->QuorumReachable());
  page.Gauge("spare_replicas",
             "Further nodes that may fail before some key has no quorum; negative if one has none.")
      .Sample(snapshot.cluster.spare_replicas);
  page.Gauge("voters", "Lowest number of voting replicas for any key of this node.")
      .Sample(snapshot.shards.voters);
  page.Gauge("clocks_agree", "1 if enough clocks agree for keys to expire.")
      .Sample(snapshot.cluster.knows_time);
  page.Gauge("duplicate_nodes", "Node ids that two processes use at once.")
      .Sample(core.node.twins.size());
  page.Gauge("single_objects_agreed", "1 if this node's setting single_objects is in effect.")
      .Sample(core.node.declarations.state == "agreed");
  page.Gauge("disk_full", "1 if the disk is full and commands that add data are refused.")
      .Sample(snapshot.shards.disk_full);
  page.Gauge("disk_reserved_bytes", "Free space below which the disk counts as full.")
      .Sample(snapshot.disk_reserved_bytes);
  page.Gauge("disk_free_bytes", "Free space on the disk of the data directory.");
  if (snapshot.disk_free_bytes != UINT64_MAX) page.Sample(snapshot.disk_free_bytes);
}

void AddPeerMetrics(MetricsPage& page, const BackendSnapshot& snapshot) {
  const auto& peers = snapshot.cluster.peers;
  const auto label = [](NodeId node) { return MetricLabel("peer", ToString(node)); };
  page.Gauge("peers_up", "Lowest number of connected peers of any shard.")
      .Sample(snapshot.peers_up_min);
  page.Gauge("peer_connected", "1 if this node is connected to the peer.");
  for (const auto& [node, peer] : peers) page.Sample(peer.connected, label(node));
  page.Gauge("peer_voting", "1 if the peer is connected and able to vote.");
  for (const auto& [node, peer] : peers) page.Sample(peer.voting, label(node));
  page.Gauge("peer_round_trip_seconds", "Last measured round-trip time to the peer.");
  for (const auto& [node, peer] : peers) {
    if (peer.round_trip.has_value())
      page.Sample(DecimalSeconds(peer.round_trip->ns / 1000), label(node));
  }
}

std::string FamilyLabels(std::string_view command) {
  const model::CommandSpec* const spec = model::FindCommand(command);
  if (spec == nullptr)
    return MetricLabel("family", FindServerCommand(command)->group) + "," +
           MetricLabel("access", "other");
  return MetricLabel("family", ToString(spec->group)) + "," +
         MetricLabel("access", (spec->flags & model::kFlagWrite) != 0 ? "write" : "read");
}

void AddCommandMetrics(MetricsPage& page, const ServerFigures& figures) {
  page.Gauge("clients", "Connected clients.").Sample(figures.clients);
  page.Gauge("blocked_clients", "Clients that wait in a blocking command.").Sample(figures.waiting);
  page.Gauge("commands_in_flight", "Commands that have started and are not answered yet.")
      .Sample(figures.in_flight);
  std::map<std::string, LatencyHistogram> families;
  page.Count("command_calls", "Started commands, by name.");
  for (const auto& [name, counts] : figures.calls.commands) {
    page.Sample(counts.calls, MetricLabel("command", name));
    families[FamilyLabels(name)].Add(counts.latency);
  }
  page.Histogram("command_duration_seconds",
                 "Time from the arrival of a command to its reply, without blocking commands.");
  for (const auto& [labels, latency] : families) page.Samples(latency, labels);
  page.Count("error_replies", "Error replies, by their first word.");
  for (const auto& [code, count] : figures.calls.errors)
    page.Sample(count, MetricLabel("code", code));
}

void AddStoreMetrics(MetricsPage& page, const BackendSnapshot& snapshot) {
  const ShardMetrics& metrics = snapshot.metrics;
  page.Gauge("keys", "Keys that this node holds.").Sample(snapshot.live_keys);
  page.Gauge("expiring_keys", "Keys on this node that have an expiry time.")
      .Sample(snapshot.expiring_keys);
  page.Count("keyspace_hits", "Keys that read-only commands found.").Sample(metrics.keys.hits);
  page.Count("keyspace_misses", "Keys that read-only commands did not find.")
      .Sample(metrics.keys.misses);
  page.Count("expired_keys", "Expired keys that this node removed from the cluster.")
      .Sample(metrics.keys.expired);
  page.Histogram("write_stage_duration_seconds", "Time that writes spend in each stage.");
  page.Samples(metrics.queue, MetricLabel("stage", "queue"));
  page.Samples(metrics.consensus, MetricLabel("stage", "consensus"));
  page.Samples(metrics.sync, MetricLabel("stage", "sync"));
  for (const auto& field : kShardMetrics)
    BeginField(page, field).Sample(snapshot.shards.*field.value);
  for (const auto& field : kEngineMetrics) {
    BeginField(page, field);
    for (size_t i = 0; i < snapshot.engines.size(); ++i)
      page.Sample(snapshot.engines[i].*field.value,
                  MetricLabel("engine", ToString(static_cast<storage::EngineKind>(i))));
  }
}

void AddProcessMetrics(MetricsPage& page, const ServerCore& core) {
  const ProcessUsage usage = core.system->usage();
  page.Gauge("node_info", "The id and the version of this node.")
      .Sample(1, MetricLabel("node_id", ToString(core.node.self)) + "," +
                     MetricLabel("version", core.node.version));
  page.Gauge("uptime_seconds", "Time since the node started.")
      .Sample(DecimalSeconds((core.clock->Now() - core.started).ns / 1000));
  page.Gauge("max_clients", "Limit on the number of connected clients.")
      .Sample(core.shared->clients_max.load());
  page.Begin("process_cpu_seconds_total", "counter", "Processor time used by the node.")
      .Sample(DecimalSeconds((usage.user_time + usage.system_time).ns / 1000));
  page.Begin("process_resident_memory_bytes", "gauge", "Resident memory of the node.")
      .Sample(usage.resident_bytes);
}

void AddTlsMetrics(MetricsPage& page, const TlsStats& tls) {
  page.Gauge("tls_certificate_expiry_timestamp_seconds",
             "Unix time at which the certificate of this node expires.")
      .Sample(tls.certificate_expiry_s);
  page.Gauge("tls_ca_expiry_timestamp_seconds",
             "Unix time at which the certificate of the authority expires.")
      .Sample(tls.ca_expiry_s);
  page.Gauge("tls_last_reload_successful", "0 if the last reload of the certificates failed.")
      .Sample(tls.last_reload_ok);
  page.Count("tls_handshakes_refused", "TLS handshakes that failed.");
  page.Sample(tls.clients_refused, MetricLabel("port", "client"));
  page.Sample(tls.peers_refused, MetricLabel("port", "peer"));
}

}  // namespace

std::string MetricsText(const ServerCore& core, const ServerFigures& figures,
                        const BackendSnapshot& snapshot) {
  MetricsPage page;
  AddProcessMetrics(page, core);
  AddHealthMetrics(page, core, snapshot);
  AddPeerMetrics(page, snapshot);
  for (const auto& field : kTransportMetrics)
    BeginField(page, field).Sample(snapshot.transport.*field.value);
  AddCommandMetrics(page, figures);
  for (const auto& field : kServerMetrics)
    BeginField(page, field).Sample(figures.counters.*field.value);
  AddStoreMetrics(page, snapshot);
  if (core.options.tls != nullptr) AddTlsMetrics(page, core.options.tls->stats());
  return page.Take();
}

}  // namespace paxosstore::net
