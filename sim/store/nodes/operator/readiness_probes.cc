#include "sim/store/nodes/operator/readiness_probes.h"

#include <algorithm>
#include <string>
#include <vector>

#include "absl/strings/match.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/scrapes.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {
namespace {

ORACLE_PROMISE(kReadinessIsTrueName, "readiness is true",
               "/readyz succeeds in a healthy cluster, but not at a node that is starting, is "
               "stopping, has failed or has lost its majority.");
constexpr Duration kReadinessFollowsWithin = Seconds(20);

bool LogsService(const std::string& line) { return absl::StrContains(line, " ready: "); }

// Returns whether the line is the first one of a start, a shutdown or a failure.
bool LogsNoService(const std::string& line) {
  constexpr const char* kPhrases[] = {" shard(s), data in ", ": finishing the requests in progress",
                                      " stopping: ", "; restarting with recovery"};
  return std::ranges::any_of(kPhrases,
                             [&](const char* phrase) { return absl::StrContains(line, phrase); });
}

// Returns whether `node` reports that it is ready.
bool ProbeReadiness(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  const std::string address = cluster.addresses().AddressOf(node);
  const std::vector<std::string>& log = cluster.LogOf(node);
  const size_t lines_before = log.size();
  if (address.empty() ||
      !HttpGet(desk, {address, kMetricsPort}, "/readyz").starts_with("HTTP/1.1 200"))
    return false;
  // Another machine may have answered if the address has changed hands.
  if (cluster.addresses().AddressOf(node) != address) return false;
  cluster.tally(kReadinessIsTrueName).Judged();
  // The answer is right if the node has served at any time since the request was sent.
  for (size_t i = log.size(); i-- > 0 && !LogsService(log[i]);) {
    if (i >= lines_before || !LogsNoService(log[i])) continue;
    cluster.judge().Fail(
        kReadinessIsTrueName,
        "/readyz of node " + ToString(node) + " succeeds after the node has logged: " + log[i]);
    break;
  }
  return true;
}

}  // namespace

void ProbeReadinessMeanwhile(OperatorDesk& desk, NodeId node) {
  desk.Begin("the readiness probes of node " + ToString(node), /*exclusive=*/false, [&desk, node] {
    for (const int64_t pause_ms : {2, 10, 50}) {
      desk.Sleep(Milliseconds(pause_ms));
      ProbeReadiness(desk, node);
      // A node that starts or stops must also survive the queries that /stopz sends to all nodes.
      if (const uint64_t way = desk.Draw("operator's early health check").Below(6); way < 2) {
        const std::string address =
            desk.cluster().addresses().AddressOf(way == 0 ? node : NodeId(1));
        if (!address.empty()) HttpGet(desk, {address, kMetricsPort}, "/stopz");
      }
    }
  });
}

void RequireReadyIfQuiet(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  const Instant start = cluster.now();
  while (!ProbeReadiness(desk, node) && cluster.status().QuietSince(start) &&
         cluster.status().IsSettledMember(node)) {
    if (cluster.now() - start > kReadinessFollowsWithin)
      return cluster.judge().Fail(kReadinessIsTrueName, "/readyz of node " + ToString(node) +
                                                            " fails in a cluster without faults");
    desk.Sleep(Milliseconds(250));
  }
}

void RequireNotReady(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  for (const Instant start = cluster.now();; desk.Sleep(Milliseconds(250))) {
    const bool is_last = desk.HealedFor(kReadinessFollowsWithin, start);
    if (!ProbeReadiness(desk, node)) return RequireOutageInMetrics(desk, node);
    if (is_last)
      return cluster.judge().Fail(
          kReadinessIsTrueName,
          "/readyz of node " + ToString(node) + " succeeds although a majority is down");
  }
}

}  // namespace paxosstore::sim
