#include "sim/store/nodes/operator/scrapes.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

ORACLE_PROMISE(kMetricsAreTrueName, "metrics are true",
               "/metrics is well-formed and complete, and agrees with INFO and with the state of "
               "the cluster.");

// These series have the value of a field of INFO, and exist whenever that field does.
constexpr std::pair<const char*, const char*> kSeriesInInfo[] = {
    {"uptime_seconds", "uptime_in_seconds"},
    {"max_clients", "maxclients"},
    {"blocked_clients", "blocked_clients"},
    {"process_resident_memory_bytes", "used_memory"},
    {"voters", "voters"},
    {"peers_up", "peers_up"},
    {"keys", "keys"},
    {"keyspace_hits_total", "keyspace_hits"},
    {"keyspace_misses_total", "keyspace_misses"},
    {"expired_keys_total", "expired_keys"},
    {"commands_total", "total_commands_processed"},
    {"errors_total", "total_error_replies"},
    {"stored_objects", "stored_objects"},
    {"peer_sent_bytes_total", "peer_bytes_sent"},
    {"tls_certificate_expiry_timestamp_seconds", "tls_certificate_expiry"},
    {"tls_ca_expiry_timestamp_seconds", "tls_ca_expiry"},
    {"tls_handshakes_refused_total{port=client}", "tls_refused_clients"},
    {"tls_handshakes_refused_total{port=peer}", "tls_refused_peers"}};
// Every node has these series too.
constexpr const char* kOtherSeries[] = {"clients",
                                        "commands_in_flight",
                                        "expiring_keys",
                                        "disk_reserved_bytes",
                                        "process_cpu_seconds_total",
                                        "engine_objects{engine=lsm}",
                                        "write_stage_duration_seconds_bucket{stage=sync,le=0.0001}",
                                        "write_stage_duration_seconds_bucket{stage=sync,le=5}"};
// The commands of AuditOnce increase these series.
constexpr const char* kSeriesOfCommands[] = {
    "command_calls_total{command=set}",
    "command_duration_seconds_count{family=string,access=write}",
    "command_duration_seconds_count{family=string,access=read}",
    "command_duration_seconds_count{family=server,access=other}",
    "write_stage_duration_seconds_count{stage=queue}",
    "write_stage_duration_seconds_count{stage=consensus}",
    "write_stage_duration_seconds_count{stage=sync}"};

// Converts decimal seconds to microseconds. Returns -1 if `seconds` is no such number.
int64_t MicrosOf(const std::string& seconds) {
  const std::pair<std::string, std::string> parts = absl::StrSplit(seconds, '.');
  int64_t us = 0;
  return absl::SimpleAtoi(parts.first + (parts.second + "000000").substr(0, 6), &us) ? us : -1;
}

// One response of /metrics. A series is named without "paxosstore_" and without quotes, and its
// value is rounded towards zero.
struct Scrape {
  Scrape(OperatorDesk& desk, NodeId node) {
    const std::pair<std::string, std::string> parts = absl::StrSplit(
        HttpGet(desk, {desk.cluster().status().AddressOf(node).address, kMetricsPort}, "/metrics"),
        absl::MaxSplits("\r\n\r\n", 1));
    const auto& [head, body] = parts;
    is_refused = head.starts_with("HTTP/1.1 ") && !head.starts_with("HTTP/1.1 200");
    if (!head.starts_with("HTTP/1.1 200") ||
        (head + "\r").find(absl::StrCat("Content-Length: ", body.size(), "\r")) == head.npos) {
      flaw = "the response is incomplete or an error: " + head;
      return;
    }
    for (const absl::string_view line : absl::StrSplit(body, '\n', absl::SkipEmpty())) {
      if (!ReadLine(absl::StrSplit(line, absl::MaxSplits(' ', 3))))
        desk.cluster().judge().Fail(
            kMetricsAreTrueName,
            absl::StrCat("/metrics has a malformed or contradictory line: ", line));
    }
  }

