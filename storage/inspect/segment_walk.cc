#include "storage/inspect/segment_walk.h"

#include <algorithm>
#include <optional>

#include "core/base/status_macros.h"
#include "storage/log/segment_reader.h"

namespace paxosstore::admin {
namespace {

using storage::AlignGroup;
using storage::GroupHeader;
using storage::SegmentReader;
using storage::Sequence;

class Walk {
 public:
  Walk(const Segment& segment, RecordFn on_record, GapFn on_gap)
      : segment_(segment),
        reader_(&segment.file->slot, *segment.file->mark),
        on_record_(on_record),
        on_gap_(on_gap),
        next_(segment.file->segment->first),
        incarnation_(segment.file->segment->incarnation) {
    end_.offset = storage::kFirstGroupAt;
  }

  absl::StatusOr<SegmentEnd> Run() {
    while (!segment_.end.has_value() || next_ < *segment_.end) {
      ASSIGN_OR_RETURN(const auto group, reader_.ReadGroup(end_.offset));
      bool more = false;
      if (group.has_value() && Follows(group->header)) {
        more = Take(*group);
      } else {
        const std::string why =
            group.has_value() ? "commit group does not follow the previous one" : reader_.why();
        ASSIGN_OR_RETURN(more, StepOver(why));
      }
      if (!more) break;
    }
    return end_;
  }

 private:
  // Returns whether the group belongs to this use of the slot and is not older than what was read.
  bool Belongs(const GroupHeader& header) const {
    return header.records > 0 && header.segment == segment_.file->segment->segment &&
           header.first >= next_ && header.incarnation >= incarnation_ &&
           (!segment_.end.has_value() || header.last() < *segment_.end);
  }
  bool Follows(const GroupHeader& header) const { return Belongs(header) && header.first == next_; }

  bool Take(const SegmentReader::Group& group) {
    const GroupHeader& header = group.header;
    storage::RecordCursor cursor(group.payload, header.segment,
                                 uint64_t{header.offset} + storage::kHeaderBytes);
    Sequence sequence = header.first;
    while (const std::optional<storage::RecordView> record = cursor.Next()) {
      if (!on_record_(*record, sequence)) return false;
      sequence = sequence.Next();
      ++end_.records;
    }
    GoOnBehind(header);
    return true;
  }

  void GoOnBehind(const GroupHeader& header) {
    end_.offset = AlignGroup(header.end());
    next_ = header.last().Next();
    incarnation_ = header.incarnation;
  }

  // Handles a break in the chain of groups at end_.offset. Reports a gap if the data was durable.
  // Returns true if the walk can continue after the break, and false if the segment ends there.
  absl::StatusOr<bool> StepOver(const std::string& why) {
    const uint64_t from = end_.offset;
    ASSIGN_OR_RETURN(const std::optional<GroupHeader> here, reader_.ReadHeader(from));
    const bool only_payload = here.has_value() && Follows(*here);
    std::optional<GroupHeader> later;
    Sequence durable;
    RETURN_IF_ERROR(reader_.ScanHeaders(from + storage::kGroupAlignment, segment_.file->slot.bytes,
                                        [&](const GroupHeader& header) {
                                          durable = std::max(durable, header.durable_upto);
                                          if (!later.has_value() && Belongs(header)) later = header;
                                        }));
    if (!segment_.end.has_value() && durable < next_) {
      end_.torn = only_payload || later.has_value();
      return false;
    }
    if (only_payload) {
      GoOnBehind(*here);
    } else {
      // A truncated file may end before `from`.
      end_.offset = later.has_value() ? later->offset : std::max(from, segment_.file->slot.bytes);
      if (later.has_value()) next_ = later->first;
    }
    on_gap_({from, end_.offset, why});
    return only_payload || later.has_value();
  }

  const Segment& segment_;
  SegmentReader reader_;
  RecordFn on_record_;
  GapFn on_gap_;
  Sequence next_;
  Incarnation incarnation_;
  SegmentEnd end_;
};

}  // namespace

absl::StatusOr<SegmentEnd> WalkSegment(const Segment& segment, RecordFn on_record, GapFn on_gap) {
  return Walk(segment, on_record, on_gap).Run();
}

}  // namespace paxosstore::admin
