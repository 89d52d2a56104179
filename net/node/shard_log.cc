#include "net/node/shard_log.h"

#include <spdlog/logger.h>

#include <algorithm>

#include "absl/strings/escaping.h"

namespace paxosstore {

void ShardLog::OnOpened(const EntryStore& store, bool is_member, Instant now) {
  before_ = {};
  copies_told_ = 0;
  log_->info("shard {}: {} objects with {} keys recovered from {} in {} ms, incarnation {}", shard_,
             store.counts().objects, store.counts().live_keys, folder_,
             (now - opening_since_).ns / 1'000'000, store.incarnation().value());
  const Generations& generations = store.generations();
  if (!is_member) {
    if (generations.blank != 0)
      log_->info("shard {}: an empty replica is waiting to be added", shard_);
  } else if (generations.blank != 0) {
    log_->info(
        "shard {}: its directory is empty; waiting for all other nodes, to learn whether this node "
        "is new or has lost its disk",
        shard_);
  } else if (!generations.announced) {
    log_->warn(
        "shard {}: has lost data on disk; restoring it from the other nodes, and not voting on the "
        "affected objects until all of them have answered",
        shard_);
  }
}

void ShardLog::Warn(const std::string& line) { log_->warn("shard {}: {}", shard_, line); }

void ShardLog::OnMembers(const Configuration& now) {
  log_->info("shard {}: the membership is now {}", shard_, ToString(now));
}

void ShardLog::OnGivenAway() {
  log_->info(
      "shard {}: the state transfer to the new members is complete; deleting this node's replica "
      "in {}",
      shard_, folder_);
}

void ShardLog::Poll(const ShardStats& now) {
  if (now.disk_full && !before_.disk_full) {
    log_->error(
        "shard {}: the disk of {} is full: commands that add data are refused; reads and deletions "
        "still work",
        shard_, folder_);
  } else if (before_.disk_full && !now.disk_full) {
    log_->info("shard {}: the disk has free space again", shard_);
  }
  if (now.shards_stalled > before_.shards_stalled) {
    log_->error("shard {}: the disk of {} is too slow: votes are late or missing", shard_, folder_);
  } else if (now.shards_stalled < before_.shards_stalled) {
    log_->info("shard {}: the disk has caught up", shard_);
  }
  if (now.quarantine_files > before_.quarantine_files) {
    log_->warn(
        "shard {}: {} damaged file(s), {} bytes, are kept as damaged-* in {} until their content "
        "is restored from the other nodes",
        shard_, now.quarantine_files, now.quarantine_bytes, folder_);
  } else if (now.quarantine_files == 0 && before_.quarantine_files > 0) {
    log_->info("shard {}: the content of the damaged files is restored; they are removed", shard_);
  }
  for (const ShardStats::Divergence& one : now.diverged) {
    if (std::ranges::binary_search(before_.diverged, one)) continue;
    log_->error(
        "shard {}: replicas have diverged: node {} has a different value for version {} of \"{}\"; "
        "see PaxosStoreReplicasDiverged in docs/MONITORING.md",
        shard_, one.peer.value(), one.entry.value(), absl::CHexEscape(one.object));
  }
  // A node copies objects after it was down or lost files of an engine. Log once, when copying
  // ends.
  if (now.copies == before_.copies && now.copies > copies_told_) {
    log_->info("shard {}: {} objects were missing or stale, and are copied from other nodes",
               shard_, now.copies - copies_told_);
    copies_told_ = now.copies;
  }
  before_ = now;
}

}  // namespace paxosstore
