// The content of records of the kinds kPromise, kAccept, kChosen and kSnapshot: the *whole* state
// of one object after the record. Each value is either inside the record, or the record names the
// place of an earlier record that holds it.
//
// So recovery needs only the newest record of an object. The cleaner may move records in any order,
// and no record depends on the replay of another.
#ifndef PAXOSSTORE_STORAGE_LOG_ENTRY_CODEC_H_
#define PAXOSSTORE_STORAGE_LOG_ENTRY_CODEC_H_

#include <optional>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "core/base/ids.h"
#include "core/paxoslog/entry_store.h"
#include "storage/log/format.h"

namespace paxosstore::storage {

// A value inside a record, in an earlier record, or absent.
struct StoredValue {
  enum class Where : uint8_t { kAbsent, kInside, kElsewhere };
  Where where = Where::kAbsent;
  uint32_t live_keys = 0;
  Value::Elements elements = Value::Elements::kNone;
  Value::Expiry expiry;
  // kInside: an encoded value (core/paxos/value.h). For encoding, the caller may set `value`
  // instead.
  std::string_view bytes;
  const Value* value = nullptr;
  Location elsewhere;  // kElsewhere
};

// Invariants: accepted <= promised. There is an accepted value if and only if something was
// accepted, and a chosen value if and only if `chosen` is not 0.
struct StateRecord {
  std::string_view object;
  EntryId chosen;
  StoredValue chosen_value;
  // The acceptor state of chosen+1.
  Ballot promised;
  Ballot accepted;
  StoredValue accepted_value;
  // The previous record had this entry as pending, and its accepted value became the chosen one.
  bool previous_is_chosen = false;
  // This replica may have forgotten votes on the object: core/paxoslog/entry_store.h.
  bool recovering = false;
};

void EncodeState(const StateRecord& state, std::string& out);
// Writes at most EncodedBytesMax(state) bytes.
void EncodeState(const StateRecord& state, Encoder& out);
size_t EncodedBytesMax(const StateRecord& state);
// Returns views into `payload`; nullopt if it is malformed or breaks an invariant.
std::optional<StateRecord> DecodeState(std::string_view payload);
// Returns StateRecord::object without decoding or checking the rest.
std::string_view ObjectOfState(std::string_view payload);

// The encoded value of `entry` if the record contains it; else nullopt.
std::optional<std::string_view> InsideValue(const StateRecord& state, EntryId entry);

// Calls `visit` for each EntryRecord that the caller of the store wrote. A snapshot restates a
// state: it gives a kChosen if anything is chosen, and a kAccept or kPromise if anything is
// pending, or a kRemoved if it is empty. False if `payload` is malformed.
bool ForEachEntryRecord(RecordType type, std::string_view payload,
                        absl::FunctionRef<void(const EntryRecord&)> visit);

// The content of a record of kind kKept: one earlier chosen entry of one object. Other records hold
// the object's state.
struct KeptRecord {
  std::string_view object;
  EntryId entry;           // not 0
  std::string_view value;  // as core/paxos/value.h encodes it
};

void EncodeKept(const KeptRecord& record, std::string& out);
// Returns views into `payload`; nullopt if it is malformed.
std::optional<KeptRecord> DecodeKept(std::string_view payload);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_ENTRY_CODEC_H_
