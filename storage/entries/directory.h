// The key directory: where the state of each object is in the log. It is in memory, and a start
// rebuilds it from the log.
//
// Hash tables find objects, and two trees list them by name and by place. An object takes about 180
// bytes plus its name, 64 more while it has a pending entry that is not a simple vote, and 24 for
// each earlier entry that is kept. Objects lie in large blocks without gaps, so a removed object
// gives its memory back.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_DIRECTORY_H_
#define PAXOSSTORE_STORAGE_ENTRIES_DIRECTORY_H_

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>

#include "absl/container/btree_set.h"
#include "absl/container/flat_hash_map.h"
#include "absl/container/flat_hash_set.h"
#include "absl/functional/function_ref.h"
#include "absl/hash/hash.h"
#include "core/base/ids.h"
#include "core/base/place.h"
#include "core/base/slots.h"
#include "core/paxoslog/row.h"
#include "storage/entries/block_vector.h"
#include "storage/entries/kept_entries.h"
#include "storage/entries/object_log_state.h"
#include "storage/entries/segment_usage.h"
#include "storage/entries/slot_summaries.h"

namespace paxosstore::storage {

class Directory {
 public:
  class Object {
   public:
    explicit Object(std::string_view name, uint32_t index = 0);
    std::string_view name() const { return {name_.get(), name_size_}; }
    uint32_t index() const { return index_; }
    [[gnu::always_inline]] ObjectLogState state() const {
      const Pending entry = pending();
      return {chosen_,     chosen_value_, entry.promised, entry.accepted,
              entry.value, newest_,       recovering_,    fingerprint_};
    }
    StoredRow row() {
      const Pending entry = pending();
      const bool has_elements = chosen_value_.elements != Value::Elements::kNone ||
                                entry.value.elements != Value::Elements::kNone;
      return {&memory_,
              chosen_,
              entry.promised,
              entry.accepted,
              chosen_value_.live_keys,
              entry.value.live_keys,
              has_elements,
              recovering_};
    }
    RowMemory& memory() { return memory_; }
    const Location& newest() const { return newest_; }
    // See StoredObjects::Summary::tombstone.
    bool IsTombstone() const { return tombstone_; }
    // Since this directory was made, some state of the object has dropped its earlier entries.
    bool dropped_earlier() const { return dropped_earlier_; }
    // The hint for the segment of the newest record has yet to copy this state (hint_writer.h).
    bool hint_deferred() const { return hint_deferred_; }
    void set_hint_deferred(bool deferred) { hint_deferred_ = deferred; }

   private:
    friend class Directory;
    struct Pending {
      Ballot promised, accepted;
      ValueRef value;
    };
    // The usual pending entry needs no allocation: the newest record holds the accepted value,
    // which has no elements and no expiry, and nothing higher is promised.
    struct SimpleVote {
      uint64_t round = 0;
      NodeId replica;  // 0 if there is no such vote
      uint32_t live_keys = 0;
    };
    [[gnu::always_inline]] Pending pending() const {
      if (vote_.replica == NodeId()) return pending_ == nullptr ? Pending() : *pending_;
      const Ballot ballot = {vote_.round, vote_.replica};
      return {ballot, ballot, {newest_, vote_.live_keys, Value::Elements::kNone, {}}};
    }
    void Set(const ObjectLogState& state);

    RowMemory memory_;
    SimpleVote vote_;
    std::unique_ptr<Pending> pending_;  // any other pending entry
    EntryId chosen_;
    uint64_t fingerprint_ = 0;
    std::unique_ptr<char[]> name_;
    ValueRef chosen_value_;
    Location newest_;
    uint32_t index_;
    uint32_t name_size_ : 26;
    bool tombstone_ : 1 = false;
    bool recovering_ : 1 = false;
    bool keeps_ : 1 = false;  // has earlier entries in kept_
    bool dropped_earlier_ : 1 = false;
    bool hint_deferred_ : 1 = false;
    bool newest_released_ : 1 = false;  // do not keep the newest entry when a newer one is chosen
  };

  // nullptr if the object has no record.
  Object* Find(std::string_view name);
  const Object* Find(std::string_view name) const;
  // Speeds up a search for it that follows soon.
  void Expect(std::string_view name) const;
  // The object; a new one has an empty state. Its address is valid until the next Erase.
  Object& FindOrAdd(std::string_view name);
  // If `state` has a newer entry that depends on earlier ones, keeps the previous newest entry. If
  // the newest entry depends on no earlier one, drops all kept entries. REQUIRES: GoesOn.
  void Update(Object& object, const ObjectLogState& state);
  // Frees an object, and moves the last one to its place. REQUIRES: its state is removed().
  void Erase(Object& object);
  // False if `to` takes back an entry or a vote. A file of an earlier log can say such a thing.
  static bool GoesOn(const ObjectLogState& from, const ObjectLogState& to);
  // Call it once after the last change of a bulk load, before Visit. Erases removed objects.
  // Forgets kept entries in segments before `oldest`, because they had been released.
  void FinishLoading(SegmentNumber oldest);

  // The earlier chosen entries that are kept.
  const KeptEntries& kept(const Object& object) const;
  // Keeps an earlier entry at this place.
  void Keep(Object& object, const KeptEntry& kept);
  // Nobody needs the entries up to `upto`. Drops earlier ones now, and the newest one when a newer
  // one is chosen.
  void Release(Object& object, EntryId upto);
  // Drops the earlier entries that are in this segment.
  void ReleaseIn(Object& object, SegmentNumber segment);

