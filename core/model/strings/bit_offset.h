// Parses, checks and locates the offset of a bit in a string, as given to SETBIT and BITFIELD.
#ifndef PAXOSSTORE_CORE_MODEL_STRINGS_BIT_OFFSET_H_
#define PAXOSSTORE_CORE_MODEL_STRINGS_BIT_OFFSET_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/model/limits.h"
#include "core/model/number.h"
#include "core/model/reply.h"
#include "core/model/strings/string_value.h"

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

// Returns the bytes of `string` that hold the `bits` bits at `offset`, padded with zeros. A null
// `string` counts as empty.
inline std::string BytesOfBits(ElementOverlay& elements, const KeyEntry* string, uint64_t offset,
                               uint64_t bits) {
  const uint64_t count = (offset % 8 + bits + 7) / 8;
  std::string bytes = string == nullptr ? "" : ReadString(elements, *string, offset / 8, count);
  bytes.resize(count, '\0');
  return bytes;
}

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STRINGS_BIT_OFFSET_H_
