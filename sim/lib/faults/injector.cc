#include <paxsim/disk_faults.h>
#include <paxsim/injector.h>

#include <algorithm>
#include <functional>
#include <utility>

#include "core/base/check.h"
#include "sim/lib/machines/network_faults.h"

namespace paxsim {

bool Matches(const MilestoneEvent& event, const Condition& when) {
  return (event.milestone == when.milestone || event.special == when.milestone) &&
         (when.node.value() == 0 || when.node == event.node) &&
         (when.object.empty() || when.object == event.object) &&
         (when.entry.value() == 0 || when.entry == event.entry);
}

void WaitingFaults::Count(const MilestoneEvent& event) {
  for (auto waiting = waiting_.begin(); waiting != waiting_.end();) {
    if (!Matches(event, waiting->fault->when) || --waiting->times > 0) {
      ++waiting;
      continue;
    }
    on_met_(waiting->fault, event.node);
    waiting = waiting_.erase(waiting);
  }
}

Injector::Injector(Simulation* simulation, FaultPlan plan)
    : simulation_(simulation),
      plan_(std::move(plan)),
      armed_(simulation->nodes().size() + 1),
      waiting_(std::bind_front(&Injector::OnMet, this)) {
  simulation_->set_on_milestone([this](NodeId node, Milestone milestone) {
    OnMilestone({milestone, node});
  });
  ScheduleNext();
}

Injector::~Injector() { simulation_->set_on_milestone(nullptr); }

void Injector::ScheduleNext() {
  if (next_ == plan_.size()) return;
  timer_ = simulation_->queue().Schedule(plan_[next_].at, kWorld, EventKind::kFault, [this] {
    const Fault& fault = plan_[next_++];
    if (fault.when.on()) {
      waiting_.Add(&fault);
    } else {
      Begin(fault, nullptr);
    }
    ScheduleNext();
  });
}

void Injector::Add(const Fault& fault) {
  const Duration wait = fault.at - simulation_->now();
  if (wait.ns <= 0 && !fault.when.on()) return Begin(fault);
  const auto arm = [this, added = &added_.emplace_back(fault)] {
    added->when.on() ? waiting_.Add(added) : OnMet(added, added->node);
  };
  if (healed_) return;
  wait.ns > 0 ? Later(wait, arm) : arm();
}

std::vector<std::pair<Fault, bool>> Injector::Added() const {
  std::vector<std::pair<Fault, bool>> added;
  for (const Fault& fault : added_) added.emplace_back(fault, times_met_.contains(&fault));
  return added;
}

void Injector::Later(Duration delay, absl::AnyInvocable<void()> work) {
  simulation_->queue().Schedule(simulation_->now() + delay, kWorld, EventKind::kFault,
                                [this, work = std::move(work)]() mutable {
                                  if (!healed_) work();
                                });
}

// The fault cannot be injected inside the node's own event, so it is scheduled as a separate event,
// even if it has no delay.
void Injector::OnMet(const Fault* planned, NodeId node) {
  const bool repeats = ++times_met_[planned] <= planned->when.repeats;
  Later(planned->when.delay, [this, planned, node, repeats] {
    Fault fault = *planned;
    if (fault.node == NodeId() && ConcernsOneNode(fault.kind)) fault.node = node;
    Begin(fault, repeats ? planned : nullptr);
  });
}

void Injector::Begin(const Fault& fault, const Fault* again) {
  Inject(fault);
  if (fault.lasts == Duration()) {
    if (again != nullptr) waiting_.Add(again);
    return;
  }
  Later(fault.lasts, [this, again, ends = EndsOf(fault, simulation_->normal_link())] {
    // The fault is re-armed before the restart, so that the restart itself can trigger it.
    if (again != nullptr) waiting_.Add(again);
    for (const Fault& end : ends) Inject(end);
  });
}

void Injector::Inject(const Fault& fault) {
  ++counts_[std::string(fault.kind.name())];
  if (observer_ != nullptr) observer_->OnFault(fault);
  Apply(fault);
  OnApplied(fault);
}

FaultPlan Injector::NeverFired() const {
  FaultPlan never;
  for (const Fault& fault : plan_) {
    if (fault.when.on() && !times_met_.contains(&fault)) never.push_back(fault);
  }
  return never;
}

void Injector::OnMilestone(const MilestoneEvent& event) {
  const NodeId node = event.node;
  if (node.value() >= armed_.size()) return;  // Faults do not hit the machines of clients.
  waiting_.Count(event);
  if (armed_[node.value()].trigger == Milestone() ||
      armed_[node.value()].trigger != event.milestone)
    return;
  Later(std::exchange(armed_[node.value()], {}).delay, [this, node] { simulation_->Crash(node); });
}

void Injector::Apply(const Fault& fault) {
  if (simulation_->tracing()) simulation_->Trace("fault: " + Describe(fault));
  if (const auto handler = handlers_.find(fault.kind); handler != handlers_.end())
    return handler->second(fault);
  if (ApplyToProcess(fault) || ApplyToDisk(fault)) return;
  if (!ApplyToLinks(fault)) ApplyToNetwork(fault);
}

bool Injector::ApplyToProcess(const Fault& fault) {
  const NodeId node = fault.node;
  switch (fault.kind) {
    case faults::kCrash:
      return simulation_->Crash(node), true;
    case faults::kCrashAfterSend:
      return armed_[node.value()] = {milestones::kSends, {}}, true;
    case faults::kCrashAfterSync:
      return armed_[node.value()] = {milestones::kSyncs, {}}, true;
    case faults::kCrashBeforeSync:
      return armed_[node.value()] = {milestones::kAsksForSync, {}}, true;
    case faults::kCrashDuringStart:
      return armed_[node.value()] = {milestones::kStarts, fault.length}, true;
    case faults::kCrashZone:
      for (const NodeId one : NodesOf(fault)) simulation_->Crash(one);
      return true;
    case faults::kKillProcess:
      return simulation_->KillProcess(node), true;
    case faults::kRestart:
      return simulation_->Start(node), true;
    case faults::kPause:
      return simulation_->Pause(node), true;
    case faults::kResume:
      return simulation_->Resume(node), true;
    case faults::kDrift:
      return simulation_->SetDrift(node, PartsPerMillion(fault.amount)), true;
    case faults::kJumpWall:
      return simulation_->JumpWall(node, Milliseconds(fault.amount)), true;
    default:
      return false;
  }
}

bool Injector::ApplyToDisk(const Fault& fault) {
  const NodeId node = fault.node;
  const auto count = static_cast<uint32_t>(fault.amount);
  switch (fault.kind) {
    case faults::kStallDisk:
      return simulation_->StallDisk(node, fault.length), true;
    case faults::kSlowDisk:
      return SlowDisk(fault), true;
    case faults::kSyncError:
      return simulation_->FailNextSync(node), true;
    case faults::kReadErrors:
      return SetReadErrors(*simulation_, node, count), true;
    case faults::kMisreads:
      return SetMisreads(*simulation_, node, count), true;
    case faults::kFullDisk:
    case faults::kFreeDisk:
      return SetDiskFull(*simulation_, node, fault.kind == faults::kFullDisk), true;
    case faults::kBitRot:
      for (Host* host : simulation_->hosts(node)) host->RotDisk(count);
      return true;
    case faults::kLostWrite:
      return LoseNextWrites(*simulation_, node, count), true;
    case faults::kMisdirectedWrite:
      return MisdirectNextWrites(*simulation_, node, count), true;
    case faults::kLostTail:
      return LoseNextTails(*simulation_, node, count), true;
    case faults::kLyingSync:
      return LieAboutNextSyncs(*simulation_, node, count), true;
    case faults::kSnapshotDisk:
      return SnapshotDisk(*simulation_, node), true;
    case faults::kRollBackDisk:
      return RollBackDisk(*simulation_, node), true;
    case faults::kWipeDisk:
      return WipeDisk(*simulation_, node), true;
    case faults::kLoseFile:
    case faults::kOldFile:
      return LoseFile(*simulation_, node, count, fault.kind == faults::kOldFile), true;
    default:
      return false;
  }
}

bool Injector::ApplyToLinks(const Fault& fault) {
  const NodeId node = fault.node;
  NetworkModel& network = simulation_->network();
  const std::vector<NodeId> clients = ClientsIn(fault.clients);
  std::vector<NodeId> peers = NodesOf(fault);
  peers.insert(peers.end(), clients.begin(), clients.end());
  switch (fault.kind) {
    case faults::kIsolate:
      for (const NodeId client : clients) SetLinkCut(*simulation_, node, client, true);
      return simulation_->Isolate(node), true;
    case faults::kRing:
      return MakeRing(*simulation_, static_cast<uint32_t>(fault.amount)), true;
    case faults::kCutLink:
    case faults::kRestoreLink:
      for (const NodeId other : peers) {
        SetLinkCut(*simulation_, node, other, fault.kind == faults::kCutLink);
      }
      return true;
    case faults::kBlockLink:
      for (const NodeId other : peers) simulation_->BlockOneWay(node, other);
      return true;
    case faults::kBadLink:
      for (const NodeId other : peers) network.SetLink(node, other, fault.links);
      return true;
    case faults::kSlowLink:
      for (const NodeId other : peers) SlowLink(*simulation_, node, other, fault.length);
      return true;
    case faults::kBandwidth:
      for (const NodeId client : clients)
        network.SetBandwidth(node, client, static_cast<uint64_t>(fault.amount));
      return LimitBandwidth(*simulation_, node, static_cast<uint64_t>(fault.amount)), true;
    case faults::kCorruptFrames:
      return network.SetCorruption({static_cast<uint64_t>(fault.amount), 1000}), true;
    case faults::kResetConnections:
      for (const NodeId client : clients) {
        network.ResetConnection(node, client);
        network.ResetConnection(client, node);
      }
      return ResetConnections(*simulation_, node), true;
    default:
      return false;
  }
}

std::vector<NodeId> Injector::NodesOf(const Fault& fault) const {
  std::vector<NodeId> inside;
  for (const NodeId node : simulation_->nodes()) {
    if ((fault.nodes >> (node.value() - 1) & 1) != 0 && node != fault.node) inside.push_back(node);
  }
  return inside;
}

std::vector<NodeId> Injector::ClientsIn(uint32_t clients) const {
  std::vector<NodeId> machines = simulation_->client_machines();
  const size_t first = simulation_->nodes().size() + 1;
  std::erase_if(machines,
                [&](NodeId id) { return (clients >> (id.value() - first) % 32 & 1) == 0; });
  return machines;
}

void Injector::ApplyToNetwork(const Fault& fault) {
  if (fault.kind == faults::kUnblock) return simulation_->network().UnblockAll();
  if (fault.kind == faults::kLinks) return simulation_->SetAllLinks(fault.links);
  CHECK_MSG(fault.kind == faults::kPartition || fault.kind == faults::kBlockOneWay,
            "no handler is registered for the fault " + Describe(fault));
  std::vector<NodeId> inside = ClientsIn(fault.clients), outside = ClientsIn(fault.other_clients);
  for (const NodeId node : simulation_->nodes()) {
    (fault.nodes >> (node.value() - 1) & 1 ? inside : outside).push_back(node);
  }
  if (fault.kind == faults::kPartition) return simulation_->Partition({inside, outside});
  for (const NodeId from : inside) {
    for (const NodeId to : outside) simulation_->BlockOneWay(from, to);
  }
}

void Injector::SlowDisk(const Fault& fault) {
  const LatencyModel& normal = simulation_->normal_disk().sync_latency;
  for (Host* host : simulation_->hosts(fault.node)) {
    DiskOptions options = host->disk().options();
    options.sync_latency.base = std::max(fault.least, normal.base);
    options.sync_latency.jitter = fault.length.ns > 0 ? fault.length : normal.jitter;
    options.bytes_per_second = static_cast<uint64_t>(fault.amount);
    host->disk().set_options(options);
  }
}

void Injector::Heal() {
  healed_ = true;
  simulation_->queue().Cancel(timer_);
  next_ = plan_.size();
  waiting_.Clear();
  armed_.assign(armed_.size(), Armed());
  if (observer_ != nullptr) observer_->OnHeal();
  EndFaults();
}

}  // namespace paxsim
