#include "core/paxoslog/entry_store.h"

#include "core/base/check.h"

namespace paxosstore {

void ApplyRecord(const EntryRecord& record, LogState* state) {
  if (record.kind == EntryRecord::Kind::kRemoved) {
    *state = {};
    return;
  }
  if (record.kind == EntryRecord::Kind::kChosen) {
    CHECK(record.entry > state->chosen);
    CHECK(record.value != nullptr);
    *state = {record.entry, record.value, {}, record.recovering};
    return;
  }
  if (record.previous_is_chosen) {
    CHECK(state->pending.value != nullptr);
    *state = {state->chosen.Next(), state->pending.value, {}};
  }
  CHECK_EQ(record.entry, state->chosen.Next());
  CHECK_GE(record.promised, state->pending.promised);
  state->recovering = false;
  state->pending.promised = record.promised;
  if (record.kind == EntryRecord::Kind::kPromise) return;
  CHECK_GE(record.accepted, state->pending.accepted);
  state->pending.accepted = record.accepted;
  state->pending.value = record.value;
}

}  // namespace paxosstore
