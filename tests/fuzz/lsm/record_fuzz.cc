// Any bytes as a record, a key, an object's meta and a deleted range. What decodes is encoded to
// the same bytes again.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "core/base/check.h"
#include "storage/lsm/key.h"
#include "storage/lsm/object_directory.h"
#include "storage/lsm/record.h"
#include "tests/fuzz/target.h"

namespace lsm = paxosstore::storage::lsm;

namespace {

void TryKey(std::string_view key) {
  const std::optional<size_t> prefix = lsm::PrefixLength(key);
  const std::optional<std::string> object = lsm::ObjectOfKey(key);
  CHECK(prefix.has_value() == object.has_value());
  if (!object.has_value()) return;
  CHECK(lsm::ObjectPrefix(*object) == key.substr(0, *prefix));
  const auto range = lsm::ParseRangeKey(key);
  if (range.has_value()) CHECK(lsm::RangeKey(*object, range->first, range->second) == key);
}

}  // namespace

FUZZ_TARGET(lsm_record) {
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  TryKey(bytes);
  lsm::RecordView record;
  if (lsm::DecodeRecord(bytes, record)) {
    std::string again;
    lsm::AppendRecord(record, again);
    CHECK(again == bytes);
  }
  lsm::ObjectMeta meta;
  if (lsm::DecodeObjectMeta(bytes, meta)) CHECK(lsm::Encode(meta) == bytes);
  lsm::RangeDelete range;
  if (lsm::DecodeRange(bytes, range)) CHECK(lsm::EncodeRange(range.from, range.to) == bytes);
  return 0;
}
