#include "core/model/change_counts.h"

#include <optional>

#include "core/base/codec.h"
#include "core/model/element_name.h"

namespace paxosstore::model {
namespace {

// A table or a stream can be empty. Its object may then store no elements, and would lose the
// count.
bool HasChangeCount(const KeyEntry& entry) {
  return entry.type != KeyType::kString && entry.type != KeyType::kTable &&
         entry.type != KeyType::kStream;
}

std::string NameOfChangeCount(const KeyEntry& entry) {
  return ElementName((uint64_t{1} << 63) + 1, ToBigEndian(entry.collection));
}

}  // namespace

void CountChange(const KeyEntry& entry, ElementOverlay& elements) {
  if (!HasChangeCount(entry)) return;
  const std::string name = NameOfChangeCount(entry);
  elements.Put(name, ToBigEndian(FromBigEndian(elements.Get(name).value_or("")) + 1));
}

void ForgetChangeCount(const KeyEntry& entry, ElementOverlay& elements) {
  if (HasChangeCount(entry)) elements.Delete(NameOfChangeCount(entry));
}

std::string WithChangeCount(std::string content, ElementOverlay& elements) {
  const std::optional<KeyEntry> entry = DecodeKeyEntry(content);
  if (!entry.has_value() || !HasChangeCount(*entry)) return content;
  return content + elements.Get(NameOfChangeCount(*entry)).value_or("");
}

bool EndsWithChangeCount(std::string_view content) {
  return !content.empty() && !DecodeKeyEntry(content).has_value();
}

}  // namespace paxosstore::model
