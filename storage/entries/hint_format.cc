#include "storage/entries/hint_format.h"

#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/planted_bug.h"
#include "storage/entries/state_record.h"

namespace paxosstore::storage {
namespace {

constexpr uint64_t kHintMagic = 0x31'30'54'4E'48'58'50'89;  // "\x89PXHNT01", little-endian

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

std::string EncodeHintHeader(const HintHeader& header) {
  std::string body;
  PutFixed32(body, kHintVersion);
  PutFixed64(body, header.mark.value());
  PutFixed64(body, header.slot);
  PutFixed64(body, header.writer.value());
  PutFixed32(body, header.segment.value());
  PutFixed32(body, header.oldest.value());
  PutFixed64(body, header.first.value());
  PutFixed64(body, header.last.value());
  PutFixed64(body, header.first_incarnation.value());
  PutFixed64(body, header.last_incarnation.value());
  PutFixed32(body, header.last_group);
  PutFixed32(body, header.end);
  PutFixed32(body, header.blocks);
  PutFixed32(body, header.objects);
  std::string bytes;
  PutFixed64(bytes, kHintMagic);
  PutFixed32(bytes, Crc32c(body));
  bytes += body;
  CHECK_EQ(bytes.size(), uint64_t{kHintHeaderBytes});
  return bytes;
}

std::optional<HintHeader> DecodeHintHeader(std::string_view bytes) {
  if (bytes.size() < kHintHeaderBytes) return std::nullopt;
  Decoder in(bytes.substr(0, kHintHeaderBytes));
  if (in.Fixed64() != kHintMagic || in.Fixed32() != Crc32c(in.rest())) return std::nullopt;
  if (in.Fixed32() != kHintVersion) return std::nullopt;
  HintHeader header;
  header.mark = LogMark(in.Fixed64());
  header.slot = in.Fixed64();
  header.writer = Incarnation(in.Fixed64());
  header.segment = SegmentNumber(in.Fixed32());
  header.oldest = SegmentNumber(in.Fixed32());
  header.first = Sequence(in.Fixed64());
  header.last = Sequence(in.Fixed64());
  header.first_incarnation = Incarnation(in.Fixed64());
  header.last_incarnation = Incarnation(in.Fixed64());
  header.last_group = in.Fixed32();
  header.end = in.Fixed32();
  header.blocks = in.Fixed32();
  header.objects = in.Fixed32();
  return header;
}

void SealHintBlock(const HintBlockId& id, std::string& block) {
  std::string header;
  PutFixed32(header, static_cast<uint32_t>(block.size() - kHintBlockHeaderBytes));
  PutFixed32(header, id.segment.value());
  PutFixed32(header, id.index);
  PutFixed64(header, id.writer.value());
  block.replace(4, header.size(), header);
  StoreFixed32(Crc32c(std::string_view(block).substr(4)), block.data());
}

std::optional<std::string_view> TakeHintBlock(const HintBlockId& id, std::string_view* bytes) {
  Decoder in(*bytes);
  const uint32_t crc = in.Fixed32(), length = in.Fixed32();
  const SegmentNumber segment(in.Fixed32());
  const uint32_t index = in.Fixed32();
  const Incarnation writer(in.Fixed64());
  if (!in.ok() || length > in.rest().size() || index != id.index) return std::nullopt;
  const bool of_this = segment == id.segment && writer == id.writer;
  if (!of_this && !PLANTED_BUG(kHintOfEarlierUse)) return std::nullopt;
  const uint64_t whole = uint64_t{kHintBlockHeaderBytes} + length;
  if (Crc32c(bytes->substr(4, whole - 4)) != crc) return std::nullopt;
  const std::string_view payload = bytes->substr(kHintBlockHeaderBytes, length);
  bytes->remove_prefix(whole);
  return payload;
}

void EncodeHintEntry(const Directory& directory, const Directory::Object& object,
                     uint32_t data_format, std::string& bytes) {
  const ObjectLogState log = object.state();
  // The fingerprint of a value in an earlier segment is omitted, because a restart has already got
  // it from that segment.
  if (data_format >= kDataFormatOfFingerprints && log.fingerprint != 0 &&
      log.newest_value().at.segment == log.newest.segment) {
    bytes.push_back('\0');
    PutFixed64(bytes, log.fingerprint);
  }
  const StateRecord state = Describe(object.name(), log);
  const std::vector<KeptEntry>& kept = directory.kept(object).list();
  Encoder out(&bytes, EncodedBytesMax(state) + 4 * kVarintBytesMax * (1 + kept.size()));
  out.Nested(state.object.size(), [&] { EncodeState(state, out); });
  out.Varint(object.newest().offset);
  out.Varint(object.newest().length);
  out.Varint(kept.size() << 1 | (object.dropped_earlier() ? kFlagDropped : 0));
  for (const KeptEntry& one : kept) PutKept(one, out);
}

std::optional<HintEntry> DecodeHintEntry(SegmentNumber segment, Decoder& in) {
  HintEntry entry;
  std::string_view encoded = in.Bytes();
  if (encoded.empty()) {
    entry.fingerprint = in.Fixed64();
    encoded = in.Bytes();
  }
  const std::optional<StateRecord> state = DecodeState(encoded);
  if (!state.has_value()) return std::nullopt;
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

bool LacksFingerprint(const HintEntry& entry) {
  return entry.fingerprint == 0 && entry.newest.segment != SegmentNumber() &&
         StateOf(entry.state, entry.newest).newest_value().at.segment == entry.newest.segment;
}

bool MayApply(const HintEntry& entry, const Directory& directory) {
  const Directory::Object* object = directory.Find(entry.state.object);
  return object == nullptr || entry.newest.segment == SegmentNumber() ||
         Directory::GoesOn(object->state(), StateOf(entry.state, entry.newest));
}

bool ApplyHintEntry(const HintEntry& entry, Directory& directory) {
  Directory::Object& object = directory.FindOrAdd(entry.state.object);
  if (entry.newest.segment != SegmentNumber()) {
    const ObjectLogState previous = object.state();
    ObjectLogState state = StateOf(entry.state, entry.newest, previous);
    if (entry.fingerprint != 0) state.fingerprint = entry.fingerprint;
    if (!Directory::GoesOn(previous, state)) return false;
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
