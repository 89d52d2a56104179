// Writes the hint files of closed segments, one block a step. It never syncs them, because a start
// ignores a torn hint. If a hint cannot be written, the segment stays without one.
#ifndef PAXOSSTORE_STORAGE_BITCASK_HINT_WRITER_H_
#define PAXOSSTORE_STORAGE_BITCASK_HINT_WRITER_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "absl/container/btree_map.h"
#include "core/runtime/runtime.h"
#include "storage/bitcask/hint.h"
#include "storage/bitcask/log.h"

namespace paxosstore::storage::bitcask {

// What a start has found out about hints.
struct Hints {
  absl::btree_map<SegmentNumber, uint64_t> files;       // existing hint files and their sizes
  absl::btree_map<SegmentNumber, std::string> entries;  // entries of segments without a hint file
};

class HintWriter {
 public:
  HintWriter(Disk* disk, Segments* segments, const GroupWriter* writer, Executor* executor,
             const BitcaskOptions& options, Hints hints)
      : disk_(disk),
        segments_(segments),
        writer_(writer),
        executor_(executor),
        prefix_(options.prefix),
        hints_(std::move(hints)) {}

  // These records of the segment are durable.
  void Add(SegmentNumber segment, std::string_view entries) { hints_.entries[segment] += entries; }
  // Call it before the segment is freed.
  void Remove(SegmentNumber segment);

  // Looks for a segment without a hint. Call it when a group has become durable.
  void Kick();
  uint64_t written_bytes() const { return written_bytes_; }
  uint64_t file_bytes() const;

 private:
  void Step();
  bool Choose();
  absl::Status Begin();
  absl::Status WriteBlock();

  Disk* const disk_;
  Segments* const segments_;
  const GroupWriter* const writer_;
  Executor* const executor_;
  const std::string prefix_;
  Hints hints_;
  bool posted_ = false;
  SegmentNumber segment_;  // 0: none
  std::string entries_;    // of segment_
  uint64_t done_ = 0;      // written bytes of entries_
  std::unique_ptr<File> file_;
  uint64_t at_ = 0;  // offset in the file
  uint64_t written_bytes_ = 0;
  Alive alive_;
};

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_HINT_WRITER_H_
