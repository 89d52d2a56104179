// The keys of an object, wherever they are. A single key is in the head of the state. When there
// are more, a store keeps them as elements (MoveKeysToElements), as it keeps the fields of a hash.
// So an entry of the log has only the keys that it changes.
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
  // Both must outlive this.
  KeyTable(ObjectState& state, ElementOverlay& elements);
  KeyTable(const KeyTable&) = delete;
  KeyTable& operator=(const KeyTable&) = delete;
  // What was changed reaches the state and the elements at the latest now.
  ~KeyTable();

  // Null if there is no such key. Valid until a key is added or erased.
  const KeyEntry* Find(std::string_view key);
  // The same for changing it.
  KeyEntry* FindForChange(std::string_view key);
  // REQUIRES: there is no such key.
  KeyEntry& Add(std::string_view key);
  // REQUIRES: there is such a key.
  void Erase(std::string_view key);
  // All keys, and all elements of the object.
  void Clear();
  bool empty();
  // Discards the changes that have not reached the state and the elements yet.
  void DiscardChanges() { seen_.clear(); }

  // The keys from `from` on in the order of their names, until `visit` returns false. It must not
  // change anything.
  using Visit = absl::FunctionRef<bool(std::string_view key, const KeyEntry& entry)>;
  void ScanFrom(std::string_view from, Visit visit);
  // The keys that expire at `now_ms` or earlier, up to `most` of them.
  std::vector<std::string> ExpiredAt(int64_t now_ms, size_t most);

 private:
  // A key that was looked at.
  struct Seen {
    KeyEntry entry;
    bool exists = false;
    bool changed = false;
    bool stored = false;           // there is an element for it
    int64_t stored_expiry_ms = 0;  // and one for its expiry, unless 0
  };

  Seen& Look(std::string_view key);
  void Store(const std::string& key, Seen& seen);
  void StoreAll();

  ObjectState& state_;
  ElementOverlay& elements_;
  const bool in_elements_;
  std::map<std::string, Seen, std::less<>> seen_;
};

// REQUIRES: state.keys is not empty. Nothing else changes for commands.
void MoveKeysToElements(ObjectState& state, ElementOverlay& elements);
// The opposite.
void MoveKeysToHead(ObjectState& state, ElementOverlay& elements);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_KEY_TABLE_H_
