#include "core/model/key_table.h"

#include <optional>
#include <utility>

#include "core/base/codec.h"
#include "core/base/decision.h"
#include "core/base/object_of_key.h"
#include "core/base/planted_bug.h"
#include "core/model/element_name.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

// Reserved collection ids, which no real collection has.
constexpr uint64_t kKeys = kCollectionOfKeys;
constexpr uint64_t kExpiries = uint64_t{1} << 63;

std::string ExpiryName(int64_t at_ms, std::string_view key) {
  return ElementName(kExpiries, ElementName(static_cast<uint64_t>(at_ms), key));
}

int64_t TimeIn(std::string_view expiry_name) {
  return static_cast<int64_t>(FromBigEndian(OwnName(expiry_name)));
}

int64_t FirstExpiryMs(ElementOverlay& elements) {
  int64_t first_ms = 0;
  elements.Scan(CollectionBegin(kExpiries), CollectionEnd(kExpiries),
                [&](std::string_view name, std::string_view) {
                  first_ms = TimeIn(name);
                  return false;
                });
  return first_ms;
}

// Decodes a key's entry. If it is malformed, returns nullopt and marks `elements` as failed, so
// that the evaluation is discarded.
std::optional<KeyEntry> Decoded(std::string_view key, std::string_view bytes,
                                ElementOverlay& elements) {
  std::optional<KeyEntry> entry = DecodeKeyEntry(bytes);
  if (!entry.has_value()) {
    elements.Fail(absl::DataLossError("key " + std::string(key) + ": malformed entry"));
  }
  return entry;
}

}  // namespace

KeyTable::Seen& KeyTable::Look(std::string_view key) {
  if (const auto it = seen_.find(key); it != seen_.end()) return it->second;
  Seen& seen = seen_[std::string(key)];
  const std::optional<std::string> bytes = elements_.Get(ElementName(kKeys, key));
  if (!bytes.has_value()) return seen;
  std::optional<KeyEntry> entry = Decoded(key, *bytes, elements_);
  if (!entry.has_value()) return seen;
  seen.entry = *std::move(entry);
  seen.exists = seen.stored = true;
  seen.stored_expiry_ms = seen.entry.expires_at_ms;
  return seen;
}

KeyEntry* KeyTable::FindInElements(std::string_view key, bool for_change) {
  Seen& seen = Look(key);
  seen.changed |= for_change && seen.exists;
  return seen.exists ? &seen.entry : nullptr;
}

KeyEntry& KeyTable::Add(std::string_view key) {
  if (!in_elements_) return state_.keys.Add(key);
  Seen& seen = Look(key);
  seen.entry = KeyEntry{};
  seen.exists = seen.changed = true;
  return seen.entry;
}

void KeyTable::Erase(std::string_view key) {
  if (!in_elements_) {
    state_.keys.erase(state_.keys.find(key));
    return;
  }
  Seen& seen = Look(key);
  seen.exists = false;
  seen.changed = true;
}

void KeyTable::Clear() {
  elements_.DeleteRange({}, {});
  state_.keys.clear();
  state_.stored = {};
  seen_.clear();
}

bool KeyTable::empty() {
  StoreAll();
  return state_.keys.empty() && state_.stored.count == 0;
}

void KeyTable::StoreAll() {
  bool expiries_changed = false;
  for (auto& [key, seen] : seen_) {
    if (!seen.changed) continue;
    const int64_t expiry_ms = seen.exists ? seen.entry.expires_at_ms : 0;
    expiries_changed |= expiry_ms != seen.stored_expiry_ms;
    Store(key, seen);
  }
  if (expiries_changed) state_.stored.first_expiry_ms = FirstExpiryMs(elements_);
  // An object without keys loses its elements, including those that record removals.
  if (state_.stored.count == 0 && state_.versions.has_value())
    state_.versions->forgotten = state_.versions->evicted;
}

