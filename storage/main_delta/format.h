// The names and headers of main files, and the positions of records in the delta log. FORMAT.md has
// the byte map.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_FORMAT_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_FORMAT_H_

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace paxosstore::storage::main_delta {

inline constexpr uint32_t kMainFormatVersion = 1;
inline constexpr uint32_t kFileHeaderBytes = 32;

// "md-main-000023".
std::string MainFileName(uint64_t number);
// The file's number; nullopt if `name` does not have that form.
std::optional<uint64_t> ParseMainFileName(std::string_view name);
std::string EncodeMainHeader(uint64_t number);

// Identifies a record of the delta log for ever, because file numbers are not used twice. 0: none.
struct Lsn {
  uint64_t file = 0;
  uint32_t at = 0;  // offset of the record
  bool none() const { return file == 0; }
  friend auto operator<=>(const Lsn&, const Lsn&) = default;
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_FORMAT_H_
