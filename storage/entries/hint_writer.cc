#include "storage/entries/hint_writer.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/status_macros.h"
#include "storage/entries/hint_entry.h"
#include "storage/entries/replay.h"

namespace paxosstore::storage {
namespace {

// Read for each byte appended: a segment is hinted before the next one is half full.
constexpr uint64_t kReadPerByte = 2;
// Read in one step, give or take a group.
constexpr uint64_t kReadAtOnce = 64 << 10;

absl::Status Unsound() { return absl::DataLossError("segment is damaged"); }

}  // namespace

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

void HintWriter::Step() {
  if (owed_ == 0 || log_->failed()) return;
  const SegmentNumber oldest = log_->segments().front().number;
  if (hint_ != nullptr && hint_->header.segment < oldest) hint_.reset();  // it has been freed
  if (hint_ == nullptr) Begin();
  if (hint_ == nullptr || hint_->file != nullptr) return;
  if (!ReadSome().ok()) Finish();
}

// All segments but the last are whole and durable: the next one is opened only then.
void HintWriter::Begin() {
  const std::deque<LiveSegment>& segments = log_->segments();
  done_.erase(done_.begin(), done_.lower_bound(segments.front().number));
  for (size_t i = segments.size() - 1; i > 0; --i) {
    const LiveSegment& segment = segments[i - 1];
    if (done_.contains(segment.number)) continue;
    HintHeader header;
    header.mark = log_->mark();
    header.slot = segment.slot.number;
    header.segment = segment.number;
    header.writer = log_->incarnation();
    hint_.reset(new Hint{header, SegmentReader(&segment.slot, log_->mark()), segment.end,
                         kFirstGroupAt, Directory(), nullptr, 0, kHintHeaderBytes});
    return;
  }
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
  hint.last = group.header.last();
  hint.last_incarnation = group.header.incarnation;
  hint.last_group = group.header.offset;
  hint.end = static_cast<uint32_t>(group.header.end());
  hint.oldest = std::max(hint.oldest, group.header.oldest);
  RecordCursor cursor(group.payload, hint.segment, uint64_t{group.header.offset} + kHeaderBytes);
  while (std::optional<RecordView> record = cursor.Next()) {
    RETURN_IF_ERROR(Replay(*record, hint_->directory));
  }
  return cursor.AtEnd() ? absl::OkStatus() : Unsound();
}

absl::Status HintWriter::BeginWriting() {
  hint_->header.objects = static_cast<uint32_t>(hint_->directory.size());
  ASSIGN_OR_RETURN(hint_->file, disk_->Open(HintName(hint_->header.slot), OpenMode::kOpenOrCreate));
  return WriteBlock();
}

// One block, synced before the next: the log's own syncs wait for at most one of them. The header
// goes out with the last one; in which order they reach the platter does not matter.
absl::Status HintWriter::WriteBlock() {
  Hint& hint = *hint_;
  std::string block(kHintBlockHeaderBytes, '\0');
  const uint64_t objects = hint.directory.size();
  while (hint.next_object < objects && block.size() < options_.zero_chunk_bytes) {
    EncodeHintEntry(hint.directory, hint.directory.object(hint.next_object++), block);
  }
  SealHintBlock({hint.header.segment, hint.header.writer, hint.header.blocks++}, block);
  RETURN_IF_ERROR(hint.file->WriteAt(hint.file_offset, block));
  hint.file_offset += block.size();
  if (hint.next_object == objects) {
    RETURN_IF_ERROR(hint.file->WriteAt(0, EncodeHintHeader(hint.header)));
    RETURN_IF_ERROR(hint.file->Truncate(hint.file_offset));
  }
  hint.file->Sync(alive_.Guard([this](const absl::Status& synced) { OnSynced(synced); }));
  return absl::OkStatus();
}

void HintWriter::OnSynced(const absl::Status& synced) {
  const bool finished = hint_->next_object == hint_->directory.size();
  if (synced.ok() && !finished && WriteBlock().ok()) return;
  // Should its name get lost, the segment is read: nobody needs to wait for this.
  if (synced.ok() && finished) disk_->SyncDirectory(alive_.Guard([](const absl::Status&) {}));
  Finish();
}

void HintWriter::Finish() {
  done_.insert(hint_->header.segment);
  hint_.reset();
}

}  // namespace paxosstore::storage
