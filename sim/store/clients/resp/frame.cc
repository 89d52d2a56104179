#include "sim/store/clients/resp/frame.h"

#include <algorithm>
#include <string>
#include <utility>

namespace paxosstore::sim::resp {
namespace {

using model::Reply;

Reply DecodeValue(std::string_view& rest, Frame& frame) {
  const char type = rest[0];
  const std::string line(rest.substr(1, rest.find('\r') - 1));
  rest.remove_prefix(line.size() + 3);
  frame.needs_resp3 |= std::string_view("+-:$*").find(type) == std::string_view::npos;
  if (type == '+' || type == '#' || type == '(') return Reply::Simple(line);
  if (type == '-') return Reply::Error(line);
  if (type == ',') return Reply::Double(line);
  if (type == '_') return Reply::Null();
  const int64_t number = std::stoll(line);
  if (type == ':') return Reply::Integer(number);
  frame.needs_resp2 |= number < 0;
  if (number < 0) return type == '$' ? Reply::Null() : Reply::NullArray();
  if (type == '$' || type == '=' || type == '!') {
    Reply bulk = Reply::Bulk(std::string(rest.substr(0, static_cast<size_t>(number))));
    rest.remove_prefix(bulk.text.size() + 2);
    return bulk;
  }
  Reply reply = type == '%' ? Reply::Map({}) : type == '~' ? Reply::Set({}) : Reply::Array({});
  for (int64_t i = type == '%' ? 2 * number : number; i > 0; --i)
    reply.items.push_back(DecodeValue(rest, frame));
  return reply;
}

Reply::Kind KindOnTheWire(Reply::Kind kind, int protocol) {
  using enum Reply::Kind;
  if (kind == kPairs) return kArray;
  if (protocol == 3) return kind == kNullArray ? kNull : kind == kKeyed ? kMap : kind;
  return kind == kMap || kind == kSet || kind == kKeyed ? kArray : kind == kDouble ? kBulk : kind;
}

}  // namespace

Frame DecodeFrame(std::string_view bytes) {
  Frame frame;
  frame.is_push = bytes[0] == '>';
  frame.reply = DecodeValue(bytes, frame);
  return frame;
}

Reply WithKindsOf(const Reply& expected, Reply seen, int protocol) {
  if (seen.kind != KindOnTheWire(expected.kind, protocol)) return seen;
  if (expected.kind == (protocol == 3 ? Reply::Kind::kPairs : Reply::Kind::kKeyed)) {
    if (std::ranges::any_of(seen.items, [](const Reply& pair) { return pair.items.size() != 2; }))
      return seen;
    for (const Reply& pair : std::exchange(seen.items, {}))
      seen.items.insert(seen.items.end(), pair.items.begin(), pair.items.end());
  }
  seen.kind = expected.kind;
  for (size_t i = 0; i < std::min(seen.items.size(), expected.items.size()); ++i)
    seen.items[i] = WithKindsOf(expected.items[i], std::move(seen.items[i]), protocol);
  return seen;
}

}  // namespace paxosstore::sim::resp
