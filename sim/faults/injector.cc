#include "sim/faults/injector.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "sim/store/world/disk_verbs.h"
#include "sim/store/world/network_verbs.h"

namespace paxosstore::sim {

Injector::Injector(World* world, FaultPlan plan)
    : world_(world),
      plan_(std::move(plan)),
      armed_(world->options().nodes + 1),
      waiting_(std::bind_front(&Injector::OnMet, this)),
      times_met_(plan_.size()) {
  world_->set_on_milestone(std::bind_front(&Injector::OnMilestone, this));
  world_->no_gap().Begin();
  ScheduleNext();
}

Injector::~Injector() { world_->set_on_milestone(nullptr); }

void Injector::ScheduleNext() {
  if (next_ == plan_.size()) return;
  timer_ = world_->queue().Schedule(plan_[next_].at, kWorld, EventKind::kFault, [this] {
    const Fault& fault = plan_[next_++];
    if (fault.when.on()) {
      waiting_.Add(&fault);
    } else {
      Begin(fault, nullptr);
    }
    ScheduleNext();
  });
}

void Injector::Later(Duration delay, absl::AnyInvocable<void()> work) {
  world_->queue().Schedule(world_->now() + delay, kWorld, EventKind::kFault,
                           [this, work = std::move(work)]() mutable {
                             if (!healed_) work();
                           });
}

// The fault cannot be injected inside the node's own event, so it is scheduled as a separate event,
// even if it has no delay.
void Injector::OnMet(const Fault* planned, NodeId node) {
  const bool repeats =
      ++times_met_[static_cast<size_t>(planned - plan_.data())] <= planned->when.repeats;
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
  Later(fault.lasts, [this, again, ends = EndsOf(fault, world_->options().link)] {
    // The fault is re-armed before the restart, so that the restart itself can trigger it.
    if (again != nullptr) waiting_.Add(again);
    for (const Fault& end : ends) Inject(end);
  });
}

void Injector::Inject(const Fault& fault) {
  ++counts_[static_cast<size_t>(fault.kind)];
  if (observer_ != nullptr) observer_->OnFault(fault);
  Apply(fault);
  diagnosis_.OnFault(fault);
}

bool Injector::listens() const { return std::ranges::any_of(plan_, NeedsReports, &Fault::when); }

FaultPlan Injector::NeverFired() const {
  FaultPlan never;
  for (size_t i = 0; i < plan_.size(); ++i) {
    if (plan_[i].when.on() && times_met_[i] == 0) never.push_back(plan_[i]);
  }
  return never;
}

void Injector::OnMilestone(NodeId node, Milestone milestone) {
  waiting_.Hear(node, milestone);
  if (armed_[node.value()].trigger != milestone) return;
  Later(std::exchange(armed_[node.value()], {}).delay, [this, node] { world_->Crash(node); });
}

void Injector::Apply(const Fault& fault) {
  if (world_->tracing()) world_->Trace("fault: " + Describe(fault));
  if (ApplyToProcess(fault) || ApplyToMembers(fault) || ApplyToDisk(fault)) return;
  if (!ApplyToLinks(fault)) ApplyToNetwork(fault);
}

bool Injector::ApplyToProcess(const Fault& fault) {
  const NodeId node = fault.node;
  switch (fault.kind) {
    case FaultKind::kCrash:
      return world_->Crash(node), true;
    case FaultKind::kCrashAfterSend:
      return armed_[node.value()] = {Milestone::kSends, {}}, true;
    case FaultKind::kCrashAfterSync:
      return armed_[node.value()] = {Milestone::kSyncs, {}}, true;
    case FaultKind::kCrashBeforeSync:
      return armed_[node.value()] = {Milestone::kAsksForSync, {}}, true;
    case FaultKind::kCrashDuringStart:
      return armed_[node.value()] = {Milestone::kStarts, fault.length}, true;
    case FaultKind::kCrashZone:
      for (const NodeId one : NodesOf(fault)) world_->Crash(one);
      return true;
    case FaultKind::kKillProcess:
      return world_->KillProcess(node), true;
    case FaultKind::kStopProcess:
      return stops_.Stop(node), true;
    case FaultKind::kRestart:
      return stops_.Start(node), true;
    case FaultKind::kExchangeBuild:
      return world_->ExchangeBuild(node), true;
    case FaultKind::kPause:
      return world_->Pause(node), true;
    case FaultKind::kResume:
      return world_->Resume(node), true;
    case FaultKind::kDrift:
      return world_->SetDrift(node, PartsPerMillion(fault.amount)), true;
    case FaultKind::kJumpWall:
      return world_->JumpWall(node, Milliseconds(fault.amount)), true;
    default:
      return false;
  }
}

bool Injector::ApplyToMembers(const Fault& fault) {
  switch (fault.kind) {
    case FaultKind::kAddMember:
      return operator_.Add(fault.node, fault.lasts), true;
    case FaultKind::kRemoveMember:
      return operator_.Remove(fault.node, fault.lasts), true;
    case FaultKind::kMoveSlots:
      return operator_.Move(fault.amount, fault.node, NodesOf(fault), fault.lasts), true;
    case FaultKind::kAskChange:
      return operator_.AskFor(fault.change, fault.amount, fault.node, fault.lasts), true;
    default:
      return false;
  }
}

bool Injector::ApplyToDisk(const Fault& fault) {
  const NodeId node = fault.node;
  const auto count = static_cast<uint32_t>(fault.amount);
  switch (fault.kind) {
    case FaultKind::kStallDisk:
      return world_->StallDisk(node, fault.length), true;
    case FaultKind::kSlowDisk:
      return SlowDisk(fault), true;
    case FaultKind::kSyncError:
      return world_->FailNextSync(node), true;
    case FaultKind::kReadErrors:
      return SetReadErrors(*world_, node, count), true;
    case FaultKind::kMisreads:
      return SetMisreads(*world_, node, count), true;
    case FaultKind::kFullDisk:
    case FaultKind::kFreeDisk:
      return SetDiskFull(*world_, node, fault.kind == FaultKind::kFullDisk), true;
    case FaultKind::kBitRot:
      if (world_->options().store.repair) RotBesideLog(*world_, node, count);
      return RotDisk(*world_, node, count), true;
    case FaultKind::kLostWrite:
      return LoseNextWrites(*world_, node, count), true;
    case FaultKind::kMisdirectedWrite:
      return MisdirectNextWrites(*world_, node, count), true;
    case FaultKind::kLostTail:
      return LoseNextTails(*world_, node, count), true;
    case FaultKind::kLyingSync:
      return LieAboutNextSyncs(*world_, node, count), true;
    case FaultKind::kSnapshotDisk:
      return SnapshotDisk(*world_, node), true;
    case FaultKind::kRollBackDisk:
      return RollBackDisk(*world_, node), true;
    case FaultKind::kWipeDisk:
      return WipeDisk(*world_, node), true;
    case FaultKind::kReplaceMachine:
      return ReplaceMachine(*world_, node), true;
    case FaultKind::kReturnOldMachine:
      return ReturnOldMachine(*world_, node), true;
    case FaultKind::kLoseFile:
    case FaultKind::kOldFile:
      return LoseFile(*world_, node, count, fault.kind == FaultKind::kOldFile), true;
    default:
      return false;
  }
}

bool Injector::ApplyToLinks(const Fault& fault) {
  const NodeId node = fault.node;
  switch (fault.kind) {
    case FaultKind::kRing:
      return MakeRing(*world_, static_cast<uint32_t>(fault.amount)), true;
    case FaultKind::kCutLink:
    case FaultKind::kRestoreLink:
      for (const NodeId other : NodesOf(fault)) {
        SetLinkCut(*world_, node, other, fault.kind == FaultKind::kCutLink);
      }
      return true;
    case FaultKind::kBlockLink:
      for (const NodeId other : NodesOf(fault)) world_->BlockOneWay(node, other);
      return true;
    case FaultKind::kBadLink:
      for (const NodeId other : NodesOf(fault)) world_->network().SetLink(node, other, fault.links);
      return true;
    case FaultKind::kSlowLink:
      for (const NodeId other : NodesOf(fault)) SlowLink(*world_, node, other, fault.length);
      return true;
    case FaultKind::kBandwidth:
      return LimitBandwidth(*world_, node, static_cast<uint64_t>(fault.amount)), true;
    case FaultKind::kCorruptFrames:
      return world_->network().SetCorruption({static_cast<uint64_t>(fault.amount), 1000}), true;
    case FaultKind::kResetConnections:
      return ResetConnections(*world_, node), true;
    default:
      return false;
  }
}

std::vector<NodeId> Injector::NodesOf(const Fault& fault) const {
  std::vector<NodeId> inside;
  for (const NodeId node : world_->nodes()) {
    if ((fault.nodes >> (node.value() - 1) & 1) != 0 && node != fault.node) inside.push_back(node);
  }
  return inside;
}

void Injector::ApplyToNetwork(const Fault& fault) {
  if (fault.kind == FaultKind::kIsolate) return world_->Isolate(fault.node);
  if (fault.kind == FaultKind::kUnblock) return world_->network().UnblockAll();
  if (fault.kind == FaultKind::kLinks) return world_->SetAllLinks(fault.links);
  std::vector<NodeId> inside, outside;
  for (const NodeId node : world_->nodes()) {
    (fault.nodes >> (node.value() - 1) & 1 ? inside : outside).push_back(node);
  }
  if (fault.kind == FaultKind::kPartition) return world_->Partition({inside, outside});
  for (const NodeId from : inside) {
    for (const NodeId to : outside) world_->BlockOneWay(from, to);
  }
}

void Injector::SlowDisk(const Fault& fault) {
  const LatencyModel& normal = world_->options().disk.sync_latency;
  ForEachHost(*world_, fault.node, [&](ReplicaHost& host) {
    DiskOptions options = host.disk().options();
    options.sync_latency.base = std::max(fault.least, normal.base);
    options.sync_latency.jitter = fault.length.ns > 0 ? fault.length : normal.jitter;
    options.bytes_per_second = static_cast<uint64_t>(fault.amount);
    host.disk().set_options(options);
  });
}

void Injector::Heal() {
  healed_ = true;
  world_->queue().Cancel(timer_);
  next_ = plan_.size();
  waiting_.Clear();
  armed_.assign(armed_.size(), Armed());
  if (observer_ != nullptr) observer_->OnHeal();
  stops_.KillAll();
  world_->HealAll();
  diagnosis_.OnHeal();
}

}  // namespace paxosstore::sim
