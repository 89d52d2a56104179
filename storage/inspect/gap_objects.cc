#include "storage/inspect/gap_objects.h"

#include <optional>

#include "storage/log/entry_codec.h"
#include "storage/log/kept_codec.h"

namespace paxosstore::admin {

using storage::RecordView;

std::optional<std::string_view> ObjectOf(const RecordView& record) {
  if (record.type == storage::RecordType::kIncarnation) return std::nullopt;
  if (record.type == storage::RecordType::kKept) {
    const std::optional<storage::KeptRecord> kept = storage::DecodeKept(record.payload);
    return kept.has_value() ? std::optional(kept->object) : std::nullopt;
  }
  const std::optional<storage::StateRecord> state = storage::DecodeState(record.payload);
  return state.has_value() ? std::optional(state->object) : std::nullopt;
}

Objects ObjectsIn(std::string_view bytes, storage::SegmentNumber segment, uint64_t offset) {
  Objects objects;
  while (!bytes.empty()) {
    size_t step = 1;  // after damage, a record may begin at any byte
    const std::optional<RecordView> record = storage::RecordCursor(bytes, segment, offset).Next();
    const std::optional<std::string_view> object =
        record.has_value() ? ObjectOf(*record) : std::nullopt;
    if (object.has_value()) {
      step = record->location.length;
      const bool sound = storage::DecodeRecord(bytes.substr(0, step), record->location).has_value();
      objects[std::string(*object)] |= !sound;
    }
    bytes.remove_prefix(step);
    offset += step;
  }
  return objects;
}

}  // namespace paxosstore::admin
