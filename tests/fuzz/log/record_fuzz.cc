// Any bytes as a record of the log, as its payloads, as headers, and as the memory file.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/check.h"
#include "core/base/crc32c.h"
#include "storage/entries/memory_file.h"
#include "storage/log/entry_codec.h"
#include "storage/log/format.h"
#include "storage/log/record.h"
#include "tests/fuzz/target.h"

namespace {

using namespace paxosstore::storage;  // NOLINT: everything here is its

// With a checksum that is right, or nothing would ever get past it.
void AsMemory(std::string_view bytes) {
  static_cast<void>(DecodeMemory(bytes));
  std::string sealed = EncodeMemory({}).substr(0, 8);
  const uint32_t crc = paxosstore::Crc32c(bytes);
  for (int i = 0; i < 4; ++i) sealed += static_cast<char>(crc >> (8 * i));
  sealed += bytes;
  if (const auto memory = DecodeMemory(sealed); memory.ok()) {
    CHECK(DecodeMemory(EncodeMemory(*memory)).value() == *memory);
  }
}

void AsGroup(std::string_view bytes) {
  RecordCursor cursor(bytes, SegmentNumber(1), kFirstGroupAt);
  size_t records = 0;
  while (cursor.Next().has_value()) CHECK(++records <= bytes.size());
  const LogMark mark = MarkFromSalt(0);
  static_cast<void>(DecodeSlotHeader(bytes));
  static_cast<void>(DecodeSegmentHeader(bytes, mark));
  static_cast<void>(DecodeGroupHeader(bytes, mark));
}

}  // namespace

FUZZ_TARGET(log_record) {
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  if (const auto state = DecodeState(bytes); state.has_value()) {
    std::string again;
    EncodeState(*state, again);
    CHECK(again == bytes);
    static_cast<void>(ForEachEntryRecord(RecordType::kSnapshot, bytes, [](const auto&) {}));
  }
  static_cast<void>(DecodeKept(bytes));
  AsGroup(bytes);
  AsMemory(bytes);
  return 0;
}
