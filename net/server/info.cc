// INFO, in Redis's text format: "# Section", then "name:value" lines.
#include <algorithm>
#include <utility>

#include "absl/strings/escaping.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "core/replica/context/shard_stats.h"
#include "net/server/backend_snapshot.h"
#include "net/server/figures.h"
#include "net/server/server_command.h"
#include "net/server/status_text.h"
#include "net/tls/node_tls.h"

namespace paxosstore::net {

using model::Reply;

namespace {

struct Source {
  const ServerCore& core;
  const ServerFigures& server;
  const BackendSnapshot& snapshot;
};

std::string TlsLines(const NodeTls* tls) {
  if (tls == nullptr) return "";
  const TlsStats stats = tls->stats();
  return absl::StrFormat(
      "tls_clients:%s\r\ntls_peers:%s\r\ntls_certificate_expiry:%d\r\ntls_ca_expiry:%d\r\n"
      "tls_refused_clients:%u\r\ntls_refused_peers:%u\r\ntls_failed_reloads:%u\r\n"
      "tls_last_reload:%s\r\n",
      TlsModeName(tls->settings().clients), TlsModeName(tls->settings().peers),
      stats.certificate_expiry_s, stats.ca_expiry_s, stats.clients_refused, stats.peers_refused,
      stats.reload_failures, stats.last_reload_ok ? "ok" : "failed");
}

std::string ServerSection(const Source& from) {
  const NodeFacts& node = from.core.node;
  const int64_t uptime = (from.core.clock->Now() - from.core.started).ns / 1'000'000'000;
  return absl::StrFormat(
      "redis_version:7.0.15\r\npaxosstore_version:%s\r\nredis_mode:standalone\r\nos:Linux\r\n"
      "arch_bits:64\r\nmultiplexing_api:epoll\r\nprocess_id:%d\r\ntcp_port:%u\r\n"
      "uptime_in_seconds:%d\r\nuptime_in_days:%d\r\nconfig_file:%s\r\n"
      "data_format:%u\r\nnewest_data_format:%u\r\nnewest_data_format_awaits:%s\r\n%s",
      node.version, from.core.system->process_id(), node.port, uptime, uptime / 86'400,
      node.config_file, node.data_formats.now, node.data_formats.newest,
      NodesText(node.data_formats.awaited), TlsLines(from.core.options.tls.get()));
}

std::string ClientsSection(const Source& from) {
  return absl::StrFormat(
      "connected_clients:%u\r\nmaxclients:%u\r\nblocked_clients:%u\r\ncommands_in_flight:%u\r\n",
      from.server.clients, from.core.shared->clients_max.load(), from.server.waiting,
      from.server.in_flight);
}

// Formats a size as Redis does, for example "1.50M".
std::string RedisSize(uint64_t bytes) {
  const bool is_giga = bytes >= 1 << 30;
  return absl::StrFormat("%.2f%c", static_cast<double>(bytes) / (is_giga ? 1 << 30 : 1 << 20),
                         is_giga ? 'G' : 'M');
}

std::string MemorySection(const Source& from) {
  const ProcessUsage usage = from.core.system->usage();
  const std::pair<const char*, uint64_t> sizes[] = {
      {"used_memory", usage.resident_bytes},
      {"used_memory_rss", usage.resident_bytes},
      {"used_memory_peak", usage.peak_resident_bytes}};
  std::string text;
  for (const auto& [name, bytes] : sizes)
    absl::StrAppendFormat(&text, "%s:%u\r\n%s_human:%s\r\n", name, bytes, name, RedisSize(bytes));
  return text + "maxmemory:0\r\nmaxmemory_policy:noeviction\r\n";
}

// A node serves no client before it has loaded its data.
std::string PersistenceSection(const Source&) { return "loading:0\r\n"; }

std::string CommandstatsSection(const Source& from) {
  std::string text;
  for (const auto& [name, counts] : from.server.calls.commands) {
    const uint64_t us = counts.latency.sum_us;
    absl::StrAppendFormat(
        &text,
        "cmdstat_%s:calls=%u,usec=%u,usec_per_call=%.2f,rejected_calls=%u,failed_calls=%u\r\n",
        std::string(name), counts.calls, us,
        counts.calls == 0 ? 0 : static_cast<double>(us) / static_cast<double>(counts.calls),
        counts.rejected, counts.failed);
  }
  return text;
}

std::string ErrorstatsSection(const Source& from) {
  std::string text;
  for (const auto& [code, count] : from.server.calls.errors) {
    if (count > 0) absl::StrAppendFormat(&text, "errorstat_%s:count=%u\r\n", code, count);
  }
  return text;
}

std::string StatsSection(const Source& from) {
  const ServerCounters& c = from.server.counters;
  const model::KeyCounts& keys = from.snapshot.metrics.keys;
  return absl::StrFormat(
      "total_connections_received:%u\r\ntotal_commands_processed:%u\r\n"
      "total_net_input_bytes:%u\r\ntotal_net_output_bytes:%u\r\nrejected_connections:%u\r\n"
      "total_error_replies:%u\r\nprotocol_errors:%u\r\nclient_output_buffer_limit_disconnections:"
      "%u\r\nrefused_commands:%u\r\npubsub_gaps:%u\r\ndisconnected_subscribers:%u\r\n"
      "failed_logins:%u\r\nevicted_unauthenticated_clients:%u\r\n"
      "instantaneous_ops_per_sec:%u\r\nkeyspace_hits:%u\r\nkeyspace_misses:%u\r\n"
      "expired_keys:%u\r\nevicted_keys:0\r\n",
      c.connections, c.commands, c.bytes_in, c.bytes_out, c.connections_rejected, c.errors,
      c.protocol_errors, c.connections_closed_slow, c.commands_refused, c.pubsub_gaps,
      c.subscribers_disconnected, c.failed_logins, c.connections_evicted,
      from.server.calls.per_second, keys.hits, keys.misses, keys.expired);
}

// There is no leader: every node is what Redis calls a master.
std::string ReplicationSection(const Source& from) {
  return absl::StrFormat(
      "role:master\r\nconnected_slaves:0\r\ncluster_nodes:%u\r\n"
      "peers_up:%u\r\n",
      from.core.node.all.size(), from.snapshot.peers_up_min);
}

// Joins the names with spaces. Spaces and unprintable bytes in a name are escaped as in C.
std::string Names(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) {
    text += (text.empty() ? "" : " ") +
            absl::StrReplaceAll(absl::CHexEscape({name.data(), name.size()}), {{" ", "\\040"}});
  }
  return text;
}

std::string ShardLines(const ShardStats& stats, bool (*wanted)(CounterGroup)) {
  std::string text;
  for (const ShardCounter& counter : kShardCounters) {
    if (!wanted(counter.group)) continue;
    absl::StrAppendFormat(&text, "%s:%u\r\n", counter.name, stats.*counter.value);
  }
  return text;
}

std::string ConsensusSection(const Source& from) {
  const ShardStats& s = from.snapshot.shards;
  const NodeFacts& node = from.core.node;
  const std::pair<const char*, uint64_t> numbers[] = {
      {"node_id", node.self.value()},
      {"incarnation", node.incarnation.value()},
      {"nodes", node.all.size()},
      {"shards", node.placement->shards()},
      {"peers_up", from.snapshot.peers_up_min},
      {"voters", s.voters},
      {"quorum_reachable", from.core.backend->QuorumReachable() ? 1 : 0},
      {"keys", from.snapshot.live_keys},
      {"disk_full", s.disk_full ? 1 : 0},
  };
  std::string text = absl::StrFormat("cluster_name:%s\r\nawaited_nodes:%s\r\nrecovering:%s\r\n",
                                     node.cluster, NodesText(s.awaited), Names(s.recovering));
  absl::StrAppendFormat(
      &text, "single_objects:%s\r\nsingle_objects_state:%s\r\nsingle_objects_awaits:%s\r\n",
      ToString(node.declarations.agreed), node.declarations.state,
      NodesText(node.declarations.awaited));
  absl::StrAppendFormat(&text, "lacking_elements:%s\r\n", Names(s.lacking_elements));
  absl::StrAppendFormat(&text, "duplicate_nodes:%s\r\n", absl::StrJoin(node.twins, ","));
  for (const auto& [name, value] : numbers) absl::StrAppendFormat(&text, "%s:%u\r\n", name, value);
  return text + ShardLines(s, [](CounterGroup group) { return group != CounterGroup::kElements; });
}

double WriteAmplification(const EngineStats& stats) {
  if (stats.applied_bytes == 0) return 0;
  return static_cast<double>(stats.written_bytes) / static_cast<double>(stats.applied_bytes);
}

// Formats one line per storage engine, in the format of Redis's Keyspace section.
std::string EnginesSection(const Source& from) {
  std::string text;
  for (size_t i = 0; i < from.snapshot.engines.size(); ++i) {
    const EngineStats& engine = from.snapshot.engines[i];
    absl::StrAppendFormat(&text,
                          "engine_%s:", std::string(ToString(static_cast<storage::EngineKind>(i))));
    for (const auto& counter : kEngineCounters) {
      absl::StrAppendFormat(&text, "%s=%u,", counter.name, engine.*counter.value);
    }
    absl::StrAppendFormat(&text, "write_amplification=%.2f\r\n", WriteAmplification(engine));
  }
  return text + ShardLines(from.snapshot.shards,
                           [](CounterGroup group) { return group == CounterGroup::kElements; });
}

std::string TransportSection(const Source& from) {
  std::string text;
  for (const auto& counter : kTransportCounters) {
    absl::StrAppendFormat(&text, "%s:%u\r\n", counter.name, from.snapshot.transport.*counter.value);
  }
  return text;
}

std::string SecondsText(Duration time) {
  const int64_t us = time.ns / 1000;
  return absl::StrFormat("%d.%06d", us / 1'000'000, us % 1'000'000);
}

std::string CpuSection(const Source& from) {
  const ProcessUsage usage = from.core.system->usage();
  return absl::StrFormat("used_cpu_sys:%s\r\nused_cpu_user:%s\r\n", SecondsText(usage.system_time),
                         SecondsText(usage.user_time));
}

// Every node answers CLUSTER SLOTS. Cluster-aware clients check this field before they send it.
std::string ClusterSection(const Source&) { return "cluster_enabled:1\r\n"; }

std::string KeyspaceSection(const Source& from) {
  const auto line = [](uint32_t database, const model::StoredKeys& keys) {
    if (keys.count == 0) return std::string();
    return absl::StrFormat("db%u:keys=%u,expires=%u,avg_ttl=0\r\n", database, keys.count,
                           keys.expiring);
  };
  model::StoredKeys rest{from.snapshot.live_keys, from.snapshot.expiring_keys};
  std::string others;
  for (const auto& [database, keys] : from.snapshot.databases) {
    rest.count -= std::min(rest.count, keys.count);
    rest.expiring -= std::min(rest.expiring, keys.expiring);
    others += line(database, keys);
  }
  return line(0, rest) + others;
}

struct Section {
  const char* name;
  std::string (*text)(const Source& from);
  bool by_default = true;
};

constexpr Section kSections[] = {
    {"Server", ServerSection},
    {"Clients", ClientsSection},
    {"Memory", MemorySection},
    {"Persistence", PersistenceSection},
    {"Stats", StatsSection},
    {"Replication", ReplicationSection},
    {"Consensus", ConsensusSection},
    {"Engines", EnginesSection},
    {"Transport", TransportSection},
    {"CPU", CpuSection},
    {"Commandstats", CommandstatsSection, /*by_default=*/false},
    {"Errorstats", ErrorstatsSection},
    {"Cluster", ClusterSection},
    {"Keyspace", KeyspaceSection},
};

bool Wanted(const Section& section, const std::vector<std::string>& asked) {
  if (asked.empty()) return section.by_default;
  for (const std::string& name : asked) {
    for (const char* all : {"all", "everything"}) {
      if (SameWord(name, all)) return true;
    }
    if (SameWord(name, section.name) || (section.by_default && SameWord(name, "default")))
      return true;
  }
  return false;
}

}  // namespace

std::string InfoText(const ServerCore& core, const ServerFigures& server,
                     const BackendSnapshot& snapshot, const std::vector<std::string>& asked) {
  const Source from{core, server, snapshot};
  std::string text;
  for (const Section& section : kSections) {
    if (!Wanted(section, asked)) continue;
    if (!text.empty()) text += "\r\n";
    text += absl::StrFormat("# %s\r\n%s", section.name, section.text(from));
  }
  return text;
}

OptionalReply Info(ServerCall& call) {
  std::vector<std::string> asked(call.argv.begin() + 1, call.argv.end());
  CollectFigures(call.core,
                 [answer = call.client.Defer(), core = &call.core, asked = std::move(asked)](
                     const ServerFigures& server, const BackendSnapshot& snapshot) mutable {
                   std::move(answer)(Reply::Bulk(InfoText(*core, server, snapshot, asked)));
                 });
  return std::nullopt;
}

}  // namespace paxosstore::net
