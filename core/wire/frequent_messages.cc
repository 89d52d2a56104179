#include "core/wire/frequent_messages.h"

#include <utility>
#include <variant>

#include "core/base/codec.h"
#include "core/base/planted_bug.h"
#include "core/wire/message_to_wire.h"

namespace paxosstore {
namespace {

// These return the protobuf tag of a varint field and of a length-delimited field.
constexpr uint64_t TagOfNumber(int field) { return static_cast<uint64_t>(field) << 3; }
constexpr uint64_t TagOfBytes(int field) { return static_cast<uint64_t>(field) << 3 | 2; }

// An upper bound on the encoded size of everything except strings. The longest message has four
// values and about 30 other fields.
constexpr size_t kNumbersMax = 4 * kValueNumbersMax + 40 * (1 + kVarintBytesMax);

// An upper bound on the encoded size of a bitmap: a tag, a length and three numbers.
constexpr size_t kBitmapBytesMax = 2 + 3 * (1 + kVarintBytesMax);

Ballot AsOnWire(Ballot ballot) {
  const Ballot swapped{ballot.replica.value(), NodeId(static_cast<uint32_t>(ballot.round))};
  return MUTATE(kBallotFieldsSwapped, ballot, swapped);
}

size_t BytesOf(const ValuePtr& value) { return value == nullptr ? 0 : StringBytes(*value); }

size_t BytesOf(const std::optional<SentChosen>& chosen) {
  return chosen.has_value() ? BytesOf(chosen->value) : 0;
}

// Returns the total size of the message's strings and bitmaps, or SIZE_MAX if it is not a frequent
// message.
size_t BytesOf(const Message& message) {
  if (const auto* rows = std::get_if<RowMessage>(&message.body)) {
    return rows->bitmaps.size() * kBitmapBytesMax +
           (rows->bundle.has_value() ? rows->bundle->items->size() : 0);
  }
  if (const auto* paxos = std::get_if<PaxosMessage>(&message.body)) {
    return paxos->object.size() + BytesOf(paxos->state.value) + BytesOf(paxos->view.value) +
           (paxos->accept_request.has_value() ? BytesOf(paxos->accept_request->value) : 0) +
           BytesOf(paxos->chosen);
  }
  if (const auto* reply = std::get_if<ReadReply>(&message.body))
    return reply->object.size() + BytesOf(reply->pending.value) + BytesOf(reply->newer);
  const auto* query = std::get_if<ReadQuery>(&message.body);
  return query == nullptr ? SIZE_MAX : query->object.size();
}

// Writes the same bytes as the generated code, provided that fields are put in the order of their
// numbers.
class FieldWriter {
 public:
  FieldWriter(std::string* out, size_t bytes_max) : out_(out, bytes_max) {}

  void Put(int field, uint64_t number) {
    if (number == 0) return;
    out_.Varint(TagOfNumber(field));
    out_.Varint(number);
  }
  void Put(int field, const std::string& bytes) {
    if (bytes.empty()) return;
    out_.Varint(TagOfBytes(field));
    out_.Bytes(bytes);
  }
  void Put(int field, const ValuePtr& value) {
    if (value != nullptr) Nest(field, BytesOf(value), [&] { EncodeValue(*value, out_); });
  }
  void Put(int field, Ballot ballot) {
    if (ballot.IsNone()) return;
    Nest(field, 0, [&] {
      Put(wire::Ballot::kRoundFieldNumber, AsOnWire(ballot).round);
      Put(wire::Ballot::kReplicaFieldNumber, AsOnWire(ballot).replica.value());
    });
  }
  void Put(int field, const SentState& state) {
    Nest(field, BytesOf(state.value), [&] {
      Put(wire::SentState::kPromisedFieldNumber, state.promised);
      Put(wire::SentState::kAcceptedFieldNumber, state.accepted);
      Put(wire::SentState::kValueFieldNumber, state.value);
    });
  }
  void Put(int field, const SentChosen& chosen) {
    Nest(field, BytesOf(chosen.value), [&] {
      Put(wire::SentChosen::kEntryFieldNumber, chosen.entry.value());
      Put(wire::SentChosen::kBallotFieldNumber, chosen.ballot);
      Put(wire::SentChosen::kValueFieldNumber, chosen.value);
    });
  }
  void Put(int field, const EntryClaim& claim) {
    Nest(field, 0, [&] {
      Put(wire::EntryClaim::kSinceFieldNumber, claim.since.value());
      Put(wire::EntryClaim::kPauseUsFieldNumber, claim.pause_us);
    });
  }
  void Put(int field, const Bitmap& bitmap) {
    Nest(field, 0, [&] {
      Put(wire::RowMessage::Bitmap::kKindFieldNumber, static_cast<uint64_t>(bitmap.kind));
      Put(wire::RowMessage::Bitmap::kNumberFieldNumber, bitmap.number);
      Put(wire::RowMessage::Bitmap::kItemsFieldNumber, bitmap.items);
    });
  }
  void Put(int field, const Bundle& bundle) {
    Nest(field, bundle.items->size(), [&] {
      Put(wire::RowMessage::Bundle::kNumberFieldNumber, bundle.number);
      Put(wire::RowMessage::Bundle::kBallotFieldNumber, bundle.ballot);
      Put(wire::RowMessage::Bundle::kItemsFieldNumber, *bundle.items);
      Put(wire::RowMessage::Bundle::kPreparesFieldNumber, uint64_t{bundle.prepares});
      Put(wire::RowMessage::Bundle::kEarlierVoteFieldNumber, bundle.earlier_vote);
    });
  }
  template <typename T>
  void Put(int field, const std::optional<T>& part) {
    if (part.has_value()) Put(field, *part);
  }

