// The interface of the log's storage: it stores the state of each object's PaxosLog durably.
// storage/ implements it.
//
// PaxosLog-as-value: for each object the store keeps the newest chosen entry i with its value, and
// the acceptor state of the pending entry i+1. Log-and-object: for an object with elements, it also
// keeps earlier chosen entries that the storage engine may still have to apply.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_ENTRY_STORE_H_
#define PAXOSSTORE_CORE_PAXOSLOG_ENTRY_STORE_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/base/ids.h"
#include "core/paxos/acceptor_state.h"
#include "core/paxoslog/generations.h"
#include "core/paxoslog/row.h"
#include "core/paxoslog/stored_objects.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// The log of one object on one replica.
struct LogState {
  EntryId chosen;         // newest entry known to be chosen; 0 if none
  ValuePtr chosen_value;  // its value; null if and only if chosen is 0
  AcceptorState pending;  // the state of entry chosen+1
  // This replica may have voted at chosen+1 or later and forgotten it. `pending` is empty.
  bool recovering = false;
  // The store has no record of the object (default_object.h).
  bool unrecorded = false;
};

// Where a store keeps an object, for that store's own use. It fills this in at the first write, and
// need not look up the name at later ones. Valid as long as the store is.
struct StoreHandle {
  void* place = nullptr;
  uint64_t removals = 0;  // The store's count when it set `place`. A removal may move any object.
};

// One durable change. Every record about `entry` implies that entry-1 is chosen, because a log
// opens an entry only then.
struct EntryRecord {
  enum class Kind : uint8_t {
    // The acceptor state of `entry` has a new promise. The accepted ballot and value do not change.
    kPromise = 1,
    // The acceptor state of `entry` is (promised, accepted, value).
    kAccept = 2,
    // `entry` is chosen with `value`, and the acceptor state of entry+1 is empty. Replaces
    // everything older.
    kChosen = 3,
    // The object has no record any more. Other nodes hold it now, or its default object has the
    // same state (default_object.h).
    kRemoved = 4,
  };
  Kind kind = Kind::kPromise;
  std::string object;
  EntryId entry;
  // For kPromise and kAccept, when the store still has `entry`-1 as pending: the value accepted
  // there is the chosen one. False if the store already has entry-1 as its chosen entry. A replica
  // that accepted another value there, or none, writes kChosen first.
  bool previous_is_chosen = false;
  Ballot promised;
  Ballot accepted;
  ValuePtr value;
  // Only with kChosen: the object is still recovering. Any other record ends this.
  bool recovering = false;
  // Of this object, or null. Used only while EntryStore::Write runs.
  StoreHandle* handle = nullptr;
};

inline EntryRecord RemovalOf(std::string object) {
  EntryRecord record;
  record.kind = EntryRecord::Kind::kRemoved;
  record.object = std::move(object);
  return record;
}

// It says only that the entry before is chosen.
inline bool IsMark(const EntryRecord& record) {
  return record.previous_is_chosen && record.promised.IsNone();
}

// Changes `state` as `record` says. This defines the meaning of records. CHECKs what
// EntryStore::Write requires.
void ApplyRecord(const EntryRecord& record, LogState* state);

// The store calls these when it finds that the disk has lost or damaged data. It never calls them
// inside its methods, except in Scrub.
struct EntryStoreHooks {
  // Returns the object's state as of the last Write, if it is in memory. The store then writes it
  // again.
  absl::AnyInvocable<std::optional<LogState>(std::string_view object)> recall;
  // Otherwise the store has discarded the object, as after Forget.
  absl::AnyInvocable<void()> on_forgotten;
};

// Damaged files that were put aside under other names.
struct Quarantine {
  std::vector<std::string> files;
  uint64_t bytes = 0;
};

// The calls through which a shard uses objects as rows (row.h), without decoding their values. Each
// `handle` belongs to the named object, and is filled in if it is empty or stale.
class RowStore {
 public:
  using ValueFn = absl::AnyInvocable<void(std::optional<std::string_view> encoded) &&>;

  // Looks the object up in memory. Adds nothing if it has no record.
  virtual StoredRow FindRow(std::string_view object, StoreHandle* handle) = 0;
  // Returns the memory of the object StoredObjects::NameOf(number).
  virtual RowMemory& RowAt(uint64_t number) = 0;
  // Writes the same record as EntryStore::Write would, without a callback. Use EntryStore::Barrier
  // to wait for it. Returns StoredRow::memory.
  virtual RowMemory& WriteVote(std::string_view object, StoreHandle* handle, const RowVote& vote,
                               const ValueView& value) = 0;

  // Returns the encoded value of the entry StoredRow::chosen if it can be read and verified without
  // waiting for the device. The view is valid until the next call. REQUIRES: that entry is not 0.
  virtual std::optional<std::string_view> TryReadChosen(std::string_view object,
                                                        StoreHandle* handle) = 0;
  // Reads that value without blocking the executor. `done` never runs inside the call, and gets the
  // value of the entry that was StoredRow::chosen at the call. It gets nullopt after any failure,
  // also if the record has moved meanwhile; EntryStore::Load then tells whether there is damage.
  virtual void ReadChosen(std::string_view object, ValueFn done) = 0;

