// The data of one shard of one node, opened as the node would open it, but read-only.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_REPLICA_COPY_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_REPLICA_COPY_H_

#include <memory>
#include <string>

#include "absl/status/statusor.h"
#include "storage/engines/engine_set.h"
#include "storage/entries/log_entry_store.h"
#include "tools/paxosctl/no_executor.h"
#include "tools/paxosctl/read_only_disk.h"

namespace paxosstore::paxosctl {

class ReplicaCopy {
 public:
  // Reads everything that is still readable in damaged data. FailedPrecondition if this program
  // does not know its format. `node`: whose data it is, if that is known.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<ReplicaCopy>> Open(const std::string& folder,
                                                                         NodeId node = {});

  const EntryStore& entries() const { return *entries_; }
  const StorageEngine& engine() const { return *engine_; }
  const std::string& folder() const { return folder_; }
  NodeId node() const { return node_; }
  // The replica did not have everything, or some of its data is unreadable: another copy may be
  // better.
  bool incomplete() const;
  // It is a replica of the group, with all objects as of the group's last change. Not so a copy
  // from before that change, or of a node that was still taking the objects over.
  bool IsWholeFor(const SlotGroup& group) const;
  // False: the node never had the shard, or has given it away.
  bool held() const { return held_; }
  bool has_moved() const { return has_moved_; }

 private:
  ReplicaCopy() = default;

  std::string folder_;
  NodeId node_;
  bool held_ = false, has_moved_ = false;
  std::unique_ptr<ReadOnlyDisk> disk_;
  NoExecutor executor_;
  std::unique_ptr<EntryStore> entries_;
  std::unique_ptr<StorageEngine> engine_;
};

}  // namespace paxosstore::paxosctl

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_REPLICA_COPY_H_
