#include "storage/log/segment_log.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"

namespace paxosstore::storage {
namespace {

// What waits for a new segment tries again, on a full disk, after so long.
constexpr Duration kRetryForRoom = Milliseconds(200);

// Whether `bytes`, read from `from` on, are whole groups of `segment` and nothing else; from the
// segment's header on if `from` is that one's place.
bool AreWholeGroups(std::string_view bytes, uint64_t from, SegmentNumber segment, LogMark mark) {
  const auto at_offset = [&](uint64_t at) {
    return bytes.substr(std::min<uint64_t>(at - from, bytes.size()));
  };
  if (from == kSegmentHeaderAt) {
    const std::optional<SegmentHeader> header = DecodeSegmentHeader(bytes, mark);
    if (!header.has_value() || header->segment != segment) return false;
  }
  for (uint64_t at = std::max<uint64_t>(from, kFirstGroupAt); at < from + bytes.size();) {
    const std::string_view group = at_offset(at);
    const std::optional<GroupHeader> header = DecodeGroupHeader(group, mark);
    if (!header.has_value() || header->offset != at || header->segment != segment) return false;
    const std::string_view payload = group.substr(kHeaderBytes, header->payload_length);
    if (Crc32c(payload) != header->payload_crc) return false;
    at = AlignGroup(header->end());
  }
  return true;
}

// Where the next group goes.
GroupBuilder::Begin EndOf(const RecoveredLog& recovered) {
  if (!recovered.goes_on || recovered.segments.empty()) {
    return {recovered.next_segment, kFirstGroupAt, recovered.last};
  }
  const LiveSegment& last = recovered.segments.back();
  return {last.number, last.end, recovered.last};
}

}  // namespace

SegmentLog::SegmentLog(Disk* disk, Executor* executor, const StoreOptions& options,
                       RecoveredLog recovered)
    : disk_(disk),
      executor_(executor),
      options_(options),
      mark_(recovered.mark),
      incarnation_(MUTATE(kIncarnationReused, recovered.incarnation.Next(),
                          std::max(recovered.incarnation, Incarnation(1)))),
      memory_(recovered.memory),
      oldest_(recovered.next_segment),
      unattested_from_(recovered.unattested_from),
      builder_(options, &segments_, EndOf(recovered)),
      durable_(recovered.last),
      last_content_(recovered.last),
      pool_(disk, options, recovered.mark, recovered.next_slot, [this] { WriteGroups(); }) {
  if (!recovered.segments.empty()) oldest_ = recovered.segments.front().number;
  std::vector<ListedSlot> salvaged;
  for (LiveSegment& segment : recovered.segments) {
    const Slot& slot = segment.slot;
    if (slot.salvaged_bytes > 0) salvaged.push_back({slot.number, slot.salvaged_bytes});
    segments_.push_back(std::move(segment));
  }
  DECISION(kWholeNode, "opens its log as incarnation {}, after {}", incarnation_,
           recovered.incarnation);
  CHECK_GT(incarnation_, recovered.incarnation);
  pool_.Adopt({std::move(recovered.spares), std::move(recovered.unfinished),
               std::move(recovered.damaged), std::move(salvaged)});
}

// Recovery has believed what the page cache shows. Unless a later group attests it, the platter may
// lack it: the process died before its sync, or the sync failed and the kernel has since forgotten
// that these pages differ. Only writing them again makes a later sync mean anything.
absl::Status SegmentLog::RewriteUnattested() {
  const LiveSegment& segment = segments_.back();
  if (segment.number != builder_.segment()) return absl::OkStatus();  // the log goes on elsewhere
  if (unattested_from_ < segment.end) SOMETIMES(kTailRewritten);
  std::string bytes;
  RETURN_IF_ERROR(
      segment.slot.file->ReadAt(unattested_from_, segment.end - unattested_from_, &bytes));
  const bool may_differ = PLANTED_BUG(kTornTailAccepted) || PLANTED_BUG(kStaleGroupAccepted);
  if (!may_differ && !AreWholeGroups(bytes, unattested_from_, segment.number, mark_)) {
    return absl::DataLossError("two reads of the end of the log returned different data");
  }
  DECISION(kWholeNode, "rewrites the last {} bytes of log segment {}, which may not be durable",
           bytes.size(), segment.number);
  return segment.slot.file->WriteAt(unattested_from_, bytes);
}

void SegmentLog::Start(Done opened) {
  if (segments_.empty()) return BeginIncarnation(absl::OkStatus(), std::move(opened));
  if (!PLANTED_BUG(kTailNotRewritten)) {
    const absl::Status rewritten = RewriteUnattested();
    if (!rewritten.ok()) Fail(WithFile(segments_.back().slot.name, rewritten));
  }
  segments_.back().slot.file->Sync(
      alive_.Guard([this, opened = std::move(opened)](const absl::Status& synced) mutable {
        BeginIncarnation(synced, std::move(opened));
      }));
}

// The names of slots that recovery found may not be durable either.
void SegmentLog::BeginIncarnation(const absl::Status& recovered, Done opened) {
  if (!recovered.ok()) Fail(WithFile(segments_.back().slot.name, recovered));
  disk_->SyncDirectory(
      alive_.Guard([this, opened = std::move(opened)](const absl::Status& named) mutable {
        if (!named.ok()) Fail(named);
        if (error_.ok()) pool_.Start(segments_.empty() ? nullptr : &segments_.back().slot);
        if (PLANTED_BUG(kOpenedEarly) && named.ok()) RunEarly(std::exchange(opened, {}));
        begun_ = true;
        Append(RecordType::kIncarnation, IncarnationPayload(), std::move(opened));
      }));
}

std::string SegmentLog::IncarnationPayload() const {
  std::string payload;
  PutVarint(payload, incarnation_.value());
  if (memory_ != MemoryNumber()) PutVarint(payload, memory_.value());
  return payload;
}

void SegmentLog::NameMemory(MemoryNumber number) {
  memory_ = number;
  if (begun_) Seal();
}

// --- Building groups ---

Location SegmentLog::Append(RecordType type, std::string_view payload, Done durable) {
  Location location;
  CommitGroup& group = builder_.Append(type, payload, &location);
  if (type != RecordType::kIncarnation) last_content_ = last();
  if (error_.ok()) {
    if (durable) group.waiters.push_back(std::move(durable));
    WriteSoon();
  } else if (durable) {
    executor_->Post(alive_.Guard(
        [this, durable = std::move(durable)]() mutable { std::move(durable)(error_); }));
  }
  return location;
}

void SegmentLog::Barrier(Done durable) {
  CommitGroup* newest = builder_.Newest();
  if (newest == nullptr && !flying_.empty()) newest = &flying_.back();
  if (error_.ok() && newest != nullptr) {
    newest->waiters.push_back(std::move(durable));
    return;
  }
  executor_->Post(
      alive_.Guard([this, durable = std::move(durable)]() mutable { std::move(durable)(error_); }));
}

// --- Sealing ---

void SegmentLog::Seal() { Append(RecordType::kIncarnation, IncarnationPayload(), Done()); }

void SegmentLog::CloseSegment(SegmentNumber segment) {
  if (builder_.segment() != segment) return;
  builder_.EndSegment();
  Seal();
}

// One timer for as long as the log is in use, not one for each group.
void SegmentLog::SealWhenIdle() {
  if (options_.seal_after.ns <= 0 || idle_timer_armed_ || last() == seal_) return;
  idle_timer_armed_ = true;
  executor_->After(options_.seal_after,
                   alive_.Guard([this, durable = durable_] { OnIdleTimer(durable); }));
}

void SegmentLog::OnIdleTimer(Sequence durable_before) {
  idle_timer_armed_ = false;
  if (!error_.ok()) return;
  if (durable_ != durable_before || last() != durable_) return SealWhenIdle();
  const std::string payload = IncarnationPayload();
  // Not worth a segment of its own.
  if (!builder_.FitsSegment(payload.size())) return;
  seal_ = last().Next();
  Append(RecordType::kIncarnation, payload, Done());
}

// --- Writing them ---

// At the end of the turn, so that one group holds all that the turn's work appends.
void SegmentLog::WriteSoon() {
  if (writing_soon_ || flying_.size() >= options_.syncs_in_flight_max) return;
  writing_soon_ = true;
  auto write = alive_.Guard([this] {
    writing_soon_ = false;
    WriteGroups();
  });
  if (!BUGGIFY(kWriteLater)) return executor_->Post(std::move(write));
  executor_->After(Milliseconds(2), std::move(write));
}

void SegmentLog::WriteGroups() {
  const uint32_t flying_max = BUGGIFY(kOneSync) ? 1 : std::max(options_.syncs_in_flight_max, 1u);
  while (error_.ok() && flying_.size() < flying_max) {
    const std::optional<SegmentNumber> segment = builder_.NextSegment();
    if (!segment.has_value()) return;
    const bool opened = !segments_.empty() && segments_.back().number == *segment;
    if (!opened && !OpenSegment(*segment)) return;
    if (!GrowSegment(builder_.NextEnd())) return;
    SyncGroup(builder_.Take());
  }
}

// False if that must wait: for what is in flight, since the new segment's header states that
// everything before it is durable; or for a spare slot.
bool SegmentLog::OpenSegment(SegmentNumber number) {
  if (!flying_.empty() && !PLANTED_BUG(kSegmentOpenedEarly)) {
    SOMETIMES(kSegmentWaitedForSync);
    return false;
  }
  if (!pool_.HasSpare()) {
    SOMETIMES(kSegmentWaitedForSlot);
    if (awaiting_room_) return false;
    const absl::Status awaited = pool_.AwaitSpare();
    if (!awaited.ok()) AwaitRoomOrFail(awaited);
    return false;
  }
  DECISION(kWholeNode, "begins log segment {}, with {} groups not yet durable", number,
           flying_.size());
  CHECK(flying_.empty());
  segments_.push_back({number, pool_.Take(), kFirstGroupAt});
  return true;
}

// A record that is larger than a segment needs more space than the slot has reserved. The space is
// taken before the group is written, because a group that has left the builder cannot wait. Returns
// false if the disk does not have it.
bool SegmentLog::GrowSegment(uint64_t end) {
  const Slot& slot = segments_.back().slot;
  if (end <= slot.bytes) return true;
  if (awaiting_room_) return false;
  const absl::Status grown = slot.file->WriteAt(slot.bytes, std::string(end - slot.bytes, '\0'));
  if (!grown.ok()) AwaitRoomOrFail(WithFile(slot.name, grown));
  return grown.ok();
}

void SegmentLog::AwaitRoomOrFail(const absl::Status& error) {
  if (!absl::IsResourceExhausted(error) || PLANTED_BUG(kFullDiskEndsLog)) return Fail(error);
  SOMETIMES(kLogAwaitedRoom);
  DECISION(kWholeNode, "waits for disk space for its log: {}", error);
  awaiting_room_ = true;
  executor_->After(kRetryForRoom, alive_.Guard([this] {
    awaiting_room_ = false;
    WriteGroups();
  }));
}

void SegmentLog::SyncGroup(CommitGroup group) {
  LiveSegment& segment = segments_.back();
  const absl::Status written = WriteGroup(group);
  if (PLANTED_BUG(kDurableBeforeSync)) RunWaitersEarly(group);
  flying_.push_back(std::move(group));
  if (!written.ok()) return Fail(WithFile(segment.slot.name, written));
  segment.slot.file->Sync(alive_.Guard([this](const absl::Status& synced) { OnSynced(synced); }));
}

absl::Status SegmentLog::WriteGroup(CommitGroup& group) {
  LiveSegment& segment = segments_.back();
  CHECK_EQ(segment.number, group.segment);
  group.oldest = oldest_;
  if (group.records > 1) SOMETIMES(kGroupShared);
  GroupHeader header;
  header.payload_length = static_cast<uint32_t>(group.bytes.size() - kHeaderBytes);
  header.payload_crc = Crc32c(std::string_view(group.bytes).substr(kHeaderBytes));
  header.records = group.records;
  header.first = group.first;
  header.durable_upto = MUTATE(kGroupAttestsItself, durable_, group.last());
  DECISION(kWholeNode,
           "writes log records {} to {} into segment {}, and attests record {} as durable",
           header.first, group.last(), group.segment, header.durable_upto);
  CHECK_LT(header.durable_upto, header.first);
  header.incarnation = incarnation_;
  header.segment = group.segment;
  header.offset = group.offset;
  header.oldest = oldest_;
  EncodeGroupHeader(header, mark_, group.bytes.data());
  segment.end = AlignGroup(group.end());
  segment.last_group = header;
  segment.slot.bytes = std::max(segment.slot.bytes, group.end());
  if (group.offset != kFirstGroupAt) return segment.slot.file->WriteAt(group.offset, group.bytes);
  segment.first = group.first;
  std::string both(kHeaderBytes, '\0');
  EncodeSegmentHeader({group.segment, oldest_, group.first, incarnation_, memory_}, mark_,
                      both.data());
  both += group.bytes;
  return segment.slot.file->WriteAt(kSegmentHeaderAt, both);
}

// --- Durable ---

void SegmentLog::CheckInvariants() const {
  CHECK_LE(durable_, last());
  CHECK_EQ(oldest_, segments_.front().number);
  CHECK_LE(oldest_, builder_.segment());
  Sequence before = durable_;
  for (const CommitGroup& group : flying_) {
    CHECK_EQ(group.first, before.Next());
    before = group.last();
  }
}

void SegmentLog::OnSynced(const absl::Status& synced) {
  if (!error_.ok()) return;  // every waiter has been told already
  if (!synced.ok()) SOMETIMES(kSyncFailed);
  DECISION_IF(!synced.ok(), kWholeNode, "sees a sync of its log fail: {}", synced);
  if (!synced.ok() && !PLANTED_BUG(kSyncErrorForgotten)) {
    return Fail(WithFile(segments_.back().slot.name, synced));
  }
  CHECK_MSG(synced.ok(), std::string(synced.message()));
  CommitGroup group = std::move(flying_.front());
  flying_.pop_front();
  durable_ = group.last();
  CheckInvariants();
  ReleaseRetired(group.oldest);
  WriteGroups();  // the disk first: what has gathered meanwhile is on its way before anybody is
                  // told
  SealWhenIdle();
  RunWaiters(std::move(group));
}

void SegmentLog::RunWaiters(CommitGroup group) {
  CHECK_LE(group.last(), durable_);
  const std::weak_ptr<char> watch = alive_.Watch();
  for (Done& waiter : group.waiters) {
    std::move(waiter)(absl::OkStatus());
    if (watch.expired()) return;  // a waiter has destroyed the store
  }
  builder_.Recycle(std::move(group));
  if (on_durable_) on_durable_();
}

void SegmentLog::Fail(const absl::Status& error) {
  if (!error_.ok()) return;
  error_ = error;
  std::vector<Done> waiters;
  for (CommitGroup& group : flying_) group.TakeWaiters(&waiters);
  builder_.TakeWaiters(&waiters);
  if (PLANTED_BUG(kWaitersForgotten)) waiters.clear();
  DECISION(kWholeNode, "stops its log, and fails {} waiting writes: {}", waiters.size(), error);
  // Posted, because the waiters of a group that did become durable may be about to run.
  executor_->Post([watch = alive_.Watch(), error, waiters = std::move(waiters)]() mutable {
    for (Done& waiter : waiters) {
      if (watch.expired()) return;
      std::move(waiter)(error);
    }
  });
}

// --- Freeing ---

void SegmentLog::FreeOldest(Sequence needless_since) {
  CHECK_GT(segments_.size(), 1u);
  CHECK_LE(needless_since, durable_);
  LiveSegment segment = std::move(segments_.front());
  segments_.pop_front();
  oldest_ = segments_.front().number;
  DECISION(kWholeNode, "retires log segment {} in file {}", segment.number, segment.slot.name);
  // The pool may close the file, which would drop the completions of its reads.
  for (const auto& read : reads_) {
    if (read.second.location.segment != segment.number) continue;
    executor_->Post(alive_.Guard([this, number = read.first] { FinishRead(number, {}); }));
  }
  if (PLANTED_BUG(kSlotReusedAtOnce) || PLANTED_BUG(kCleanerFreesEarly)) {
    return pool_.Give(std::move(segment.slot));
  }
  retiring_.push_back({segment.number, std::move(segment.slot)});
}

void SegmentLog::ReleaseRetired(SegmentNumber oldest) {
  while (!retiring_.empty() && retiring_.front().number < oldest) {
    DECISION(kWholeNode, "may reuse the file of log segment {}: the log durably begins at {}",
             retiring_.front().number, oldest);
    pool_.Give(std::move(retiring_.front().slot));
    retiring_.pop_front();
  }
}

// --- Reading ---

// Returns the record's group if the file may lack it. That includes the groups of a failed write or
// sync, whose records would otherwise look damaged.
const CommitGroup* SegmentLog::FindInMemory(const Location& location) const {
  if (!error_.ok()) {
    for (const CommitGroup& group : flying_) {
      if (group.Holds(location)) return &group;
    }
  }
  return builder_.Find(location);
}

absl::StatusOr<RecordView> SegmentLog::Read(const Location& location, std::string* bytes) const {
  if (const CommitGroup* group = FindInMemory(location); group != nullptr) {
    bytes->assign(group->bytes, location.offset - group->offset, location.length);
  } else {
    RETURN_IF_ERROR(
        SlotOf(location).Read(location.offset, location.length, /*salvaging=*/false, bytes));
  }
  const std::optional<RecordView> record = DecodeRecord(*bytes, location);
  if (!record.has_value()) return Damage(location, "record checksum mismatch");
  return *record;
}

std::optional<RecordView> SegmentLog::TryRead(const Location& location, std::string* bytes) const {
  if (const CommitGroup* group = FindInMemory(location); group != nullptr) {
    bytes->assign(group->bytes, location.offset - group->offset, location.length);
  } else if (!SlotOf(location).file->TryReadAt(location.offset, location.length, bytes)) {
    return std::nullopt;
  }
  return DecodeRecord(*bytes, location);
}

void SegmentLog::ReadAsync(const Location& location, RecordFn done) {
  reads_.emplace(++last_read_, PendingRead{location, std::move(done)});
  auto finish = alive_.Guard([this, number = last_read_](const absl::StatusOr<std::string>& bytes) {
    FinishRead(number, bytes.ok() ? *bytes : std::string_view());
  });
  const CommitGroup* const group = FindInMemory(location);
  if (group == nullptr)
    return SlotOf(location).file->ReadAsync(location.offset, location.length, std::move(finish));
  executor_->Post(std::bind_front(
      std::move(finish), group->bytes.substr(location.offset - group->offset, location.length)));
}

void SegmentLog::FinishRead(uint64_t number, std::string_view bytes) {
  auto read = reads_.extract(number);
  if (read.empty()) return;
  auto& [location, done] = read.mapped();
  std::move(done)(location.segment < oldest_ ? std::nullopt : DecodeRecord(bytes, location));
}

const Slot& SegmentLog::SlotOf(const Location& location) const {
  const Slot* const slot = FindSlot(location.segment);
  CHECK_MSG(slot != nullptr, "segment " + ToString(location.segment) + " is gone");
  return *slot;
}

absl::Status SegmentLog::Damage(const Location& location, std::string_view what) const {
  const Slot* slot = FindSlot(location.segment);
  if (slot != nullptr) slot->damaged = true;
  const std::string name =
      slot != nullptr ? slot->name : "segment " + ToString(location.segment) + " (not yet opened)";
  DECISION(kWholeNode, "finds damage at offset {} of {}: {}", location.offset, name, what);
  return DamageError(name, location.offset, what);
}

const Slot* SegmentLog::FindSlot(SegmentNumber segment) const {
  const auto at = std::lower_bound(
      segments_.begin(), segments_.end(), segment,
      [](const LiveSegment& live, SegmentNumber number) { return live.number < number; });
  return at != segments_.end() && at->number == segment ? &at->slot : nullptr;
}

// The planted bugs of SegmentLog that take more than a line. See core/base/planted_bug.h.

void SegmentLog::RunEarly(Done opened) {
  executor_->Post(alive_.Guard(
      [opened = std::move(opened)]() mutable { std::move(opened)(absl::OkStatus()); }));
}

void SegmentLog::RunWaitersEarly(CommitGroup& group) {
  executor_->Post(alive_.Guard([this, early = std::exchange(group.waiters, {})]() mutable {
    CommitGroup told;
    told.waiters = std::move(early);
    RunWaiters(std::move(told));
  }));
}

}  // namespace paxosstore::storage
