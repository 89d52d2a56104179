#include "core/paxos/value.h"

#include "core/base/codec.h"
#include "core/base/planted_bug.h"

namespace paxosstore {

namespace {

// In the place of Value::Elements, this number announces Value::skip_to.
constexpr uint64_t kSkipFollows = 3;

absl::Status Malformed() { return absl::InvalidArgumentError("value: malformed encoding"); }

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

absl::StatusOr<ValuePtr> DecodeValue(std::string_view bytes) {
  Decoder in(bytes);
  auto value = std::make_shared<Value>();
  uint64_t proposer = in.Varint();
  value->id.proposer = NodeId(static_cast<uint32_t>(proposer));
  value->id.incarnation = Incarnation(in.Varint());
  value->id.number = in.Varint();
  uint64_t live_keys = in.Varint();
  value->live_keys = static_cast<uint32_t>(live_keys);
  value->window = in.Bytes();
  value->payload = in.Bytes();
  const bool has_more = in.ok() && !in.rest().empty();
  const uint64_t elements = has_more ? in.Varint() : 0;
  if (elements == kSkipFollows) {
    value->skip_to = EntryId(in.Varint());
    if (!value->skips() || live_keys != 0) return Malformed();
  } else if (has_more) {
    value->effects = in.Bytes();
    const bool expires = in.ok() && !in.rest().empty();
    if (elements > 2 || (elements == 0 && !(expires && value->effects.empty()))) return Malformed();
    value->elements = static_cast<Value::Elements>(elements);
    if (expires && !DecodeExpiry(in, &value->expiry)) return Malformed();
  }
  if (!in.Finished() || proposer > UINT32_MAX || live_keys > UINT32_MAX) return Malformed();
  return ValuePtr(std::move(value));
}

}  // namespace paxosstore
