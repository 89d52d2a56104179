#include "core/paxos/value.h"

#include "core/base/codec.h"
#include "core/base/planted_bug.h"

namespace paxosstore {

namespace {

// In the place of Value::Elements, this number announces Value::skip_to.
constexpr uint64_t kSkipFollows = 3;

bool DecodeExpiry(Decoder& in, Value::Expiry* expiry) {
  const uint64_t keys = in.Varint();
  const uint64_t first_s = in.Varint();
  *expiry = {static_cast<uint32_t>(keys), static_cast<uint32_t>(first_s)};
  return keys > 0 && first_s > 0 && keys <= UINT32_MAX && first_s <= UINT32_MAX;
}

}  // namespace

std::string ToString(ProposalId id) {
  return ToString(id.proposer) + "/" + ToString(id.incarnation) + "/" + std::to_string(id.number);
}

bool SameValue(const ValuePtr& a, const ValuePtr& b) {
  if (a == nullptr || b == nullptr) return a == b;
  return a->id == b->id;
}

void EncodeValue(const Value& value, std::string& out) {
  Encoder encoder(&out, StringBytes(value) + kValueNumbersMax);
  EncodeValue(value, encoder);
}

void EncodeValue(const Value& value, Encoder& out) {
  out.Varint(value.id.proposer.value());
  out.Varint(value.id.incarnation.value());
  out.Varint(MUTATE(kIdNumberWraps, value.id.number, value.id.number % 256));
  out.Varint(value.live_keys);
  out.Bytes(value.window);
  out.Bytes(value.payload);
  if (value.skips()) {
    out.Varint(kSkipFollows);
    return out.Varint(value.skip_to.value());
  }
  if (value.elements == Value::Elements::kNone && value.expiry.keys == 0) return;
  out.Varint(static_cast<uint64_t>(value.elements));
  out.Bytes(value.effects);
  if (value.expiry.keys == 0) return;
  out.Varint(value.expiry.keys);
  out.Varint(value.expiry.first_s);
}

[[gnu::flatten]] bool ParseValue(std::string_view bytes, ValueView* view) {
  Decoder in(bytes);
  view->encoded = bytes;
  view->id = {NodeId(in.Varint32()), Incarnation(in.Varint()), in.Varint()};
  view->live_keys = in.Varint32();
  view->expiry = {};
  view->window = in.Bytes();
  view->payload = in.Bytes();
  view->elements = Value::Elements::kNone;
  view->effects = {};
  view->skip_to = EntryId();
  if (in.rest().empty()) return in.ok();
  const uint64_t elements = in.Varint();
  if (elements == kSkipFollows) {
    view->skip_to = EntryId(in.Varint());
    return view->skip_to != EntryId() && view->live_keys == 0 && in.Finished();
  }
  view->effects = in.Bytes();
  const bool expires = in.ok() && !in.rest().empty();
  if (elements > 2 || (elements == 0 && !(expires && view->effects.empty()))) return false;
  view->elements = static_cast<Value::Elements>(elements);
  return (!expires || DecodeExpiry(in, &view->expiry)) && in.Finished();
}

ValuePtr CopyValue(const ValueView& view) {
  return std::make_shared<const Value>(
      Value{view.id, view.live_keys, view.expiry, std::string(view.window),
            std::string(view.payload), view.elements, std::string(view.effects), view.skip_to});
}

absl::StatusOr<ValuePtr> DecodeValue(std::string_view bytes) {
  ValueView view;
  if (!ParseValue(bytes, &view)) return absl::InvalidArgumentError("value: malformed encoding");
  return CopyValue(view);
}

}  // namespace paxosstore
