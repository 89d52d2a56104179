// The segment files of an engine's log: those that hold records, the one that is prepared for the
// next segment, and the free ones.
//
// A segment is written only when the name of its file is durable. Its file is free only when the
// removal of that name is durable. Old bytes in a file belong to other segments, whose numbers are
// never used again.
#ifndef PAXOSSTORE_STORAGE_ENGINE_LOG_SEGMENTS_H_
#define PAXOSSTORE_STORAGE_ENGINE_LOG_SEGMENTS_H_

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "storage/engine_log/group.h"
#include "storage/engine_log/inventory.h"
#include "storage/log/alive.h"

namespace paxosstore::storage::engine_log {

// The last group that a start has found. It may be missing on the platter.
struct Tail {
  Place place;  // segment 0: there is no segment
  std::string bytes;
};

class Segments {
 public:
  Segments(Disk* disk, const Options& options, Inventory found);

  using Table = Inventory::Table;
  Table& table() { return table_; }
  const Table& table() const { return table_; }
  Segment* Find(SegmentNumber number);
  LogMark mark() const { return mark_; }

  // Makes durable what was found, then removes unneeded files. After that, segments may be
  // prepared, written and freed.
  void Start(const Tail& tail, Done done);

  // Makes the file of a new segment and adds the segment to the table.
  void Prepare(SegmentNumber number, Done done);
  // Fills in the group's header and writes the group. REQUIRES: its segment is in the table.
  absl::Status Write(Group& group);
  // Sets how many free files are kept at most.
  void KeepFree(uint32_t files);
  // Frees a segment. `done` runs when no crash can bring it back. Snapshots that exist now can
  // still read its old bytes. REQUIRES: nothing in it is needed.
  void Free(SegmentNumber number, Done done);

  // Reads from a segment that is in use or that a snapshot may still need.
  absl::Status Read(SegmentNumber number, uint64_t offset, uint64_t length, std::string* out) const;
  absl::Status Damage(SegmentNumber number, uint64_t offset, std::string_view what) const;
  uint64_t read_bytes() const { return read_bytes_; }
  uint64_t written_bytes() const { return written_bytes_; }
  uint64_t file_bytes() const;

  // Snapshots are numbered in the order of their creation. Freed files stay readable for them.
  uint64_t Pin();
  void Unpin(uint64_t pin);

 private:
  struct Freed {
    FreeFile free;
    std::shared_ptr<File> file;
    uint64_t last_pin;  // the last snapshot made before it was freed
    bool damaged = false;
  };
  absl::Status RewriteTail(const Tail& tail);
  void OnFoundDurable();
  absl::Status WriteHeader(SegmentNumber number);
  void Recycle();

  Disk* const disk_;
  const Options options_;
  const LogMark mark_;
  uint32_t free_files_;
  bool started_ = false;
  Table table_;
  Segment prepared_;
  std::vector<FreeFile> free_;
  std::vector<std::string> rubbish_;             // valid until Start
  std::vector<std::string> damaged_;             // valid until Start
  absl::btree_map<SegmentNumber, Freed> freed_;  // must not be overwritten yet
  std::set<uint64_t> pins_;
  uint64_t next_pin_ = 1;
  mutable uint64_t read_bytes_ = 0;
  uint64_t written_bytes_ = 0;
  Alive alive_;
};

}  // namespace paxosstore::storage::engine_log

#endif  // PAXOSSTORE_STORAGE_ENGINE_LOG_SEGMENTS_H_
