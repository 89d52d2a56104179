// The rules by which the nodes of a cluster agree on a data format (storage/FORMAT.md, "A newer
// format"). The real node and the simulated one both follow them; each keeps the format of a folder
// in its own way.
#ifndef PAXOSSTORE_STORAGE_LOG_FORMAT_NEGOTIATION_H_
#define PAXOSSTORE_STORAGE_LOG_FORMAT_NEGOTIATION_H_

#include <cstdint>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "core/base/ids.h"

namespace paxosstore::storage {

// The newest format that each other node reads. 0 means that the node is not connected, so it may
// come back with an older program.
using AnnouncedFormats = std::vector<std::pair<NodeId, uint32_t>>;

// The format to which a folder may be raised, if its own program reads formats up to `reads_upto`.
// The result may be lower than the format that the folder has.
uint32_t FormatThatAllRead(uint32_t reads_upto, const AnnouncedFormats& others);

// Whether a folder may be raised to a format that another node already uses. FailedPrecondition if
// its own program does not read that format.
absl::Status CheckMayFollow(uint32_t reads_upto, uint32_t format);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_FORMAT_NEGOTIATION_H_
