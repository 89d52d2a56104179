#include "core/model/keyspace.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/object_of_key.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/model/change_counts.h"
#include "core/model/command_table.h"
#include "core/model/element_name.h"
#include "core/model/key_versions.h"
#include "core/model/limits.h"
#include "core/model/reply_budget.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

// The limit on the total name size of the expired keys removed at once. A log entry that is too
// large would be rejected and retried forever.
constexpr auto kExpiredBytesAtOnce = THRESHOLD(kExpiredKeyBytes, size_t{1} << 20);

// Counts the keys of a read-only command that has just run as hits or misses. The commands inside a
// script count instead of the script. Internal commands, whose names are in parentheses, do not
// count.
void CountLookups(const Command& command, const Reply& reply, KeyTable& table, KeyCounts& counts) {
  // The reply of GET shows whether its key exists, which saves a second lookup.
  if (command.spec->name == "get") {
    ++(reply.kind == Reply::Kind::kNull ? counts.misses : counts.hits);
    return;
  }
  if (command.spec->group == CommandGroup::kScripting || command.spec->name.front() == '(') return;
  for (size_t i = 0, count = command.KeyCount(); i < count; ++i) {
    if (const std::optional<bool> exists = table.KnownToExist(command.Key(i)))
      ++(*exists ? counts.hits : counts.misses);
  }
}

uint64_t StringBytesOf(const Command& command, KeyTable& table) {
  uint64_t bytes = 0;
  for (size_t i = 0, count = command.KeyCount(); i < count; ++i) {
    if (const KeyEntry* const entry = table.Find(command.Key(i))) bytes += LengthOf(*entry);
  }
  return bytes;
}

void DropElements(const KeyEntry& entry, std::string_view object, ElementOverlay& elements) {
  if (IsDeclaredObject(object)) ForgetChangeCount(entry, elements);
  // A sorted set without members may still have elements of its rank index.
  if (entry.elements == 0 && entry.type != KeyType::kSortedSet) return;
  elements.DeleteRange(CollectionBegin(entry.element_id()), CollectionEnd(entry.element_id()));
  if (entry.layout == KeyLayout::kConverting)
    elements.DeleteRange(CollectionBegin(entry.collection), CollectionEnd(entry.collection));
}

void CopyElements(ElementOverlay& elements, uint64_t from_id, uint64_t to_id) {
  std::vector<std::pair<std::string, std::string>> copied;
  elements.Scan(CollectionBegin(from_id), CollectionEnd(from_id),
                [&](std::string_view name, std::string_view value) {
                  copied.emplace_back(OwnName(name), value);
                  return true;
                });
  for (auto& [name, value] : copied) elements.Put(ElementName(to_id, name), std::move(value));
}

// Records for WATCH that `entry`, the entry of `key`, is written. Returns `entry`.
KeyEntry& MarkWritten(ObjectState& state, ElementOverlay& elements, std::string_view object,
                      std::string_view key, KeyEntry& entry) {
  RecordWrite(state, object, key, entry);
  if (entry.type != KeyType::kString && !state.versions.has_value() && IsDeclaredObject(object))
    CountChange(entry, elements);
  return entry;
}

}  // namespace

Keyspace::Keyspace(ObjectState& state, ElementOverlay& elements, std::string_view object)
    : state_(state),
      elements_(elements),
      object_(object),
      table_(state, elements),
      elements_grown_before_(elements.grown()) {
  elements.set_grown_max(elements.grown() + THRESHOLD(kMadeBytes, kMadeBytesMax).value());
}

Reply Keyspace::Run(const Command& command) {
  Spend(kCommandCost);
  const bool may_grow = command.MayGrow();
  const uint64_t before = may_grow ? StringBytesOf(command, table_) : 0;
  Reply reply = command.spec->evaluate(command, *this);
  if (may_grow) strings_grown_ += std::max(StringBytesOf(command, table_), before) - before;
  if ((command.spec->flags & kFlagReadOnly) != 0) CountLookups(command, reply, table_, counts_);
  return reply;
}

