#include "storage/engine_log/segments.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "storage/log/quarantine.h"
#include "storage/log/slot.h"

namespace paxosstore::storage::engine_log {

Segments::Segments(Disk* disk, const Options& options, Inventory found)
    : disk_(disk),
      options_(options),
      mark_(found.mark.value_or(MarkFromSalt(options.salt))),
      free_files_(options.free_files),
      table_(std::move(found.segments)),
      free_(std::move(found.free)),
      rubbish_(std::move(found.rubbish)),
      damaged_(std::move(found.damaged)) {}

Segment* Segments::Find(SegmentNumber number) {
  const auto at = table_.find(number);
  return at == table_.end() ? nullptr : &at->second;
}

// --- Starting ---

// What was found may be in the page cache only: its process died before the sync, or the sync
// failed and the kernel has since forgotten that these pages differ. Of groups that can be only the
// last one; of names, any.
absl::Status Segments::RewriteTail(const Tail& tail) {
  if (tail.bytes.empty() || PLANTED_BUG(kEngineTailNotRewritten)) return absl::OkStatus();
  DECISION(kWholeNode, "rewrites the last {} bytes of engine segment {}, which may not be durable",
           tail.bytes.size(), tail.place.segment);
  return Find(tail.place.segment)->file->WriteAt(tail.place.offset, tail.bytes);
}

void Segments::Start(const Tail& tail, Done done) {
  const absl::Status rewritten = RewriteTail(tail);
  if (!rewritten.ok()) return std::move(done)(rewritten);
  auto name = [this, done = std::move(done)](const absl::Status& synced) mutable {
    if (!synced.ok()) return std::move(done)(synced);
    disk_->SyncDirectory(
        alive_.Guard([this, done = std::move(done)](const absl::Status& durable) mutable {
          if (durable.ok()) OnFoundDurable();
          std::move(done)(durable);
        }));
  };
  const Segment* last = Find(tail.place.segment);
  if (last == nullptr) return name(absl::OkStatus());
  last->file->Sync(alive_.Guard(std::move(name)));
}

void Segments::OnFoundDurable() {
  started_ = true;
  DECISION_IF(!table_.empty(), kWholeNode,
              "takes the {} recovered segments of the engine's log for durable", table_.size());
  for (const std::string& name : std::exchange(rubbish_, {})) {
    static_cast<void>(disk_->Remove(name));  // it is in nobody's way
  }
  for (const std::string& name : std::exchange(damaged_, {})) PutInQuarantine(disk_, name);
  Recycle();
}

// --- Making ---

void Segments::Prepare(SegmentNumber number, Done done) {
  absl::Status named = WriteHeader(number);
  const std::string name = FileName(options_.prefix, kSegmentKind, number);
  if (named.ok()) named = disk_->Rename(prepared_.name, name);
  if (!named.ok()) {
    // A free file that was taken for it stays one: on a full disk this is tried again.
    const bool was_free = prepared_.name != FileName(options_.prefix, kNewKind, number);
    if (was_free) free_.push_back({prepared_.name, prepared_.bytes});
    return std::move(done)(WithFile(prepared_.name, named));
  }
  DECISION(kWholeNode, "begins engine segment {} in file {}", number, prepared_.name);
  prepared_.name = name;
  disk_->SyncDirectory(
      alive_.Guard([this, number, done = std::move(done)](const absl::Status& durable) mutable {
        if (durable.ok()) table_[number] = std::exchange(prepared_, Segment());
        std::move(done)(durable);
      }));
}

// It is durable with the first group; until then the segment is empty, whatever it says.
absl::Status Segments::WriteHeader(SegmentNumber number) {
  prepared_ = Segment();
  prepared_.name = FileName(options_.prefix, kNewKind, number);
  if (!free_.empty()) {
    prepared_.name = free_.back().name;
    free_.pop_back();
  }
  ASSIGN_OR_RETURN(prepared_.file, disk_->Open(prepared_.name, OpenMode::kOpenOrCreate));
  ASSIGN_OR_RETURN(const uint64_t bytes, prepared_.file->Size());
  prepared_.bytes = std::max<uint64_t>(bytes, kFirstGroup);
  return prepared_.file->WriteAt(
      0, EncodeSegmentHeader(options_.magic, {options_.version, mark_, number}));
}

absl::Status Segments::Write(Group& group) {
  Segment& segment = *Find(group.segment);
  EncodeGroupHeader({group.base(), static_cast<uint32_t>(group.payload_bytes())}, mark_,
                    group.bytes.data());
  const absl::Status written = segment.file->WriteAt(group.offset, group.bytes);
  if (!written.ok()) return WithFile(segment.name, written);
  written_bytes_ += group.bytes.size();
  segment.bytes = std::max(segment.bytes, group.end());
  return absl::OkStatus();
}

// --- Freeing ---

void Segments::Free(SegmentNumber number, Done done) {
  const auto at = table_.find(number);
  CHECK(at != table_.end());
  Segment segment = std::move(at->second);
  table_.erase(at);
  const std::string name = FileName(options_.prefix, kFreeKind, number);
  // Snapshots may read the segment even if the rename fails. The file is then never reused.
  freed_[number] = {{name, segment.bytes}, std::move(segment.file), UINT64_MAX, segment.damaged};
  const absl::Status renamed = disk_->Rename(segment.name, name);
  if (!renamed.ok()) return std::move(done)(WithFile(segment.name, renamed));
  disk_->SyncDirectory(
      alive_.Guard([this, number, done = std::move(done)](const absl::Status& durable) mutable {
        if (durable.ok()) {
          freed_[number].last_pin = next_pin_ - 1;
          Recycle();
        }
        std::move(done)(durable);
      }));
}

void Segments::KeepFree(uint32_t files) {
  free_files_ = files;
  if (started_) Recycle();
}

// Files that no snapshot needs any more are to be written again; not those that grew for a large
// record, and not too many.
void Segments::Recycle() {
  const uint64_t oldest_pin = pins_.empty() ? UINT64_MAX - 1 : *pins_.begin();
  for (auto at = freed_.begin(); at != freed_.end();) {
    if (at->second.last_pin >= oldest_pin) {
      ++at;
      continue;
    }
    if (at->second.damaged) {
      PutInQuarantine(disk_, at->second.free.name);
    } else {
      free_.push_back(at->second.free);
    }
    at = freed_.erase(at);
  }
  uint32_t kept = 0;
  std::erase_if(free_, [&](const FreeFile& file) {
    if (file.bytes <= options_.segment_bytes && kept < free_files_) {
      ++kept;
      return false;
    }
    static_cast<void>(disk_->Remove(file.name));  // tried again when the engine is next opened
    return true;
  });
}

uint64_t Segments::Pin() {
  pins_.insert(next_pin_);
  return next_pin_++;
}

void Segments::Unpin(uint64_t pin) {
  pins_.erase(pin);
  Recycle();
}

// --- Reading ---

absl::Status Segments::Read(SegmentNumber number, uint64_t offset, uint64_t length,
                            std::string* out) const {
  const File* file = nullptr;
  if (const auto at = table_.find(number); at != table_.end()) {
    file = at->second.file.get();
  } else if (const auto freed = freed_.find(number); freed != freed_.end()) {
    file = freed->second.file.get();
  }
  if (file == nullptr) return Damage(number, offset, "the segment is missing");
  read_bytes_ += length;
  const absl::Status read = file->ReadAt(offset, length, out);
  return read.ok() ? read : WithFile(FileName(options_.prefix, kSegmentKind, number), read);
}

absl::Status Segments::Damage(SegmentNumber number, uint64_t offset, std::string_view what) const {
  return DamageError(FileName(options_.prefix, kSegmentKind, number), offset, what);
}

uint64_t Segments::file_bytes() const {
  uint64_t bytes = 0;
  for (const auto& [number, segment] : table_) bytes += segment.bytes;
  for (const auto& [number, freed] : freed_) bytes += freed.free.bytes;
  for (const FreeFile& file : free_) bytes += file.bytes;
  return bytes;
}

}  // namespace paxosstore::storage::engine_log
