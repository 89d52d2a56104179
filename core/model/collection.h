// Gives a command access to the elements of one collection, such as the fields of a hash, and keeps
// the element count in the key's entry up to date. A hash or list is created with its first element
// and removed with its last one. Tables and streams are created explicitly, and stay when they are
// empty.
#ifndef PAXOSSTORE_CORE_MODEL_COLLECTION_H_
#define PAXOSSTORE_CORE_MODEL_COLLECTION_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "core/model/keyspace.h"

namespace paxosstore::model {

class Collection {
 public:
  // Opens the collection at `key`; both arguments must outlive this object. While it is in use,
  // change `keys` only through it.
  Collection(Keyspace& keys, std::string_view key, KeyType type);

  // Returns true if the key holds another type. The caller must then reject the command and call no
  // other method.
  bool wrong_type() const { return HoldsOther(entry_, type_); }
  // Returns the key's entry, or null if there is no such key.
  const KeyEntry* entry() const { return entry_; }
  // Looks up the key's entry again. Call this after creating the key directly in the keyspace.
  void LookAgain() { entry_ = keys_.Find(key_); }
  uint64_t size() const { return entry_ == nullptr ? 0 : entry_->elements; }

  std::optional<std::string> Get(std::string_view name) const;
  // Sets an element. Returns true if there was no element with that name. REQUIRES: the collection
  // is a hash or an existing table.
  bool Put(std::string_view name, std::string value);
  // Sets an element, for a caller that already knows whether the element is new. The element count
  // grows only if `is_new` is true.
  void Put(std::string_view name, std::string value, bool is_new);
  // Deletes an element. Returns false if it did not exist.
  bool Delete(std::string_view name);
  // Deletes an element that is known to exist. Pass `counts` = false for an auxiliary element that
  // is not part of size(), such as a sorted set's index entry.
  void Remove(std::string_view name, bool counts = true);
  // Removes the `count` elements that lie in from <= name < to.
  void RemoveRange(std::string_view from, std::string_view to, uint64_t count);
  // Removes the elements `names`, as one range if they are many or long. `counts` is as for Remove.
  // REQUIRES: the elements exist, are in ascending order, and have no other element between them.
  void RemoveRun(std::span<const std::string> names, bool counts = true);
  // Returns whether `names` have so many bytes that a log entry should not list them.
  static bool AreTooLongToList(std::span<const std::string> names);

  // A callback that receives each scanned element, named without the collection id prefix. It
  // returns false to stop the scan.
  using Visit = absl::FunctionRef<bool(std::string_view name, std::string_view value)>;
  // The elements with from <= name < to. If `to` is nullopt, there is no upper bound. `reverse`
  // selects descending order.
  struct Range {
    std::string_view from;
    std::optional<std::string_view> to;
    bool reverse = false;
  };
  void Scan(const Range& range, Visit visit) const;
  void ScanAll(Visit visit) const { Scan(Range{}, visit); }

 private:
  void CountRemoved(KeyEntry* entry, uint64_t count);

  Keyspace& keys_;
  const std::string_view key_;
  const KeyType type_;
  const KeyEntry* entry_;
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_COLLECTION_H_
