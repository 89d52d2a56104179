// A row is the small form of a quiet object: its entry in the store's directory, and the little
// that the shard remembers beside it. row_rules.h has the rules by which a row takes part in Paxos.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_ROW_H_
#define PAXOSSTORE_CORE_PAXOSLOG_ROW_H_

#include <cstdint>
#include <memory>
#include <string_view>

#include "core/base/ids.h"
#include "core/paxos/ballot.h"
#include "core/paxos/value.h"

namespace paxosstore {

// The part of a row that belongs to the shard. The store keeps one for each object that has a
// record, and never reads or writes it. It is lost with a restart, and when the record is removed.
struct RowMemory {
  bool cached() const { return bytes != nullptr; }
  std::string_view value() const { return {bytes.get(), size}; }

  // The encoded value of the newest entry that is known to be chosen; null if it is not cached.
  std::unique_ptr<char[]> bytes;
  uint32_t size = 0;
  // The value that the store has as pending was chosen, at the ballot at which it was accepted.
  bool learned : 1 = false;
  // This replica owns the next entry, and has not used its fast ballot there.
  bool owned : 1 = false;
  // The promise or vote that the store has as pending may not be durable yet.
  bool unsynced : 1 = false;
  // The pending value, or this replica's own prepare, belongs to a bundle, whose timer makes sure
  // that the entry gets decided.
  bool bundled : 1 = false;
  // The cached value was used since it was last considered for eviction.
  bool used : 1 = false;
  // When the newest entry became known as chosen, in milliseconds of the monotonic clock modulo
  // 2^kTimeBits; 0 if that was before the start. Only the pace of repair depends on it.
  static constexpr int kTimeBits = 27;
  uint32_t chosen_ms : kTimeBits = 0;
};

// What the store's directory says about an object, as of the last write, durable or not.
struct StoredRow {
  // Null if the object has no record; the other fields then have their defaults. The address is
  // valid until a record is removed.
  RowMemory* memory = nullptr;
  EntryId chosen;
  Ballot promised, accepted;  // The acceptor state of the entry after `chosen`.
  // Value::live_keys of the chosen and of the accepted value; 0 if there is no such value.
  uint32_t chosen_keys = 0, accepted_keys = 0;
  bool has_elements = false;  // One of the two values has elements.
  bool recovering = false;
};

// The ballots of a row's acceptor state.
struct RowBallots {
  Ballot promised, accepted;
  friend bool operator==(const RowBallots&, const RowBallots&) = default;
};

// What a row knows beyond its LogState. An ObjectLog that takes the row's place continues from it.
struct RowHistory {
  Ballot chosen_at;         // A ballot at which the newest entry was chosen; none if unknown.
  bool needs_mark = false;  // The store still has the newest chosen entry as pending.
  bool owned = false;       // This replica may use its fast ballot at the pending entry.
  bool unsynced = false;    // The promise or vote at the pending entry is not durable.
  bool proposed = false;    // That promise or vote belongs to this replica's own attempt.
  // The durable state of the pending entry, if `unsynced` is set. All votes of a row at one entry
  // are for the same value.
  RowBallots durable = {};
  // The value of the own attempt, if the row has not voted for it yet.
  ValuePtr prepared = nullptr;
};

// A vote of a row. It means the same as an EntryRecord of the kind kAccept whose `promised` and
// `accepted` are `ballot`.
struct RowVote {
  EntryId entry;
  bool previous_is_chosen = false;
  Ballot ballot;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_ROW_H_
