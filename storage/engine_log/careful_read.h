// Reads files at the start of an engine, when wrong bytes would do much harm. Some reads fail only
// once, and some return the bytes of another place only once.
#ifndef PAXOSSTORE_STORAGE_ENGINE_LOG_CAREFUL_READ_H_
#define PAXOSSTORE_STORAGE_ENGINE_LOG_CAREFUL_READ_H_

#include <cstdint>
#include <string>

#include "core/runtime/runtime.h"

namespace paxosstore::storage::engine_log {

// Returns the first `length` bytes of the file, or fewer if it is shorter. Reads each piece until
// two reads agree. Returns zeros for unreadable bytes, so that nothing sound is found there.
std::string ReadCarefully(const File& file, uint64_t length);

}  // namespace paxosstore::storage::engine_log

#endif  // PAXOSSTORE_STORAGE_ENGINE_LOG_CAREFUL_READ_H_