void KeyTable::Store(const std::string& key, Seen& seen) {
  StoredKeys& stored = state_.stored;
  const int64_t expiry_ms = seen.exists ? seen.entry.expires_at_ms : 0;
  if (expiry_ms != seen.stored_expiry_ms) {
    if (seen.stored_expiry_ms != 0) {
      elements_.Delete(ExpiryName(seen.stored_expiry_ms, key));
      --stored.expiring;
    }
    if (expiry_ms != 0) {
      elements_.Put(ExpiryName(expiry_ms, key), "");
      ++stored.expiring;
    }
  }
  if (seen.exists) {
    SplitIfLarge(state_, elements_, seen.entry);
    elements_.Put(ElementName(kKeys, key), Encode(seen.entry));
    if (!seen.stored) ++stored.count;
  } else if (seen.stored) {
    if (!PLANTED_BUG(kErasedKeyStays)) elements_.Delete(ElementName(kKeys, key));
    --stored.count;
  }
  DECISION_IF(seen.exists != seen.stored, ObjectOfKey(key),
              "{} key {} among its elements, and counts {} keys", seen.exists ? "stores" : "erases",
              key, stored.count);
  seen.stored = seen.exists;
  seen.stored_expiry_ms = expiry_ms;
  seen.changed = false;
}

void KeyTable::ScanFrom(std::string_view from, Visit visit) {
  if (!in_elements_) {
    for (auto it = state_.keys.lower_bound(from); it != state_.keys.end(); ++it) {
      if (!visit(it->first, it->second)) return;
    }
    return;
  }
  StoreAll();
  elements_.Scan(ElementName(kKeys, from), CollectionEnd(kKeys),
                 [&](std::string_view name, std::string_view bytes) {
                   const std::string_view key = OwnName(name);
                   const std::optional<KeyEntry> entry = Decoded(key, bytes, elements_);
                   return entry.has_value() && visit(key, *entry);
                 });
}

std::vector<std::string> KeyTable::ExpiredAt(int64_t now_ms, size_t most) {
  std::vector<std::string> expired;
  if (!in_elements_) {
    for (const auto& [key, entry] : state_.keys) {
      if (expired.size() == most) break;
      if (entry.expires_at_ms != 0 && entry.expires_at_ms <= now_ms) expired.push_back(key);
    }
    return expired;
  }
  StoreAll();
  elements_.Scan(CollectionBegin(kExpiries), CollectionEnd(kExpiries),
                 [&](std::string_view name, std::string_view) {
                   if (expired.size() == most || TimeIn(name) > now_ms) return false;
                   expired.emplace_back(OwnName(OwnName(name)));
                   return true;
                 });
  return expired;
}

void MoveKeysToElements(ObjectState& state, ElementOverlay& elements) {
  state.stored = CountKeys(state);
  for (auto& [key, entry] : state.keys) {
    if (PLANTED_BUG(kFirstKeyLeftBehind) && key == state.keys.begin()->first) continue;
    DECISION(ObjectOfKey(key), "moves key {}, one of {}, into its elements", key,
             state.keys.size());
    SplitIfLarge(state, elements, entry);
    elements.Put(ElementName(kKeys, key), Encode(entry));
    if (entry.expires_at_ms != 0) elements.Put(ExpiryName(entry.expires_at_ms, key), "");
  }
  state.keys.clear();
}

void MoveKeysToHead(ObjectState& state, ElementOverlay& elements) {
  KeyEntries keys;
  KeyTable(state, elements).ScanFrom({}, [&](std::string_view key, const KeyEntry& entry) {
    keys.emplace_hint(keys.end(), key, entry);
    return true;
  });
  state.keys = std::move(keys);
  state.stored = {};
  elements.DeleteRange(CollectionBegin(kKeys), CollectionEnd(kKeys));
  elements.DeleteRange(CollectionBegin(kExpiries), CollectionEnd(kExpiries));
}

}  // namespace paxosstore::model
