#include "storage/bitcask/record_writer.h"

#include "core/base/cost.h"
#include "core/base/threshold.h"

namespace paxosstore::storage::bitcask {
namespace {

// A deletion of everything in an object larger than this is a clear.
constexpr auto kRangeElementsMax = THRESHOLD(kBitcaskDeleted, uint64_t{1000});

void FoldRange(const Object& object, const std::string& from, const std::string& to,
               FoldedBatch& folded) {
  const bool to_end = to.empty();
  if (!to_end && to <= from) return;
  if (from.empty() && to_end && object.elements > kRangeElementsMax) {
    folded.clear = true;
    folded.points.clear();
    return;
  }
  const auto inside = [&](std::string_view name) { return to_end || name < to; };
  const auto& names = object.index->names();
  auto at = folded.clear ? names.end() : names.From(from);
  for (; at != names.end() && inside((*at)->name()); ++at) {
    if (!(*at)->state().live) continue;
    Spend(kElementWriteCost);
    folded.points[(*at)->name()] = nullptr;
  }
  for (auto point = folded.points.lower_bound(from);
       point != folded.points.end() && inside(point->first); ++point) {
    point->second = nullptr;
  }
}

RecordFoot FootOf(const Object& object, RecordFoot::Type type) {
  RecordFoot foot;
  foot.type = type;
  foot.object = object.name();
  foot.applied = object.applied;
  foot.version = object.version;
  foot.cleared = object.cleared;
  foot.known_since = object.known_since;
  foot.digest = object.digest;
  foot.deletions = object.deletions;
  if (type == RecordFoot::Type::kDrop) foot.origin = object.origin;
  foot.progress = object.progress;
  return foot;
}

}  // namespace

uint64_t FoldedBatch::bytes() const {
  uint64_t bytes = 0;
  for (const auto& [name, value] : points) {
    bytes += name.size() + (value == nullptr ? 0 : value->size());
  }
  return bytes;
}

FoldedBatch Fold(const Object& object, const ElementBatch& batch) {
  FoldedBatch folded;
  folded.clear = batch.clear;
  for (const ElementOp& op : batch.ops) {
    switch (op.kind) {
      case ElementOp::Kind::kPut:
        folded.points[op.name] = &op.value;
        break;
      case ElementOp::Kind::kDelete:
        folded.points[op.name] = nullptr;
        break;
      case ElementOp::Kind::kDeleteRange:
        FoldRange(object, op.name, op.value, folded);
        break;
    }
  }
  return folded;
}

void RecordWriter::Begin(uint64_t bytes_max) {
  group_ = &writer_->Room(bytes_max);
  begun_ = BeginRecord(group_->bytes);
  hint_entry_.offset = static_cast<uint32_t>(group_->offset + begun_);
  hint_entry_.ops.clear();
}

const PlacedOp& RecordWriter::Append(const Op& op) {
  PlacedOp& placed = hint_entry_.ops.emplace_back(AppendOp(op, group_->base(), group_->bytes));
  placed.op.value = {};
  return placed;
}

void RecordWriter::Put(Object& object, Version version, std::string_view name,
                       std::string_view value) {
  const PlacedOp& op = Append({true, version, name, value, {}});
  directory_->Set(object, name,
                  {version, group_->segment, op.offset, op.length, true, group_->segment});
}

void RecordWriter::Delete(Object& object, Version version, std::string_view name,
                          SegmentNumber origin) {
  const PlacedOp& op = Append({false, version, name, {}, origin});
  directory_->Set(object, name,
                  {version, group_->segment, op.offset, op.length, false,
                   origin == SegmentNumber() ? group_->segment : origin});
}

void RecordWriter::CopyPut(Object& object, Element* element, std::string_view value) {
  const PlacedOp& op = Append({true, element->state().version, element->name(), value, {}});
  directory_->Move(object, element, group_->segment, op.offset, op.length);
}

uint64_t RecordWriter::Finish(Object& object, RecordFoot::Type type) {
  const size_t foot_at = group_->bytes.size();
  hint_entry_.foot = FootOf(object, type);
  FinishRecord(hint_entry_.foot, begun_, group_->base(), group_->bytes);
  hint_entry_.foot_bytes = static_cast<uint32_t>(kRecordLeadBytes + group_->bytes.size() - foot_at);
  AppendHintEntry(hint_entry_, group_->notes);
  if (type == RecordFoot::Type::kDrop && object.origin == SegmentNumber()) {
    object.origin = group_->segment;
  }
  directory_->SetFoot(object, group_->segment, hint_entry_.offset, hint_entry_.foot_bytes);
  if (type != RecordFoot::Type::kCopy) group_->Note(object.name(), object.applied);
  const uint64_t bytes = group_->bytes.size() - begun_;
  group_ = nullptr;
  writer_->Added();
  return bytes;
}

// The deletion of what is not here matters to whoever may still ask what was deleted.
uint64_t RecordWriter::RecordBatch(Object& object, const FoldedBatch& batch) {
  const bool is_asked = object.known_since < object.applied;
  Begin(FootBytesMax(object) + batch.points.size() * kOpBytesMax + batch.bytes());
  for (const auto& [name, value] : batch.points) {
    if (value != nullptr) {
      Put(object, object.version, name, *value);
    } else if (is_asked || object.index->Find(name) != nullptr) {
      Delete(object, object.version, name, {});
    }
  }
  return Finish(object, RecordFoot::Type::kBatch);
}

void RecordWriter::CopyFoot(Object& object) {
  directory_->TakeFoot(object);
  Begin(FootBytesMax(object));
  Finish(object, object.present() ? RecordFoot::Type::kCopy : RecordFoot::Type::kDrop);
}

}  // namespace paxosstore::storage::bitcask