Reply Keyspace::GiveUp() {
  elements_.GiveUp();
  return ReplyBudget::Error();
}

void Keyspace::UndoUnless(absl::FunctionRef<bool()> work) {
  CHECK(!changed_);
  ObjectState before = state_;
  for (const auto& [key, entry] : before.keys)
    Spend(kElementCopyCost + kByteCost * std::ssize(entry.value));
  elements_.SetSavepoint();
  if (work()) return elements_.ReleaseSavepoint();
  table_.DiscardChanges();
  elements_.RollBack();
  state_ = std::move(before);
  strings_grown_ = 0;
  counts_.expired = 0;
  changed_ = false;
}

std::optional<int64_t> Keyspace::NextScriptTimeUs() {
  if (state_.stamp_ms == kNoTime) return std::nullopt;
  state_.script_time_us = std::max(state_.stamp_ms * 1000, state_.script_time_us + 1);
  changed_ = true;
  return state_.script_time_us;
}

const KeyEntry* Keyspace::Live(std::string_view key) {
  const KeyEntry* const entry = table_.Find(key);
  if (entry == nullptr || !HasExpired(*entry, state_)) return entry;
  DECISION(ObjectOf(key), "finds that key {} expired at {} ms; the time is {} ms", key,
           entry->expires_at_ms, state_.expired_upto_ms());
  if (PLANTED_BUG(kExpiredKeyTold)) return entry;
  DropElements(*entry, object_, elements_);
  RecordRemoval(state_, elements_, object_, key);
  table_.Erase(key);
  changed_ = true;
  ++counts_.expired;
  DECISION(ObjectOf(key), "removes the expired key {}", key);
  return nullptr;
}

KeyEntry* Keyspace::FindForChange(std::string_view key) {
  KeyEntry* const entry = table_.FindForChange(key);
  if (entry == nullptr) return nullptr;
  changed_ = true;
  MarkWritten(state_, elements_, object_, key, *entry);
  return HasExpired(*entry, state_) && Live(key) == nullptr ? nullptr : entry;
}

KeyEntry* Keyspace::FindForConversion(std::string_view key) {
  if (!EnableLayouts(state_)) return nullptr;
  changed_ = true;
  return table_.FindForChange(key);
}

KeyEntry& Keyspace::SplitIfLarge(KeyEntry& entry, uint64_t new_length) {
  model::SplitIfLarge(state_, elements_, entry, new_length);
  return entry;
}

KeyEntry& Keyspace::Fresh(std::string_view key) {
  KeyEntry* const entry = FindForChange(key);
  changed_ = true;
  if (entry != nullptr) {
    DropElements(*entry, object_, elements_);
    *entry = KeyEntry{};
  }
  return MarkWritten(state_, elements_, object_, key, entry != nullptr ? *entry : table_.Add(key));
}

KeyEntry& Keyspace::Put(std::string_view key) {
  KeyEntry* const entry = FindForChange(key);
  if (entry != nullptr && entry->collection == 0) return *entry;
  const bool is_string = entry != nullptr && entry->type == KeyType::kString;
  const int64_t expires_at_ms = is_string ? entry->expires_at_ms : 0;
  KeyEntry& whole = Fresh(key);
  whole.expires_at_ms = expires_at_ms;
  return whole;
}

KeyEntry& Keyspace::Create(std::string_view key, KeyType type) {
  KeyEntry& entry = Fresh(key);
  entry.type = type;
  entry.collection = ++state_.last_collection;
  if (type == KeyType::kHash && EnableLayouts(state_)) entry.layout = KeyLayout::kScattered;
  return MarkWritten(state_, elements_, object_, key, entry);
}

