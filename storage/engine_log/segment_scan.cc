#include "storage/engine_log/segment_scan.h"

#include <algorithm>
#include <optional>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::storage::engine_log {

SegmentScan ScanSegment(std::string_view bytes, LogMark mark, SegmentNumber segment,
                        GroupReader& reader) {
  const auto header_at = [&](uint64_t offset) -> std::optional<GroupHeader> {
    const auto header = DecodeGroupHeader(bytes.substr(offset), mark, {segment, offset});
    if (!header.has_value() || header->end() > bytes.size()) return std::nullopt;
    return header;
  };
  // Returns the first offset of a header at or after `offset`; the end of the file if there is
  // none. A header shows that all earlier groups were durable, even if its own group is cut short.
  const auto next_header = [&](uint64_t offset) {
    offset = AlignGroup(offset);
    while (offset < bytes.size() &&
           !DecodeGroupHeader(bytes.substr(offset), mark, {segment, offset}).has_value())
      offset += kGroupAlignment;
    return offset;
  };
  // The bytes from `begin` to `end` are meant to be a group's header and its records.
  const auto read = [&](uint64_t begin, uint64_t end) {
    const std::string_view before_end = bytes.substr(0, std::min<uint64_t>(end, bytes.size()));
    const uint64_t at = begin + kGroupHeaderBytes;
    return reader.Read(before_end.substr(std::min<uint64_t>(at, before_end.size())), {segment, at});
  };
  SegmentScan scan;
  for (uint64_t offset = kFirstGroup; offset < bytes.size();) {
    const std::optional<GroupHeader> header = header_at(offset);
    if (header.has_value() && read(offset, header->end())) {
      reader.Take();
      scan.end = scan.taken_end = header->end();
      scan.last_group = offset;
      offset = AlignGroup(header->end());
      continue;
    }
    const uint64_t next = next_header(header.has_value() ? header->end() : offset + 1);
    const bool torn = next >= bytes.size();
    if (!torn) scan.damaged = true;
    if (!torn || PLANTED_BUG(kEngineTornTailAccepted)) {
      DECISION(kWholeNode,
               "takes what is readable of the damaged group at offset {} of engine segment {} (it "
               "is the last: {})",
               offset, segment, torn);
      read(offset, next);
      reader.Take();
      scan.taken_end = next;
    }
    offset = next;
  }
  DECISION(kWholeNode, "recovers engine segment {} up to offset {} (damaged: {})", segment,
           scan.taken_end, scan.damaged);
  return scan;
}

}  // namespace paxosstore::storage::engine_log