  // Writes a nested message by calling `put`. `string_bytes` is the total size of its strings.
  template <typename PutContent>
  void Nest(int field, size_t string_bytes, PutContent put) {
    out_.Varint(TagOfBytes(field));
    out_.Nested(string_bytes, put);
  }

 private:
  Encoder out_;
};

// Reads fields, which must be encoded in the order of the Get calls. For an absent field, Get
// leaves its output unchanged.
class FieldReader {
 public:
  explicit FieldReader(std::string_view bytes) : in_(bytes) { Next(); }

  // Returns whether the whole input was read without an error or an unexpected field.
  bool Finished() const { return ok_ && tag_ == kEnd && in_.ok(); }

  void Get(int field, uint64_t& number) {
    if (tag_ != TagOfNumber(field)) return;
    number = in_.Varint();
    Next();
  }
  template <typename Number>
  requires std::is_same_v<Number, uint32_t> || std::is_same_v<Number, bool>
  void Get(int field, Number& number) {
    uint64_t wide = 0;
    Get(field, wide);
    number = static_cast<Number>(wide);
  }
  template <typename Tag, typename Number>
  void Get(int field, Id<Tag, Number>& id) {
    Number number = 0;
    Get(field, number);
    id = Id<Tag, Number>(number);
  }
  void Get(int field, std::string& bytes) {
    if (tag_ == TagOfBytes(field)) bytes = TakeBytes();
  }
  void Get(int field, ValuePtr& value) {
    if (tag_ != TagOfBytes(field)) return;
    absl::StatusOr<ValuePtr> decoded = DecodeValue(TakeBytes());
    ok_ &= decoded.ok();
    if (decoded.ok()) value = *std::move(decoded);
  }
  // Reads a nested message.
  template <typename Part>
  void Get(int field, Part& part) {
    if (tag_ != TagOfBytes(field)) return;
    FieldReader inner(TakeBytes());
    inner.GetAll(part);
    ok_ &= inner.Finished();
  }
  template <typename Part>
  void Get(int field, std::optional<Part>& part) {
    if (Has(field)) Get(field, part.emplace());
  }
  bool Has(int field) const { return tag_ == TagOfBytes(field); }

 private:
  static constexpr uint64_t kEnd = 0;

  void Next() {
    const bool is_end = in_.rest().empty();
    tag_ = is_end ? kEnd : in_.Varint();
    ok_ &= is_end || tag_ != kEnd;
  }
  std::string_view TakeBytes() {
    const std::string_view bytes = in_.Bytes();
    Next();
    return bytes;
  }

