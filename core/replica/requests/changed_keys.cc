#include "core/replica/requests/changed_keys.h"

#include <string>
#include <utility>

#include "core/base/codec.h"
#include "core/base/imports.h"
#include "core/base/threshold.h"
#include "core/elements/element_batch.h"
#include "core/model/element_name.h"
#include "core/model/key_table.h"

namespace paxosstore {
namespace {

// Decoding a larger entry would take longer than checking all waiters.
constexpr auto kExaminedEntryBytesMax = THRESHOLD(kExaminedEntryBytes, size_t{1} << 20);

ChangedKeys KeysChangedIn(const ElementBatch& effects, uint64_t keys_after) {
  const std::string end_of_keys = model::CollectionEnd(model::kCollectionOfKeys);
  std::vector<uint64_t> keys;
  bool removes_range = false;
  for (const ElementOp& op : effects.ops) {
    if (op.name >= end_of_keys) continue;
    if (op.kind == ElementOp::Kind::kDeleteRange) {
      removes_range = true;
    } else {
      keys.push_back(HashOfName(model::OwnName(op.name)));
    }
  }
  // An entry that writes all keys may have cleared the object, or removed the key in its head.
  if (removes_range || keys.size() >= keys_after) keys.push_back(kUnnamedRemovals);
  return keys;
}

}  // namespace

ChangedKeys KeysChangedBy(const Value* value) {
  std::vector<uint64_t> keys = {kUnnamedRemovals};
  if (value == nullptr || value->elements == Value::Elements::kNone) return keys;
  model::ObjectState state;
  if (StringBytes(*value) > kExaminedEntryBytesMax ||
      !model::DecodeObjectState(value->payload, &state))
    return std::nullopt;
  if (state.stored.count == 0) {
    for (const auto& [key, entry] : state.keys) keys.push_back(HashOfName(key));
    return keys;
  }
  const absl::StatusOr<ElementBatch> effects = DecodeElementBatch(value->effects);
  return effects.ok() ? KeysChangedIn(*effects, state.stored.count) : std::nullopt;
}

void AttachChangedKeys(const ChangedKeys& keys, Result& result) {
  if (!keys.has_value() || result.replies.size() != 1) return;
  std::string bytes;
  for (const uint64_t key : *keys) PutFixed64(bytes, key);
  result.replies.push_back(model::Reply::Bulk(std::move(bytes)));
}

ChangedKeys AttachedChangedKeys(const Result& result) {
  if (result.replies.size() != 2) return std::nullopt;
  std::vector<uint64_t> keys;
  for (Decoder in(result.replies[1].text); in.rest().size() >= sizeof(uint64_t);)
    keys.push_back(in.Fixed64());
  return keys;
}

}  // namespace paxosstore
