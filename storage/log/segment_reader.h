// Reads a segment's commit groups from front to back, in large pieces. Recovery and the cleaner use
// it.
#ifndef PAXOSSTORE_STORAGE_LOG_SEGMENT_READER_H_
#define PAXOSSTORE_STORAGE_LOG_SEGMENT_READER_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/base/threshold.h"
#include "storage/log/slot.h"

namespace paxosstore::storage {

class SegmentReader {
 public:
  struct Group {
    GroupHeader header;
    std::string_view payload;  // valid until the next call
  };

  // `slot` must outlive the reader and must not grow during that time. `salvaging` is as for
  // Slot::Read.
  SegmentReader(const Slot* slot, LogMark mark, bool salvaging = false)
      : slot_(slot), mark_(mark), salvaging_(salvaging) {}

  // The group whose header is at `offset`, with verified checksums. nullopt if there is none; then
  // why() says what is wrong. Errors come from the disk.
  absl::StatusOr<std::optional<Group>> ReadGroup(uint64_t offset);
  const std::string& why() const { return why_; }

  // Reads at most `bytes` more of the group at `offset`. Returns true when ReadGroup has nothing
  // left to read. For callers that must not block the thread while a large group is read.
  absl::StatusOr<bool> FetchGroup(uint64_t offset, uint64_t bytes);

  // The header at `offset` if it is sound, even if the payload is not.
  absl::StatusOr<std::optional<GroupHeader>> ReadHeader(uint64_t offset);

  // Calls `visit` for each sound group header in [from, until), even if its payload is not sound,
  // and whatever lies between the headers. Shows what these headers attest.
  absl::Status ScanHeaders(uint64_t from, uint64_t until,
                           absl::FunctionRef<void(const GroupHeader&)> visit);

 private:
  static constexpr auto kPieceBytes = THRESHOLD(kSegmentReadBytes, uint64_t{256} << 10);

  // The `length` bytes at `offset`, or fewer at the end of the file.
  absl::StatusOr<std::string_view> Bytes(uint64_t offset, uint64_t length);
  std::optional<GroupHeader> HeaderAt(std::string_view bytes, uint64_t offset) const;
  std::optional<Group> Reject(std::string why);

  const Slot* const slot_;
  const LogMark mark_;
  const bool salvaging_;
  std::string piece_;
  uint64_t piece_at_ = 0;
  std::string why_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_SEGMENT_READER_H_
