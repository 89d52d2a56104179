// An entry of the key directory: where one object's state is in the log.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_OBJECT_LOG_STATE_H_
#define PAXOSSTORE_STORAGE_ENTRIES_OBJECT_LOG_STATE_H_

#include <cstdint>

#include "core/base/ids.h"
#include "core/base/planted_bug.h"
#include "core/paxos/ballot.h"
#include "core/paxos/value.h"
#include "storage/log/format.h"

namespace paxosstore::storage {

// A value's record in the log; segment 0 if there is no value.
struct ValueRef {
  Location at;
  uint32_t live_keys = 0;
  Value::Elements elements = Value::Elements::kNone;
  Value::Expiry expiry;
  bool present() const { return at.segment != SegmentNumber(); }
};

struct ObjectLogState {
  EntryId chosen;
  ValueRef chosen_value;
  // The acceptor state of chosen+1.
  Ballot promised;
  Ballot accepted;
  ValueRef accepted_value;
  // The newest record. Only this record holds the promise and says what is chosen.
  Location newest;
  bool recovering = false;  // this replica may have forgotten votes on it; then nothing is pending
  // The object's fingerprint (core/paxoslog/fingerprint.h). It is 0 if the object has no value, or
  // if the id of its newest value has not been read.
  uint64_t fingerprint = 0;

  const ValueRef& newest_value() const {
    return accepted_value.present() ? accepted_value : chosen_value;
  }
  EntryId newest_entry() const { return accepted_value.present() ? chosen.Next() : chosen; }
  bool LacksFingerprint() const { return fingerprint == 0 && newest_value().present(); }
  bool pending() const { return !promised.IsNone(); }
  bool written() const { return newest.segment != SegmentNumber(); }
  bool removed() const { return written() && chosen == EntryId() && !pending() && !recovering; }
};

// Calls `fn(location)` once for each record that the state depends on; for none if the state is
// empty. The record of a removal need not be kept: segments are freed oldest first, so it outlives
// all that it replaces.
template <typename Fn>
void ForEachRecordOf(const ObjectLogState& state, Fn fn) {
  if (state.removed()) return;
  const Location& chosen = state.chosen_value.at;
  const Location& accepted = state.accepted_value.at;
  const bool holds_value = state.newest == chosen || state.newest == accepted;
  if (state.written() && (holds_value || !PLANTED_BUG(kPromiseNotLive))) fn(state.newest);
  if (state.chosen_value.present() && chosen != state.newest) fn(chosen);
  if (state.accepted_value.present() && accepted != state.newest && accepted != chosen) {
    fn(accepted);
  }
}

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_OBJECT_LOG_STATE_H_
