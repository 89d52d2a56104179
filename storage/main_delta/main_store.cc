#include "storage/main_delta/main_store.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "storage/log/file_format.h"
#include "storage/log/found_file.h"
#include "storage/log/quarantine.h"
#include "storage/log/slot.h"

namespace paxosstore::storage::main_delta {
namespace {

// Many restarts leave many small files; beyond so many the smallest is emptied into a larger one.
constexpr auto kUnderfullMax = THRESHOLD(kSmallMainFiles, size_t{8});
// When the disk is nearly full: so much garbage is borne at most, in percent; a file ends after
// this part of what it may hold.
constexpr uint32_t kGarbageWhenShort = 10;
constexpr uint64_t kFilePartWhenShort = 8;

}  // namespace

// --- Recovery ---

absl::Status MainStore::Recover(bool has_log) {
  ASSIGN_OR_RETURN(const std::vector<std::string> names, disk_->List());
  for (const std::string& name : names) {
    const std::optional<uint64_t> number = ParseMainFileName(name);
    if (!number.has_value()) continue;
    next_file_ = std::max(next_file_, *number + 1);
    auto main = std::make_shared<MainFile>();
    main->number = *number;
    main->name = name;
    main->damaged = !has_log;
    ASSIGN_OR_RETURN(main->file, OpenFound(disk_, name));
    if (main->file == nullptr) continue;
    std::string header;
    if (main->file->ReadAt(0, kFileHeaderBytes, &header).ok()) {
      RETURN_IF_ERROR(CheckFormat(name, header));
    }
    ASSIGN_OR_RETURN(main->bytes, main->file->Size());
    files_[*number] = std::move(main);
  }
  return absl::OkStatus();
}

std::shared_ptr<const Run> MainStore::Find(const RunPlace& place) const {
  const auto at = files_.find(place.file);
  if (at == files_.end()) return nullptr;
  const uint64_t size = at->second->bytes;
  if (place.offset < kFileHeaderBytes || place.offset > size) return nullptr;
  if (place.blocks_bytes > size - place.offset) return nullptr;
  if (place.index_bytes > size - place.offset - place.blocks_bytes) return nullptr;
  return std::make_shared<Run>(at->second, place);
}

// --- Writing ---

uint64_t MainStore::FileBytes() const {
  return options_.main_file_bytes / (short_of_room_ ? kFilePartWhenShort : 1);
}

absl::Status MainStore::OpenNext() {
  auto main = std::make_shared<MainFile>();
  main->number = next_file_++;
  main->name = MainFileName(main->number);
  ASSIGN_OR_RETURN(main->file, disk_->Open(main->name, OpenMode::kCreate));
  const std::string header = EncodeMainHeader(main->number);
  const absl::Status written = main->file->WriteAt(0, header);
  if (!written.ok()) disk_->Remove(main->name).IgnoreError();
  RETURN_IF_ERROR(written);
  main->bytes = header.size();
  written_bytes_ += header.size();
  tail_ = main;
  files_[main->number] = std::move(main);
  return absl::OkStatus();
}

absl::StatusOr<std::shared_ptr<const Run>> MainStore::Append(BuiltRun built) {
  if (tail_ != nullptr && CROSSES(kMainFileBytes, tail_->bytes >= FileBytes())) tail_ = nullptr;
  if (tail_ == nullptr) RETURN_IF_ERROR(OpenNext());
  built.place.file = tail_->number;
  built.place.offset = tail_->bytes;
  const absl::Status written = tail_->file->WriteAt(tail_->bytes, built.bytes);
  if (!written.ok()) return WithFile(tail_->name, written);
  tail_->bytes += built.bytes.size();
  written_bytes_ += built.bytes.size();
  unsynced_bytes_ += built.bytes.size();
  if (std::find(unsynced_.begin(), unsynced_.end(), tail_) == unsynced_.end()) {
    unsynced_.push_back(tail_);
  }
  Hold(built.place);
  return std::make_shared<const Run>(tail_, std::move(built.place));
}

void MainStore::Sync(Done done) {
  syncing_ = std::move(unsynced_);
  unsynced_.clear();
  unsynced_bytes_ = 0;
  SyncNext(std::move(done));
}

// File by file, then the names.
void MainStore::SyncNext(Done done) {
  if (syncing_.empty()) {
    return disk_->SyncDirectory(alive_.Guard(
        [done = std::move(done)](const absl::Status& named) mutable { std::move(done)(named); }));
  }
  syncing_.back()->file->Sync(
      alive_.Guard([this, upto = syncing_.back()->bytes,
                    done = std::move(done)](const absl::Status& synced) mutable {
        if (!synced.ok()) return std::move(done)(WithFile(syncing_.back()->name, synced));
        syncing_.back()->synced = upto;
        syncing_.pop_back();
        SyncNext(std::move(done));
      }));
}

bool MainStore::Synced(const RunPlace& place) const {
  return place.offset + place.bytes() <= files_.at(place.file)->synced;
}

// --- What is needed ---

void MainStore::Hold(const RunPlace& place) { files_.at(place.file)->live_bytes += place.bytes(); }

void MainStore::Release(const RunPlace& place, const Lsn& until) {
  MainFile& file = *files_.at(place.file);
  CHECK_GE(file.live_bytes, place.bytes());
  file.live_bytes -= place.bytes();
  file.needed_until = std::max(file.needed_until, until);
}

// Whoever reads holds the file by a shared pointer.
void MainStore::Collect(const Lsn& durable) {
  // No sync is due for the runs of an abandoned merge, so their files must not wait for one.
  std::erase_if(unsynced_,
                [this](const auto& file) { return file != tail_ && file->live_bytes == 0; });
  for (auto at = files_.begin(); at != files_.end();) {
    const std::shared_ptr<MainFile>& file = at->second;
    const bool durably = file->needed_until <= durable || PLANTED_BUG(kOldMainRemovedEarly);
    if (file->live_bytes > 0 || file == tail_ || !durably || file.use_count() > 1) {
      ++at;
      continue;
    }
    DECISION(kWholeNode, "removes the main file {} (its replacement is durable: {})", file->name,
             file->needed_until <= durable);
    if (file->damaged) {
      PutInQuarantine(disk_, file->name);
    } else {
      disk_->Remove(file->name).IgnoreError();
    }
    removed_read_bytes_ += file->read_bytes;
    at = files_.erase(at);
  }
}

uint32_t MainStore::GarbageMax() const {
  const uint32_t garbage_max = options_.garbage_percent_max;
  return short_of_room_ ? std::min(garbage_max, kGarbageWhenShort) : garbage_max;
}

// What counts is the garbage in all files: one that two main parts share is half garbage after each
// merge, and emptying it each time would write most of the table again.
MainFile* MainStore::ChooseVictim() {
  MainFile* smallest = nullptr;
  MainFile* worst = nullptr;
  uint64_t bytes = 0, garbage = 0;
  size_t underfull = 0;
  for (const auto& [number, file] : files_) {
    if (file == tail_ || file->live_bytes == 0) continue;
    if (file->emptying) return file.get();
    bytes += file->bytes;
    garbage += file->garbage_bytes();
    if (worst == nullptr || file->garbage_bytes() > worst->garbage_bytes()) worst = file.get();
    if (file->live_bytes * 2 > FileBytes()) continue;
    ++underfull;
    if (smallest == nullptr || file->live_bytes < smallest->live_bytes) smallest = file.get();
  }
  const bool too_much = garbage > bytes / 100 * GarbageMax();
  MainFile* const victim = too_much ? worst : underfull > kUnderfullMax ? smallest : nullptr;
  if (victim != nullptr) victim->emptying = true;
  return victim;
}

// --- Counting ---

uint64_t MainStore::file_bytes() const {
  uint64_t bytes = 0;
  for (const auto& [number, file] : files_) bytes += file->bytes;
  return bytes;
}

uint64_t MainStore::live_bytes() const {
  uint64_t bytes = 0;
  for (const auto& [number, file] : files_) bytes += file->live_bytes;
  return bytes;
}

uint64_t MainStore::read_bytes() const {
  uint64_t bytes = removed_read_bytes_;
  for (const auto& [number, file] : files_) bytes += file->read_bytes;
  return bytes;
}

}  // namespace paxosstore::storage::main_delta
