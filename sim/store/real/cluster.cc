#include "sim/store/real/cluster.h"

#include <csignal>
#include <deque>
#include <fstream>
#include <optional>
#include <utility>

#include "sim/store/real/node_connection.h"

namespace paxosstore::sim::real {

Cluster::Cluster(std::vector<NodePlan> plans, std::vector<int> networks) {
  for (size_t i = 0; i < plans.size(); ++i) {
    nodes_.push_back({std::move(plans[i]), networks.empty() ? -1 : networks[i]});
  }
}

std::vector<NodeId> Cluster::nodes() const {
  std::vector<NodeId> all;
  for (uint32_t i = 1; i <= nodes_.size(); ++i) all.push_back(NodeId(i));
  return all;
}

void Cluster::Start(NodeId id) {
  Node& node = At(id);
  if (node.process != nullptr) return;
  ProgramStart start{node.plan.argv, node.plan.environment, node.plan.folder, node.plan.log,
                     node.network};
  if (!node.plan.other_binary.empty() && node.starts % 2 == 1) {
    start.argv[0] = node.plan.other_binary;
  }
  ++node.starts;
  if (node.restored) start.argv.push_back("--disk-restored");
  node.restored = node.waits = node.paused = false;
  node.process = std::make_unique<Process>(start);
  ++starts_;
}

void Cluster::Kill(NodeId id) {
  At(id).process.reset();
  At(id).waits = false;
}

void Cluster::Pause(NodeId id) {
  if (!running(id)) return;
  At(id).process->Signal(SIGSTOP);
  At(id).paused = true;
}

void Cluster::Resume(NodeId id) {
  if (running(id)) At(id).process->Signal(SIGCONT);
  At(id).paused = false;
}

void Cluster::Supervise(Instant now) {
  for (const NodeId id : nodes()) {
    Node& node = At(id);
    if (node.process != nullptr) {
      if (const std::optional<std::string> how = node.process->HowItEnded()) OnEnded(id, *how, now);
    }
    if (node.waits && now >= node.start_at) Start(id);
  }
}

void Cluster::OnEnded(NodeId id, const std::string& how, Instant now) {
  Node& node = At(id);
  ++node.ends.times;
  node.ends.last = how;
  node.process.reset();
  const std::optional<Duration> pause = node.supervisor.OnStopped(now, true);
  node.waits = pause.has_value();
  if (node.waits) node.start_at = now + *pause;
}

void Cluster::Forgive() {
  for (Node& node : nodes_) node.supervisor.Reset();
}

std::string WhyNotServing(const Address& node) {
  const Answer answer = MakeConnection(node)->Ask({"GET", "paxsim:serves"}, Seconds(1));
  if (answer.kind == Answer::Kind::kNotSent) return "nobody listens";
  if (answer.kind == Answer::Kind::kLost) return "no answer";
  return FateOf(answer.reply) == sim::Fate::kOk ? "" : ToString(answer.reply);
}

std::string LastLines(const std::string& log, size_t lines) {
  std::ifstream file(log);
  std::deque<std::string> last;
  for (std::string line; std::getline(file, line);) {
    last.push_back("  " + line + "\n");
    if (last.size() > lines) last.pop_front();
  }
  std::string text;
  for (const std::string& line : last) text += line;
  return text;
}

}  // namespace paxosstore::sim::real
