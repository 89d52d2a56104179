// ReplicaHost: the faults that damage, empty or replace its disk.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "core/elements/double_buffered_engine.h"
#include "sim/store/oracles/shadow/store_shadow.h"
#include "sim/store/shards/replica_host.h"
#include "storage/entries/memory_file.h"
#include "storage/log/format.h"

namespace paxosstore::sim {

Attested ReplicaHost::WhatIsAttested() const {
  return Attested(disk_, storage::MarkFromSalt(Salt()));
}

// Limits the effects of stray writes to damage that a store can detect.
void ReplicaHost::SettleStrayWrites() {
  std::optional<Attested> attested;
  disk_.SettleStrayWrites([&](uint64_t offset, std::string_view bytes) {
    if (!attested.has_value()) attested.emplace(disk_, storage::MarkFromSalt(Salt()));
    return attested->Covers(offset, bytes);
  });
}

bool ReplicaHost::RotAttested(uint32_t bits) { return Rot(WhatIsAttested().groups(), bits, 0); }

std::vector<DiskPlace> ReplicaHost::FilesBesideLog() const {
  std::vector<DiskPlace> files;
  for (const std::string& name : disk_.DurableNames()) {
    const uint64_t end = disk_.DurableDataEnd(name);
    if (end > 0 && !storage::ParseSlotName(name).has_value()) files.push_back({name, 0, end});
  }
  return files;
}

bool ReplicaHost::RotBesideLog(uint32_t bits) {
  const std::vector<DiskPlace> files = FilesBesideLog();
  for (uint32_t i = 1; i <= disk_.options().other_files_per_rot; ++i) Rot(files, bits, i);
  return !files.empty();
}

void ReplicaHost::FalsifyElements(const std::string& object, const ElementBatch& elements) {
  DoubleBufferedEngine copies(&engine());
  const EntryId applied = copies.Applied(object);
  falsified_ = object;
  if (shadow_ != nullptr) shadow_->OnFalsified();
  OnElementsDropped(object);
  CHECK(copies.Drop(object).ok());
  CHECK(copies.Apply(object, applied, elements).ok());
}

// A log that has lost records continues after a gap in their numbers.
void ReplicaHost::FollowNewLog() {
  // Ask the store where the log continues. The platter does not show that if the store has misread
  // it, or if a header was not written.
  if (const NativeReplica* opened = native()) {
    return platter_.Resume(opened->entries().incarnation(),
                           storage::Sequence(opened->entries().durable_upto()));
  }
  const Attested now = WhatIsAttested();
  platter_.Resume(now.incarnation(), now.last());
}

void ReplicaHost::WipeDisk() {
  found_old_ = false;
  emptied_ = true;
  disk_.Wipe();
  disks_.current = ++disks_.newest;
  data_format_ = storage::kOldestDataFormat;
  platter_.Resume(Incarnation(), storage::Sequence());
}

// A node with an empty disk may vote without rejoining only if it was added after the disk was
// emptied. It had left the group before that, so its earlier votes do not matter any more.
void ReplicaHost::CheckJoinAfterLoss(const Configuration& configuration) {
  const Member* const own = configuration.Find(node_);
  if (own == nullptr) return;
  const bool was_member = std::exchange(joined_with_, own->blank) == own->blank;
  if (!emptied_ || own->blank == 0 || !generations().announced) return;
  emptied_ = false;
  // A replica that does not know all objects has rejoined after its loss, which is correct.
  if (!generations().knows_all) return;
  if (!was_member) return ForgetDeleted();
  context_.judge->Fail(VotesRemembered::kName, context_.queue->NameOf(actor_) +
                                                   " has lost its disk, but joins as a new member");
}

void ReplicaHost::RollBackDisk() {
  if (!disk_.RollBack()) return;
  found_old_ = false;
  memory_lost_ = true;
  FollowNewLog();
}

void ReplicaHost::ReturnOldDisk() {
  if (!disk_.RollBack()) return;
  found_old_ = false;
  old_disk_ = true;
  FollowNewLog();
}

void ReplicaHost::ReplaceMachine() {
  old_machine_ = OldMachine{data_format_, memory_lost_, disks_.current};
  disk_.SetAside();
  WipeDisk();
}

void ReplicaHost::ReturnOldMachine() {
  if (!old_machine_.has_value()) return;
  data_format_ = old_machine_->data_format;
  memory_lost_ = old_machine_->memory_lost;
  disks_.current = old_machine_->disk_number;
  old_machine_.reset();
  emptied_ = false;
  disk_.PutBack();
  found_old_ = false;
  old_disk_ = true;
  FollowNewLog();
  for (ObjectTrack& object : context_.watch->ledger().objects()) {
    if (context_.placement->ShardOfObject(object.name) == shard_)
      object.nodes[IndexOf(node_)].fenced = true;
  }
}

storage::Sequence ReplicaHost::EndThatMemoryNames() const {
  constexpr std::string_view kMemory = storage::MemoryFile::kName;
  const auto bytes = disk_.DurableContents(kMemory, 0, disk_.DurableDataEnd(kMemory));
  const auto memory = storage::DecodeMemory(bytes.ok() ? *bytes : "");
  return memory.ok() ? memory->log_end.upto : storage::Sequence();
}

void ReplicaHost::LoseFile(uint32_t which, bool old) {
  const std::vector<std::string> files = disk_.DurableNames();
  if (files.empty()) return;
  const std::string& lost = files[which % files.size()];
  const bool log_ended_there = WhatIsAttested().MayEndIn(lost);
  // If both the log and the file that records its end are lost, only the other replicas can detect
  // the loss. Without repair they are not asked, so one of the two files is kept.
  const auto is_listed = [this] {
    return std::ranges::count(disk_.DurableNames(), storage::MemoryFile::kName) > 0;
  };
  const auto has_log = [this] { return WhatIsAttested().last() != storage::Sequence(); };
  const bool is_log = storage::ParseSlotName(lost).has_value();
  const bool other_one_is_gone =
      is_log ? !is_listed() : lost == storage::MemoryFile::kName && !has_log();
  if (other_one_is_gone && !context_.options->store.repair) return;
  const storage::Sequence named = EndThatMemoryNames();
  // The file `memory` records where the log ends. If the log is already older than that, an old
  // copy of this file would complete a rollback of the whole disk, which a node cannot detect by
  // itself. Rollbacks are injected as a separate fault.
  if (lost == storage::MemoryFile::kName && WhatIsAttested().last() < named) {
    if (!context_.options->store.repair) return;
    old = false;
  }
  disk_.LoseFile(lost, old);
  // A node cannot tell an old copy of its newest log file from the current one if the log still
  // reaches the end that the file `memory` records. In that case the fault deletes the log file
  // instead, which the node can detect.
  if (old && log_ended_there && WhatIsAttested().LastSalvageable() >= named)
    disk_.LoseFile(lost, false);
  if (log_ended_there) FollowNewLog();
  old_disk_ = old_disk_ || (!is_listed() && !has_log());
}

}  // namespace paxosstore::sim
