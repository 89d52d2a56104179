// Converts between an object's state in the directory and the record that holds it on the disk.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_STATE_RECORD_H_
#define PAXOSSTORE_STORAGE_ENTRIES_STATE_RECORD_H_

#include <string_view>

#include "core/paxoslog/entry_store.h"
#include "storage/entries/object_log_state.h"
#include "storage/log/entry_codec.h"

namespace paxosstore::storage {

// The state after `record`. The place of its value and `newest` are not known yet. CHECKs the
// requirements of EntryStore::Write.
ObjectLogState Follow(const ObjectLogState& state, const EntryRecord& record);

// The record for `state`. It names both values by their places.
StateRecord Describe(std::string_view object, const ObjectLogState& state);

// The state in a record that was found at `at`.
ObjectLogState StateOf(const StateRecord& record, const Location& at);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_STATE_RECORD_H_