  uint64_t size() const { return objects_.size(); }
  // In the order in which they were added, until one is erased.
  const Object& object(uint64_t index) const { return objects_[index]; }
  Object& object(uint64_t index) { return objects_[index]; }
  // Counts keys in the chosen entries.
  const SlotCounts& live_keys() const { return live_keys_; }
  // Numbers of objects.
  struct Some {
    uint64_t recovering = 0, tombstones = 0, defaults = 0;
    uint64_t erased = 0;  // since this directory was made
  };
  const Some& some() const { return some_; }
  SegmentUsage& usage() { return usage_; }
  const SegmentUsage& usage() const { return usage_; }
  // Counts keys in the values accepted last, or else chosen.
  uint64_t expiring_keys() const { return expiring_keys_; }
  // See EntryStore::VisitExpired.
  void VisitExpired(uint32_t by_s, size_t limit,
                    absl::FunctionRef<void(std::string_view, uint32_t)> visit) const;
  // Up to `limit` objects after `after`, ascending. If `after` is empty: from the first one.
  void Visit(std::string_view after, size_t limit,
             absl::FunctionRef<void(const Object&)> visit) const;
  // See StoredObjects::NextSlotWithTombstone.
  std::optional<uint32_t> NextSlotWithTombstone(uint32_t from) const;
  // See StoredObjects::VisitByPlace.
  void VisitByPlace(uint32_t from, absl::FunctionRef<bool(const Object&)> visit) const;
  // See StoredObjects::SummaryOfRange and StoredObjects::VisitUnsettled.
  RangeSummary SummaryOfRange(Places range) const;
  void VisitUnsettled(Places range, absl::FunctionRef<bool(const Object&)> visit) const;

 private:
  using Objects = BlockVector<Object>;
  // What a hash table holds of an object. With the hash at hand, a table grows without reading
  // objects, and a search reads only the one that it finds.
  struct Cell {
    uint32_t hash;           // of the name
    mutable uint32_t index;  // into objects_; Erase changes this when it moves the object
  };
  struct Wanted {
    Wanted(std::string_view its_name, const Objects* among);
    std::string_view name;
    uint32_t hash;
    const Objects* objects;
  };
  struct Hash {
    using is_transparent = void;
    size_t operator()(const auto& key) const { return absl::Hash<uint32_t>()(key.hash); }
  };
  struct Equal {
    using is_transparent = void;
    bool operator()(const Cell& a, const Cell& b) const { return a.index == b.index; }
    bool operator()(const Cell& cell, const Wanted& wanted) const {
      return cell.hash == wanted.hash && (*wanted.objects)[cell.index].name() == wanted.name;
    }
  };
  // An object with the first bytes of its name, so that a search in the tree seldom reads the
  // object.
  struct Ordered {
    explicit Ordered(const Object* its_object);
    uint64_t head[2] = {0, 0};     // the name's first 16 bytes, big-endian, padded with zeros
    mutable const Object* object;  // Erase changes this when it moves the object.
    friend bool operator<(const Ordered& a, const Ordered& b) {
      if (a.head[0] != b.head[0]) return a.head[0] < b.head[0];
      if (a.head[1] != b.head[1]) return a.head[1] < b.head[1];
      // Abseil's assertions compare each element with itself, which must not read its object.
      return a.object != b.object && a.object->name() < b.object->name();
    }
  };

  // With std::less, Abseil searches a node of numbers linearly, which takes more instructions.
  struct BinarySearchLess {
    bool operator()(uint64_t a, uint64_t b) const { return a < b; }
  };

  // An object with a key that will expire. Equal times are ordered by name, not by address.
  struct Expiring {
    uint32_t first_s;
    const Object* object;
    friend bool operator<(const Expiring& a, const Expiring& b) {
      if (a.first_s != b.first_s) return a.first_s < b.first_s;
      return a.object != b.object && a.object->name() < b.object->name();
    }
  };

  // These two functions return false if `visit` has returned false.
  bool VisitRange(Places range, absl::FunctionRef<bool(const Object&)> visit) const;
  bool VisitUnsettledOfSlot(Places range, absl::FunctionRef<bool(const Object&)> visit) const;
  bool AdvanceSimpleVote(Object& object, const ObjectLogState& next);
  void KeepOrDrop(Object& object, const ObjectLogState& next);
  template <typename Gone>
  void Drop(Object& object, Gone gone);

  // The shard stands still while a table grows. So there are many small ones.
  static constexpr size_t kTables = 64;

  Objects objects_;
  std::array<absl::flat_hash_set<Cell, Hash, Equal>, kTables> by_name_;  // never iterated
  absl::btree_set<Ordered> in_order_;
  // Each element has an object's place in its upper 32 bits, and its index in the lower 32 bits.
  absl::btree_set<uint64_t, BinarySearchLess> by_place_;
  absl::btree_set<Expiring> by_expiry_;
  absl::flat_hash_map<const Object*, KeptEntries> kept_;  // looked up, never iterated
  // The number of tombstones in each slot. It is empty until there has been one.
  std::vector<uint32_t> tombstones_;
  bool loading_ = true;
  SegmentUsage usage_;
  SlotCounts live_keys_;
  SlotSummaries summaries_;  // It is empty until FinishLoading.
  Some some_;
  uint64_t expiring_keys_ = 0;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_DIRECTORY_H_
