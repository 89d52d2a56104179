// Checks a shard's log. Reads every used byte, also where a starting node would use a hint instead.
//
// The verdict is that of recovery (storage/log/log_recovery.h). Recovery stops at the first damage;
// this code reports all of it, with the affected objects.
#ifndef PAXOSSTORE_STORAGE_INSPECT_VERIFY_LOG_H_
#define PAXOSSTORE_STORAGE_INSPECT_VERIFY_LOG_H_

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"
#include "storage/log/format.h"
#include "storage/log/record.h"

namespace paxosstore::admin {

// Finds the objects with records in damaged bytes. Each record has its own checksum, so most of the
// objects can be named.

// Returns the name of the record's object, or nullopt if the record has none or is malformed.
std::optional<std::string_view> ObjectOf(const storage::RecordView& record);

// Maps an object's name to whether one of its records is damaged. If so, the name may be wrong too.
using Objects = std::map<std::string, bool>;
// Returns the objects with records in `bytes`, which begin at `offset` in the segment.
Objects ObjectsIn(std::string_view bytes, storage::SegmentNumber segment, uint64_t offset);

struct Damage {
  std::string file;  // empty if only recovery reports the damage; `what` then has all details
  uint64_t from = 0;
  uint64_t until = 0;
  std::string what;
  Objects objects;
};

struct SegmentReport {
  storage::SegmentNumber segment;
  std::string file;
  uint64_t records = 0;
  uint64_t end = 0;
  bool torn = false;
  bool damaged = false;  // set even if the segment is no longer needed
};

struct LogReport {
  std::vector<SegmentReport> segments;
  // The damage found, except in data that a start does not need: free segments, and segments that
  // an earlier start found damaged and discarded.
  std::vector<Damage> damages;

  // Only the last segment can be torn.
  bool torn() const { return !segments.empty() && segments.back().torn; }
};

// Reports damage only if two passes find it, because a running node may change the files during the
// first one. An error status means that reading failed, never that the content is damaged.
[[nodiscard]] absl::StatusOr<LogReport> VerifyLog(Disk* disk);
// Checks one segment. The report has no segment if the file is a spare. InvalidArgument if the file
// does not belong to a log.
[[nodiscard]] absl::StatusOr<LogReport> VerifySegment(Disk* disk, const std::string& file);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_STORAGE_INSPECT_VERIFY_LOG_H_
