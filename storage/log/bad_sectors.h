// Reads around the places of a file that the disk cannot read.
#ifndef PAXOSSTORE_STORAGE_LOG_BAD_SECTORS_H_
#define PAXOSSTORE_STORAGE_LOG_BAD_SECTORS_H_

#include <cstdint>
#include <string>

#include "core/runtime/runtime.h"

namespace paxosstore::storage {

// Exactly `length` bytes from `offset`, with zeros for each page that fails again and again.
std::string ReadWhatIsReadable(const File& file, uint64_t offset, uint64_t length);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_BAD_SECTORS_H_
