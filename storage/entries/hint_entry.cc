#include "storage/entries/hint_entry.h"

#include "storage/entries/state_record.h"

namespace paxosstore::storage {
namespace {

constexpr uint64_t kFlagDropped = 1;

void PutKept(const KeptEntry& kept, Encoder& out) {
  out.Varint(kept.entry.value());
  out.Varint(kept.at.segment.value());
  out.Varint(kept.at.offset);
  out.Varint(kept.at.length);
}

// Returns false if the bytes are not a valid entry.
bool GetKept(Decoder& in, KeptEntry& kept) {
  kept.entry = EntryId(in.Varint());
  kept.at.segment = SegmentNumber(in.Varint32());
  kept.at.offset = in.Varint32();
  kept.at.length = in.Varint32();
  return in.ok() && kept.entry != EntryId() && kept.at.segment != SegmentNumber();
}

}  // namespace

void EncodeHintEntry(const Directory& directory, const Directory::Object& object,
                     std::string& bytes) {
  const StateRecord state = Describe(object.name(), object.state());
  const std::vector<KeptEntry>& kept = directory.kept(object).list();
  Encoder out(&bytes, EncodedBytesMax(state) + 4 * kVarintBytesMax * (1 + kept.size()));
  out.Nested(state.object.size(), [&] { EncodeState(state, out); });
  out.Varint(object.newest().offset);
  out.Varint(object.newest().length);
  out.Varint(kept.size() << 1 | (object.dropped_earlier() ? kFlagDropped : 0));
  for (const KeptEntry& one : kept) PutKept(one, out);
}

std::optional<HintEntry> DecodeHintEntry(SegmentNumber segment, Decoder& in) {
  const std::optional<StateRecord> state = DecodeState(in.Bytes());
  if (!state.has_value()) return std::nullopt;
  HintEntry entry;
  entry.state = *state;
  entry.newest.offset = in.Varint32();
  entry.newest.length = in.Varint32();
  if (entry.newest.length > 0) entry.newest.segment = segment;
  const uint64_t flags = in.Varint();
  entry.dropped_earlier = (flags & kFlagDropped) != 0;
  for (uint64_t left = flags >> 1; left > 0; --left) {
    if (!GetKept(in, entry.kept.emplace_back())) return std::nullopt;
  }
  if (!in.ok()) return std::nullopt;
  return entry;
}

bool MayApply(const HintEntry& entry, const Directory& directory) {
  const Directory::Object* object = directory.Find(entry.state.object);
  return object == nullptr || entry.newest.segment == SegmentNumber() ||
         Directory::GoesOn(object->state(), StateOf(entry.state, entry.newest));
}

bool ApplyHintEntry(const HintEntry& entry, Directory& directory) {
  Directory::Object& object = directory.FindOrAdd(entry.state.object);
  if (entry.newest.segment != SegmentNumber()) {
    const ObjectLogState state = StateOf(entry.state, entry.newest);
    if (!Directory::GoesOn(object.state(), state)) return false;
    const bool rests = state.chosen_value.elements == Value::Elements::kChanged;
    if (rests && entry.dropped_earlier) {
      // Not a mere release: if the object came back at the same version, that would hit its new
      // entry.
      ObjectLogState removed;
      removed.newest = entry.newest;
      directory.Update(object, removed);
    }
    directory.Update(object, state);
  }
  for (const KeptEntry& kept : entry.kept) directory.Keep(object, kept);
  return true;
}

}  // namespace paxosstore::storage
