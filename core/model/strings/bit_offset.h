// Parses and checks the offset of a bit in a string, as given to SETBIT and BITFIELD.
#ifndef PAXOSSTORE_CORE_MODEL_STRINGS_BIT_OFFSET_H_
#define PAXOSSTORE_CORE_MODEL_STRINGS_BIT_OFFSET_H_

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/model/limits.h"
#include "core/model/number.h"
#include "core/model/reply.h"

namespace paxosstore::model {

// The exclusive upper limit of a bit offset. As in Redis, it is the number of bits in 512 MiB.
inline constexpr int64_t kBitOffsetMax = int64_t{1} << 32;

inline std::optional<uint64_t> ParseBitOffset(std::string_view text) {
  const int64_t bit = ParseInt64(text).value_or(-1);
  if (bit < 0 || bit >= kBitOffsetMax) return std::nullopt;
  return static_cast<uint64_t>(bit);
}
inline Reply BitOffsetError() {
  return Reply::Error("ERR bit offset is not an integer or out of range");
}
// Returns whether `bits` bits at `offset` fit within the maximum size of a string.
inline bool FitsString(uint64_t offset, uint64_t bits) {
  return (offset + bits + 7) / 8 <= kValueBytesMax;
}

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STRINGS_BIT_OFFSET_H_
