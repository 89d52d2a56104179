// Reads a whole segment and finds its groups of records.
//
// A group is written only when the previous one is durable. So a crash can tear only the last
// group. The log has not reported that group to anybody, so it counts as never written. If a sound
// group follows bytes that are not sound, those bytes are damage, and each record in them that is
// itself sound counts.
#ifndef PAXOSSTORE_STORAGE_ENGINE_LOG_SEGMENT_SCAN_H_
#define PAXOSSTORE_STORAGE_ENGINE_LOG_SEGMENT_SCAN_H_

#include <cstdint>
#include <string_view>

#include "storage/engine_log/format.h"

namespace paxosstore::storage::engine_log {

// Decodes the engine's records.
class GroupReader {
 public:
  virtual ~GroupReader() = default;
  // Reads what may be the records of a group; the first is at `place`. True if everything is sound.
  // Keeps the sound records until the next call.
  virtual bool Read(std::string_view payload, Place place) = 0;
  // Accepts the sound records of the last Read.
  virtual void Take() = 0;
};

struct SegmentScan {
  uint64_t end = kFirstGroup;        // end of the last sound group
  uint64_t last_group = 0;           // offset of the last sound group; 0: none
  uint64_t taken_end = kFirstGroup;  // end of the last group of which any record counts
  bool damaged = false;              // a group header follows unsound bytes
};

// `bytes` is the file from its beginning.
SegmentScan ScanSegment(std::string_view bytes, LogMark mark, SegmentNumber segment,
                        GroupReader& reader);

}  // namespace paxosstore::storage::engine_log

#endif  // PAXOSSTORE_STORAGE_ENGINE_LOG_SEGMENT_SCAN_H_
