#include "sim/store/nodes/mistakes/mistake.h"

#include <algorithm>
#include <utility>

#include "absl/strings/numbers.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

// The time without faults within which an expectation must be met.
constexpr Duration kExpectedWithin = Seconds(20);
constexpr Duration kExpectationPoll = Milliseconds(50);
// The time without faults for which a mistake waits for its precondition before it is skipped.
constexpr Duration kPreconditionWait = Seconds(3);
// A node without a quorum begins to serve one second after its start.
constexpr Duration kServesWithin = Milliseconds(1200);
constexpr Duration kCounterTimeout = Milliseconds(500);
// A node closes a connection that has been silent for three seconds, at its next heartbeat.
constexpr Duration kSilenceNoticedAfter = Milliseconds(3500);

// Returns the setting `self` of a configuration file, or 0.
NodeId SelfInConfig(const std::string& text) {
  constexpr std::string_view kField = "self: ";
  const size_t at = text.find(kField);
  return NodeId(
      at == text.npos ? 0 : static_cast<uint32_t>(std::stoul(text.substr(at + kField.size()))));
}

}  // namespace

Mistake::Mistake(OperatorDesk* desk, std::string name, const Fault& fault)
    : desk_(desk), name_(std::move(name)), choices_(static_cast<uint64_t>(fault.amount)) {
  const std::set<NodeId>& members = cluster().status().settled_members();
  others_.assign(members.begin(), members.end());
  victim_ = members.contains(fault.node) ? fault.node : others_[choices_ % others_.size()];
  std::erase(others_, victim_);
  // The number varies the shard and the group of the key.
  key_ = "op:mistake:" + std::to_string(choices_ % 31);
  for (const NodeId node : cluster().nodes()) first_line_[node] = cluster().LogOf(node).size();
}

uint32_t Mistake::Choose(size_t count) {
  return static_cast<uint32_t>(std::exchange(choices_, choices_ / count) % count);
}

std::vector<MachineFiles> Mistake::Reboot(
    const std::vector<NodeId>& machines,
    const std::function<void(std::vector<MachineFiles>&)>& edit) {
  std::vector<std::string> version;
  if (PlaysOldVersion(cluster(), victim_))
    version = {kPlayDataFormat, std::to_string(cluster().world().old_data_format)};
  std::vector<MachineFiles> before;
  desk_->Act([&] {
    cluster().status().Disturb();
    for (const NodeId machine : machines) {
      cluster().KillProcess(machine);
      before.push_back(FilesOf(machine));
    }
    std::vector<MachineFiles> after = before;
    edit(after);
    for (size_t i = 0; i < machines.size(); ++i) {
      cluster().replicas().BeforeReplacing(machines[i], after[i].data);
      after[i].WriteTo(cluster().computer(machines[i]));
      // A machine that is to run another node also gets that node's certificate.
      const NodeId self = SelfInConfig(after[i].config);
      if (UsesTls(cluster().options()) && self != SelfInConfig(before[i].config)) {
        cluster()
            .computer(machines[i])
            .WriteTree(kConfigDirectory, desk_->certificates().FilesOf(self));
      }
      first_line_[machines[i]] = cluster().LogOf(machines[i]).size();
      if (cluster().computer(machines[i]).command().program == nullptr)
        cluster().InstallNode(machines[i], version);
      cluster().Start(machines[i]);
    }
  });
  return before;
}

MachineFiles Mistake::Reboot(NodeId machine, const std::function<void(MachineFiles&)>& edit) {
  const auto edit_first = [&](std::vector<MachineFiles>& files) { edit(files.front()); };
  return std::move(Reboot(std::vector{machine}, edit_first).front());
}

void Mistake::Kill(NodeId machine) {
  desk_->Act([&] {
    cluster().status().Disturb();
    cluster().KillProcess(machine);
  });
}

NodeId Mistake::AddMachine(const std::string& name) {
  NodeId machine;
  desk_->Act([&] { machine = cluster().AddComputer(name).id(); });
  return machine;
}

std::string Mistake::ExchangeAddresses(NodeId machine) {
  AddressTable& table = cluster().addresses();
  const std::string old_address = table.AddressOf(victim_), new_address = table.AddressOf(machine);
  table.Assign(victim_, new_address);
  table.Assign(machine, old_address);
  return new_address;
}

void Mistake::Retire(NodeId machine) {
  Kill(machine);
  cluster().computer(machine).RemoveTree(kDataDirectory);
}

