// The data of one shard of one node, opened as the node would open it, but read-only.
#ifndef PAXOSSTORE_NET_ADMIN_REPLICA_COPY_H_
#define PAXOSSTORE_NET_ADMIN_REPLICA_COPY_H_

#include <memory>
#include <string>

#include "absl/status/statusor.h"
#include "core/runtime/system.h"
#include "net/admin/no_executor.h"
#include "storage/engines/engine_set.h"
#include "storage/entries/log_entry_store.h"

namespace paxosstore::admin {

class ReplicaCopy {
 public:
  // Opens the shard directory `folder` read-only, and salvages whatever is readable in damaged
  // files. `node` is the node that wrote the data, if known. Returns FailedPrecondition if this
  // binary does not know the data format.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<ReplicaCopy>> Open(FileSystem& files,
                                                                         const std::string& folder,
                                                                         NodeId node = {});

  const EntryStore& entries() const { return *entries_; }
  const StorageEngine& engine() const { return *engine_; }
  // Returns the engines below engine(), which show both copies of an object under their own names.
  const StorageEngine& engine_set() const { return *engine_set_; }
  // Returns the kind of engine that stores the object.
  storage::EngineKind KindOf(std::string_view object) const;
  const std::string& folder() const { return folder_; }
  NodeId node() const { return node_; }
  // Returns whether the replica lacked some data, or some of its data is unreadable. Another copy
  // may then be better.
  bool incomplete() const;
  // Returns whether this copy belongs to a replica of the slot group and has all of the group's
  // objects as of its last membership change. Returns false for a copy from before that change, or
  // from an unfinished state transfer.
  bool IsWholeFor(const SlotGroup& group) const;
  // Returns whether the directory contains a replica: false if the node never held the shard, or
  // has handed it over to other nodes.
  bool held() const { return held_; }
  // Returns whether the directory records any change of the shard's membership.
  bool has_moved() const { return has_moved_; }

 private:
  ReplicaCopy() = default;

  std::string folder_;
  NodeId node_;
  bool held_ = false, has_moved_ = false;
  std::unique_ptr<Disk> disk_;
  NoExecutor executor_;
  std::unique_ptr<EntryStore> entries_;
  std::unique_ptr<storage::EngineSet> engine_set_;
  std::unique_ptr<StorageEngine> engine_;
};

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_REPLICA_COPY_H_
