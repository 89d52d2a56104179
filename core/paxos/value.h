// The value that the replicas agree on for one entry of one object's PaxosLog. It never changes
// after it is proposed. Within a node it is shared by pointer.
#ifndef PAXOSSTORE_CORE_PAXOS_VALUE_H_
#define PAXOSSTORE_CORE_PAXOS_VALUE_H_

#include <compare>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "core/base/codec.h"
#include "core/base/ids.h"

namespace paxosstore {

// The id of a proposed value. No two proposals ever share an id, because the incarnation is durable
// before the first proposal. Two values with equal ids are equal.
struct ProposalId {
  NodeId proposer;  // the replica that proposed the value; it owns the next entry once this value
                    // is chosen
  Incarnation incarnation;
  uint64_t number = 0;  // from 1 within the incarnation
  friend constexpr auto operator<=>(ProposalId, ProposalId) = default;
};

// "2/5/17": proposal 17 of node 2 after its fifth start.
std::string ToString(ProposalId id);

struct Value {
  ProposalId id;
  // The number of keys in the object after this entry. So a node can count its keys without reading
  // values.
  uint32_t live_keys = 0;
  // How many of these keys will expire, and when the first one does. Also known without reading
  // values.
  struct Expiry {
    uint32_t keys = 0;
    uint32_t first_s = 0;  // Unix seconds, rounded up; 0 if there are none
    friend bool operator==(const Expiry&, const Expiry&) = default;
  };
  Expiry expiry;
  // The recent requests that took effect on the object up to and including this entry
  // (core/paxoslog/request_window.h).
  std::string window;
  // PaxosLog-as-value: the state of the object after this entry (core/model/object_state.h),
  // without its elements. Opaque here.
  std::string payload;
  // Log-and-object: a storage engine stores the elements of an object (core/elements), and log
  // entries contain only their changes.
  enum class Elements : uint8_t {
    kNone = 0,     // the object has no elements after this entry; `effects` is empty
    kAll = 1,      // `effects` contains all elements, whatever was there before
    kChanged = 2,  // `effects` changes the elements of the entry before
  };
  Elements elements = Elements::kNone;
  std::string effects;  // core/elements/element_batch.h. Opaque here.
  // If not 0, this is a *skip value*: it has no keys, and once it is chosen at an entry, it is also
  // the value of entry `skip_to`, which is not earlier. The entries in between never open. See
  // core/paxoslog/default_object.h.
  EntryId skip_to;

  bool skips() const { return skip_to != EntryId(); }
};
using ValuePtr = std::shared_ptr<const Value>;

// Returns the id of the value, as text.
inline std::string ToString(const Value& value) { return ToString(value.id); }

// True for the same proposal, or if both are null.
bool SameValue(const ValuePtr& a, const ValuePtr& b);

// The encoding of a value in records on disk and in frames.
void EncodeValue(const Value& value, std::string& out);
// Writes StringBytes(value), and up to kValueNumbersMax more.
void EncodeValue(const Value& value, Encoder& out);
inline size_t StringBytes(const Value& value) {
  return value.window.size() + value.payload.size() + value.effects.size();
}
inline constexpr size_t kValueNumbersMax = 10 * kVarintBytesMax;
// InvalidArgument if `bytes` is not exactly one encoded value.
absl::StatusOr<ValuePtr> DecodeValue(std::string_view bytes);

// The fields of an encoded value, without copies of its strings. They mean the same as in Value.
struct ValueView {
  std::string_view encoded;  // All bytes of the value. The other strings are parts of it.
  ProposalId id;
  uint32_t live_keys = 0;
  Value::Expiry expiry;
  std::string_view window, payload;
  Value::Elements elements = Value::Elements::kNone;
  std::string_view effects;
  EntryId skip_to;

  // Whether the value is the whole state of its object: it has no elements, and is no skip value.
  bool IsPlain() const { return elements == Value::Elements::kNone && skip_to == EntryId(); }
};
// Replaces `*view`. Returns false if `bytes` is not exactly one encoded value.
[[nodiscard]] bool ParseValue(std::string_view bytes, ValueView* view);
ValuePtr CopyValue(const ValueView& view);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOS_VALUE_H_