  bool ReadLine(std::vector<std::string> words) {
    if (words.size() == 4 && words[0] == "#") {
      if (words[1] != "TYPE") return words[1] == "HELP";
      family = words[2];
      is_histogram = words[3] == "histogram";
      return is_histogram || words[3] == (family.ends_with("_total") ? "counter" : "gauge");
    }
    int64_t value = 0;
    std::string& series = words[0];
    if (words.size() != 2 || !series.starts_with(family) ||
        !absl::SimpleAtoi(words[1].substr(0, words[1].find('.')), &value))
      return false;
    const std::string suffix = series.substr(0, series.find('{')).substr(family.size());
    std::erase(series, '"');
    if (series.starts_with("paxosstore_")) series.erase(0, series.find('_') + 1);
    if (!values.emplace(series, value).second) return false;
    if (!is_histogram) return suffix.empty();
    if (suffix == "_count") return buckets.is_whole && std::exchange(buckets, {}).count == value;
    if (suffix == "_sum")
      return MicrosOf(words[1]) >= buckets.sum_min_us && MicrosOf(words[1]) <= buckets.sum_max_us;
    const std::string bound = series.substr(0, series.size() - 1).substr(series.rfind('=') + 1);
    const int64_t added = value - std::exchange(buckets.count, value);
    buckets.is_whole = bound == "+Inf";
    buckets.sum_min_us += added * buckets.bound_us;
    buckets.bound_us = MicrosOf(buckets.is_whole ? "100000" : bound);
    buckets.sum_max_us += added * buckets.bound_us;
    // Alert rules match the bound of a bucket as text.
    return suffix == "_bucket" && added >= 0 && !bound.ends_with('.') && !bound.ends_with('0');
  }

  void Expect(const std::string& series, int64_t least, int64_t most = INT64_MAX) {
    if (!flaw.empty()) return;
    if (!values.contains(series)) {
      flaw = series + " is missing";
    } else if (values[series] < least || values[series] > most) {
      flaw = absl::StrCat(series, " is ", values[series], ", and not from ", least, " to ", most);
    }
  }

  std::map<std::string, int64_t> values;
  std::string flaw;  // the first unmet expectation, or empty
  bool is_refused = false;
  // The other members describe the metric whose lines are being read.
  std::string family;
  bool is_histogram = false;
  struct Buckets {
    int64_t count = 0, bound_us = 0, sum_min_us = 0, sum_max_us = 0;
    bool is_whole = false;
  } buckets;
};

// Checks the series of each other member. Returns the number of those members.
int64_t ExpectPeers(NodeCluster& cluster, NodeId self, bool is_healthy, Scrape& page) {
  int64_t peers = 0;
  for (const NodeId node : cluster.nodes()) {
    const std::string label = "{peer=" + ToString(node) + "}";
    const bool is_due = is_healthy && node != self && cluster.ZoneOf(self).empty() &&
                        cluster.status().IsSettledMember(node);
    if (!is_due && !page.values.contains("peer_connected" + label)) continue;
    ++peers;
    for (const char* name : {"peer_connected", "peer_voting"})
      page.Expect(name + label, is_healthy, node != self && cluster.computer(node).busy());
  }
  return peers;
}

