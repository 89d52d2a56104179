#include "core/model/hashes/hash.h"

#include <cstring>
#include <utility>
#include <vector>

#include "core/base/codec.h"
#include "core/base/decision.h"
#include "core/base/place.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/model/element_name.h"
#include "core/model/scattered.h"

namespace paxosstore::model {
namespace {

// One step of a conversion moves at most this many fields, and this many bytes unless it moves only
// one field. A hash with no more fields than one step is cheap to read, and is not converted.
constexpr auto kConvertedFieldsMax = THRESHOLD(kConvertedFields, size_t{256});
constexpr auto kConvertedBytesMax = THRESHOLD(kConvertedBytes, size_t{256} << 10);

// Returns the name of the element to which `field` is written. For a scattered field, that is
// ElementName of ScatteredName, built with one allocation.
std::string ElementOfField(const KeyEntry& hash, std::string_view field) {
  if (hash.layout == KeyLayout::kPlain) return ElementName(hash.collection, field);
  const uint64_t prefix[] = {__builtin_bswap64(hash.element_id()),
                             __builtin_bswap64(PlaceOf(field))};
  std::string name(sizeof(prefix) + field.size(), '\0');
  std::memcpy(name.data(), prefix, sizeof(prefix));
  field.copy(name.data() + sizeof(prefix), field.size());
  return name;
}

}  // namespace

std::optional<std::string> Hash::Get(std::string_view field) const {
  if (entry_ == nullptr) return std::nullopt;
  std::optional<std::string> value = keys_.elements().Get(ElementOfField(*entry_, field));
  if (!value.has_value() && entry_->layout == KeyLayout::kConverting)
    value = keys_.elements().Get(ElementName(entry_->collection, field));
  return value;
}

bool Hash::EraseNamed(std::string_view field) {
  const std::string name = ElementName(entry_->collection, field);
  if (!keys_.elements().Get(name).has_value()) return false;
  SOMETIMES(kUnconvertedFieldWritten);
  DECISION(keys_.ObjectOf(key_), "writes the unconverted field {} of hash {}", field, key_);
  if (!PLANTED_BUG(kUnconvertedFieldStays)) keys_.elements().Delete(name);
  return true;
}

bool Hash::Put(std::string_view field, std::string value, std::optional<bool> is_new) {
  KeyEntry* entry = keys_.FindForChange(key_);
  if (entry == nullptr) entry = &keys_.Create(key_, KeyType::kHash);
  entry_ = entry;
  const std::string name = ElementOfField(*entry, field);
  if (entry->layout == KeyLayout::kConverting && EraseNamed(field)) is_new = false;
  if (!is_new.has_value()) is_new = size() == 0 || !keys_.elements().Get(name).has_value();
  keys_.elements().Put(name, std::move(value));
  if (*is_new) ++entry->elements;
  return *is_new;
}

bool Hash::Delete(std::string_view field) {
  if (entry_ == nullptr) return false;
  const std::string name = ElementOfField(*entry_, field);
  const bool was_named = entry_->layout == KeyLayout::kConverting && EraseNamed(field);
  if (!was_named && !keys_.elements().Get(name).has_value()) return false;
  Collection fields(keys_, key_, KeyType::kHash);
  fields.Remove(OwnName(name));
  entry_ = fields.entry();
  return true;
}

void Hash::ScanNamed(std::string_view field, Visit visit) const {
  if (is_scattered()) return;
  keys_.elements().Scan(
      ElementName(entry_->collection, field), CollectionEnd(entry_->collection),
      [&](std::string_view name, std::string_view value) { return visit(OwnName(name), value); });
}

void Hash::ScanScattered(uint64_t place, Visit visit) const {
  if (entry_ == nullptr || entry_->layout == KeyLayout::kPlain) return;
  const uint64_t id = entry_->element_id();
  keys_.elements().Scan(ElementName(id, ToBigEndian(place)), CollectionEnd(id),
                        [&](std::string_view name, std::string_view value) {
                          return visit(FromScattered(OwnName(name)), value);
                        });
}

void Hash::ScanAll(Visit visit) const {
  bool wants_more = true;
  ScanNamed({}, [&](std::string_view field, std::string_view value) {
    return wants_more = visit(field, value);
  });
  if (wants_more) ScanScattered(0, visit);
}

void Hash::AskForConversion() const {
  if (!is_scattered() && size() > kConvertedFieldsMax) keys_.AskForConversion(key_);
}

bool Hash::ConvertSome() {
  KeyEntry* const entry = is_scattered() ? nullptr : keys_.FindForConversion(key_);
  if (entry == nullptr) return false;
  std::vector<std::pair<std::string, std::string>> moved;
  size_t bytes = 0;
  bool has_more = false;
  ScanNamed({}, [&](std::string_view field, std::string_view value) {
    bytes += field.size() + value.size();
    has_more =
        moved.size() >= kConvertedFieldsMax || (!moved.empty() && bytes > kConvertedBytesMax);
    if (!has_more) moved.emplace_back(field, value);
    return !has_more;
  });
  entry->layout = has_more ? KeyLayout::kConverting : KeyLayout::kScattered;
  for (auto& [field, value] : moved) {
    keys_.elements().Delete(ElementName(entry->collection, field));
    keys_.elements().Put(ElementOfField(*entry, field), std::move(value));
  }
  SOMETIMES_IF(!has_more, kHashConverted);
  DECISION(keys_.ObjectOf(key_), "converts {} fields of hash {} (more remain: {})", moved.size(),
           key_, has_more);
  return has_more;
}

}  // namespace paxosstore::model
