// The keys of an object, wherever they are stored. A single key is in the head of the state. When
// there are more, a store keeps them as elements (MoveKeysToElements), as it keeps the fields of a
// hash. So an entry of the log has only the keys that it changes.
//
// These elements are named as if they were two more collections (element_name.h):
//   id 0         key                                    the entry (object_state.h)
//   id 2^63      its expiry time in 8 bytes, key        nothing
#ifndef PAXOSSTORE_CORE_MODEL_KEY_TABLE_H_
#define PAXOSSTORE_CORE_MODEL_KEY_TABLE_H_

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"

namespace paxosstore::model {

class KeyTable {
 public:
  // Both arguments must outlive this object.
  KeyTable(ObjectState& state, ElementOverlay& elements);
  KeyTable(const KeyTable&) = delete;
  KeyTable& operator=(const KeyTable&) = delete;
  // Writes any remaining changes to the state and the elements.
  ~KeyTable();

  // Returns the key's entry, or null if there is no such key. The result is valid until a key is
  // added or erased.
  const KeyEntry* Find(std::string_view key);
  // Like Find, but the caller may modify the entry.
  KeyEntry* FindForChange(std::string_view key);
  // REQUIRES: there is no such key.
  KeyEntry& Add(std::string_view key);
  // REQUIRES: there is such a key.
  void Erase(std::string_view key);
  // Removes all keys and all elements of the object.
  void Clear();
  bool empty();
  // Discards the changes that have not reached the state and the elements yet.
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
    bool stored = false;           // an element exists for the key
    int64_t stored_expiry_ms = 0;  // the time in the key's expiry element; 0 if it has none
  };

  Seen& Look(std::string_view key);
  void Store(const std::string& key, Seen& seen);
  void StoreAll();

  ObjectState& state_;
  ElementOverlay& elements_;
  const bool in_elements_;
  std::map<std::string, Seen, std::less<>> seen_;
};

// Moves the keys from the head of the state into elements. Commands see no difference.
// REQUIRES: state.keys is not empty.
void MoveKeysToElements(ObjectState& state, ElementOverlay& elements);
// Moves the keys from the elements back into the head of the state.
void MoveKeysToHead(ObjectState& state, ElementOverlay& elements);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_KEY_TABLE_H_
