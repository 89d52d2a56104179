#include "storage/log/salvage.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"
#include "storage/log/segment_reader.h"

namespace paxosstore::storage {
namespace {

class Salvager {
 public:
  Salvager(LogMark mark, ReplayFn replay) : mark_(mark), replay_(replay) {}

  // Whatever a sound header says, its numbers must not be used again.
  absl::Status Hear(const Slot& slot, std::vector<uint64_t>* groups, SegmentNumber segment) {
    SegmentReader reader(&slot, mark_, /*salvaging=*/true);
    return reader.ScanHeaders(kFirstGroupAt, slot.bytes, [&](const GroupHeader& header) {
      found_.newest = std::max(found_.newest, header.segment);
      found_.last = std::max({found_.last, header.last(), header.durable_upto});
      found_.incarnation = std::max(found_.incarnation, header.incarnation);
      if (header.segment == segment) groups->push_back(header.offset);
    });
  }

  absl::Status ReadSegment(SegmentNumber number, Slot slot) {
    found_.newest = std::max(found_.newest, number);
    std::vector<uint64_t> groups;
    RETURN_IF_ERROR(Hear(slot, &groups, number));
    SegmentReader reader(&slot, mark_, /*salvaging=*/true);
    uint64_t end = slot.salvaged_bytes = kFirstGroupAt;
    for (const uint64_t offset : groups) {
      ASSIGN_OR_RETURN(const std::optional<SegmentReader::Group> group, reader.ReadGroup(offset));
      slot.damaged = slot.damaged || !group.has_value() || offset != end;
      if (!group.has_value()) continue;
      RETURN_IF_ERROR(Replay(*group));
      slot.salvaged_bytes += group->header.end() - offset;
      end = std::max(end, AlignGroup(group->header.end()));
    }
    DECISION(kWholeNode, "salvages {} groups of log segment {} (damaged: {})", groups.size(),
             number, slot.damaged);
    found_.segments.push_back({number, std::move(slot), end});
    return absl::OkStatus();
  }

  Salvaged Result() { return std::move(found_); }

 private:
  absl::Status Replay(const SegmentReader::Group& group) {
    RecordCursor cursor(group.payload, group.header.segment,
                        uint64_t{group.header.offset} + kHeaderBytes);
    while (std::optional<RecordView> record = cursor.Next()) {
      if (record->type != RecordType::kIncarnation) RETURN_IF_ERROR(replay_(*record));
    }
    return absl::OkStatus();
  }

  const LogMark mark_;
  ReplayFn replay_;
  Salvaged found_;
};

}  // namespace

absl::StatusOr<Salvaged> Salvage(std::vector<FoundSlot>* slots, LogMark mark,
                                 SegmentNumber whole_from, ReplayFn replay) {
  std::map<SegmentNumber, FoundSlot> old;
  std::vector<FoundSlot> rest;
  for (FoundSlot& found : *slots) {
    // A log that began anew uses its numbers again, and then a file of the earlier one comes back.
    if (found.header.has_value() && old.contains(found.header->segment)) {
      found.header.reset();
      found.slot.damaged = true;
    }
    if (found.header.has_value() && found.header->segment < whole_from) {
      old.emplace(found.header->segment, std::move(found));
    } else {
      rest.push_back(std::move(found));
    }
  }
  *slots = std::move(rest);
  Salvager salvager(mark, replay);
  if (!old.empty()) SOMETIMES(kSegmentsSalvaged);
  for (auto& [number, found] : old) {
    RETURN_IF_ERROR(salvager.ReadSegment(number, std::move(found.slot)));
  }
  for (const FoundSlot& found : *slots) {
    std::vector<uint64_t> groups;
    const bool newer = found.header.has_value();
    // One that looks unused has groups if the write of its header was lost.
    if (newer || (found.fresh && whole_from != kNothingIsWhole)) continue;
    // It may be free; or the header is damaged that says what is in it.
    found.slot.damaged |= whole_from == kNothingIsWhole && !found.fresh;
    RETURN_IF_ERROR(salvager.Hear(found.slot, &groups, {}));
  }
  return salvager.Result();
}

}  // namespace paxosstore::storage