 protected:
  ~RowStore() = default;
};

class EntryStore : public StoredObjects, public RowStore {
 public:
  // Without hooks, a store that finds damage latches: it fails from then on.
  virtual void SetHooks(EntryStoreHooks hooks) = 0;

  // How often this store has been opened, including this time. Durable when Open of the
  // implementation has finished.
  virtual Incarnation incarnation() const = 0;

  // The number of the last durable record. It never decreases, not even by a restart, unless the
  // disk was rolled back or emptied.
  virtual uint64_t durable_upto() const = 0;

  // What the store remembers about lost votes. If it opens a damaged log, or is told that the log
  // was lost, it sets `announced` and `knows_all` to false.
  virtual const Generations& generations() const = 0;
  // Replaces them. Errors as for Write.
  virtual void WriteGenerations(const Generations& generations, Done durable) = 0;

  // The object's state as of the last Write (durable or not). An empty state if the object has
  // no record. DataLoss if the data on disk is damaged; the message names file and offset.
  [[nodiscard]] virtual absl::StatusOr<LogState> Load(std::string_view object) const = 0;

  // Adds `record` to the log. Load shows it at once. `durable` runs when the record and all earlier
  // records survive a crash; the callbacks run in the order of the writes. The store groups
  // commits. After a failure, every `durable` gets the same error, now and later: the store has
  // latched, and the caller must stop and recover from disk. REQUIRES: for kPromise and kAccept,
  // record.entry is chosen+1 (or the pending entry+1 with previous_is_chosen); for kChosen, it is
  // greater than chosen.
  virtual void Write(const EntryRecord& record, Done durable) = 0;
  // Like Write, but gives an object its whole state in one record. REQUIRES: it has no record yet.
  virtual void WriteState(std::string_view object, const LogState& state, Done durable) = 0;

  // Discards a damaged object. From then on the object is recovering, nothing about it is known,
  // and the loss is not announced yet. Returns false if this store may not repair itself; then it
  // latches.
  [[nodiscard]] virtual bool Forget(std::string_view object) = 0;
  // Reads everything that the store has of the object, to find damage while the other replicas are
  // intact. Returns how many bytes these are. Also computes the object's fingerprint if it is
  // unknown. REQUIRES: SetHooks was called.
  virtual uint64_t Scrub(std::string_view object) = 0;
  // Reads a part of the records that the next start would replay, including obsolete ones, and
  // removes any damage. Successive calls cycle through these records.
  virtual void ScrubTail() = 0;

  // Runs `durable` when all records written so far survive a crash. Errors as for Write.
  virtual void Barrier(Done durable) = 0;

  // False while the disk is nearly full. The remaining space is for votes and for operations that
  // free space. Valid as of the last write or the last call of LookForRoom, because other programs
  // may use the same disk.
  virtual bool HasRoom() = 0;
  // Becomes true before the disk counts as nearly full, and stays true for a while afterwards.
  // While it is true, operations that free space must not wait.
  virtual bool ShortOfRoom() const = 0;
  virtual void LookForRoom() = 0;

  // The newest data format in which anything may be written (storage/FORMAT.md).
  virtual uint32_t data_format() const = 0;
  // Raises it, durably and at once. For a value that another replica has sent: that one knew that
  // all nodes read its format.
  [[nodiscard]] virtual absl::Status RaiseDataFormat(uint32_t format) = 0;

  // All damaged files of the disk, whoever put them aside. Reads the folder.
  virtual Quarantine quarantine() const = 0;
  // Removes these files. Everything that they may have contained has been restored.
  virtual void EmptyQuarantine(const std::vector<std::string>& files) = 0;

  // --- Log-and-object: earlier chosen entries
  //
  // An entry whose value says Elements::kChanged depends on the entries before it. When such an
  // object gets a new chosen entry, the store keeps the previous one until Release. Entries with
  // kNone or kAll do not depend on earlier ones, so the store drops those.

  // The value of a chosen entry that the store still has: the newest one, or a kept one. Otherwise
  // null. DataLoss as for Load.
  [[nodiscard]] virtual absl::StatusOr<ValuePtr> LoadEntry(std::string_view object,
                                                           EntryId entry) const = 0;
  // The chosen entries of the object that the store has, including the newest, in ascending order.
  // There may be gaps: a replica that learnt a later entry directly lacks the entries between.
  virtual std::vector<EntryId> HeldEntries(std::string_view object) const = 0;
  // Entries up to `upto` are not needed any more (the newest is kept anyway). Not durable: after a
  // restart some may be back.
  virtual void Release(std::string_view object, EntryId upto) = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_ENTRY_STORE_H_
