// What a node keeps of a shard beside its replica, also when it has none: the file `route`, with
// the newest members that it has heard of. Without it a founder that has given the shard away could
// not tell its empty folder from a new one.
//
// The file also says that the replica is being deleted. So no start ever finds half of one.
#ifndef PAXOSSTORE_CORE_FORWARD_SHARD_FOLDER_H_
#define PAXOSSTORE_CORE_FORWARD_SHARD_FOLDER_H_

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/paxoslog/configuration.h"
#include "core/runtime/disk.h"

namespace paxosstore {

class ShardFolder {
 public:
  static constexpr std::string_view kFile = "route";
  // No other files are deleted than those of which this says that they are a replica's.
  using IsReplicaFile = bool (*)(std::string_view name);

  // Reads the file. One that is damaged counts as one that names no members.
  ShardFolder(Disk* disk, IsReplicaFile is_replica_file);
  ~ShardFolder() { *alive_ = false; }
  ShardFolder(const ShardFolder&) = delete;
  ShardFolder& operator=(const ShardFolder&) = delete;

  // Whether it was there at the start.
  bool had_file() const { return had_file_; }
  // Not changed() if none are known.
  const Configuration& members() const { return members_; }
  // Also true if the folder cannot be read.
  bool HasReplica() const;
  // No replica may be opened meanwhile.
  bool deleting() const { return phase_ != Phase::kKeeps; }

  // These work in the background. REQUIRES for Delete: the replica is closed; members().changed().
  void Remember(const Configuration& members);
  void Delete();
  // Goes on after the start, and after an error of the disk.
  void Continue();

 private:
  enum class Phase : uint8_t { kKeeps, kDeletes, kHasDeleted };
  std::string Bytes() const;
  void Write();
  void RemoveOne();
  // Continues after `then`, which runs if the sync succeeds.
  void SyncNames(absl::AnyInvocable<void()> then);

  Disk* const disk_;
  const IsReplicaFile is_replica_file_;
  bool had_file_ = false;
  Configuration members_;
  Phase phase_ = Phase::kKeeps;
  std::string durable_;  // the file's bytes; empty: unknown
  std::unique_ptr<File> draft_;
  bool syncing_ = false;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_SHARD_FOLDER_H_
