// Tells the files of the log and the engines from what somebody else has put beside them. Only the
// former are ever deleted. Also formats and parses the names of numbered files.
#ifndef PAXOSSTORE_STORAGE_LOG_STORE_FILES_H_
#define PAXOSSTORE_STORAGE_LOG_STORE_FILES_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace paxosstore::storage {

// Before the name of a file in quarantine (quarantine.h).
inline constexpr std::string_view kQuarantinePrefix = "damaged-";

// Whether the log or an engine makes files of this name, in quarantine or not.
bool IsStoreFile(std::string_view name);

// Returns `prefix` followed by `number`, padded with zeros to six digits: "lsm-000017".
std::string NumberedName(std::string_view prefix, uint64_t number);
// Returns nullopt unless `name` is exactly what NumberedName returns for a number up to `most`.
std::optional<uint64_t> ParseNumberedName(std::string_view prefix, std::string_view name,
                                          uint64_t most = 999'999'999'999'999'999);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_STORE_FILES_H_
