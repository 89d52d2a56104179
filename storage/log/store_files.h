// Tells the files of the log and the engines from what somebody else has put beside them. Only the
// former are ever deleted.
#ifndef PAXOSSTORE_STORAGE_LOG_STORE_FILES_H_
#define PAXOSSTORE_STORAGE_LOG_STORE_FILES_H_

#include <string_view>

namespace paxosstore::storage {

// Before the name of a file in quarantine (quarantine.h).
inline constexpr std::string_view kQuarantinePrefix = "damaged-";

// Whether the log or an engine makes files of this name, in quarantine or not.
bool IsStoreFile(std::string_view name);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_STORE_FILES_H_