// Returns what is wrong with the metrics of `node`, or an empty string. `first` is an earlier
// response.
std::string AuditOnce(OperatorDesk& desk, NodeId node, Scrape& first) {
  NodeCluster& cluster = desk.cluster();
  if (!first.flaw.empty()) return std::exchange(first, Scrape(desk, node)).flaw;
  const std::string key = "op:metrics";
  const Endpoint to_node = cluster.status().AddressOf(node);
  Ask(desk, to_node, {CommandWords{"SET", key, "1"}});
  for (const char* name : {"GET", "LLEN", "DEL"}) Ask(desk, to_node, {CommandWords{name, key}});
  auto before = AskFields(desk, node, {"INFO"});
  Scrape page(desk, node);
  auto after = AskFields(desk, node, {"INFO"});
  for (const auto& [series, field] : kSeriesInInfo) {
    int64_t from = 0, to = 0;
    if (absl::SimpleAtoi(before[field], &from) && absl::SimpleAtoi(after[field], &to)) {
      page.Expect(series, std::min(from, to), std::max(from, to));
    } else if (!std::string_view(field).starts_with("tls_")) {
      return absl::StrCat("INFO lacks ", field);
    }
  }
  for (const auto& [field, value] : before) {
    if (field.starts_with("errorstat_"))
      page.Expect("error_replies_total{code=" + field.substr(10) + "}", 1);
  }
  for (const char* series : kOtherSeries) page.Expect(series, 0);
  for (const char* series : {"ready", "quorum_reachable"}) page.Expect(series, 1, 1);
  for (const char* series : {"duplicate_nodes", "disk_full"}) page.Expect(series, 0, 0);
  page.Expect("clocks_agree", cluster.status().ClockErrorMax().has_value(), 1);
  page.Expect("single_objects_agreed", after["single_objects_state"] == "agreed", 1);
  page.Expect(
      "node_info{node_id=" + ToString(node) + ",version=" + after["paxosstore_version"] + "}", 1,
      1);
  if (after["tls_last_reload"] == "ok") page.Expect("tls_last_reload_successful", 1, 1);
  if (after["tls_last_reload"] == "failed") page.Expect("tls_last_reload_successful", 0, 0);
  const int64_t peers = ExpectPeers(cluster, node, /*is_healthy=*/true, page);
  // With zones, a key has three replicas, and the node may not hold the operator's key.
  const bool holds_all = cluster.ZoneOf(node).empty();
  page.Expect("spare_replicas", holds_all ? peers / 2 : peers >= 2, peers / 2);
  for (const char* series : kSeriesOfCommands) {
    if (holds_all) page.Expect(series, first.values[series] + 1);
  }
  return page.flaw;
}

// Metrics lag behind the cluster, so a flaw counts only if it persists without faults.
void AwaitTrueMetrics(OperatorDesk& desk, NodeId node, absl::FunctionRef<std::string()> find_flaw) {
  desk.cluster().tally(kMetricsAreTrueName).Judged();
  for (const Instant start = desk.cluster().now();; desk.Sleep(Milliseconds(500))) {
    const bool is_last = desk.HealedFor(Seconds(20), start);
    const std::string flaw = find_flaw();
    if (flaw.empty()) return;
    if (is_last)
      return desk.cluster().judge().Fail(kMetricsAreTrueName,
                                         "/metrics of node " + ToString(node) + ": " + flaw);
  }
}

}  // namespace

void AuditMetrics(OperatorDesk& desk) {
  if (RunHealth(desk).code != 0)
    return desk.cluster().tally(kMetricsAreTrueName).Exempt("the cluster is still being repaired");
  const NodeId node = DrawMember(desk);
  Scrape first(desk, node);
  AwaitTrueMetrics(desk, node, [&] { return AuditOnce(desk, node, first); });
}

void RequireFailureInMetrics(OperatorDesk& desk, NodeId node, NodeId dead) {
  AwaitTrueMetrics(desk, node, [&] {
    Scrape page(desk, node);
    const ObservedReplica& replica = desk.cluster().replicas().replica(node, ShardId());
    if (!page.values.contains("spare_replicas") || replica.shard() == nullptr) return std::string();
    const Configuration members = replica.generations().configuration;
    if (members.Find(node) == nullptr) return std::string();
    // Five replicas tolerate two failures. Three or four tolerate one, also during a handover.
    for (const SlotGroup& group : members.AllGroups()) {
      if (group.Has(dead)) page.Expect("spare_replicas", -3, group.nodes.size() == 5 ? 1 : 0);
    }
    return page.flaw;
  });
}

void RequireOutageInMetrics(OperatorDesk& desk, NodeId node) {
  AwaitTrueMetrics(desk, node, [&] {
    Scrape page(desk, node);
    if (page.values.empty() && !(page.is_refused && desk.cluster().serving(node)))
      return std::string();
    for (const char* series : {"ready", "quorum_reachable"}) page.Expect(series, 0, 0);
    page.Expect("spare_replicas", -3, -1);
    ExpectPeers(desk.cluster(), node, /*is_healthy=*/false, page);
    return page.flaw;
  });
}

}  // namespace paxosstore::sim
