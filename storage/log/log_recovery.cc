#include "storage/log/log_recovery.h"

#include <algorithm>
#include <cstdint>
#include <deque>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"
#include "storage/log/salvage.h"
#include "storage/log/segment_reader.h"
#include "storage/log/slot_inventory.h"

namespace paxosstore::storage {
namespace {

// Follows the chain of commit groups through the segments, in order, and replays their records.
//
// A group continues the chain if and only if it
//  - stands where the previous group ended, and names this place,
//  - begins with the next sequence number,
//  - has no lower incarnation than the previous group.
//
// The last condition rejects old groups that an earlier recovery cut off (storage/FORMAT.md).
class ChainReader {
 public:
  ChainReader(LogMark mark, ReplayFn replay) : mark_(mark), replay_(replay) {}

  struct Stop {
    uint64_t offset = kFirstGroupAt;  // where the next group would be
    bool complete = false;            // reached the first sequence number of the next segment
    std::string why;                  // otherwise: what is wrong at `offset`
  };
  // Reads one segment. Call it for the segments in order; some may be missing. `limit` is the first
  // sequence number of the next segment, nullopt for the last segment.
  absl::StatusOr<Stop> ReadSegment(const Slot& slot, const SegmentHeader& header,
                                   std::optional<Sequence> limit);

  // Skips a segment whose records need not be read. The chain continues at `limit`.
  void SkipSegment(const SegmentHeader& header, const SegmentSummary& summary, Sequence limit);

  // Whether a sound group with this header would continue the chain at its end, in the segment read
  // last.
  bool Follows(const GroupHeader& header, SegmentNumber segment,
               std::optional<Sequence> limit) const;

  Sequence last() const { return next_.Previous(); }
  Incarnation incarnation() const { return incarnation_; }
  SegmentNumber oldest() const { return oldest_; }
  MemoryNumber memory() const { return memory_; }
  // No later group attests the last read segment from this offset on. Always above 0.
  uint64_t unattested_from() const;

 private:
  struct Unattested {
    uint64_t offset;
    Sequence last;
  };

  absl::Status Accept(const Slot& slot, const SegmentReader::Group& group);
  absl::Status Replay(const Slot& slot, const SegmentReader::Group& group);

