// The rows of a shard (core/paxoslog/row.h): writes their votes, caches their chosen values, and
// records in the store what they have learned before it is evicted.
//
// Invariants:
// - An object is in one form at a time: while it has an Object, its RowMemory is empty.
// - A row that has learned more than the store knows has its value cached.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_TABLE_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_TABLE_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/container/flat_hash_map.h"
#include "core/base/threshold.h"
#include "core/paxoslog/row_rules.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {

class Objects;

// A row as of one lookup. It is valid until the object is written or any object is evicted.
struct Row {
  std::string_view name;
  StoreHandle* handle;
  StoredRow stored;
  // The default object whose state `stored` shows, if the object has no record; otherwise null.
  const Object* inherits = nullptr;
};

class RowTable {
 public:
  // After a crash, each chosen entry that the store has as pending must be settled again. So no
  // more than about this many are left unmarked.
  static constexpr auto kUnmarkedMax = THRESHOLD(kUnmarkedRows, uint64_t{1} << 18);

  RowTable(ShardCore* core, Objects* objects) : core_(core), objects_(objects) {}

  // Looks up the object's own record. `name` and `handle` must outlive the result.
  Row Find(std::string_view name, StoreHandle* handle) const {
    return {name, handle, core_->seam.store->FindRow(name, handle)};
  }
  // Like Find, but gives an object without a record the state of its slot's default object. Loading
  // that object may fail the shard.
  Row FindOrInherit(std::string_view name, StoreHandle* handle);
  // Returns the newest entry that this replica knows to be chosen, in either form of the object.
  // Returns 0 for a row without a record.
  EntryId Version(std::string_view name) const;

  // Sets `*value` to the row's chosen value, which is valid until the next read or write. Returns
  // false if there is none, if a later entry has begun, or if the read would wait for the disk.
  [[nodiscard]] bool TryRead(const Row& row, ValueView* value) const;

  // Starts to write the row's vote for `value`. The caller waits for it with EntryStore::Barrier.
  void Vote(const Row& row, const RowVote& vote, const ValueView& value);
  // Starts to write the row's promise in the same way. `voted` is the value that the row has
  // accepted at its pending entry; it is ignored if there is none.
  void Promise(const Row& row, Ballot ballot, std::string_view voted);
  // Notes that the row's latest promise or vote is durable.
  void NoteSynced(const Row& row) {
    row.stored.memory->unsynced = false;
    if (!durable_.empty()) ForgetDurable(row);
  }
  // Returns the durable state of the row's pending entry. REQUIRES: RowMemory::unsynced is set.
  RowBallots DurableOf(const Row& row) const;
  // Notes that `value`, which is the row's vote, is chosen. A skip value may remove the record.
  void Learn(const Row& row, std::string_view value);
  // Caches `value`, the encoded value of the row's version.
  void Cache(RowMemory& memory, std::string_view value);
  // Records in the store that the row's version is chosen, unless the store knows that.
  void Mark(const Row& row);
  void MarkAll();

  // Fills the empty memory of a row from the Object that it replaces.
  void Fill(const Row& row, const Value& value, const RowHistory& history, Instant chosen_at);
  // Empties the row's memory without writing anything.
  void Clear(const Row& row);
  // Notes that the store is about to get the row's whole state, so that no mark is needed.
  void SkipMark(const Row& row);
  // Returns when the row's version became known as chosen, or nullopt if that is not known.
  std::optional<Instant> ChosenAt(const Row& row) const;

  // Evicts values that were not used recently, until at most `keep` values and `keep_bytes` bytes
  // are left. Its work is bounded by what was cached since the last call.
  void Shrink(uint64_t keep, uint64_t keep_bytes);
  // The number of cached values, and their memory.
  uint64_t size() const { return size_; }
  uint64_t bytes() const { return bytes_; }

  // Checks that the totals are consistent with each other.
  void CheckInvariants() const;

 private:
  bool LearnSkip(const Row& row, std::string_view value);
  void RecordInherited(const Row& row, Ballot ballot);
  void KeepDurable(const Row& row);
  void ForgetDurable(const Row& row);
  void CountUnmarked(const Row& row, int sign);
  void MarkAt(uint64_t number);
  void Uncache(RowMemory& memory);

  ShardCore* core_;
  Objects* objects_;
  uint64_t size_ = 0, bytes_ = 0;
  uint64_t unmarked_ = 0;  // The number of rows with RowMemory::learned.
  // Eviction uses the clock algorithm over the store's object numbers.
  uint64_t hand_ = 0;
  uint64_t looks_ = 0;   // How many more rows the next Shrink may examine.
  EntryRecord mark_;     // All chosen marks reuse this record, to avoid allocations.
  EntryRecord promise_;  // All promises reuse this record.
  EntryRecord skip_;     // All chosen skip values reuse this record, to avoid decoding them again.
  // The durable state of each unsynced row for which that state is not empty. The row may have
  // reported it, so an Object that takes its place must know it. The map is never iterated.
  absl::flat_hash_map<std::string, RowBallots> durable_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_TABLE_H_
