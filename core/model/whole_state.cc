#include "core/model/whole_state.h"

#include "core/base/codec.h"
#include "core/model/element_name.h"
#include "core/model/key_table.h"
#include "core/model/scattered.h"
#include "core/model/sorted_sets/sorted_set.h"

namespace paxosstore::model {
namespace {

// Returns the head with its collections renumbered in key order. It also clears the span of a list
// and the index levels of a sorted set, which clients cannot observe.
ObjectState Renumbered(const ObjectState& head) {
  ObjectState out = head;
  out.last_collection = 0;
  for (auto& [key, entry] : out.keys) {
    if (entry.collection != 0) entry.collection = ++out.last_collection;
    if (entry.type == KeyType::kList || entry.type == KeyType::kSortedSet) entry.value.clear();
  }
  return out;
}

// Scans a collection of a const overlay. The overlay has no base, so its changes are all its
// elements.
void Scan(const ElementOverlay& elements, uint64_t collection, ElementOverlay::Visit visit) {
  const auto& all = elements.changes();
  const auto end = all.lower_bound(CollectionEnd(collection));
  for (auto it = all.lower_bound(CollectionBegin(collection)); it != end; ++it) {
    visit(OwnName(it->first), it->second.value_or(""));
  }
}

WholeState WithKeysInHead(WholeState state) {
  MoveKeysToHead(state.head, state.elements);
  return state;
}

}  // namespace

Evaluation Evaluate(const Command& command, WholeState& state) {
  return Evaluate(command, state.head, state.elements);
}

std::string ObservableBytes(const WholeState& state) {
  if (state.head.stored.count > 0) return ObservableBytes(WithKeysInHead(state));
  if (state.head.last_collection == 0) return Encode(state.head);
  std::string bytes = Encode(Renumbered(state.head));
  for (const auto& [key, entry] : state.head.keys) {
    if (entry.collection == 0) continue;
    Scan(state.elements, entry.collection, [&](std::string_view name, std::string_view value) {
      if (entry.type == KeyType::kSortedSet && !IsMember(name)) return true;
      if (entry.type != KeyType::kList) PutBytes(bytes, name);
      PutBytes(bytes, value);
      return true;
    });
  }
  return bytes;
}

std::string InWords(const WholeState& state) {
  if (state.head.stored.count > 0) return InWords(WithKeysInHead(state));
  std::string text;
  for (const auto& [key, entry] : state.head.keys) {
    text += (text.empty() ? "" : ", ") + key + " = ";
    if (entry.collection == 0) {
      text += "\"" + entry.value + "\"";
      continue;
    }
    const bool is_list = entry.type == KeyType::kList;
    text += is_list ? "[" : "{";
    std::string_view between;
    Scan(state.elements, entry.collection, [&](std::string_view name, std::string_view value) {
      if (entry.type == KeyType::kSortedSet && !IsMember(name)) return true;
      text.append(between);
      between = ", ";
      if (entry.type == KeyType::kSortedSet) {
        text.append(MemberIn(name)).append(": ").append(ToString(DecodeScore(value)));
        return true;
      }
      if (entry.type == KeyType::kSet) {
        text.append(FromScattered(name));
        return true;
      }
      if (!is_list) text.append(name).append(": ");
      text.append("\"").append(value).append("\"");
      return true;
    });
    text += is_list ? "]" : "}";
  }
  return text.empty() ? "no key" : text;
}

}  // namespace paxosstore::model
