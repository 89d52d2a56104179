// Keyspace is the interface through which a command reads and changes the keys of one object. It
// removes an expired key before the command sees it, deletes the elements of a removed key, and
// records whether anything has changed. So the code of a command cannot forget any of this.
#ifndef PAXOSSTORE_CORE_MODEL_KEYSPACE_H_
#define PAXOSSTORE_CORE_MODEL_KEYSPACE_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/base/object_of_key.h"
#include "core/base/threshold.h"
#include "core/elements/element_overlay.h"
#include "core/model/command.h"
#include "core/model/key_table.h"
#include "core/model/object_state.h"

namespace paxosstore::model {

// The maximum number of expired keys removed at once, so that a log entry does not become too
// large.
inline constexpr auto kExpiredAtOnce = THRESHOLD(kExpiredKeys, size_t{10'000});

class Keyspace {
 public:
  // Opens the keys of the object that consists of `state` and `elements`; both must outlive this.
  // While the keyspace exists, `elements` fails (ElementOverlay::GiveUp) if it grows by more than
  // kMadeBytesMax. `object` is as for Evaluate.
  Keyspace(ObjectState& state, ElementOverlay& elements, std::string_view object = {});
  ~Keyspace() { elements_.set_grown_max(UINT64_MAX); }

  // Returns the name of this object, given any `key` of it.
  std::string_view ObjectOf(std::string_view key) const {
    return IsDeclaredObject(object_) ? object_ : ObjectOfKey(key);
  }
  // Returns the number of keys, with expired ones that are not removed yet. REQUIRES: nothing has
  // been changed through this keyspace.
  uint64_t size() const { return CountKeys(state_).count; }

  // Evaluates a command on these keys.
  Reply Run(const Command& command);
  // Returns approximately how many bytes the commands so far have added to strings and elements.
  uint64_t grown() const { return strings_grown_ + elements_.grown() - elements_grown_before_; }
  // Fails the evaluation, so that all its changes are discarded, and returns the error reply. A
  // command calls this if its reply turns out too long after it has already changed something.
  Reply GiveUp();
  // Runs `work`, and undoes all its changes if it returns false. REQUIRES: nothing has been changed
  // through this keyspace before.
  void UndoUnless(absl::FunctionRef<bool()> work);

  // Returns the time at which commands are evaluated, in Unix milliseconds, or nullopt while it is
  // unknown (kNoTime). No key expires while the time is unknown.
  std::optional<int64_t> now_ms() const {
    if (state_.stamp_ms == kNoTime) return std::nullopt;
    return state_.stamp_ms;
  }
  // Returns the time for a script's TIME call, in Unix microseconds, or nullopt if the time is
  // unknown. It is later than all earlier results for this object. The call counts as a change, so
  // that this also holds if the next script runs at another replica.
  std::optional<int64_t> NextScriptTimeUs();
  // Returns the result of the evaluation: `reply`, whether the object was changed, the number of
  // bytes by which it grew, and the counts of key hits, misses and expiries.
  Evaluation Finish(Reply&& reply) const { return {std::move(reply), changed_, grown(), counts_}; }

  // Returns the key's entry for reading, or null if there is no such key. The result is valid until
  // the next call.
  const KeyEntry* Find(std::string_view key) { return Live(key); }
  // The result of FindFrom: the names and types of up to `most` keys in name order, starting at
  // `from`.
  struct Found {
    std::vector<std::pair<std::string, KeyType>> keys;
    // The key at which to resume if too many expired keys ended the scan early.
    std::optional<std::string> rest;
    size_t value_bytes = 0;  // the size of the strings that were read along with the keys
  };
  Found FindFrom(std::string_view from, size_t most);
  // Visits all keys in name order until `visit` returns false, including expired keys that are not
  // removed yet. `visit` must not write, and must read only through `stored`, a keyspace in which
  // no key expires.
  void VisitAsStored(absl::FunctionRef<bool(Keyspace& stored, const std::string& key)> visit);
  // Returns the key's entry for modification and records a change. Returns null if there is no such
  // key.
  KeyEntry* FindForChange(std::string_view key);
  // Like FindForChange, for a change of the key's layout, which WATCH does not see. Also returns
  // null if the data format has only one layout.
  KeyEntry* FindForConversion(std::string_view key);
  // Asks the replica to convert the hash at `key`, if the data format allows. This is no change.
  void AskForConversion(std::string_view key) {
    if (state_.next.may_record) state_.hash_to_convert = key;
  }
  // Splits a result of FindForChange into chunks if it is a large string (strings/string_value.h).
  // Returns `entry`.
  KeyEntry& SplitIfLarge(KeyEntry& entry, uint64_t new_length = 0);
  // Returns the string at `key`, whose `value` the caller must replace, and records a change. If
  // the key holds no string, it is replaced by an empty one without expiry.
  KeyEntry& Put(std::string_view key);
  // Creates a collection without elements, with a new id, and replaces whatever was at `key`.
  // Records a change.
  KeyEntry& Create(std::string_view key, KeyType type);
  // Rename moves the key `from` to `to`, and Copy duplicates it there. Both replace any existing
  // key `to`. REQUIRES: the key `from` exists.
  void Rename(const std::string& from, const std::string& to);
  void Copy(const std::string& from, const std::string& to);
  // Removes the key. Returns false if it did not exist.
  bool Erase(std::string_view key);
  void Clear();
  // Removes expired keys, up to kExpiredAtOnce of them and about 1 MiB of names. Returns false if
  // there were none.
  bool RemoveExpired();

  // Returns the elements of all collections. To change them, first call FindForChange or Create
  // (collection.h).
  ElementOverlay& elements() { return elements_; }
  const ObjectState& state() const { return state_; }

 private:
  const KeyEntry* Live(std::string_view key);
  KeyEntry& Fresh(std::string_view key);

  ObjectState& state_;
  ElementOverlay& elements_;
  const std::string_view object_;
  KeyTable table_;
  bool changed_ = false;
  const uint64_t elements_grown_before_;
  uint64_t strings_grown_ = 0;
  KeyCounts counts_;
};

// Returns whether `at_ms` (Unix milliseconds) is at or before the current time of `keys`.
inline bool IsPast(int64_t at_ms, const Keyspace& keys) {
  return at_ms <= keys.now_ms().value_or(kNoTime);
}

// Returns true if the key exists and holds a type other than `type`.
inline bool HoldsOther(const KeyEntry* entry, KeyType type) {
  return entry != nullptr && entry->type != type;
}

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_KEYSPACE_H_
