#include "storage/entries/memory_file.h"

#include <algorithm>
#include <utility>

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/status_macros.h"
#include "storage/log/file_format.h"
#include "storage/log/slot.h"

namespace paxosstore::storage {
namespace {

constexpr std::string_view kMagic = "\x89PXMEM01";
constexpr uint32_t kVersion = 2;
constexpr std::string_view kUnfinishedName = "memory-new";
constexpr size_t kReservedBytes = 512;
constexpr size_t kChecked = 12;  // magic and checksum come before
constexpr uint64_t kNotAnnounced = 1, kNotAllKnown = 2, kBlankDisks = 4, kNumbered = 8,
                   kLogsHeard = 16, kLogEnd = 32, kMembersChanged = 64, kFlagsEnd = 128;

constexpr std::string_view kName = MemoryFile::kName;

absl::Status Damaged(std::string_view what) { return DamageError(kName, 0, what); }

}  // namespace

std::string EncodeMemory(const StoredMemory& memory) {
  const Generations& generations = memory.generations;
  const bool blank_disks = generations.blank != 0 || !generations.met_blank.empty();
  std::string checked;
  PutFixed32(checked, kVersion);
  PutVarint(checked, (memory.generations.announced ? 0 : kNotAnnounced) |
                         (memory.generations.knows_all ? 0 : kNotAllKnown) |
                         (blank_disks ? kBlankDisks : 0) |
                         (memory.number == MemoryNumber() ? 0 : kNumbered) |
                         (generations.logs.empty() ? 0 : kLogsHeard) |
                         (memory.log_end == LogEnd() ? 0 : kLogEnd) |
                         (generations.configuration.changed() ? kMembersChanged : 0));
  PutVarint(checked, memory.generations.own.value());
  PutVarint(checked, memory.whole_from.value());
  PutVarint(checked, memory.generations.others.size());
  for (const auto& [node, generation] : memory.generations.others) {
    PutVarint(checked, node.value());
    PutVarint(checked, generation.value());
  }
  if (blank_disks) {
    PutVarint(checked, generations.blank);
    PutVarint(checked, generations.met_blank.size());
    for (const auto& [node, number] : generations.met_blank) {
      PutVarint(checked, node.value());
      PutVarint(checked, number);
    }
  }
  if (memory.number != MemoryNumber()) PutVarint(checked, memory.number.value());
  if (!generations.logs.empty()) {
    PutVarint(checked, generations.logs.size());
    for (const auto& [node, upto] : generations.logs) {
      PutVarint(checked, node.value());
      PutVarint(checked, upto);
    }
  }
  if (memory.log_end != LogEnd()) {
    PutVarint(checked, memory.log_end.upto.value());
    PutVarint(checked, memory.log_end.slots.size());
    for (const ListedSlot& listed : memory.log_end.slots) {
      PutVarint(checked, listed.slot);
      PutVarint(checked, listed.bytes);
    }
  }
  if (generations.configuration.changed()) {
    PutBytes(checked, Encode(generations.configuration));
    PutVarint(checked, generations.taken_over.value());
  }
  std::string out(kMagic);
  PutFixed32(out, Crc32c(checked));
  return out + checked;
}

absl::StatusOr<StoredMemory> DecodeMemory(std::string_view bytes) {
  if (bytes.size() < kChecked || bytes.substr(0, kMagic.size()) != kMagic) {
    return Damaged("is not a memory file");
  }
  RETURN_IF_ERROR(CheckFormat(kName, bytes));
  const std::string_view checked = bytes.substr(kChecked);
  if (Decoder(bytes.substr(kMagic.size())).Fixed32() != Crc32c(checked)) {
    return Damaged("checksum mismatch");
  }
  Decoder in(checked);
  in.Fixed32();  // the version
  StoredMemory memory;
  const uint64_t flags = in.Varint();
  memory.generations.announced = (flags & kNotAnnounced) == 0;
  memory.generations.knows_all = (flags & kNotAllKnown) == 0;
  memory.generations.own = Generation(static_cast<uint32_t>(in.Varint()));
  memory.whole_from = SegmentNumber(static_cast<uint32_t>(in.Varint()));
  for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) {
    const NodeId node(static_cast<uint32_t>(in.Varint()));
    memory.generations.others[node] = Generation(static_cast<uint32_t>(in.Varint()));
  }
  if ((flags & kBlankDisks) != 0) {
    memory.generations.blank = in.Varint();
    for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) {
      const NodeId node(static_cast<uint32_t>(in.Varint()));
      memory.generations.met_blank[node] = in.Varint();
    }
  }
  if ((flags & kNumbered) != 0) memory.number = MemoryNumber(in.Varint());
  if ((flags & kLogsHeard) != 0) {
    for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) {
      const NodeId node(static_cast<uint32_t>(in.Varint()));
      memory.generations.logs[node] = in.Varint();
    }
  }
  if ((flags & kLogEnd) != 0) {
    memory.log_end.upto = Sequence(in.Varint());
    for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) {
      const uint64_t slot = in.Varint();
      memory.log_end.slots.push_back({slot, in.Varint()});
    }
  }
  if ((flags & kMembersChanged) != 0) {
    absl::StatusOr<Configuration> configuration = DecodeConfiguration(in.Bytes());
    if (!configuration.ok()) return Damaged("is malformed");
    memory.generations.configuration = *std::move(configuration);
    memory.generations.taken_over = ConfigurationId(static_cast<uint32_t>(in.Varint()));
  }
  if (!in.Finished() || flags >= kFlagsEnd) return Damaged("is malformed");
  return memory;
}

