#include "storage/entries/hint_writer.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "storage/entries/hint_format.h"
#include "storage/entries/hint_reader.h"
#include "storage/entries/replay.h"

namespace paxosstore::storage {
namespace {

// Read for each byte appended: a segment is hinted before the next one is half full.
constexpr uint64_t kReadPerByte = 2;
// Read in one step, give or take a group.
constexpr auto kReadAtOnce = THRESHOLD(kHintedBytes, uint64_t{64} << 10);

// If the writer falls behind by this many segments, further ones get no draft, and are read later.
constexpr auto kDraftsMax = THRESHOLD(kHintDrafts, size_t{4});

void ExtendTo(const GroupHeader& group, HintHeader& hint) {
  hint.last = group.last();
  hint.last_incarnation = group.incarnation;
  hint.last_group = group.offset;
  hint.end = static_cast<uint32_t>(group.end());
  hint.oldest = std::max(hint.oldest, group.oldest);
}

absl::Status Unsound() { return absl::DataLossError("segment is damaged"); }

}  // namespace

void HintDraft::Add(Directory::Object& object, const ObjectLogState& next) {
  const bool stands_alone =
      next.chosen_value.elements != Value::Elements::kChanged && !next.removed();
  if (object.hint_deferred()) {
    if (stands_alone) return;
    next.removed() ? object.set_hint_deferred(false) : Replay(object);
  } else if (stands_alone && (replayed_.size() == 0 || replayed_.Find(object.name()) == nullptr)) {
    object.set_hint_deferred(true);
    return deferred_.push_back(object.index());
  }
  replayed_.Update(replayed_.FindOrAdd(object.name()), next);
}

void HintDraft::Replay(Directory::Object& object) {
  object.set_hint_deferred(false);
  replayed_.Update(replayed_.FindOrAdd(object.name()), object.state());
}

void HintDraft::Encode(Directory::Object& object) {
  object.set_hint_deferred(false);
  EncodeHintEntry(*live_, object, options_->format_to_write(), OpenBlock());
  ++entries_;
}

std::string& HintDraft::OpenBlock() {
  if (blocks_.empty() || blocks_.back().size() >= options_->zero_chunk_bytes)
    blocks_.emplace_back(kHintBlockHeaderBytes, '\0');
  return blocks_.back();
}

std::string HintDraft::TakeBlock() {
  std::string& block = blocks_.empty() ? OpenBlock() : blocks_.front();
  for (; !deferred_.empty() && block.size() < options_->zero_chunk_bytes; deferred_.pop_front()) {
    if (deferred_.front() >= live_->size()) continue;
    Directory::Object& object = live_->object(deferred_.front());
    if (object.hint_deferred() && object.newest().segment == segment_) Encode(object);
  }
  for (; next_replayed_ < replayed_.size() && block.size() < options_->zero_chunk_bytes; ++entries_)
    EncodeHintEntry(replayed_, replayed_.object(next_replayed_++), options_->format_to_write(),
                    block);
  std::string taken = std::move(block);
  blocks_.pop_front();
  return taken;
}

HintWriter::HintWriter(Disk* disk, Executor* executor, Directory* directory, const SegmentLog* log,
                       const StoreOptions& options, std::set<SegmentNumber> hinted)
    : disk_(disk),
      executor_(executor),
      directory_(directory),
      log_(log),
      options_(options),
      done_(std::move(hinted)),
      appending_(log->segments().empty() ? SegmentNumber() : log->segments().back().number) {}

// Best effort: what stays is never believed.
void HintWriter::Start() {
  const absl::StatusOr<std::vector<std::string>> names = disk_->List();
  if (!names.ok()) return;
  for (const std::string& name : *names) {
    const std::optional<uint64_t> slot = ParseHintName(name);
    if (!slot.has_value() || std::binary_search(names->begin(), names->end(), SlotName(*slot))) {
      continue;
    }
    (void)disk_->Remove(name);
  }
}

void HintWriter::Owe(uint64_t bytes) {
  if (!options_.hints) return;
  owed_ = std::min(owed_ + kReadPerByte * bytes, 4 * options_.segment_bytes);
}

void HintWriter::NoteState(Directory::Object& object, const ObjectLogState& next) {
  HintDraft* const draft = DraftForAppending(next.newest.segment);
  if (object.newest().segment != appending_) CopyDeferred(object);
  if (draft != nullptr) draft->Add(object, next);
}

void HintWriter::NoteKept(const Directory::Object& object, const KeptEntry& kept) {
  CHECK(!object.hint_deferred());
  HintDraft* const draft = DraftForAppending(kept.at.segment);
  if (draft == nullptr || PLANTED_BUG(kKeptNotRecovered)) return;
  draft->replayed().Keep(draft->replayed().FindOrAdd(object.name()), kept);
}

void HintWriter::CopyDeferred(Directory::Object& object) {
  if (!object.hint_deferred()) return;
  const auto draft = drafts_.find(object.newest().segment);
  if (draft == drafts_.end()) return object.set_hint_deferred(false);  // The hint was given up.
  if (draft->first == appending_) return draft->second.Replay(object);
  draft->second.Encode(object);
}

// A segment gets a draft with its first record, or not at all.
HintDraft* HintWriter::DraftForAppending(SegmentNumber segment) {
  const bool is_first = std::exchange(appending_, segment) != segment;
  if (is_first && options_.hints && drafts_.size() < kDraftsMax) return &DraftOf(segment);
  const auto draft = drafts_.find(segment);
  return draft == drafts_.end() ? nullptr : &draft->second;
}

HintDraft& HintWriter::DraftOf(SegmentNumber segment) {
  return drafts_.try_emplace(segment, directory_, segment, &options_).first->second;
}

bool HintWriter::HasHint(const LiveSegment& segment) const {
  return options_.hints && done_.contains(segment.number) && HasUsableHint(disk_, segment);
}

void HintWriter::Step() {
  if (owed_ == 0 || log_->failed()) return;
  const SegmentNumber oldest = log_->segments().front().number;
  if (hint_ != nullptr && hint_->header.segment < oldest) hint_.reset();  // it has been freed
  drafts_.erase(drafts_.begin(), drafts_.lower_bound(oldest));
  if (hint_ == nullptr) BeginNext();
  if (hint_ == nullptr || hint_->file != nullptr) return;
  const absl::Status read = ReadSome();
  if (absl::IsDataLoss(read) && hint_->offset < hint_->end) {
    damaged_ = std::max(damaged_, hint_->header.segment);
    std::ranges::find(log_->segments(), hint_->header.segment, &LiveSegment::number)->slot.damaged =
        true;
  }
  if (!read.ok()) Finish();
}

// All segments but the last are whole and durable: the next one is opened only then. Drafts come
// first, because they hold memory. Of the other segments, the newest will be in use longest.
void HintWriter::BeginNext() {
  const std::deque<LiveSegment>& segments = log_->segments();
  done_.erase(done_.begin(), done_.lower_bound(segments.front().number));
  if (!drafts_.empty() && drafts_.begin()->first < segments.back().number)
    return Begin(*std::ranges::find(segments, drafts_.begin()->first, &LiveSegment::number));
  for (size_t i = segments.size() - 1; i > 0; --i) {
    if (!done_.contains(segments[i - 1].number)) return Begin(segments[i - 1]);
  }
}

void HintWriter::Begin(const LiveSegment& segment) {
  HintHeader header;
  header.mark = log_->mark();
  header.slot = segment.slot.number;
  header.segment = segment.number;
  header.writer = log_->incarnation();
  const bool is_drafted = drafts_.contains(segment.number);
  if (is_drafted) {
    header.first = segment.first;
    header.first_incarnation = log_->incarnation();
    ExtendTo(segment.last_group, header);
  }
  hint_.reset(new Hint{header, SegmentReader(&segment.slot, log_->mark()), segment.end,
                       is_drafted ? segment.end : kFirstGroupAt, &DraftOf(segment.number),
                       nullptr});
}

absl::Status HintWriter::ReadSome() {
  for (uint64_t done = 0; done < kReadAtOnce && owed_ > 0 && hint_->offset < hint_->end;) {
    ASSIGN_OR_RETURN(const bool fetched, hint_->reader.FetchGroup(hint_->offset, kReadAtOnce));
    if (!fetched) {
      StepSoon();
      return absl::OkStatus();
    }
    ASSIGN_OR_RETURN(const std::optional<SegmentReader::Group> group,
                     hint_->reader.ReadGroup(hint_->offset));
    if (!group.has_value()) return Unsound();
    RETURN_IF_ERROR(ReadGroup(*group));
    const uint64_t next = AlignGroup(group->header.end());
    done += next - hint_->offset;
    owed_ -= std::min(owed_, next - hint_->offset);
    hint_->offset = next;
  }
  return hint_->offset < hint_->end ? absl::OkStatus() : BeginWriting();
}

void HintWriter::StepSoon() {
  if (std::exchange(stepping_soon_, true)) return;
  executor_->Post(alive_.Guard([this] {
    stepping_soon_ = false;
    Step();
  }));
}

absl::Status HintWriter::ReadGroup(const SegmentReader::Group& group) {
  HintHeader& hint = hint_->header;
  if (group.header.segment != hint.segment) return Unsound();
  if (hint_->offset == kFirstGroupAt) {
    hint.first = group.header.first;
    hint.first_incarnation = group.header.incarnation;
  } else if (group.header.first != hint.last.Next()) {
    return Unsound();
  }
  ExtendTo(group.header, hint);
  RecordCursor cursor(group.payload, hint.segment, uint64_t{group.header.offset} + kHeaderBytes);
  while (std::optional<RecordView> record = cursor.Next()) {
    RETURN_IF_ERROR(Replay(*record, hint_->draft->replayed()));
  }
  return cursor.AtEnd() ? absl::OkStatus() : Unsound();
}

absl::Status HintWriter::BeginWriting() {
  ASSIGN_OR_RETURN(hint_->file, disk_->Open(HintName(hint_->header.slot), OpenMode::kOpenOrCreate));
  return WriteBlock();
}

// One block, synced before the next: the log's own syncs wait for at most one of them. The header
// goes out with the last one; in which order they reach the platter does not matter.
absl::Status HintWriter::WriteBlock() {
  Hint& hint = *hint_;
  std::string block = hint.draft->TakeBlock();
  SealHintBlock({hint.header.segment, hint.header.writer, hint.header.blocks++}, block);
  RETURN_IF_ERROR(hint.file->WriteAt(hint.file_offset, block));
  hint.file_offset += block.size();
  if (hint.draft->empty()) {
    hint.header.objects = hint.draft->entries();
    RETURN_IF_ERROR(hint.file->WriteAt(0, EncodeHintHeader(hint.header)));
    RETURN_IF_ERROR(hint.file->Truncate(hint.file_offset));
  }
  hint.file->Sync(alive_.Guard([this](const absl::Status& synced) { OnSynced(synced); }));
  return absl::OkStatus();
}

void HintWriter::OnSynced(const absl::Status& synced) {
  const bool finished = hint_->draft->empty();
  if (synced.ok() && !finished && WriteBlock().ok()) return;
  // Should its name get lost, the segment is read: nobody needs to wait for this.
  if (synced.ok() && finished) disk_->SyncDirectory(alive_.Guard([](const absl::Status&) {}));
  Finish();
}

void HintWriter::Finish() {
  done_.insert(hint_->header.segment);
  drafts_.erase(hint_->header.segment);
  hint_.reset();
}

}  // namespace paxosstore::storage
