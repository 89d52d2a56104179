#include "storage/bitcask/hint_entry.h"

namespace paxosstore::storage::bitcask {

HintEntry HintEntryOf(const Record& record, bool* whole) {
  HintEntry entry;
  entry.foot = record.foot;
  entry.offset = static_cast<uint32_t>(record.place.offset);
  entry.foot_bytes = static_cast<uint32_t>(record.bytes - record.ops.size());
  const bool sound = ReadOps(record, [&](const PlacedOp& op) {
    entry.ops.push_back(op);
    entry.ops.back().op.value = {};
  });
  *whole = *whole && sound;
  return entry;
}

void AppendHintEntry(const HintEntry& entry, std::string& out) {
  AppendFoot(entry.foot, out);
  PutVarint(out, entry.offset);
  PutVarint(out, entry.foot_bytes);
  PutVarint(out, entry.ops.size());
  for (const PlacedOp& placed : entry.ops) {
    PutVarint(out, placed.op.put ? 1 : 0);
    PutVarint(out, placed.op.version);
    PutBytes(out, placed.op.name);
    PutVarint(out, placed.op.origin.value());
    PutVarint(out, placed.offset);
    PutVarint(out, placed.length);
  }
}

bool ReadHintEntry(Decoder& in, HintEntry* entry) {
  if (!ReadFoot(in, &entry->foot)) return false;
  entry->offset = in.Varint32();
  entry->foot_bytes = in.Varint32();
  entry->ops.clear();
  for (uint64_t left = in.Varint(); left > 0; --left) {
    PlacedOp placed;
    const uint64_t put = in.Varint();
    placed.op.put = put == 1;
    placed.op.version = in.Varint();
    placed.op.name = in.Bytes();
    placed.op.origin = SegmentNumber(in.Varint32());
    placed.offset = in.Varint32();
    placed.length = in.Varint32();
    if (!in.ok() || put > 1 || placed.op.name.empty()) return false;
    entry->ops.push_back(placed);
  }
  return in.ok();
}

}  // namespace paxosstore::storage::bitcask
