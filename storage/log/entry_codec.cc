#include "storage/log/entry_codec.h"

#include <utility>

#include "core/base/codec.h"
#include "core/base/planted_bug.h"

namespace paxosstore::storage {
namespace {

using Where = StoredValue::Where;

constexpr uint64_t kFlagPreviousIsChosen = 1 << 4;
constexpr uint64_t kFlagRecovering = 1 << 9;
// The others are fields of two bits each.
constexpr int kChosenWhereAt = 0, kAcceptedWhereAt = 2;
constexpr int kChosenElementsAt = 5, kAcceptedElementsAt = 7;
constexpr uint64_t kFlagChosenExpires = 1 << 10;
constexpr uint64_t kFlagAcceptedExpires = 1 << 11;
constexpr uint64_t kFlagsEnd = 1 << 12;

uint64_t FlagsOf(const StateRecord& state) {
  const auto where = [](const StoredValue& stored) { return static_cast<uint64_t>(stored.where); };
  const auto elements = [](const StoredValue& stored) {
    return static_cast<uint64_t>(stored.elements);
  };
  return where(state.chosen_value) << kChosenWhereAt |
         where(state.accepted_value) << kAcceptedWhereAt |
         (state.previous_is_chosen ? kFlagPreviousIsChosen : 0) |
         (state.recovering ? kFlagRecovering : 0) |
         elements(state.chosen_value) << kChosenElementsAt |
         elements(state.accepted_value) << kAcceptedElementsAt |
         (state.chosen_value.expiry.keys > 0 ? kFlagChosenExpires : 0) |
         (state.accepted_value.expiry.keys > 0 ? kFlagAcceptedExpires : 0);
}

void PutBallot(Encoder& out, Ballot ballot) {
  out.Varint(ballot.round);
  out.Varint(ballot.replica.value());
}

void PutStoredValue(Encoder& out, const StoredValue& stored) {
  if (stored.where == Where::kAbsent) return;
  out.Varint(stored.live_keys);
  if (stored.expiry.keys > 0) {
    out.Varint(stored.expiry.keys);
    out.Varint(stored.expiry.first_s);
  }
  if (stored.where == Where::kElsewhere) {
    out.Varint(stored.elsewhere.segment.value());
    out.Varint(stored.elsewhere.offset);
    out.Varint(stored.elsewhere.length);
    return;
  }
  out.NestedFixed32([&] {
    if (stored.value == nullptr) return out.Raw(stored.bytes);
    EncodeValue(*stored.value, out);
  });
}

size_t BytesMaxOf(const StoredValue& stored) {
  constexpr size_t kNumbersMax = 6 * kVarintBytesMax;
  if (stored.value == nullptr) return kNumbersMax + stored.bytes.size();
  return kNumbersMax + kValueNumbersMax + StringBytes(*stored.value);
}

Ballot GetBallot(Decoder& in) { return {in.Varint(), NodeId(in.Varint32())}; }

// Returns false if the flags or the fields are invalid. The caller also has to check `in`.
bool GetStoredValue(Decoder& in, uint64_t where, uint64_t elements, bool expires,
                    StoredValue& stored) {
  if (where > 2 || elements > 2) return false;
  stored.where = static_cast<Where>(where);
  stored.elements = static_cast<Value::Elements>(elements);
  if (stored.where == Where::kAbsent) return stored.elements == Value::Elements::kNone && !expires;
  stored.live_keys = in.Varint32();
  if (expires) {
    stored.expiry.keys = in.Varint32();
    stored.expiry.first_s = in.Varint32();
    if (stored.expiry.keys == 0) return false;
  }
  if (stored.where == Where::kElsewhere) {
    stored.elsewhere.segment = SegmentNumber(in.Varint32());
    stored.elsewhere.offset = in.Varint32();
    stored.elsewhere.length = in.Varint32();
    return stored.elsewhere.segment != SegmentNumber();
  }
  stored.bytes = in.BytesFixed32();
  return true;
}

bool KeepsInvariants(const StateRecord& state) {
  return state.accepted <= state.promised &&
         state.accepted.IsNone() == (state.accepted_value.where == Where::kAbsent) &&
         (state.chosen == EntryId()) == (state.chosen_value.where == Where::kAbsent);
}

EntryRecord PendingRecord(const StateRecord& state, ValuePtr value) {
  EntryRecord record;
  record.kind = value == nullptr ? EntryRecord::Kind::kPromise : EntryRecord::Kind::kAccept;
  record.object = std::string(state.object);
  record.entry = state.chosen.Next();
  record.previous_is_chosen = state.previous_is_chosen;
  record.promised = state.promised;
  record.accepted = state.accepted;
  record.value = std::move(value);
  return record;
}

EntryRecord ChosenRecord(const StateRecord& state, ValuePtr value) {
  EntryRecord record;
  record.kind = EntryRecord::Kind::kChosen;
  record.object = std::string(state.object);
  record.entry = state.chosen;
  record.value = std::move(value);
  record.recovering = state.recovering;
  return record;
}

// Null if the record has no such value inside; false if it is malformed.
bool DecodeInside(const StoredValue& stored, ValuePtr* value) {
  if (stored.where != Where::kInside) return true;
  absl::StatusOr<ValuePtr> decoded = DecodeValue(stored.bytes);
  if (!decoded.ok()) return false;
  *value = *std::move(decoded);
  return true;
}

}  // namespace

size_t EncodedBytesMax(const StateRecord& state) {
  constexpr size_t kNumbersMax = 7 * kVarintBytesMax;
  return kNumbersMax + state.object.size() + BytesMaxOf(state.chosen_value) +
         BytesMaxOf(state.accepted_value);
}

[[gnu::flatten]] void EncodeState(const StateRecord& state, std::string& bytes) {
  Encoder out(&bytes, EncodedBytesMax(state));
  EncodeState(state, out);
}

[[gnu::flatten]] void EncodeState(const StateRecord& state, Encoder& out) {
  out.Bytes(state.object);
  out.Varint(state.chosen.value());
  out.Varint(FlagsOf(state));
  PutBallot(out, MUTATE(kRecordFieldsSwapped, state.promised, state.accepted));
  PutBallot(out, MUTATE(kRecordFieldsSwapped, state.accepted, state.promised));
  PutStoredValue(out, state.chosen_value);
  PutStoredValue(out, state.accepted_value);
}

std::string_view ObjectOfState(std::string_view payload) { return Decoder(payload).Bytes(); }

// One return, so that the record is made in its place: copying it took longer than decoding it.
std::optional<StateRecord> DecodeState(std::string_view payload) {
  std::optional<StateRecord> decoded(std::in_place);
  StateRecord& state = *decoded;
  Decoder in(payload);
  state.object = in.Bytes();
  state.chosen = EntryId(in.Varint());
  const uint64_t flags = in.Varint();
  const auto field = [flags](int at) { return (flags >> at) & 3; };
  state.previous_is_chosen = (flags & kFlagPreviousIsChosen) != 0;
  state.recovering = (flags & kFlagRecovering) != 0;
  state.promised = GetBallot(in);
  state.accepted = GetBallot(in);
  if (PLANTED_BUG(kRecordFieldsSwapped)) std::swap(state.promised, state.accepted);
  const bool valid = GetStoredValue(in, field(kChosenWhereAt), field(kChosenElementsAt),
                                    (flags & kFlagChosenExpires) != 0, state.chosen_value) &&
                     GetStoredValue(in, field(kAcceptedWhereAt), field(kAcceptedElementsAt),
                                    (flags & kFlagAcceptedExpires) != 0, state.accepted_value);
  if (!valid || flags >= kFlagsEnd || !in.Finished() || !KeepsInvariants(state)) decoded.reset();
  return decoded;
}

std::optional<std::string_view> InsideValue(const StateRecord& state, EntryId entry) {
  if (entry == state.chosen && state.chosen_value.where == Where::kInside) {
    return state.chosen_value.bytes;
  }
  if (entry == state.chosen.Next() && state.accepted_value.where == Where::kInside) {
    return state.accepted_value.bytes;
  }
  return std::nullopt;
}

bool ForEachEntryRecord(RecordType type, std::string_view payload,
                        absl::FunctionRef<void(const EntryRecord&)> visit) {
  std::optional<StateRecord> state = DecodeState(payload);
  ValuePtr chosen, accepted;
  if (!state.has_value() || !DecodeInside(state->chosen_value, &chosen) ||
      !DecodeInside(state->accepted_value, &accepted)) {
    return false;
  }
  if (chosen != nullptr) visit(ChosenRecord(*state, std::move(chosen)));
  const bool pending = !state->promised.IsNone() || state->previous_is_chosen;
  if (type != RecordType::kChosen && pending) visit(PendingRecord(*state, std::move(accepted)));
  if (!pending && state->chosen == EntryId() && !state->recovering)
    visit(RemovalOf(std::string(state->object)));
  return true;
}

void EncodeKept(const KeptRecord& record, std::string& out) {
  PutBytes(out, record.object);
  PutVarint(out, record.entry.value());
  PutBytes(out, record.value);
}

std::optional<KeptRecord> DecodeKept(std::string_view payload) {
  Decoder in(payload);
  KeptRecord record;
  record.object = in.Bytes();
  record.entry = EntryId(in.Varint());
  record.value = in.Bytes();
  if (!in.Finished() || record.entry == EntryId()) return std::nullopt;
  return record;
}

}  // namespace paxosstore::storage
