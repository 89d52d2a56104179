#include "storage/entries/state_record.h"

#include "core/base/check.h"
#include "core/base/planted_bug.h"

namespace paxosstore::storage {
namespace {

using Where = StoredValue::Where;

StoredValue Elsewhere(const ValueRef& ref) {
  StoredValue stored;
  if (!ref.present()) return stored;
  stored.where = Where::kElsewhere;
  stored.live_keys = ref.live_keys;
  stored.elements = ref.elements;
  stored.expiry = ref.expiry;
  stored.elsewhere = ref.at;
  return stored;
}

ValueRef RefOf(const StoredValue& stored, const Location& at) {
  if (stored.where == Where::kAbsent) return ValueRef();
  return {stored.where == Where::kInside ? at : stored.elsewhere, stored.live_keys, stored.elements,
          stored.expiry};
}

// Its place is not known yet.
ValueRef RefTo(const Value& value) { return {{}, value.live_keys, value.elements, value.expiry}; }

void CheckAllowed(const ObjectLogState& state, const EntryRecord& record) {
  const auto detail = [&] {
    return record.object + " entry " + ToString(record.entry) + ", chosen " +
           ToString(state.chosen);
  };
  if (record.kind == EntryRecord::Kind::kChosen) {
    CHECK_MSG(record.entry > state.chosen, detail());
    CHECK(record.value != nullptr);
    return;
  }
  if (record.previous_is_chosen) {
    CHECK_MSG(state.accepted_value.present(), detail());
    CHECK_MSG(record.entry == state.chosen.Next().Next(), detail());
  } else {
    CHECK_MSG(record.entry == state.chosen.Next(), detail());
    CHECK_MSG(record.promised >= state.promised || state.recovering, detail());
  }
  if (record.kind == EntryRecord::Kind::kAccept) {
    CHECK(record.value != nullptr);
    CHECK(!record.accepted.IsNone());
    CHECK_MSG(record.accepted <= record.promised, detail());
  } else {
    CHECK_MSG(record.previous_is_chosen || state.accepted <= record.promised, detail());
  }
}

}  // namespace

ObjectLogState Follow(const ObjectLogState& state, const EntryRecord& record) {
  if (record.kind == EntryRecord::Kind::kRemoved) return {};
  CheckAllowed(state, record);
  ObjectLogState next = state;
  if (record.previous_is_chosen || record.kind == EntryRecord::Kind::kChosen) {
    next.chosen = record.previous_is_chosen ? record.entry.Previous() : record.entry;
    const bool keeps = PLANTED_BUG(kMarkKeepsOldValue) && state.chosen_value.present();
    if (!keeps) next.chosen_value = state.accepted_value;
    next.promised = next.accepted = Ballot();
    next.accepted_value = ValueRef();
  }
  next.recovering = record.recovering;
  switch (record.kind) {
    case EntryRecord::Kind::kChosen:
      next.chosen_value = RefTo(*record.value);
      break;
    case EntryRecord::Kind::kAccept:
      next.promised = record.promised;
      next.accepted = record.accepted;
      next.accepted_value = RefTo(*record.value);
      break;
    default:
      next.promised = record.promised;
      break;
  }
  CHECK(!record.previous_is_chosen || next.chosen_value.at == state.accepted_value.at);
  return next;
}

StateRecord Describe(std::string_view object, const ObjectLogState& state) {
  StateRecord record;
  record.object = object;
  record.chosen = state.chosen;
  record.chosen_value = Elsewhere(state.chosen_value);
  record.promised = state.promised;
  record.accepted = state.accepted;
  record.accepted_value = Elsewhere(state.accepted_value);
  record.recovering = state.recovering;
  return record;
}

ObjectLogState StateOf(const StateRecord& record, const Location& at) {
  ObjectLogState state;
  state.chosen = record.chosen;
  state.chosen_value = RefOf(record.chosen_value, at);
  state.promised = record.promised;
  state.accepted = record.accepted;
  state.accepted_value = RefOf(record.accepted_value, at);
  state.newest = at;
  state.recovering = record.recovering;
  return state;
}

}  // namespace paxosstore::storage