  const LogMark mark_;
  ReplayFn replay_;
  Sequence next_{1};
  Incarnation incarnation_;
  SegmentNumber oldest_;
  MemoryNumber memory_;
  // About the segment read last.
  Sequence segment_first_;
  uint64_t stop_ = kFirstGroupAt;
  bool header_attested_ = false;
  std::deque<Unattested> unattested_;
};

absl::StatusOr<ChainReader::Stop> ChainReader::ReadSegment(const Slot& slot,
                                                           const SegmentHeader& header,
                                                           std::optional<Sequence> limit) {
  segment_first_ = header.first;
  next_ = header.first;
  oldest_ = std::max(oldest_, header.oldest);
  incarnation_ = std::max(incarnation_, header.incarnation);
  memory_ = std::max(memory_, header.memory);
  header_attested_ = false;
  unattested_.clear();  // the segment header itself attests everything before it

  SegmentReader reader(&slot, mark_);
  Stop stop;
  while (!limit.has_value() || next_ < *limit) {
    ASSIGN_OR_RETURN(const std::optional<SegmentReader::Group> group,
                     reader.ReadGroup(stop.offset));
    if (!group.has_value()) {
      stop.why = reader.why();
    } else if (!Follows(group->header, header.segment, limit)) {
      SOMETIMES(kStaleGroupCut);
      stop.why = "commit group does not follow the previous one";
    } else {
      RETURN_IF_ERROR(Accept(slot, *group));
      stop.offset = AlignGroup(group->header.end());
      continue;
    }
    DECISION(kWholeNode, "stops reading log segment {} at offset {}, before record {}: {}",
             header.segment, stop.offset, next_, stop.why);
    stop_ = stop.offset;
    return stop;
  }
  stop.complete = true;
  stop_ = stop.offset;
  return stop;
}

void ChainReader::SkipSegment(const SegmentHeader& header, const SegmentSummary& summary,
                              Sequence limit) {
  next_ = limit;
  oldest_ = std::max({oldest_, header.oldest, summary.oldest});
  incarnation_ = std::max({incarnation_, header.incarnation, summary.incarnation});
  memory_ = std::max(memory_, header.memory);
}

bool ChainReader::Follows(const GroupHeader& header, SegmentNumber segment,
                          std::optional<Sequence> limit) const {
  if (header.records == 0 || (limit.has_value() && header.last() >= *limit)) return false;
  if (PLANTED_BUG(kStaleGroupAccepted)) return true;
  return header.first == next_ && header.segment == segment && header.incarnation >= incarnation_;
}

absl::Status ChainReader::Accept(const Slot& slot, const SegmentReader::Group& group) {
  const GroupHeader& header = group.header;
  CHECK_EQ(header.first, next_);
  while (!unattested_.empty() && unattested_.front().last <= header.durable_upto) {
    unattested_.pop_front();
  }
  header_attested_ = header_attested_ || header.durable_upto >= segment_first_;
  unattested_.push_back({header.offset, header.last()});
  next_ = header.last().Next();
  incarnation_ = std::max(incarnation_, header.incarnation);
  oldest_ = std::max(oldest_, header.oldest);
  return Replay(slot, group);
}

absl::Status ChainReader::Replay(const Slot& slot, const SegmentReader::Group& group) {
  const GroupHeader& header = group.header;
  RecordCursor cursor(group.payload, header.segment, uint64_t{header.offset} + kHeaderBytes);
  uint32_t records = 0;
  while (std::optional<RecordView> record = cursor.Next()) {
    ++records;
    if (record->type == RecordType::kIncarnation) {
      Decoder payload(record->payload);
      payload.Varint();  // the incarnation
      if (!payload.rest().empty()) memory_ = std::max(memory_, MemoryNumber(payload.Varint()));
      continue;
    }
    const absl::Status replayed = replay_(*record);
    if (replayed.ok() || PLANTED_BUG(kTornTailAccepted)) continue;
    return DamageError(slot.name, record->location.offset, std::string(replayed.message()));
  }
  if ((records != header.records || !cursor.AtEnd()) && !PLANTED_BUG(kTornTailAccepted)) {
    return DamageError(slot.name, header.offset, "commit group has the wrong number of records");
  }
  return absl::OkStatus();
}

uint64_t ChainReader::unattested_from() const {
  if (!header_attested_) return kSegmentHeaderAt;
  return unattested_.empty() ? stop_ : unattested_.front().offset;
}

// Of a slot that seems to be free: more than the first group of a segment ever takes, unless its
// one record is larger than this.
constexpr uint64_t kListenBytes = 4 << 20;

// What sound group headers outside the chain say.
struct Claims {
  Sequence durable_upto;
  Incarnation incarnation;
  SegmentNumber segment;  // the largest one

  void Add(const GroupHeader& header) {
    durable_upto = std::max(durable_upto, header.durable_upto);
    incarnation = std::max(incarnation, header.incarnation);
    segment = std::max(segment, header.segment);
  }
};

struct OtherSlot {
  FoundSlot found;
  Claims claims;
};

class LogRecovery {
 public:
  // `before`: the last record of what was salvaged before `whole_from`.
  LogRecovery(SlotInventory inventory, SegmentNumber whole_from, Sequence before, ReplayFn replay,
              ReplayWholeFn replay_whole, GapFn on_gap)
      : inventory_(std::move(inventory)),
        whole_from_(whole_from),
        before_(before),
        chain_reader_(inventory_.mark, replay),
        replay_whole_(replay_whole),
        on_gap_(on_gap) {}

