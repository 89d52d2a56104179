// The keys of one object, as one command sees them at the object's time. An expired key is removed
// before a command sees it. A removed key takes its elements with it. Every change is recorded. So
// evaluators cannot forget any of this.
#ifndef PAXOSSTORE_CORE_MODEL_KEYSPACE_H_
#define PAXOSSTORE_CORE_MODEL_KEYSPACE_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/elements/element_overlay.h"
#include "core/model/command.h"
#include "core/model/key_table.h"
#include "core/model/object_state.h"

namespace paxosstore::model {

// So one entry of the log does not become too large.
inline constexpr size_t kExpiredAtOnce = 10'000;

class Keyspace {
 public:
  // Both must outlive this. Meanwhile `elements` gives up if it grows by kMadeBytesMax.
  Keyspace(ObjectState& state, ElementOverlay& elements);
  ~Keyspace() { elements_.set_grown_max(UINT64_MAX); }

  // Evaluates a command on these keys.
  Reply Run(const Command& command);
  // By about how many bytes the commands so far have made strings and elements longer.
  uint64_t grown() const { return strings_grown_ + elements_.grown() - elements_grown_before_; }
  // For a command that finds its reply too long after it has changed something. All is discarded.
  Reply GiveUp();
  // Runs `work`, and undoes all its changes if it returns false. REQUIRES: nothing has been changed
  // through this keyspace before.
  void UndoUnless(absl::FunctionRef<bool()> work);

  // Empty while the time is unknown (kNoTime): then nothing expires.
  std::optional<int64_t> now_ms() const {
    if (state_.stamp_ms == kNoTime) return std::nullopt;
    return state_.stamp_ms;
  }
  // Returns a time in Unix microseconds that is later than all earlier results for this object, and
  // records a change, because the next script may run at another replica. Empty like now_ms().
  std::optional<int64_t> NextScriptTimeUs();
  bool changed() const { return changed_; }

  // For reading. Null if there is no such key. Valid until the next call.
  const KeyEntry* Find(std::string_view key) { return Live(key); }
  // The names and types of up to `most` keys, from `from` on in the order of their names.
  struct Found {
    std::vector<std::pair<std::string, KeyType>> keys;
    std::optional<std::string>
        rest;  // it has removed all expired keys that it may, and stopped here
  };
  Found FindFrom(std::string_view from, size_t most);
  // Visits all keys in the order of their names until `visit` returns false, including expired keys
  // that are not removed yet. `visit` may only read, and only through `stored`, where nothing
  // expires.
  void VisitAsStored(absl::FunctionRef<bool(Keyspace& stored, const std::string& key)> visit);
  // For changing in place. Null if there is no such key; otherwise records a change.
  KeyEntry* FindForChange(std::string_view key);
  // For writing: the string at `key`. If there was no string, a new one (empty, without expiry).
  // Records a change.
  KeyEntry& Put(std::string_view key);
  // Creates a collection without elements, with a new id, and replaces whatever was at `key`.
  // Records a change.
  KeyEntry& Create(std::string_view key, KeyType type);
  // REQUIRES for both: there is a key `from`. They replace whatever was at `to`.
  void Rename(const std::string& from, const std::string& to);
  void Copy(const std::string& from, const std::string& to);
  // False if there was no such key.
  bool Erase(std::string_view key);
  void Clear();
  // Removes expired keys, up to kExpiredAtOnce of them and about 1 MiB of names. False if there
  // were none.
  bool RemoveExpired();

  // The elements of all collections. To change them, first call FindForChange or Create
  // (collection.h).
  ElementOverlay& elements() { return elements_; }

 private:
  const KeyEntry* Live(std::string_view key);
  void DropElements(const KeyEntry& entry);
  KeyEntry& Fresh(std::string_view key);
  uint64_t StringBytesOf(const Command& command);

  ObjectState& state_;
  ElementOverlay& elements_;
  KeyTable table_;
  bool changed_ = false;
  const uint64_t elements_grown_before_;
  uint64_t strings_grown_ = 0;
};

// Returns whether an expiry time that a command gives has passed already.
inline bool IsPast(int64_t at_ms, const Keyspace& keys) {
  return at_ms <= keys.now_ms().value_or(kNoTime);
}

// True if a command for `type` has to refuse the key.
inline bool HoldsOther(const KeyEntry* entry, KeyType type) {
  return entry != nullptr && entry->type != type;
}

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_KEYSPACE_H_
