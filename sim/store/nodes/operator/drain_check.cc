#include "sim/store/nodes/operator/drain_check.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/clients/oracle_names.h"
#include "sim/store/nodes/operator/node_requests.h"

namespace paxosstore::sim {

void RestartDuringWrite(OperatorDesk& desk, NodeId node, absl::FunctionRef<void()> restart) {
  NodeCluster& cluster = desk.cluster();
  const Instant start = cluster.now();
  const Duration drain_max = cluster.options().server.drain_max;
  const bool has_time_to_drain = drain_max == Duration() || drain_max >= Seconds(2);
  if (!has_time_to_drain || !cluster.status().FaultFreeSince(start) ||
      !cluster.status().IsSettledMember(node))
    return restart();
  const std::string key = "op:drain:" + std::to_string(start.ns);
  const auto ask = [&](const char* command, Duration timeout) {
    return Ask(desk, cluster.status().AddressOf(node), {{command, key}}, timeout);
  };
  // The first write shows how long the second one will take.
  const std::vector<model::Reply> first = ask("INCR", Milliseconds(500));
  if (first.empty() || first[0].kind == model::Reply::Kind::kError) return restart();
  const Duration latency = cluster.now() - start;
  std::optional<bool> was_answered;
  const std::unique_ptr<Thread> writer =
      desk.system().StartThread([&] { was_answered = !ask("INCR", Seconds(15)).empty(); });
  desk.Sleep(desk.Draw("operator's stop during a write").Between(latency / 4, latency));
  restart();
  // A fiber that is blocked in the thread's destructor could not be unwound.
  desk.WaitUntil([&] { return was_answered.has_value(); }, ::paxsim::kForever);
  if (*was_answered || !cluster.status().FaultFreeSince(start)) return;
  const std::vector<model::Reply> value = ask("GET", Milliseconds(500));
  if (value.empty() || value[0].text != "2") return;
  cluster.judge().Fail(resp::kPlannedStopName,
                       "node " + ToString(node) +
                           " stopped after SIGTERM without a reply to INCR " + key +
                           ", which has taken effect");
}

}  // namespace paxosstore::sim
