#include "sim/store/nodes/node_damage.h"

#include <algorithm>
#include <iterator>

#include "sim/store/nodes/node_cluster.h"
#include "sim/store/shards/attested.h"

namespace paxosstore::sim {
namespace {

// Names on a simulated disk have no leading slash.
std::string PrefixOfShardFolders() { return std::string(kDataDirectory).substr(1) + "/shard-"; }

}  // namespace

std::vector<std::string> NodeDamage::Folders() const {
  std::vector<std::string> folders;
  for (uint32_t shard = 0; shard < cluster_->world().shards; ++shard)
    folders.push_back(PrefixOfShardFolders() + std::to_string(shard) + "/");
  return folders;
}

bool NodeDamage::Claim(NodeId node) {
  if (is_forbidden_ || !cluster_->status().IsSettledMember(node)) return false;
  if (damaged_.contains(node)) return true;
  // With zones or changes of members, a group may have only three replicas.
  const WorldOptions& world = cluster_->world();
  const size_t minority = HasZones(world) || world.initial_members > 0
                              ? 1
                              : (cluster_->status().settled_members().size() - 1) / 2;
  if (damaged_.size() >= minority || (damaged_.empty() && !cluster_->ClaimDataLoss())) return false;
  damaged_.insert(node);
  DiskModel& disk = cluster_->computer(node).disk_model();
  disk.ConfineDamage(PrefixOfShardFolders());
  disk.set_stray_targets([&disk, folders = Folders()] {
    std::vector<DiskPlace> targets;
    for (const std::string& folder : folders) {
      std::ranges::copy(Attested(disk, folder).Runs(), std::back_inserter(targets));
      std::ranges::copy(FilesBesideLog(disk, folder), std::back_inserter(targets));
    }
    return targets;
  });
  return true;
}

void NodeDamage::Rot(const Fault& fault) {
  Host& host = *cluster_->hosts(fault.node).front();
  const DiskModel& disk = host.disk();
  std::vector<DiskPlace> groups, files;
  for (const std::string& folder : Folders()) {
    std::ranges::copy(Attested(disk, folder).groups(), std::back_inserter(groups));
    std::ranges::copy(FilesBesideLog(disk, folder), std::back_inserter(files));
  }
  for (uint32_t i = 0; i <= disk.options().other_files_per_rot; ++i)
    host.Rot(i == 0 ? groups : files, static_cast<uint32_t>(fault.amount), i);
}

void NodeDamage::RollBack(const Fault& fault) {
  cluster_->Crash(fault.node);
  Computer& computer = cluster_->computer(fault.node);
  const FileTree configuration = computer.ReadTree(kConfigDirectory);
  if (!computer.disk_model().RollBack()) return;
  computer.WriteTree(kConfigDirectory, configuration);
  restored_.insert(fault.node);
}

void NodeDamage::LoseFile(const Fault& fault) {
  cluster_->Crash(fault.node);
  DiskModel& disk = cluster_->computer(fault.node).disk_model();
  for (const std::string& folder : Folders()) {
    const auto lost = LoseFileDetectably(disk, Attested(disk, folder).mark(), folder,
                                         static_cast<uint32_t>(fault.amount),
                                         fault.kind == faults::kOldFile, /*repair=*/true);
    if (lost.has_value()) cluster_->Remark(fault.node, "loses /" + *lost);
  }
}

void NodeDamage::OnNodeChange(NodeId node, NodeChange change) {
  if (!damaged_.contains(node)) return;
  if (change == NodeChange::kServes) restored_.erase(node);
  if (change != NodeChange::kLosesPower && change != NodeChange::kIsKilled) return;
  // A lost write stays lost only if its log reveals that. Each log covers the writes of all others.
  DiskModel& disk = cluster_->computer(node).disk_model();
  std::vector<Attested> logs;
  for (const std::string& folder : Folders()) logs.emplace_back(disk, folder);
  disk.SettleStrayWrites([&](uint64_t offset, std::string_view bytes) {
    return std::ranges::all_of(logs,
                               [&](const Attested& log) { return log.Covers(offset, bytes); });
  });
}

}  // namespace paxosstore::sim
