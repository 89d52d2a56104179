// Converts between an object's state in the directory and the record that holds it on the disk.
// The steps of a write are inline, so that their large structs are not copied.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_STATE_RECORD_H_
#define PAXOSSTORE_STORAGE_ENTRIES_STATE_RECORD_H_

#include <string>
#include <string_view>

#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/paxoslog/entry_store.h"
#include "storage/entries/object_log_state.h"
#include "storage/log/entry_codec.h"

namespace paxosstore::storage {

// What an EntryRecord says, as a view. Its value may be encoded already.
struct StateChange {
  EntryRecord::Kind kind;
  std::string_view object;
  EntryId entry;
  bool previous_is_chosen;
  Ballot promised, accepted;
  StoredValue value;
  bool recovering;
  ProposalId id;  // This is the id of `value`, if there is one.
};

// Describes a value that goes inside a record. A null value is absent.
StoredValue Inside(const ValuePtr& value);
inline StoredValue Inside(const ValueView& value) {
  return {StoredValue::Where::kInside,
          value.live_keys,
          value.elements,
          value.expiry,
          value.encoded,
          nullptr,
          {}};
}

// Describes a value that an earlier record holds.
inline StoredValue Elsewhere(const ValueRef& ref) {
  if (!ref.present()) return {};
  return {
      StoredValue::Where::kElsewhere, ref.live_keys, ref.elements, ref.expiry, {}, nullptr, ref.at};
}

// Returns where a value is, if its description was found in the record at `at`.
inline ValueRef RefOf(const StoredValue& stored, const Location& at) {
  if (stored.where == StoredValue::Where::kAbsent) return ValueRef();
  return {stored.where == StoredValue::Where::kInside ? at : stored.elsewhere, stored.live_keys,
          stored.elements, stored.expiry};
}

// Returns the message for a record about `entry` that does not fit the state of its object.
std::string Mismatch(std::string_view object, EntryId entry, EntryId chosen);

[[gnu::always_inline]] inline void CheckAllowed(const ObjectLogState& state,
                                                const StateChange& record) {
  if (record.kind == EntryRecord::Kind::kChosen) {
    CHECK_MSG(record.entry > state.chosen, Mismatch(record.object, record.entry, state.chosen));
    CHECK(record.value.where == StoredValue::Where::kInside);
    return;
  }
  if (record.previous_is_chosen) {
    CHECK_MSG(state.accepted_value.present(), Mismatch(record.object, record.entry, state.chosen));
    CHECK_MSG(record.entry == state.chosen.Next().Next(),
              Mismatch(record.object, record.entry, state.chosen));
  } else {
    CHECK_MSG(record.entry == state.chosen.Next(),
              Mismatch(record.object, record.entry, state.chosen));
    CHECK_MSG(record.promised >= state.promised || state.recovering,
              Mismatch(record.object, record.entry, state.chosen));
  }
  if (record.kind == EntryRecord::Kind::kAccept) {
    CHECK(record.value.where == StoredValue::Where::kInside);
    CHECK(!record.accepted.IsNone());
    CHECK_MSG(record.accepted <= record.promised,
              Mismatch(record.object, record.entry, state.chosen));
  } else {
    CHECK_MSG(record.previous_is_chosen || state.accepted <= record.promised,
              Mismatch(record.object, record.entry, state.chosen));
  }
}

// Changes `state` as `record` says. The place of its value and `newest` are not known yet. CHECKs
// the requirements of EntryStore::Write.
[[gnu::always_inline]] inline void Follow(const StateChange& record, ObjectLogState& state) {
  if (record.kind == EntryRecord::Kind::kRemoved) {
    state = {};
    return;
  }
  CheckAllowed(state, record);
  const Location accepted_at = state.accepted_value.at;
  if (record.previous_is_chosen || record.kind == EntryRecord::Kind::kChosen) {
    state.chosen = record.previous_is_chosen ? record.entry.Previous() : record.entry;
    const bool keeps = PLANTED_BUG(kMarkKeepsOldValue) && state.chosen_value.present();
    if (!keeps) state.chosen_value = state.accepted_value;
    state.promised = state.accepted = Ballot();
    state.accepted_value = ValueRef();
  }
  state.recovering = record.recovering;
  switch (record.kind) {
    case EntryRecord::Kind::kChosen:
      state.chosen_value = RefOf(record.value, Location());
      state.fingerprint = FingerprintOf(record.object, record.entry, record.id);
      break;
    case EntryRecord::Kind::kAccept:
      state.promised = record.promised;
      state.accepted = record.accepted;
      state.accepted_value = RefOf(record.value, Location());
      state.fingerprint = FingerprintOf(record.object, record.entry, record.id);
      break;
    default:
      state.promised = record.promised;
      break;
  }
  CHECK(!record.previous_is_chosen || state.chosen_value.at == accepted_at);
}

// The record for `state`. It names both values by their places.
[[gnu::always_inline]] inline StateRecord Describe(std::string_view object,
                                                   const ObjectLogState& state) {
  return {object,
          state.chosen,
          Elsewhere(state.chosen_value),
          state.promised,
          state.accepted,
          Elsewhere(state.accepted_value),
          /*previous_is_chosen=*/false,
          state.recovering};
}

// Returns the state in a record that was found at `at`. The state has a fingerprint if its newest
// value is inside the record, or was also the newest value of the object's `previous` state.
ObjectLogState StateOf(const StateRecord& record, const Location& at,
                       const ObjectLogState& previous = {});

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_STATE_RECORD_H_
