#include "sim/store/model/reference/replies.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <string_view>

namespace paxosstore::sim::reference {
namespace {

using Kind = Reply::Kind;

Kind KindAfter(Transport transport, Kind kind) {
  if (transport == Transport::kDirect) return kind;
  if (kind == Kind::kNullArray) return Kind::kNull;
  if (kind == Kind::kSet || kind == Kind::kPairs) return Kind::kArray;
  if (kind == Kind::kDouble) return Kind::kBulk;
  if (kind != Kind::kKeyed && kind != Kind::kMap) return kind;
  return transport == Transport::kScript ? Kind::kArray : Kind::kMap;
}

// Returns the items in the order in which they are compared. `kind` is that of the model's reply.
std::vector<const Reply*> ItemsInOrder(const Reply& reply, Kind kind, Transport transport) {
  const size_t group = kind == Kind::kMap && reply.items.size() % 2 == 0 ? 2 : 1;
  std::vector<const Reply*> firsts, items;
  for (size_t i = 0; i < reply.items.size(); i += group) firsts.push_back(&reply.items[i]);
  if (kind == Kind::kSet || (kind == Kind::kMap && transport != Transport::kDirect)) {
    std::ranges::sort(firsts, {}, &Reply::text);
  }
  const bool nests_pairs = kind == (transport == Transport::kScript ? Kind::kKeyed : Kind::kPairs);
  for (const Reply* first : firsts) {
    if (nests_pairs && reply.kind == Kind::kArray && first->items.size() == 2) {
      for (const Reply& half : first->items) items.push_back(&half);
    } else {
      for (size_t i = 0; i < group; ++i) items.push_back(first + i);
    }
  }
  return items;
}

int64_t ThroughLua(int64_t integer) {
  const auto number = static_cast<double>(integer);
  return number < 0x1p63 ? static_cast<int64_t>(number) : INT64_MIN;
}

}  // namespace

bool Matches(const Reply& expected, const Reply& seen, Transport transport) {
  if (expected == seen) return true;
  if (seen.kind != expected.kind && seen.kind != KindAfter(transport, expected.kind)) return false;
  if (expected.kind == Kind::kError) {
    return expected == AnyError() ||
           std::string_view(seen.text).substr(0, seen.text.find(" script: ")) == expected.text;
  }
  if (expected.kind == Kind::kDouble) {
    char* end = nullptr;
    const double score = std::strtod(seen.text.c_str(), &end);
    // The store, unlike Redis 7.0, adds no digits to a short score.
    const size_t length = expected.text.size();
    if (transport == Transport::kDirect && length <= 15 && seen.text.size() > length) return false;
    return !seen.text.empty() && *end == '\0' &&
           score == std::strtod(expected.text.c_str(), nullptr);
  }
  if (expected.kind == Kind::kInteger) {
    const int64_t min = expected.integer,
                  max = expected.items.empty() ? min : expected.items[0].integer;
    return (seen.integer >= min && seen.integer <= max) ||
           (transport == Transport::kScript &&
            (seen.integer == ThroughLua(min) || seen.integer == ThroughLua(max)));
  }
  return expected.text == seen.text &&
         std::ranges::equal(
             ItemsInOrder(expected, expected.kind, transport),
             ItemsInOrder(seen, expected.kind, transport),
             [transport](const Reply* a, const Reply* b) { return Matches(*a, *b, transport); });
}

Reply ScoreReply(double score) {
  char text[32];
  std::snprintf(text, sizeof(text), "%.15g", score);
  if (std::strtod(text, nullptr) != score) std::snprintf(text, sizeof(text), "%.17g", score);
  return Reply::Double(text);
}

Reply MapOf(std::vector<std::pair<const char*, Reply>> fields, Reply map) {
  for (auto& [name, value] : fields) {
    map.items.push_back(Reply::Bulk(name));
    map.items.push_back(std::move(value));
  }
  return map;
}

std::string Quoted(const std::string& name) {
  std::string text = name.substr(0, std::min<size_t>(name.find('\0'), 128));
  for (char& c : text) c = c == '\r' || c == '\n' ? ' ' : c;
  return "'" + text + "'";
}

}  // namespace paxosstore::sim::reference
