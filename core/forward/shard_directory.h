// Manages the file `route`, which holds the newest configuration of a shard that this node knows.
// The file exists even if the node has no replica. Without it, one of the shard's original members
// that has given the shard away would mistake its empty directory for that of a new cluster.
//
// The file also records that the replica is being deleted, so a restart never opens a partly
// deleted replica.
#ifndef PAXOSSTORE_CORE_FORWARD_SHARD_DIRECTORY_H_
#define PAXOSSTORE_CORE_FORWARD_SHARD_DIRECTORY_H_

#include <memory>
#include <string>
#include <string_view>

#include "core/paxoslog/configuration.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class ShardDirectory {
 public:
  static constexpr std::string_view kFile = "route";
  // Returns whether a file belongs to the replica. Only such files are deleted.
  using IsReplicaFile = bool (*)(std::string_view name);

  // Reads the shard's membership configuration from the file `route` on `disk`. A damaged file is
  // treated as one that names no members. `is_replica_file` selects the files that Delete removes.
  ShardDirectory(Disk* disk, IsReplicaFile is_replica_file);
  ~ShardDirectory() { *alive_ = false; }
  ShardDirectory(const ShardDirectory&) = delete;
  ShardDirectory& operator=(const ShardDirectory&) = delete;

  // Whether the file `route`, which stores the shard's configuration, existed at startup.
  bool had_file() const { return had_file_; }
  // Returns the newest membership configuration that was read from disk or passed to Remember. If
  // there is none, returns an empty configuration, whose changed() is false.
  const Configuration& members() const { return members_; }
  // Whether the directory contains files of a replica. Also true if the directory cannot be read.
  bool HasReplica() const;
  // Whether the replica is being deleted. No replica may be opened meanwhile.
  bool deleting() const { return phase_ != Phase::kKeeps; }

  // Stores `members` as the newest known configuration. The file is written in the background.
  void Remember(const Configuration& members);
  // Deletes the replica's files in the background, after durably recording the intent to do so.
  // REQUIRES: the replica is closed, and a configuration is stored (members().changed()).
  void Delete();
  // Resumes writing the configuration file or deleting the replica's files, if a restart or a disk
  // error has interrupted that work.
  void Continue();

  // Checks that the replica's files are being deleted only if a membership configuration is stored.
  void CheckInvariants() const;

 private:
  enum class Phase : uint8_t { kKeeps, kDeletes, kHasDeleted };
  std::string Bytes() const;
  void Write();
  void RemoveOne();
  // Syncs the directory. If the sync succeeds, runs `then` and calls Continue.
  void SyncNames(absl::AnyInvocable<void()> then);

  Disk* const disk_;
  const IsReplicaFile is_replica_file_;
  bool had_file_ = false;
  Configuration members_;
  Phase phase_ = Phase::kKeeps;
  // The bytes that the file `route` is known to hold durably; empty if unknown.
  std::string durable_;
  std::unique_ptr<File> draft_;
  bool syncing_ = false;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_SHARD_DIRECTORY_H_
