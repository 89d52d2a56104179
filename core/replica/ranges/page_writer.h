// Writes the entries that another replica reports as chosen. An object that is not in use goes
// straight into the log and the storage engine, with the record that ObjectLog would write. Any
// other object learns the entry through its Object.
#ifndef PAXOSSTORE_CORE_REPLICA_RANGES_PAGE_WRITER_H_
#define PAXOSSTORE_CORE_REPLICA_RANGES_PAGE_WRITER_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/messages/range_messages.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

class PageWriter {
 public:
  PageWriter(ShardCore* core, Objects* objects) : core_(core), objects_(objects) {}

  struct Written {
    uint32_t copied = 0;
    // The objects whose entries were needed, but came without a usable value.
    std::vector<std::string> lacking;
  };
  // Writes those of `entries` that are newer than this replica's. This may fail the shard.
  Written Write(const std::vector<RangeReply::Entry>& entries);
  // Records that the vote in `version` is chosen, if it is still this replica's pending vote.
  void LearnVote(const ObjectVersion& version);

  // Returns true if copies should wait for the disk before they ask for further pages.
  bool IsAheadOfDisk() const;
  // Returns the number of objects whose copied elements a power cut could still undo.
  uint64_t unflushed() const { return unflushed_; }

 private:
  bool IsUnused(const Row& row) const;
  bool WriteDirectly(const Row& row, const RangeReply::Entry& entry, const ValuePtr& value);
  void ApplyElements(const RangeReply::Entry& entry, const ElementBatch& batch);
  void FlushSoon();

  ShardCore* const core_;
  Objects* const objects_;
  EntryRecord record_;  // All entries reuse this record, to avoid allocations.
  // The bytes that pages have added to the backlog of the disk.
  uint64_t unsynced_bytes_ = 0;
  uint64_t unflushed_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_RANGES_PAGE_WRITER_H_
