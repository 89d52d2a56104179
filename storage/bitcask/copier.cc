#include "storage/bitcask/copier.h"

#include <optional>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::storage::bitcask {

void Copier::Begin(SegmentNumber segment) {
  segment_ = segment;
  at_ = engine_log::kFirstGroup;
  end_ = segments_->Find(segment)->end;
  met_damage_ = false;
}

uint64_t Copier::CopyGroup() {
  const Place place{segment_, engine_log::AlignGroup(at_)};
  std::string bytes;
  std::optional<engine_log::GroupHeader> header;
  if (segments_->Read(segment_, place.offset, engine_log::kGroupHeaderBytes, &bytes).ok()) {
    header = DecodeGroupHeader(bytes, segments_->mark(), place);
  }
  const uint64_t first = place.offset + engine_log::kGroupHeaderBytes;
  if (!header.has_value() || !segments_->Read(segment_, first, header->payload, &payload_).ok()) {
    DECISION(kWholeNode, "cannot read the group at offset {} of segment {} to merge it",
             place.offset, segment_);
    met_damage_ = true;
    at_ = end_;
    return 0;
  }
  const bool sound =
      ReadRecords(payload_, {segment_, first}, [this](const Record& record) { Gather(record); });
  if (!sound || payload_.size() < header->payload) met_damage_ = true;
  for (const auto& [object, needed] : needed_) Copy(*directory_->Find(object), needed);
  needed_.clear();
  at_ = header->end();
  return at_ - place.offset;
}

void Copier::Gather(const Record& record) {
  const Object* object = directory_->Find(record.foot.object);
  if (object == nullptr) return;
  Needed& needed = needed_[record.foot.object];
  if (object->segment == segment_ && object->offset == record.place.offset) needed.foot = true;
  if (object->present()) GatherOps(*object, record, needed);
}

void Copier::GatherOps(const Object& object, const Record& record, Needed& needed) {
  const bool sound = ReadOps(record, [&](const PlacedOp& placed) {
    Element* element = object.index->Find(placed.op.name);
    if (element == nullptr) return;
    const Element::State& state = element->state();
    const bool here = state.segment == segment_ && state.offset == placed.offset;
    if (!here && !(state.live && PLANTED_BUG(kBitcaskMergeOverwrites))) return;
    const bool hides = MayHide(state.origin) && !PLANTED_BUG(kBitcaskTombstoneDropped);
    if (!state.live && !hides && !object.index->held()) {
      DECISION(object.name(),
               "drops the tombstone of element {} from segment {}; its value was in segment {}",
               element->name(), segment_, state.origin);
      needed.forgotten.push_back(element);
      return;
    }
    needed.elements.emplace_back(element, placed.op.value);
    needed.bytes += placed.length + RecordWriter::kOpBytesMax;
  });
  if (!sound) met_damage_ = true;
}

void Copier::Copy(Object& object, const Needed& needed) {
  if (!object.present()) {
    if (needed.foot) CopyDrop(object);
    return;
  }
  for (Element* tombstone : needed.forgotten) {
    CHECK(!MayHide(tombstone->state().origin));
    directory_->Forget(object, tombstone);
  }
  if (needed.elements.empty() && !needed.foot) return;
  directory_->TakeFoot(object);
  recorder_.Begin(RecordWriter::FootBytesMax(object) + needed.bytes);
  for (const auto& [element, value] : needed.elements) {
    const Element::State state = element->state();
    DECISION(object.name(), "copies element {} out of segment {}; the index has it in segment {}",
             element->name(), segment_, state.segment);
    CHECK_EQ(state.segment, segment_);  // not overwritten since
    if (state.live) {
      recorder_.CopyPut(object, element, value);
    } else {
      recorder_.Delete(object, state.version, element->name(), state.origin);
    }
  }
  recorder_.Finish(object, RecordFoot::Type::kCopy);
}

void Copier::CopyDrop(Object& object) {
  if (!MayHide(object.origin)) return directory_->Erase(&object);
  recorder_.CopyFoot(object);
}

bool Copier::MayHide(SegmentNumber origin) const {
  for (const auto& [number, segment] : segments_->table()) {
    if (number != segment_) return number <= origin;
  }
  return false;
}

}  // namespace paxosstore::storage::bitcask
