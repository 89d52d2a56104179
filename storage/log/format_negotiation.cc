#include "storage/log/format_negotiation.h"

#include <algorithm>
#include <string>

#include "core/base/planted_bug.h"

namespace paxosstore::storage {

uint32_t FormatThatAllRead(uint32_t reads_upto, const AnnouncedFormats& others) {
  if (PLANTED_BUG(kFormatRaisedAlone)) return reads_upto;
  for (const auto& [node, format] : others) reads_upto = std::min(reads_upto, format);
  return reads_upto;
}

absl::Status CheckMayFollow(uint32_t reads_upto, uint32_t format) {
  if (format <= reads_upto) return absl::OkStatus();
  return absl::FailedPreconditionError("another node has sent data of format " +
                                       std::to_string(format) + ", which this version cannot read");
}

}  // namespace paxosstore::storage
