#include "sim/store/nodes/operator/operator_desk.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "absl/strings/escaping.h"
#include "absl/strings/str_join.h"
#include "sim/store/nodes/no_secrets.h"

namespace paxosstore::sim {

OperatorDesk::OperatorDesk(NodeCluster* cluster)
    : cluster_(cluster), computer_(&cluster->AddComputer("operator")) {
  computer_->set_command(
      {.name = "operator",
       .program = [this](System& own, const std::vector<std::string>&) { return Dispatch(own); }});
  cluster_->Start(computer_->id());
}

OperatorDesk::~OperatorDesk() {
  cluster_->KillProcess(computer_->id());
  computer_->set_command({});
}

void OperatorDesk::Begin(std::string name, bool exclusive, std::function<void()> procedure) {
  jobs_.push_back({std::move(name), exclusive, std::move(procedure)});
}

std::optional<std::string> OperatorDesk::Unfinished() const {
  if (jobs_.empty()) return std::nullopt;
  return jobs_.front().name;
}

void OperatorDesk::OnHealed() {
  healed_at_ = cluster_->now();
  std::erase_if(jobs_, [](const Job& job) { return job.exclusive && !job.started; });
}

bool OperatorDesk::HealedFor(Duration length, Instant since) const {
  return healed() && cluster_->now() >= std::max(*healed_at_, since) + length;
}

std::list<OperatorDesk::Job>::iterator OperatorDesk::NextJob() {
  bool is_taken = false;
  for (auto job = jobs_.begin(); job != jobs_.end(); ++job) {
    if (!job->started && !(job->exclusive && is_taken)) return job;
    is_taken = is_taken || job->exclusive;
  }
  return jobs_.end();
}

int OperatorDesk::Dispatch(System& own) {
  std::vector<std::unique_ptr<Thread>> threads;
  while (computer_->WaitUntil([this] { return NextJob() != jobs_.end(); })) {
    const auto job = NextJob();
    job->started = true;
    threads.push_back(own.StartThread([this, job] {
      Trace("begins " + job->name);
      job->procedure();
      Trace("ends " + job->name);
      jobs_.erase(job);
    }));
  }
  return 0;
}

OperatorDesk::Outcome OperatorDesk::Run(const Invocation& invocation) {
  const auto end = std::make_shared<std::optional<ProcessEnd>>();
  const auto has_ended = [&end] { return end->has_value(); };
  const std::string line = "paxosctl " + absl::StrJoin(invocation.arguments, " ");
  Computer* machine = nullptr;
  Act([&] {
    if (idle_.empty())
      idle_.push_back(&cluster_->AddComputer("ctl" + std::to_string(++tool_machines_)));
    machine = idle_.front();
    idle_.pop_front();
    machine->WriteTree(kWorkDirectory, invocation.files);
    Computer::Command command{"paxosctl", cluster_->programs().paxosctl, invocation.arguments};
    command.on_end = [end](const ProcessEnd& how) { *end = how; };
    if (const std::string& password = cluster_->options().server.password; !password.empty())
      command.environment["REDISCLI_AUTH"] = password;
    if (cluster_->options().server.tls != "off") {
      machine->WriteTree(kConfigDirectory, {{kCaFile, kBothCas}});
      command.environment["PAXOSCTL_CACERT"] = std::string(kConfigDirectory) + "/" + kCaFile;
    }
    if (!invocation.has_credentials) command.environment.clear();
    command.environment["TMPDIR"] = kWorkDirectory;
    command.input = invocation.input;
    machine->set_command(std::move(command));
    IoErrors& errors = cluster_->io_errors(machine->id()) = {};
    if (const auto& error = invocation.io_error) errors.Arm(error->first, error->second);
    cluster_->Start(machine->id());
  });
  const Instant start = cluster_->now();
  if (invocation.suspend_after.has_value() && !WaitUntil(has_ended, *invocation.suspend_after)) {
    Act([&] { cluster_->Pause(machine->id()); });
    Sleep(Seconds(1));
    Act([&] { cluster_->Resume(machine->id()); });
  }
  if (invocation.fault_after.has_value() && !WaitUntil(has_ended, *invocation.fault_after))
    Disturb(*machine);
  computer_->WaitUntil(has_ended);
  Outcome outcome{**end, {}, cluster_->now() - start, cluster_->io_errors(machine->id()).calls()};
  Act([&] {
    if (outcome.code == 0) cluster_->Crash(machine->id());
    machine->disk_model().ClearFaults();
    outcome.files = machine->ReadTree(kWorkDirectory);
    machine->RemoveTree(kWorkDirectory);
    idle_.push_back(machine);
  });
  Trace("sees " + line + ": " + Describe(outcome));
  CheckNoSecret(*cluster_, line, outcome.output + outcome.errors);
  return outcome;
}

void OperatorDesk::Disturb(Computer& machine) {
  const auto for_each_link = [&](absl::FunctionRef<void(NodeId, NodeId)> change) {
    Act([&] {
      for (const NodeId node : cluster_->nodes()) {
        change(machine.id(), node);
        change(node, machine.id());
      }
    });
  };
  auto& network = cluster_->network();
  switch (Draw("fault of the operator's machine").Below(6)) {
    case 0:
    case 1:
      return Act([&] { cluster_->KillProcess(machine.id()); });
    case 2:
      return Act([&] { cluster_->Crash(machine.id()); });
    case 3:
      Trace("fills the disk of " + machine.name());
      return machine.disk_model().SetFull(true);
    case 4:
      Trace("resets the connections of " + machine.name());
      return for_each_link([&](NodeId from, NodeId to) { network.ResetConnection(from, to); });
    default:
      Trace("cuts " + machine.name() + " off for a second");
      for_each_link([&](NodeId from, NodeId to) { network.SetBlocked(from, to, true); });
      Sleep(Seconds(1));
      for_each_link([&](NodeId from, NodeId to) { network.SetBlocked(from, to, false); });
  }
}

void OperatorDesk::Act(std::function<void()> action) {
  bool is_done = false;
  cluster_->queue().Schedule(cluster_->now(), kWorld, EventKind::kWorld, [&] {
    action();
    is_done = true;
  });
  computer_->WaitUntil([&is_done] { return is_done; });
}

void OperatorDesk::Sleep(Duration length) { system().Sleep(length); }

bool OperatorDesk::WaitUntil(absl::FunctionRef<bool()> condition, Duration timeout) {
  return computer_->WaitUntil(condition, timeout);
}

RandomStream OperatorDesk::Draw(const char* purpose) { return computer_->Draw(purpose); }

System& OperatorDesk::system() { return computer_->system(); }

void OperatorDesk::Trace(const std::string& text) {
  cluster_->Remark(NodeId(), "the operator " + text);
}

std::string Describe(const ProcessEnd& end) {
  constexpr size_t kShownMax = 600;
  const auto tail = [&](const std::string& text) {
    return absl::CHexEscape(text.substr(text.size() - std::min(text.size(), kShownMax)));
  };
  return (end.code.has_value() ? "exit code " + std::to_string(*end.code) : "killed") +
         ", output \"" + tail(end.output) + "\", errors \"" + tail(end.errors) + "\"";
}

}  // namespace paxosstore::sim
