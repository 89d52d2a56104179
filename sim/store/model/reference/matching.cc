#include "sim/store/model/reference/matching.h"

#include <algorithm>
#include <cstdlib>
#include <string_view>
#include <vector>

namespace paxosstore::sim::reference {
namespace {

using Kind = model::Reply::Kind;

Kind KindAfter(Transport transport, Kind kind) {
  if (transport == Transport::kDirect) return kind;
  if (kind == Kind::kNullArray) return Kind::kNull;
  if (kind == Kind::kSet || kind == Kind::kPairs) return Kind::kArray;
  if (kind == Kind::kDouble) return Kind::kBulk;
  return kind == Kind::kKeyed ? Kind::kMap : kind;
}

// Returns the items in the order in which they are compared. `kind` is that of the model's reply.
std::vector<const model::Reply*> ItemsInOrder(const model::Reply& reply, Kind kind) {
  const size_t group = kind == Kind::kMap && reply.items.size() % 2 == 0 ? 2 : 1;
  std::vector<const model::Reply*> firsts, items;
  for (size_t i = 0; i < reply.items.size(); i += group) firsts.push_back(&reply.items[i]);
  if (kind == Kind::kSet || kind == Kind::kMap) std::ranges::sort(firsts, {}, &model::Reply::text);
  for (const model::Reply* first : firsts) {
    if (kind == Kind::kPairs && reply.kind == Kind::kArray && first->items.size() == 2) {
      // RESP3 nests each pair.
      for (const model::Reply& half : first->items) items.push_back(&half);
    } else {
      for (size_t i = 0; i < group; ++i) items.push_back(first + i);
    }
  }
  return items;
}

}  // namespace

bool Matches(const model::Reply& expected, const model::Reply& seen, Transport transport) {
  if (expected == seen) return true;
  if (seen.kind != expected.kind && seen.kind != KindAfter(transport, expected.kind)) return false;
  if (expected.kind == Kind::kError) {
    return std::string_view(seen.text).substr(0, seen.text.find(" script: ")) == expected.text;
  }
  if (expected.kind == Kind::kDouble) {
    char* end = nullptr;
    const double score = std::strtod(seen.text.c_str(), &end);
    return !seen.text.empty() && *end == '\0' &&
           score == std::strtod(expected.text.c_str(), nullptr);
  }
  return expected.integer == seen.integer && expected.text == seen.text &&
         std::ranges::equal(ItemsInOrder(expected, expected.kind),
                            ItemsInOrder(seen, expected.kind),
                            [transport](const model::Reply* a, const model::Reply* b) {
                              return Matches(*a, *b, transport);
                            });
}

}  // namespace paxosstore::sim::reference
