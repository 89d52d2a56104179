#include "storage/bitcask/hint_writer.h"

#include <utility>

#include "core/base/status_macros.h"

namespace paxosstore::storage::bitcask {

void HintWriter::Kick() {
  if (posted_) return;
  posted_ = true;
  executor_->Post(alive_.Guard([this] {
    posted_ = false;
    Step();
  }));
}

void HintWriter::Step() {
  if (segment_ == SegmentNumber() && !Choose()) return;
  const bool freed = segments_->Find(segment_) == nullptr;  // and its hint with it
  const absl::Status written = freed ? absl::OkStatus() : file_ == nullptr ? Begin() : WriteBlock();
  if (!written.ok()) {
    static_cast<void>(disk_->Remove(FileName(prefix_, kHintKind, segment_)));
  }
  if (freed || !written.ok() || done_ == entries_.size()) {
    file_.reset();
    entries_ = std::string();
    segment_ = SegmentNumber();
  }
  Kick();
}

bool HintWriter::Choose() {
  const auto first = hints_.entries.begin();
  if (first == hints_.entries.end() || first->first >= writer_->whole_before()) return false;
  segment_ = first->first;
  entries_ = std::move(first->second);
  hints_.entries.erase(first);
  done_ = 0;
  return true;
}

void HintWriter::Remove(SegmentNumber segment) {
  hints_.entries.erase(segment);
  hints_.files.erase(segment);
  static_cast<void>(disk_->Remove(FileName(prefix_, kHintKind, segment)));  // if any
}

uint64_t HintWriter::file_bytes() const {
  uint64_t bytes = 0;
  for (const auto& [segment, size] : hints_.files) bytes += size;
  return bytes;
}

absl::Status HintWriter::Begin() {
  const std::string name = FileName(prefix_, kHintKind, segment_);
  ASSIGN_OR_RETURN(file_, disk_->Open(name, OpenMode::kOpenOrCreate));
  RETURN_IF_ERROR(file_->Truncate(0));
  const std::string header =
      EncodeHintHeader({segment_, segments_->Find(segment_)->end, uint64_t{entries_.size()}});
  at_ = header.size();
  return file_->WriteAt(0, header);
}

absl::Status HintWriter::WriteBlock() {
  const uint64_t bytes_max = kHintBlockBytes.Cap(entries_.size() - done_);
  const std::string_view payload = std::string_view(entries_).substr(done_, bytes_max);
  const std::string block = EncodeHintBlock(segment_, at_, payload);
  RETURN_IF_ERROR(file_->WriteAt(at_, block));
  done_ += payload.size();
  at_ += block.size();
  hints_.files[segment_] = at_;
  written_bytes_ += block.size();
  return absl::OkStatus();
}

}  // namespace paxosstore::storage::bitcask
