#include "sim/store/real/injector.h"

#include <utility>

#include "sim/store/run/faults/store_faults.h"

namespace paxosstore::sim::real {

using sim::Fault;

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
    ++counts_[std::string(fault.kind.name())];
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
  const Fault end{.at = now + *dies, .kind = sim::faults::kKillProcess, .node = node};
  dies.reset();
  auto place = plan_.begin() + static_cast<ptrdiff_t>(next_);
  while (place != plan_.end() && place->at <= end.at) ++place;
  plan_.insert(place, end);
}

bool Injector::ApplyToProcess(const Fault& fault, Instant now) {
  switch (fault.kind) {
    case sim::faults::kCrash:
    case sim::faults::kCrashAfterSend:
    case sim::faults::kCrashAfterSync:
    case sim::faults::kCrashBeforeSync:
    case sim::faults::kKillProcess:
      return cluster_->Kill(fault.node), true;
    case sim::faults::kCrashZone:
      for (const NodeId node : cluster_->nodes()) {
        if ((fault.nodes >> (node.value() - 1) & 1) != 0) cluster_->Kill(node);
      }
      return true;
    case sim::faults::kCrashDuringStart:
      return dies_after_start_[fault.node.value()] = fault.length, true;
    case sim::faults::kRestart:
      return Start(fault.node, now), true;
    case sim::faults::kAddMember:
    case sim::faults::kRemoveMember:
    case sim::faults::kMoveSlots:
      return operator_.Order(fault), true;
    case sim::faults::kPause:
      return cluster_->Pause(fault.node), true;
    case sim::faults::kResume:
      return cluster_->Resume(fault.node), true;
    default:
      return false;
  }
}

bool Injector::ApplyToDisk(const Fault& fault) {
  const NodeId node = fault.node;
  const auto amount = static_cast<uint64_t>(fault.amount);
  switch (fault.kind) {
    case sim::faults::kFullDisk:
      return disks_->Fill(node), true;
    case sim::faults::kFreeDisk:
      return disks_->Free(node), true;
    case sim::faults::kBitRot:
      return disks_->Rot(node, amount), true;
    case sim::faults::kSnapshotDisk:
      return disks_->Snapshot(node), true;
    case sim::faults::kRollBackDisk:
      return disks_->RollBack(node), true;
    case sim::faults::kWipeDisk:
      return disks_->Wipe(node), true;
    case sim::faults::kLoseFile:
      return disks_->LoseFile(node, amount), true;
    case sim::faults::kOldFile:
      return disks_->ReturnOldFile(node, amount), true;
    default:
      return false;
  }
}

bool Injector::ApplyToMachine(const Fault& fault) {
  const NodeId node = fault.node;
  switch (fault.kind) {
    case sim::faults::kDrift:
      return machines_->SetDrift(node, fault.amount), true;
    case sim::faults::kJumpWall:
      return machines_->JumpWall(node, Milliseconds(fault.amount)), true;
    case sim::faults::kStallDisk:
      return machines_->StallDisk(node, fault.length), true;
    case sim::faults::kSlowDisk:
      return machines_->SlowDisk(node, fault.length), true;
    case sim::faults::kSyncError:
      return machines_->FailNextSync(node), true;
    case sim::faults::kReadErrors:
      return machines_->SetReadErrors(node, fault.amount), true;
    case sim::faults::kMisreads:
      return machines_->SetMisreads(node, fault.amount), true;
    default:
      return false;
  }
}

void Injector::ApplyToLinks(const Fault& fault) {
  switch (fault.kind) {
    case sim::faults::kLinks:
      return links_->SetAllLinks(fault.links);
    case sim::faults::kPartition:
      return links_->Partition(fault.nodes);
    case sim::faults::kBlockOneWay:
      return links_->BlockOneWay(fault.nodes);
    case sim::faults::kIsolate:
      return links_->Isolate(fault.node);
    case sim::faults::kUnblock:
      return links_->UnblockAll();
    case sim::faults::kRing:
      return links_->MakeRing(static_cast<uint32_t>(fault.amount));
    case sim::faults::kCutLink:
    case sim::faults::kRestoreLink:
      return links_->SetCut(fault.node, fault.nodes, fault.kind == sim::faults::kCutLink);
    case sim::faults::kSlowLink:
      return links_->SlowDown(fault.node, fault.nodes, fault.length);
    case sim::faults::kBandwidth:
      return links_->SetBandwidth(fault.node, static_cast<uint64_t>(fault.amount));
    case sim::faults::kCorruptFrames:
      return links_->SetCorruption({static_cast<uint64_t>(fault.amount), 1000});
    case sim::faults::kResetConnections:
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

}  // namespace paxosstore::sim::real