  absl::StatusOr<RecoveredLog> Run() {
    RETURN_IF_ERROR(FindChain());
    RETURN_IF_ERROR(ReadChain());
    PutFreedAside(chain_reader_.oldest());
    RETURN_IF_ERROR(LookAgain());
    RETURN_IF_ERROR(HearOthers());
    RETURN_IF_ERROR(JudgeMiddle());
    RETURN_IF_ERROR(JudgeTail());
    return Result();
  }

 private:
  struct Damage {
    SegmentNumber segment;
    absl::Status status;  // OK: the segment is missing
  };

  absl::Status FindChain();
  absl::Status ReadChain();
  bool SkipSegment(const FoundSlot& found, std::optional<Sequence> limit);
  void PutFreedAside(SegmentNumber below);
  absl::Status HearOthers();
  absl::Status Hear(const Slot& slot, uint64_t from, uint64_t until, Claims* claims);
  absl::Status JudgeMiddle();
  absl::Status JudgeTail();
  absl::Status LookAgain();
  absl::Status MissingError(SegmentNumber segment) const;
  RecoveredLog Result();

  SegmentNumber newest() const { return chain_.empty() ? SegmentNumber() : chain_.rbegin()->first; }

  SlotInventory inventory_;
  const SegmentNumber whole_from_;
  const Sequence before_;
  ChainReader chain_reader_;
  ReplayWholeFn replay_whole_;
  GapFn on_gap_;
  SegmentNumber floor_;  // segments below are known to be free before the chain is read
  std::map<SegmentNumber, FoundSlot> chain_;
  std::map<SegmentNumber, uint64_t> ends_;
  std::vector<OtherSlot> others_;
  std::vector<Damage> damages_;
  ChainReader::Stop end_;  // of the last segment
  Claims tail_claims_;     // of what lies behind end_
};

// The slots whose headers name the segments from the oldest live one on.
absl::Status LogRecovery::FindChain() {
  for (FoundSlot& found : inventory_.slots) {
    if (!found.header.has_value()) {
      others_.push_back({std::move(found), {}});
      continue;
    }
    auto [at, added] = chain_.try_emplace(found.header->segment, std::move(found));
    if (!added) {
      return DamageError(found.slot.name, kSegmentHeaderAt,
                         "is segment " + ToString(at->first) + ", as is " + at->second.slot.name);
    }
  }
  if (chain_.empty()) return absl::OkStatus();
  if (chain_.size() > 1) SOMETIMES(kSegmentsChained);
  const FoundSlot& last = chain_.rbegin()->second;
  floor_ = last.header->oldest;
  if (floor_ == SegmentNumber() || floor_ > newest()) {
    return DamageError(last.slot.name, kSegmentHeaderAt, "segment header is inconsistent");
  }
  PutFreedAside(floor_);
  floor_ = std::max(floor_, whole_from_);
  return absl::OkStatus();
}

// The slot of a free segment may be in use again, and the write of its new header lost: then what
// follows there is heard like that of any other slot.
void LogRecovery::PutFreedAside(SegmentNumber below) {
  while (chain_.size() > 1 && chain_.begin()->first < below) {
    SOMETIMES(kFreedSegmentFound);
    others_.push_back({std::move(chain_.begin()->second), {}});
    chain_.erase(chain_.begin());
  }
}

// A segment that a later group declares free may be damaged at will (its slot was about to be used
// again), so nothing is judged before the end has been seen.
absl::Status LogRecovery::ReadChain() {
  for (SegmentNumber number = floor_; !chain_.empty() && number <= newest();
       number = number.Next()) {
    const auto at = chain_.find(number);
    if (at == chain_.end()) {
      DECISION(kWholeNode, "misses log segment {}", number);
      damages_.push_back({number, absl::OkStatus()});
      on_gap_();
      continue;
    }
    const auto next = chain_.find(number.Next());
    std::optional<Sequence> limit;
    if (next != chain_.end()) limit = next->second.header->first;
    if (SkipSegment(at->second, limit)) continue;
    const Slot& slot = at->second.slot;
    ASSIGN_OR_RETURN(end_, chain_reader_.ReadSegment(slot, *at->second.header, limit));
    ends_[number] = end_.offset;
    if (limit.has_value() && !end_.complete) {
      damages_.push_back({number, DamageError(slot.name, end_.offset, end_.why)});
      on_gap_();
    }
  }
  return absl::OkStatus();
}

bool LogRecovery::SkipSegment(const FoundSlot& found, std::optional<Sequence> limit) {
  if (!limit.has_value()) return false;
  const SegmentHeader& header = *found.header;
  const std::optional<SegmentSummary> summary =
      replay_whole_(found.slot, header, limit->Previous());
  if (!summary.has_value()) return false;
  chain_reader_.SkipSegment(header, *summary, *limit);
  ends_[header.segment] = summary->end;
  return true;
}

absl::Status LogRecovery::HearOthers() {
  for (OtherSlot& other : others_) {
    if (PLANTED_BUG(kFreedSlotNotHeard) && other.found.header.has_value()) continue;
    const Slot& slot = other.found.slot;
    // No header, or a sound but old one: either the slot is free, or the write of its header was
    // lost. Then newer groups follow not far behind.
    const bool nameless = !other.found.header.has_value() && !other.found.fresh;
    const uint64_t until = nameless ? slot.bytes : kListenBytes;
    if (nameless) SOMETIMES(kNamelessSlotHeard);
    RETURN_IF_ERROR(Hear(slot, kFirstGroupAt, until, &other.claims));
    DECISION_IF(other.claims.durable_upto != Sequence(), kWholeNode,
                "finds in the unused file {} that record {} was durable", slot.name,
                other.claims.durable_upto);
  }
  if (chain_.empty()) return absl::OkStatus();
  const Slot& last = chain_.rbegin()->second.slot;
  return Hear(last, end_.offset, last.bytes, &tail_claims_);
}

// Twice, since one read that goes astray must not silence a witness.
absl::Status LogRecovery::Hear(const Slot& slot, uint64_t from, uint64_t until, Claims* claims) {
  for (int reading = 0; reading < 2; ++reading) {
    SegmentReader reader(&slot, inventory_.mark, inventory_.accepts_damage);
    RETURN_IF_ERROR(reader.ScanHeaders(
        from, until, [claims](const GroupHeader& header) { claims->Add(header); }));
  }
  return absl::OkStatus();
}

absl::Status LogRecovery::JudgeMiddle() {
  for (const Damage& damage : damages_) {
    if (damage.segment < chain_reader_.oldest()) continue;
    return damage.status.ok() ? MissingError(damage.segment) : damage.status;
  }
  return absl::OkStatus();
}

absl::Status LogRecovery::MissingError(SegmentNumber segment) const {
  for (const OtherSlot& other : others_) {
    if (other.claims.segment != segment) continue;
    return DamageError(other.found.slot.name, kSegmentHeaderAt,
                       "segment header is damaged (of segment " + ToString(segment) + ")");
  }
  return absl::DataLossError("segment " + ToString(segment) + " is missing");
}

absl::Status LogRecovery::JudgeTail() {
  if (PLANTED_BUG(kAttestedDamageCut)) return absl::OkStatus();
  const Sequence last = chain_.empty() ? before_ : chain_reader_.last();
  for (const OtherSlot& other : others_) {
    if (other.claims.durable_upto <= last) continue;
    return DamageError(other.found.slot.name, kSegmentHeaderAt,
                       "segment header is damaged (of segment " + ToString(other.claims.segment) +
                           "), and record " + ToString(other.claims.durable_upto) + " was durable");
  }
  if (tail_claims_.durable_upto <= last) return absl::OkStatus();
  return DamageError(
      chain_.rbegin()->second.slot.name, end_.offset,
      end_.why + ", but record " + ToString(tail_claims_.durable_upto) + " was durable");
}

// What looks like the log's end may be a read that went astray. Nothing is cut on one reading: the
// next one, at once, has to say the same.
absl::Status LogRecovery::LookAgain() {
  if (chain_.empty()) return absl::OkStatus();
  const auto& [number, last] = *chain_.rbegin();
  SegmentReader reader(&last.slot, inventory_.mark);
  ASSIGN_OR_RETURN(const std::optional<SegmentReader::Group> group, reader.ReadGroup(end_.offset));
  if (!group.has_value() || !chain_reader_.Follows(group->header, number, std::nullopt)) {
    return absl::OkStatus();
  }
  return DamageError(last.slot.name, end_.offset,
                     "two reads of the same offset returned different data");
}

RecoveredLog LogRecovery::Result() {
  RecoveredLog log;
  log.mark = inventory_.mark;
  log.unfinished = std::move(inventory_.unfinished);
  log.damaged = std::move(inventory_.damaged);
  log.next_slot = inventory_.next_slot;
  log.next_segment = newest().Next();
  log.oldest = chain_reader_.oldest();
  log.incarnation = std::max(chain_reader_.incarnation(), tail_claims_.incarnation);
  for (OtherSlot& other : others_) {
    log.incarnation = std::max(log.incarnation, other.claims.incarnation);
    log.spares.push_back(std::move(other.found.slot));
  }
  for (auto& [number, found] : chain_) {
    log.segments.push_back({number, std::move(found.slot), ends_[number]});
  }
  if (log.segments.empty()) return log;
  log.last = chain_reader_.last();
  DECISION(kWholeNode,
           "ends its log at record {} of segment {}; groups behind that attest record {}", log.last,
           newest(), tail_claims_.durable_upto);
  log.memory = chain_reader_.memory();
  log.unattested_from = chain_reader_.unattested_from();
  return log;
}

// The segments of before stay in use until the cleaner has emptied them.
void AddSalvaged(Salvaged old, RecoveredLog* log) {
  log->incarnation = std::max(log->incarnation, old.incarnation);
  if (log->segments.empty()) {
    log->goes_on = false;
    log->last = old.last;
    log->next_segment = std::max(log->next_segment, old.newest.Next());
  }
  std::vector<LiveSegment> segments;
  for (LiveSegment& segment : old.segments) {
    if (segment.number < log->oldest) {
      log->spares.push_back(std::move(segment.slot));
    } else {
      segments.push_back(std::move(segment));
    }
  }
  std::move(log->segments.begin(), log->segments.end(), std::back_inserter(segments));
  log->segments = std::move(segments);
}

}  // namespace

absl::StatusOr<RecoveredLog> RecoverLog(Disk* disk, LogMark fallback_mark, const WholeLog& whole,
                                        ReplayFn replay, ReplayWholeFn replay_whole, GapFn on_gap) {
  const bool accept_damage = whole.from == kNothingIsWhole;
  ASSIGN_OR_RETURN(SlotInventory inventory, TakeInventory(disk, fallback_mark, accept_damage));
  if (whole.from == SegmentNumber()) {
    return LogRecovery(std::move(inventory), {}, {}, replay, replay_whole, on_gap).Run();
  }
  ASSIGN_OR_RETURN(Salvaged old,
                   Salvage(&inventory.slots, inventory.mark, whole.from, whole.salvage));
  const SegmentNumber from = accept_damage ? old.newest.Next() : whole.from;
  ASSIGN_OR_RETURN(
      RecoveredLog log,
      LogRecovery(std::move(inventory), from, old.last, replay, replay_whole, on_gap).Run());
  log.next_segment = std::max(log.next_segment, from);
  AddSalvaged(std::move(old), &log);
  return log;
}

}  // namespace paxosstore::storage
