#include "sim/store/real/injector.h"

#include <utility>

namespace paxosstore::paxsim::real {

using sim::Fault;
using sim::FaultKind;

Injector::Injector(const Targets& targets, sim::FaultPlan plan)
    : cluster_(targets.cluster),
      disks_(targets.disks),
      machines_(targets.machines),
      links_(targets.links),
      plan_(std::move(plan)),
      dies_after_start_(cluster_->nodes().size() + 1) {}

void Injector::Tick(Instant now) {
  while (next_ < plan_.size() && plan_[next_].at <= now) {
    Fault fault = plan_[next_++];
    fault.at = now;
    ++counts_[static_cast<size_t>(fault.kind)];
    done_.push_back(fault);
    Apply(fault, now);
  }
  operator_.Tick();
}

void Injector::Apply(const Fault& fault, Instant now) {
  if (!ApplyToProcess(fault, now) && !ApplyToDisk(fault) && !ApplyToMachine(fault)) {
    ApplyToLinks(fault);
  }
}

void Injector::Start(NodeId node, Instant now) {
  cluster_->Start(node);
  std::optional<Duration>& dies = dies_after_start_[node.value()];
  if (!dies.has_value()) return;
  const Fault end{.at = now + *dies, .kind = FaultKind::kKillProcess, .node = node};
  dies.reset();
  auto place = plan_.begin() + static_cast<ptrdiff_t>(next_);
  while (place != plan_.end() && place->at <= end.at) ++place;
  plan_.insert(place, end);
}

bool Injector::ApplyToProcess(const Fault& fault, Instant now) {
  switch (fault.kind) {
    case FaultKind::kCrash:
    case FaultKind::kCrashAfterSend:
    case FaultKind::kCrashAfterSync:
    case FaultKind::kCrashBeforeSync:
    case FaultKind::kKillProcess:
      return cluster_->Kill(fault.node), true;
    case FaultKind::kCrashZone:
      for (const NodeId node : cluster_->nodes()) {
        if ((fault.nodes >> (node.value() - 1) & 1) != 0) cluster_->Kill(node);
      }
      return true;
    case FaultKind::kCrashDuringStart:
      return dies_after_start_[fault.node.value()] = fault.length, true;
    case FaultKind::kRestart:
      return Start(fault.node, now), true;
    case FaultKind::kAddMember:
    case FaultKind::kRemoveMember:
    case FaultKind::kMoveSlots:
      return operator_.Order(fault), true;
    case FaultKind::kPause:
      return cluster_->Pause(fault.node), true;
    case FaultKind::kResume:
      return cluster_->Resume(fault.node), true;
    default:
      return false;
  }
}

bool Injector::ApplyToDisk(const Fault& fault) {
  const NodeId node = fault.node;
  const auto amount = static_cast<uint64_t>(fault.amount);
  switch (fault.kind) {
    case FaultKind::kFullDisk:
      return disks_->Fill(node), true;
    case FaultKind::kFreeDisk:
      return disks_->Free(node), true;
    case FaultKind::kBitRot:
      return disks_->Rot(node, amount), true;
    case FaultKind::kSnapshotDisk:
      return disks_->Snapshot(node), true;
    case FaultKind::kRollBackDisk:
      return disks_->RollBack(node), true;
    case FaultKind::kWipeDisk:
      return disks_->Wipe(node), true;
    case FaultKind::kLoseFile:
      return disks_->LoseFile(node, amount), true;
    case FaultKind::kOldFile:
      return disks_->ReturnOldFile(node, amount), true;
    default:
      return false;
  }
}

bool Injector::ApplyToMachine(const Fault& fault) {
  const NodeId node = fault.node;
  switch (fault.kind) {
    case FaultKind::kDrift:
      return machines_->SetDrift(node, fault.amount), true;
    case FaultKind::kJumpWall:
      return machines_->JumpWall(node, Milliseconds(fault.amount)), true;
    case FaultKind::kStallDisk:
      return machines_->StallDisk(node, fault.length), true;
    case FaultKind::kSlowDisk:
      return machines_->SlowDisk(node, fault.length), true;
    case FaultKind::kSyncError:
      return machines_->FailNextSync(node), true;
    case FaultKind::kReadErrors:
      return machines_->SetReadErrors(node, fault.amount), true;
    case FaultKind::kMisreads:
      return machines_->SetMisreads(node, fault.amount), true;
    default:
      return false;
  }
}

void Injector::ApplyToLinks(const Fault& fault) {
  switch (fault.kind) {
    case FaultKind::kLinks:
      return links_->SetAllLinks(fault.links);
    case FaultKind::kPartition:
      return links_->Partition(fault.nodes);
    case FaultKind::kBlockOneWay:
      return links_->BlockOneWay(fault.nodes);
    case FaultKind::kIsolate:
      return links_->Isolate(fault.node);
    case FaultKind::kUnblock:
      return links_->UnblockAll();
    case FaultKind::kRing:
      return links_->MakeRing(static_cast<uint32_t>(fault.amount));
    case FaultKind::kCutLink:
    case FaultKind::kRestoreLink:
      return links_->SetCut(fault.node, fault.nodes, fault.kind == FaultKind::kCutLink);
    case FaultKind::kSlowLink:
      return links_->SlowDown(fault.node, fault.nodes, fault.length);
    case FaultKind::kBandwidth:
      return links_->SetBandwidth(fault.node, static_cast<uint64_t>(fault.amount));
    case FaultKind::kCorruptFrames:
      return links_->SetCorruption({static_cast<uint64_t>(fault.amount), 1000});
    case FaultKind::kResetConnections:
      return links_->ResetConnections(fault.node);
    default:
      return;
  }
}

void Injector::Heal() {
  next_ = plan_.size();
  if (links_ != nullptr) links_->Heal();
  machines_->Heal();
  for (const NodeId node : cluster_->nodes()) {
    disks_->Free(node);
    cluster_->Resume(node);
    cluster_->Forgive();
    cluster_->Start(node);
  }
}

}  // namespace paxosstore::paxsim::real
