#include "core/model/collection.h"

#include <utility>

#include "core/base/decision.h"
#include "core/base/object_of_key.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/model/element_name.h"

namespace paxosstore::model {

Collection::Collection(Keyspace& keys, std::string_view key, KeyType type)
    : keys_(keys), key_(key), type_(type), entry_(keys.Find(key)) {}

std::optional<std::string> Collection::Get(std::string_view name) const {
  if (size() == 0) return std::nullopt;
  return keys_.elements().Get(ElementName(entry_->element_id(), name));
}

bool Collection::Put(std::string_view name, std::string value) {
  const bool is_new = !Get(name).has_value();
  Put(name, std::move(value), is_new);
  return is_new;
}

void Collection::Put(std::string_view name, std::string value, bool is_new) {
  KeyEntry* entry = keys_.FindForChange(key_);
  if (entry == nullptr) entry = &keys_.Create(key_, type_);
  keys_.elements().Put(ElementName(entry->element_id(), name), std::move(value));
  if (is_new) ++entry->elements;
  entry_ = entry;
}

bool Collection::Delete(std::string_view name) {
  if (!Get(name).has_value()) return false;
  Remove(name);
  return true;
}

void Collection::Remove(std::string_view name, bool counts) {
  KeyEntry* entry = keys_.FindForChange(key_);
  keys_.elements().Delete(ElementName(entry->element_id(), name));
  if (counts) CountRemoved(entry, 1);
}

void Collection::RemoveRange(std::string_view from, std::string_view to, uint64_t count) {
  KeyEntry* entry = keys_.FindForChange(key_);
  const uint64_t id = entry->element_id();
  keys_.elements().DeleteRange(ElementName(id, from), ElementName(id, to));
  CountRemoved(entry, count);
}

void Collection::RemoveRun(std::span<const std::string> names, bool counts) {
  // Up to this many adjacent elements are deleted one by one, because a deleted range makes later
  // reads more expensive.
  constexpr auto kListedMax = THRESHOLD(kListedRemovals, size_t{256});
  if (names.size() > kListedMax || (names.size() > 2 && AreTooLongToList(names)))
    return RemoveRange(names.front(), names.back() + '\0', counts ? names.size() : 0);
  for (const std::string& name : names) Remove(name, counts);
}

bool Collection::AreTooLongToList(std::span<const std::string> names) {
  size_t bytes = 0;
  for (const std::string& name : names) bytes += name.size();
  return bytes > THRESHOLD(kListedRemovalBytes, size_t{1} << 20);
}

void Collection::CountRemoved(KeyEntry* entry, uint64_t count) {
  entry->elements -= count;
  DECISION(ObjectOfKey(key_), "removes {} elements of key {}, which leaves {}", count, key_,
           entry->elements);
  if (PLANTED_BUG(kEmptyCollectionStays)) return;
  if (entry->elements > 0 || type_ == KeyType::kTable || type_ == KeyType::kStream) return;
  DECISION(ObjectOfKey(key_), "removes the empty key {}", key_);
  keys_.Erase(key_);
  entry_ = nullptr;
}

void Collection::Scan(const Range& range, Visit visit) const {
  if (size() == 0) return;
  const uint64_t id = entry_->element_id();
  const std::string from = ElementName(id, range.from);
  const std::string to = range.to.has_value() ? ElementName(id, *range.to) : CollectionEnd(id);
  const auto without_id = [&](std::string_view name, std::string_view value) {
    return visit(OwnName(name), value);
  };
  if (range.reverse) {
    keys_.elements().ScanBack(from, to, without_id);
  } else {
    keys_.elements().Scan(from, to, without_id);
  }
}

}  // namespace paxosstore::model