bool Mistake::AwaitPrecondition(absl::FunctionRef<bool()> condition) {
  for (const Instant since = cluster().now(); !condition(); desk_->Sleep(kExpectationPoll * 4)) {
    if (desk_->HealedFor(kPreconditionWait, since)) return false;
  }
  return true;
}

// A node that is still syncing its file OWNER does not answer `health`. So the ids that are there
// before and after that command are durable.
bool Mistake::TryAwaitFounded() {
  const auto all_have_ids = [this] {
    return std::ranges::all_of(cluster().nodes(), [this](NodeId node) {
      const bool counts =
          cluster().status().IsSettledMember(node) || cluster().computer(node).busy();
      return !counts || FilesOf(node).AllOwnersSay(cluster().world().shards, "\nfounding ");
    });
  };
  return AwaitPrecondition(
      [&] { return all_have_ids() && RunHealth(*desk_).code == 0 && all_have_ids(); });
}

void Mistake::AwaitEndOfFaults() {
  while (!desk_->HealedFor(kSilenceNoticedAfter)) desk_->Sleep(kExpectationPoll);
  ExpectWhole();
}

void Mistake::Fail(const char* oracle, const std::string& what) {
  cluster().judge().Fail(oracle, name_ + " of node " + ToString(victim_) + ": " + what);
}

bool Mistake::HasLogged(NodeId machine, const std::string& words) {
  const std::vector<std::string>& log = cluster().LogOf(machine);
  for (size_t line = first_line_[machine]; line < log.size(); ++line) {
    if (log[line].find(words) != std::string::npos) return true;
  }
  return false;
}

void Mistake::Expect(absl::FunctionRef<bool()> condition, const char* oracle,
                     const std::string& otherwise) {
  cluster().tally(oracle).Judged();
  const Instant since = cluster().now();
  while (!condition()) {
    if (desk_->HealedFor(kExpectedWithin, since)) return Fail(oracle, otherwise);
    desk_->Sleep(kExpectationPoll);
  }
}

void Mistake::ExpectLog(NodeId machine, const std::string& words) {
  Expect([&] { return HasLogged(machine, words); }, kMistakeRefusedName,
         cluster().computer(machine).name() + " does not log \"" + words + "\"");
}

void Mistake::ExpectWhole() {
  Expect([this] { return AwaitHealthy(*desk_, kPreconditionWait); }, kMistakeHarmlessName,
         "`paxosctl health` does not exit with 0 although the faults have ended");
  WriteCounter();
}

bool Mistake::WriteCounter(NodeId first) {
  std::vector<NodeId> nodes = AnsweringNodes(cluster());
  std::ranges::stable_partition(nodes, [first](NodeId node) { return node == first; });
  for (const NodeId node : nodes) {
    if (!cluster().status().IsSettledMember(node)) continue;
    const std::vector<model::Reply> replies =
        Ask(*desk_, cluster().status().AddressOf(node), {{"INCR", key_}}, kCounterTimeout);
    if (!replies.empty() && JudgeCounter(node, replies[0], 1)) return true;
  }
  return false;
}

bool Mistake::Probe(NodeId machine) {
  const Computer& computer = cluster().computer(machine);
  desk_->WaitUntil([&] { return computer.serves() || !computer.busy(); }, kServesWithin);
  const std::vector<model::Reply> replies = Ask(*desk_, cluster().status().AddressOf(machine),
                                                {{"GET", key_}, {"INCR", key_}}, kCounterTimeout);
  bool has_served = false;
  for (size_t i = 0; i < replies.size(); ++i)
    has_served |= JudgeCounter(machine, replies[i], static_cast<int64_t>(i));
  return has_served;
}

// The key is only ever incremented, so a request that takes effect late cannot lower it.
bool Mistake::JudgeCounter(NodeId machine, const model::Reply& reply, int64_t added) {
  using Kind = model::Reply::Kind;
  if (reply.kind == Kind::kError) return false;
  const std::string says = cluster().computer(machine).name() + " answers " +
                           (added == 0 ? "GET " : "INCR ") + key_ + " with ";
  cluster().tally(kMistakeHarmlessName).Judged();
  int64_t value = reply.integer;
  if (reply.kind == Kind::kBulk && !absl::SimpleAtoi(reply.text, &value)) {
    Fail(kMistakeHarmlessName, says + "\"" + reply.text + "\", which is from another cluster");
  } else if (value < counter_ + added) {
    Fail(kMistakeHarmlessName, says + std::to_string(value) + ", although it was " +
                                   std::to_string(counter_) + " before");
  }
  counter_ = std::max(counter_, value);
  return true;
}

}  // namespace paxosstore::sim
