#include "storage/entries/state_record.h"

namespace paxosstore::storage {

StoredValue Inside(const ValuePtr& value) {
  if (value == nullptr) return {};
  return {StoredValue::Where::kInside,
          value->live_keys,
          value->elements,
          value->expiry,
          {},
          value.get(),
          {}};
}

std::string Mismatch(std::string_view object, EntryId entry, EntryId chosen) {
  return std::string(object) + " entry " + ToString(entry) + ", chosen " + ToString(chosen);
}

ObjectLogState StateOf(const StateRecord& record, const Location& at,
                       const ObjectLogState& previous) {
  ObjectLogState state;
  state.chosen = record.chosen;
  state.chosen_value = RefOf(record.chosen_value, at);
  state.promised = record.promised;
  state.accepted = record.accepted;
  state.accepted_value = RefOf(record.accepted_value, at);
  state.newest = at;
  state.recovering = record.recovering;
  const EntryId entry = state.newest_entry();
  const StoredValue& newest = entry == record.chosen ? record.chosen_value : record.accepted_value;
  if (newest.where != StoredValue::Where::kInside) {
    if (entry == previous.newest_entry() && state.newest_value().at == previous.newest_value().at)
      state.fingerprint = previous.fingerprint;
  } else if (newest.value != nullptr) {
    state.fingerprint = FingerprintOf(record.object, entry, newest.value->id);
  } else if (ValueView value; ParseValue(newest.bytes, &value)) {
    state.fingerprint = FingerprintOf(record.object, entry, value.id);
  }
  return state;
}

}  // namespace paxosstore::storage
