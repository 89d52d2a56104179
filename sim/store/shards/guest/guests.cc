#include "sim/store/shards/guest/guests.h"

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "sim/store/shards/guest/guest_replica.h"

namespace paxosstore::sim {

absl::Status Guests::Set(NodeId node, const std::string& program) {
  if (program.empty()) {
    programs_.erase(node);
    return absl::OkStatus();
  }
  RETURN_IF_ERROR(Find({program, kAnyNode, ShardId(0)}).status());
  programs_[node] = program;
  return absl::OkStatus();
}

std::vector<std::string> Guests::Unjudged() const {
  std::vector<std::string> unjudged;
  for (const auto& [part, process] : processes_) {
    if (std::get<NodeId>(part) != kAnyNode || process == nullptr) continue;
    for (const std::string& oracle : process->UnableOracles()) {
      unjudged.push_back(process->program() + ": " + oracle);
    }
  }
  for (const std::string& program : left_out_)
    unjudged.push_back(program +
                       ": nothing; it supports no zones or changes of members, and did not play");
  return unjudged;
}

absl::StatusOr<GuestProcess*> Guests::Find(const Part& part) {
  std::unique_ptr<GuestProcess>& process = processes_[part];
  if (process == nullptr || process->abandoned()) {
    ASSIGN_OR_RETURN(process, GuestProcess::Start(std::get<std::string>(part)));
  }
  return process.get();
}

std::unique_ptr<Replica> Guests::Make(const ReplicaSeam& seam, ReplicaEvents* events) {
  GuestProcess* const player = PlayerOf(seam);
  if (player == nullptr) return nullptr;
  return std::make_unique<GuestReplica>(player, planted_bug_, seam, events);
}

std::optional<uint32_t> Guests::ReadsUpto(const ReplicaSeam& seam) {
  const GuestProcess* const player = PlayerOf(seam);
  return player == nullptr ? std::nullopt : std::optional(player->reads_upto());
}

GuestProcess* Guests::PlayerOf(const ReplicaSeam& seam) {
  const auto program = programs_.find(seam.self);
  if (program == programs_.end()) return nullptr;
  absl::StatusOr<GuestProcess*> guest = Find({program->second, kAnyNode, ShardId(0)});
  if (guest.ok() && !(*guest)->plays_many()) {
    guest = Find({program->second, seam.self, seam.shard});
  }
  CHECK_MSG(guest.ok(), std::string(guest.status().message()));
  // A guest that supports only the initial members with one group of slots would fail every oracle
  // in any other cluster.
  const bool is_plain = seam.zones.size() <= seam.placement->nodes().size() &&
                        seam.placement->InitialMembersOf(seam.shard).groups.empty();
  if (!is_plain && !(*guest)->moves()) {
    left_out_.insert(program->second);
    return nullptr;
  }
  return *guest;
}

}  // namespace paxosstore::sim
