#include "storage/entries/value_record.h"

#include <optional>
#include <string>

#include "storage/log/entry_codec.h"

namespace paxosstore::storage {
namespace {

absl::Status OtherObject(std::string_view object) {
  return absl::DataLossError("record does not belong to object " + std::string(object));
}

absl::Status NotInside(EntryId entry) {
  return absl::DataLossError("record does not hold entry " + ToString(entry));
}

}  // namespace

absl::StatusOr<std::string_view> ValueInside(const RecordView& record, std::string_view object,
                                             EntryId entry) {
  if (record.type == RecordType::kKept) {
    const std::optional<KeptRecord> kept = DecodeKept(record.payload);
    if (!kept.has_value() || kept->object != object) return OtherObject(object);
    if (kept->entry != entry) return NotInside(entry);
    return kept->value;
  }
  const std::optional<StateRecord> state = DecodeState(record.payload);
  if (!state.has_value() || state->object != object) return OtherObject(object);
  const std::optional<std::string_view> value = InsideValue(*state, entry);
  if (!value.has_value()) return NotInside(entry);
  return *value;
}

}  // namespace paxosstore::storage
