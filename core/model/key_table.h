// KeyTable gives access to the keys of an object, wherever they are stored. A single key is kept in
// ObjectState itself (the "head"). When there are more, a store keeps them as elements
// (MoveKeysToElements), like the fields of a hash. So a log entry has only the keys that it
// changes.
//
// These elements are named as if they were two more collections (element_name.h):
//   id 0         key                                    the entry (object_state.h)
//   id 2^63      its expiry time in 8 bytes, key        nothing
#ifndef PAXOSSTORE_CORE_MODEL_KEY_TABLE_H_
#define PAXOSSTORE_CORE_MODEL_KEY_TABLE_H_

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"

namespace paxosstore::model {

// The reserved id of the collection whose elements are the keys of the object.
inline constexpr uint64_t kCollectionOfKeys = 0;

class KeyTable {
 public:
  // Opens the keys of the object that consists of `state` and `elements`. Both must outlive this.
  KeyTable(ObjectState& state, ElementOverlay& elements)
      : state_(state), elements_(elements), in_elements_(state.stored.count > 0) {}
  KeyTable(const KeyTable&) = delete;
  KeyTable& operator=(const KeyTable&) = delete;
  // Writes the cached changes of keys back to the object's state and elements.
  ~KeyTable() {
    if (in_elements_) StoreAll();
  }

  // Returns the key's entry, or null if there is no such key. The result is valid until a key is
  // added or erased.
  const KeyEntry* Find(std::string_view key) {
    return in_elements_ ? FindInElements(key, /*for_change=*/false) : state_.keys.Find(key);
  }
  // Returns whether the key exists, or nullopt if finding that out would need a read of elements.
  std::optional<bool> KnownToExist(std::string_view key) {
    if (!in_elements_) return state_.keys.Find(key) != nullptr;
    const auto seen = seen_.find(key);
    return seen == seen_.end() ? std::nullopt : std::optional(seen->second.exists);
  }
  // Like Find, but the caller may modify the entry.
  KeyEntry* FindForChange(std::string_view key) {
    return in_elements_ ? FindInElements(key, /*for_change=*/true) : state_.keys.Find(key);
  }
  // Adds `key` and returns its new, empty entry. REQUIRES: the key does not exist.
  KeyEntry& Add(std::string_view key);
  // Removes the entry of `key`. REQUIRES: the key exists.
  void Erase(std::string_view key);
  // Removes all keys and all elements of the object.
  void Clear();
  bool empty();
  // Discards the cached changes of keys that have not been written to the state and the elements.
  void DiscardChanges() { seen_.clear(); }

  // Visits the keys in name order, starting at `from`, until `visit` returns false. `visit` must
  // not change anything.
  using Visit = absl::FunctionRef<bool(std::string_view key, const KeyEntry& entry)>;
  void ScanFrom(std::string_view from, Visit visit);
  // Returns up to `most` keys that expire at or before `now_ms`.
  std::vector<std::string> ExpiredAt(int64_t now_ms, size_t most);

 private:
  // The cached state of a key that has been looked up in the elements.
  struct Seen {
    KeyEntry entry;
    bool exists = false;
    bool changed = false;
    bool stored = false;  // whether the key is currently stored as an element
    // The expiry time under which the key is stored in the expiry index, in Unix milliseconds, or 0
    // if it is not in that index.
    int64_t stored_expiry_ms = 0;
  };

  Seen& Look(std::string_view key);
  KeyEntry* FindInElements(std::string_view key, bool for_change);
  void Store(const std::string& key, Seen& seen);
  void StoreAll();

  ObjectState& state_;
  ElementOverlay& elements_;
  const bool in_elements_;
  std::map<std::string, Seen, std::less<>> seen_;
};

// Moves the keys out of `state.keys` and stores each as a separate element, so that a write need
// not carry all of them. Commands see no difference. REQUIRES: state.keys is not empty.
void MoveKeysToElements(ObjectState& state, ElementOverlay& elements);
// Moves the keys that are stored as elements back into `state.keys`. This is the inverse of
// MoveKeysToElements.
void MoveKeysToHead(ObjectState& state, ElementOverlay& elements);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_KEY_TABLE_H_