  void GetAll(Ballot& ballot) {
    Get(wire::Ballot::kRoundFieldNumber, ballot.round);
    Get(wire::Ballot::kReplicaFieldNumber, ballot.replica);
    ballot = AsOnWire(ballot);
  }
  void GetAll(SentState& state) {
    Get(wire::SentState::kPromisedFieldNumber, state.promised);
    Get(wire::SentState::kAcceptedFieldNumber, state.accepted);
    Get(wire::SentState::kValueFieldNumber, state.value);
    ok_ &= FaultOf(state) == nullptr;
  }
  void GetAll(SentChosen& chosen) {
    Get(wire::SentChosen::kEntryFieldNumber, chosen.entry);
    Get(wire::SentChosen::kBallotFieldNumber, chosen.ballot);
    Get(wire::SentChosen::kValueFieldNumber, chosen.value);
    ok_ &= FaultOf(chosen) == nullptr;
  }
  void GetAll(EntryClaim& claim) {
    Get(wire::EntryClaim::kSinceFieldNumber, claim.since);
    Get(wire::EntryClaim::kPauseUsFieldNumber, claim.pause_us);
  }
  void GetAll(PaxosMessage& paxos) {
    Get(wire::PaxosMessage::kObjectFieldNumber, paxos.object);
    Get(wire::PaxosMessage::kEntryFieldNumber, paxos.entry);
    Get(wire::PaxosMessage::kStateFieldNumber, paxos.state);
    Get(wire::PaxosMessage::kViewFieldNumber, paxos.view);
    Get(wire::PaxosMessage::kAcceptRequestFieldNumber, paxos.accept_request);
    Get(wire::PaxosMessage::kChosenFieldNumber, paxos.chosen);
    Get(wire::PaxosMessage::kClaimFieldNumber, paxos.claim);
  }
  void GetAll(Bitmap& bitmap) {
    uint32_t kind = 0;
    Get(wire::RowMessage::Bitmap::kKindFieldNumber, kind);
    ok_ &= IsBitmapKind(kind);
    bitmap.kind = static_cast<Bitmap::Kind>(kind);
    Get(wire::RowMessage::Bitmap::kNumberFieldNumber, bitmap.number);
    Get(wire::RowMessage::Bitmap::kItemsFieldNumber, bitmap.items);
  }
  void GetAll(Bundle& bundle) {
    Get(wire::RowMessage::Bundle::kNumberFieldNumber, bundle.number);
    Get(wire::RowMessage::Bundle::kBallotFieldNumber, bundle.ballot);
    auto items = std::make_shared<std::string>();
    Get(wire::RowMessage::Bundle::kItemsFieldNumber, *items);
    bundle.items = std::move(items);
    Get(wire::RowMessage::Bundle::kPreparesFieldNumber, bundle.prepares);
    Get(wire::RowMessage::Bundle::kEarlierVoteFieldNumber, bundle.earlier_vote);
  }
  void GetAll(RowMessage& rows) {
    while (ok_ && Has(wire::RowMessage::kBitmapsFieldNumber))
      Get(wire::RowMessage::kBitmapsFieldNumber, rows.bitmaps.emplace_back());
    Get(wire::RowMessage::kBundleFieldNumber, rows.bundle);
  }
  void GetAll(ReadQuery& query) {
    Get(wire::ReadQuery::kObjectFieldNumber, query.object);
    Get(wire::ReadQuery::kRoundFieldNumber, query.round);
    Get(wire::ReadQuery::kChosenFieldNumber, query.chosen);
    Get(wire::ReadQuery::kHoldsFieldNumber, query.holds);
  }
  void GetAll(ReadReply& reply) {
    Get(wire::ReadReply::kObjectFieldNumber, reply.object);
    Get(wire::ReadReply::kRoundFieldNumber, reply.round);
    Get(wire::ReadReply::kChosenFieldNumber, reply.chosen);
    Get(wire::ReadReply::kPendingFieldNumber, reply.pending);
    Get(wire::ReadReply::kNewerFieldNumber, reply.newer);
    Get(wire::ReadReply::kRecoveringFieldNumber, reply.recovering);
    Get(wire::ReadReply::kWritingFieldNumber, reply.writing);
  }

