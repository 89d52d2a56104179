#include "storage/entries/replay.h"

#include <optional>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/paxoslog/default_object.h"
#include "storage/entries/state_record.h"
#include "storage/log/entry_codec.h"

namespace paxosstore::storage {
namespace {

absl::Status ReplayKept(const RecordView& view, Directory& directory) {
  const std::optional<KeptRecord> record = DecodeKept(view.payload);
  if (!record.has_value()) return absl::DataLossError("record is malformed");
  if (PLANTED_BUG(kKeptNotRecovered)) return absl::OkStatus();
  directory.Keep(directory.FindOrAdd(record->object), {record->entry, view.location});
  return absl::OkStatus();
}

}  // namespace

absl::Status Replay(const RecordView& view, Directory& directory) {
  if (view.type == RecordType::kIncarnation) return absl::OkStatus();
  if (view.type == RecordType::kKept) return ReplayKept(view, directory);
  const std::optional<StateRecord> record = DecodeState(view.payload);
  DECISION_IF(!record.has_value(), kWholeNode,
              "cannot decode the record at offset {} of log segment {}", view.location.offset,
              view.location.segment);
  if (!record.has_value()) return absl::DataLossError("record is malformed");
  Directory::Object& object = directory.FindOrAdd(record->object);
  const ObjectLogState previous = object.state();
  const ObjectLogState state = StateOf(*record, view.location, previous);
  if (!Directory::GoesOn(previous, state))
    return absl::DataLossError("record is older than the one before it");
  directory.Update(object, state);
  return absl::OkStatus();
}

absl::Status ReplayRecovering(const RecordView& view, Directory& directory, bool keep_votes) {
  if (!HoldsState(view.type)) return absl::OkStatus();
  std::optional<StateRecord> record = DecodeState(view.payload);
  if (!record.has_value()) return absl::OkStatus();
  if (!keep_votes) {
    record->promised = record->accepted = Ballot();
    record->accepted_value = StoredValue();
  }
  Directory::Object& object = directory.FindOrAdd(record->object);
  ObjectLogState state = StateOf(*record, view.location, object.state());
  // A default object speaks for the objects without a record, and records may have been lost.
  if (IsDefaultObject(record->object) && !PLANTED_BUG(kDefaultKeptAfterLoss)) {
    state = ObjectLogState();
    state.newest = view.location;
  }
  if (state.chosen < object.state().chosen) return absl::OkStatus();
  state.recovering = true;
  DECISION(record->object, "salvages entry {} from log segment {}, and marks it as recovering",
           state.chosen, view.location.segment);
  directory.Update(object, state);
  return absl::OkStatus();
}

}  // namespace paxosstore::storage