absl::StatusOr<StoredMemory> MemoryFile::Read() const {
  absl::StatusOr<std::unique_ptr<File>> file = disk_->Open(kName, OpenMode::kExisting);
  if (absl::IsNotFound(file.status())) return StoredMemory();
  if (!file.ok()) return WithFile(kName, file.status());
  ASSIGN_OR_RETURN(const uint64_t size, (*file)->Size());
  std::string bytes;
  const absl::Status read = (*file)->ReadAt(0, size, &bytes);
  if (!read.ok()) return WithFile(kName, read);
  return DecodeMemory(bytes);
}

void MemoryFile::Write(const StoredMemory& memory, Done durable) {
  if (std::exchange(writing_, true)) {
    next_ = std::make_unique<StoredMemory>(memory);
    next_durable_.push_back(std::move(durable));
    return;
  }
  absl::StatusOr<std::unique_ptr<File>> file =
      disk_->Open(kUnfinishedName, OpenMode::kOpenOrCreate);
  absl::Status written = file.status();
  const std::string bytes = EncodeMemory(memory);
  last_bytes_ = bytes.size();
  if (written.ok()) written = (*file)->Truncate(bytes.size());
  if (written.ok()) written = (*file)->WriteAt(0, bytes);
  if (file.ok()) file_ = *std::move(file);
  auto install = alive_.Guard(
      [this, written, durable = std::move(durable)](const absl::Status& synced) mutable {
        Install(written.ok() ? synced : written, std::move(durable));
      });
  // Without a file the folder's own sync carries the error, as completions are never run inline.
  if (file_ == nullptr) return disk_->SyncDirectory(std::move(install));
  file_->Sync(std::move(install));
}

// The next state has its room already: on a full disk it may be what ends that.
void MemoryFile::Reserve() {
  const auto file = disk_->Open(kUnfinishedName, OpenMode::kOpenOrCreate);
  if (file.ok())
    (void)(*file)->WriteAt(0, std::string(std::max(kReservedBytes, 2 * last_bytes_), '\0'));
}

void MemoryFile::Install(const absl::Status& synced, Done durable) {
  absl::Status status = synced;
  if (status.ok()) status = disk_->Rename(kUnfinishedName, kName);
  disk_->SyncDirectory(
      alive_.Guard([this, status, durable = std::move(durable)](const absl::Status& named) mutable {
        file_.reset();
        writing_ = false;
        Reserve();
        if (next_ != nullptr) {
          const std::unique_ptr<StoredMemory> next = std::move(next_);
          Write(*next, [waiters = std::exchange(next_durable_, {})](const absl::Status& s) mutable {
            for (Done& waiter : waiters) std::move(waiter)(s);
          });
        }
        std::move(durable)(status.ok() ? named : WithFile(kName, status));
      }));
}

}  // namespace paxosstore::storage