bool Keyspace::Erase(std::string_view key) {
  // An expired key counts as absent. Removing it is recorded as a change, but Erase returns false.
  const KeyEntry* const entry = Live(key);
  if (entry == nullptr) return false;
  DropElements(*entry, object_, elements_);
  RecordRemoval(state_, elements_, object_, key);
  table_.Erase(key);
  changed_ = true;
  return true;
}

// The elements stay where they are: their names contain the id of the collection, not its key.
void Keyspace::Rename(const std::string& from, const std::string& to) {
  changed_ = true;
  if (from == to) return;
  KeyEntry entry = *Live(from);
  RecordRemoval(state_, elements_, object_, from);
  table_.Erase(from);
  KeyEntry& renamed = Fresh(to) = std::move(entry);
  SplitIfLarge(MarkWritten(state_, elements_, object_, to, renamed));
}

void Keyspace::Copy(const std::string& from, const std::string& to) {
  const KeyEntry entry = *Live(from);
  SpendOnCopy(2 * entry.value.size());
  KeyEntry& copy = entry.collection == 0 ? Fresh(to) : Create(to, entry.type);
  const uint64_t collection = copy.collection;
  copy = entry;
  copy.collection = collection;
  RecordWrite(state_, object_, to, copy);
  if (collection != 0) CopyElements(elements_, entry.element_id(), copy.element_id());
  if (entry.layout == KeyLayout::kConverting) CopyElements(elements_, entry.collection, collection);
}

Keyspace::Found Keyspace::FindFrom(std::string_view from, size_t most) {
  Found found;
  std::vector<std::string> expired;
  size_t bytes = 0;
  const auto is_enough = [&] {
    return expired.size() == kExpiredAtOnce || bytes >= kExpiredBytesAtOnce;
  };
  table_.ScanFrom(from, [&](std::string_view key, const KeyEntry& entry) {
    if (HasExpired(entry, state_)) {
      bytes += expired.emplace_back(key).size();
    } else {
      found.keys.emplace_back(key, entry.type);
      found.value_bytes += entry.value.size();
    }
    return found.keys.size() < most && !is_enough();
  });
  for (const std::string& key : expired) Live(key);
  if (is_enough()) found.rest = expired.back();
  return found;
}

void Keyspace::VisitAsStored(absl::FunctionRef<bool(Keyspace&, const std::string&)> visit) {
  constexpr auto kNamesAtOnce = THRESHOLD(kVisitedKeys, size_t{256});
  const int64_t stamp_ms = std::exchange(state_.stamp_ms, kNoTime);
  for (std::optional<std::string> from = ""; from.has_value();) {
    std::vector<std::string> names;
    table_.ScanFrom(*from, [&](std::string_view key, const KeyEntry&) {
      names.emplace_back(key);
      return names.size() < kNamesAtOnce;
    });
    // A Keyspace caches every entry that it reads, so a new Keyspace per key bounds the memory.
    const bool wanted = std::ranges::all_of(names, [&](const std::string& key) {
      Keyspace stored(state_, elements_);
      return stored.Find(key) != nullptr && visit(stored, key);
    });
    from =
        wanted && names.size() == kNamesAtOnce ? std::optional(names.back() + '\0') : std::nullopt;
  }
  state_.stamp_ms = stamp_ms;
}

bool Keyspace::RemoveExpired() {
  const std::vector<std::string> expired =
      table_.ExpiredAt(state_.expired_upto_ms(), kExpiredAtOnce);
  (void)CROSSES(kExpiredKeys, expired.size() == kExpiredAtOnce.value());
  size_t bytes = 0;
  for (auto key = expired.begin(); key != expired.end() && bytes < kExpiredBytesAtOnce; ++key) {
    Live(*key);
    bytes += key->size();
  }
  return !expired.empty();
}

void Keyspace::Clear() {
  if (table_.empty()) return;
  RecordClear(state_);
  table_.Clear();
  changed_ = true;
}

}  // namespace paxosstore::model
