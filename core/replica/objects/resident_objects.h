// The objects in memory, by name. Objects that were not used for long are evicted first, by the
// second-chance algorithm: a lookup only sets a bit, and an object with this bit moves to the other
// end of the list instead of being evicted.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_RESIDENT_OBJECTS_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_RESIDENT_OBJECTS_H_

#include <array>
#include <memory>
#include <string_view>

#include "absl/container/flat_hash_set.h"
#include "absl/functional/function_ref.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

class ResidentObjects {
 public:
  // Returns the object, or null if it is not in memory. Counts as a use, which delays eviction.
  Object* Find(std::string_view name);
  // Returns the object, or null if it is not in memory. Does not delay its eviction.
  const Object* Peek(std::string_view name) const;
  Object& Add(std::unique_ptr<Object> object);
  void Remove(Object& object);
  // Measures the object's memory again. Call this when it may have changed.
  void Weigh(Object& object);
  // Evicts idle objects until at most `keep` objects and `keep_bytes` bytes are left, or none of
  // the next few is both idle and unused. Calls `leaving` for each object before it is evicted.
  void Shrink(size_t keep, uint64_t keep_bytes, absl::FunctionRef<void(Object&)> leaving);
  // Visits all objects, the most recently added or spared from eviction first.
  void ForEach(absl::FunctionRef<void(Object&)> visit);
  // Marks the object as possibly changed, so that the next CheckInvariants examines it. Find and
  // Add do so too.
  void Touch(Object& object) {
    if (!IsLinked<UncheckedTag>(object)) unchecked_.push_back(object);
  }
  // Checks that the totals fit the number of objects, and that each object that was touched since
  // the last call can be found by its name and satisfies its own invariants. Also calls `also` with
  // each of these objects.
  void CheckInvariants(absl::FunctionRef<void(const Object&)> also);

  size_t size() const { return size_; }
  uint64_t bytes() const { return bytes_; }

 private:
  // The shard stalls while a hash table grows, so there are many small tables. Each cell stores its
  // hash, so that a table can grow without reading the objects.
  static constexpr size_t kTables = 64;
  struct Cell {
    // The hash of the object's name.
    size_t hash;
    std::unique_ptr<Object> object;
  };
  struct Wanted {
    explicit Wanted(std::string_view its_name);
    // Returns the index of the hash table for this name. It comes from the high bits of the hash,
    // because each table uses the low bits.
    size_t table() const { return hash / (SIZE_MAX / kTables + 1); }
    size_t hash;
    std::string_view name;
  };
  struct Hash {
    using is_transparent = void;
    size_t operator()(const auto& key) const { return key.hash; }
  };
  struct Equal {
    using is_transparent = void;
    bool operator()(const Cell& a, const Cell& b) const {
      return a.hash == b.hash && a.object->name == b.object->name;
    }
    bool operator()(const Cell& cell, const Wanted& wanted) const {
      return cell.hash == wanted.hash && cell.object->name == wanted.name;
    }
  };

  // The objects, hashed by name. The tables are never iterated, because their order differs between
  // processes.
  std::array<absl::flat_hash_set<Cell, Hash, Equal>, kTables> by_name_;
  size_t size_ = 0;
  uint64_t bytes_ = 0;
  // The eviction order: new objects and those spared for a recent use go to the front, and eviction
  // takes from the back.
  ObjectList<RecencyTag> by_recency_;
  ObjectList<UncheckedTag> unchecked_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_RESIDENT_OBJECTS_H_