  Decoder in_;
  uint64_t tag_ = kEnd;
  bool ok_ = true;
};

void PutAll(const PaxosMessage& paxos, FieldWriter& out) {
  out.Put(wire::PaxosMessage::kObjectFieldNumber, paxos.object);
  out.Put(wire::PaxosMessage::kEntryFieldNumber, paxos.entry.value());
  out.Put(wire::PaxosMessage::kStateFieldNumber, paxos.state);
  out.Put(wire::PaxosMessage::kViewFieldNumber, paxos.view);
  out.Put(wire::PaxosMessage::kAcceptRequestFieldNumber, paxos.accept_request);
  out.Put(wire::PaxosMessage::kChosenFieldNumber, paxos.chosen);
  out.Put(wire::PaxosMessage::kClaimFieldNumber, paxos.claim);
}

void PutAll(const RowMessage& rows, FieldWriter& out) {
  for (const Bitmap& bitmap : rows.bitmaps) out.Put(wire::RowMessage::kBitmapsFieldNumber, bitmap);
  out.Put(wire::RowMessage::kBundleFieldNumber, rows.bundle);
}

void PutAll(const ReadQuery& query, FieldWriter& out) {
  out.Put(wire::ReadQuery::kObjectFieldNumber, query.object);
  out.Put(wire::ReadQuery::kRoundFieldNumber, query.round);
  out.Put(wire::ReadQuery::kChosenFieldNumber, query.chosen.value());
  out.Put(wire::ReadQuery::kHoldsFieldNumber, query.holds);
}

void PutAll(const ReadReply& reply, FieldWriter& out) {
  out.Put(wire::ReadReply::kObjectFieldNumber, reply.object);
  out.Put(wire::ReadReply::kRoundFieldNumber, reply.round);
  out.Put(wire::ReadReply::kChosenFieldNumber, reply.chosen.value());
  out.Put(wire::ReadReply::kPendingFieldNumber, reply.pending);
  out.Put(wire::ReadReply::kNewerFieldNumber, reply.newer);
  out.Put(wire::ReadReply::kRecoveringFieldNumber, uint64_t{reply.recovering});
  out.Put(wire::ReadReply::kWritingFieldNumber, uint64_t{reply.writing});
}

}  // namespace

bool IsFrequent(const Message& message, size_t bytes_max) {
  return message.excluded.empty() && BytesOf(message) <= bytes_max;
}

void AppendFrequent(const Message& message, std::string& bytes) {
  const size_t strings = BytesOf(message);
  FieldWriter out(&bytes, strings + kNumbersMax);
  const auto put_if = [&](int field, const auto* body) {
    if (body != nullptr) out.Nest(field, strings, [&] { PutAll(*body, out); });
  };
  out.Nest(wire::Packet::kMessagesFieldNumber, strings, [&] {
    put_if(wire::Message::kPaxosFieldNumber, std::get_if<PaxosMessage>(&message.body));
    put_if(wire::Message::kReadQueryFieldNumber, std::get_if<ReadQuery>(&message.body));
    put_if(wire::Message::kReadReplyFieldNumber, std::get_if<ReadReply>(&message.body));
    out.Put(wire::Message::kGenerationFieldNumber, message.generation.value());
    out.Put(wire::Message::kConfigurationFieldNumber, message.configuration.value());
    put_if(wire::Message::kRowsFieldNumber, std::get_if<RowMessage>(&message.body));
  });
}

std::shared_ptr<const Message> ReadFrequent(std::string_view bytes) {
  FieldReader in(bytes);
  std::shared_ptr<Message> message;
  const auto get_if = [&]<typename Body>(int field, std::in_place_type_t<Body> kind) {
    if (message != nullptr || !in.Has(field)) return;
    message = std::make_shared<Message>(kind);
    in.Get(field, std::get<Body>(message->body));
  };
  get_if(wire::Message::kPaxosFieldNumber, std::in_place_type<PaxosMessage>);
  get_if(wire::Message::kReadQueryFieldNumber, std::in_place_type<ReadQuery>);
  get_if(wire::Message::kReadReplyFieldNumber, std::in_place_type<ReadReply>);
  Generation generation;
  ConfigurationId configuration;
  in.Get(wire::Message::kGenerationFieldNumber, generation);
  in.Get(wire::Message::kConfigurationFieldNumber, configuration);
  get_if(wire::Message::kRowsFieldNumber, std::in_place_type<RowMessage>);
  if (message == nullptr || !in.Finished()) return nullptr;
  message->generation = generation;
  message->configuration = configuration;
  return message;
}

}  // namespace paxosstore
