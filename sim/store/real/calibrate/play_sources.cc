
#include "sim/store/real/calibrate/play_sources.h"

#include <paxsim/sim_disk.h>
#include <paxsim/sim_executor.h>
#include <paxsim/sim_random.h>

#include <utility>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "core/paxoslog/entry_store.h"
#include "sim/store/library.h"
#include "storage/open.h"

namespace paxosstore::sim::calibrate {
namespace {

constexpr size_t kSteps = 40;
constexpr uint64_t kFileBytesMax = 48 << 10;
// The limit on unsynced directory operations. It is small because every subset of them is tried.
constexpr uint32_t kNamesMax = 6;

class Author {
 public:
  explicit Author(uint64_t seed) : random_(sim::SubSeed(seed, "play"), nullptr) {}

  Play Write() {
    while (play_.size() < kSteps) AddStep();
    return std::move(play_);
  }

 private:
  void AddStep() {
    const uint64_t draw = random_.Below(100);
    if (names_changed_ >= kNamesMax || (draw >= 94 && names_changed_ > 0)) {
      names_changed_ = 0;
      return Add({.kind = DiskStep::Kind::kSyncDirectory});
    }
    if (files_.empty() || (draw < 8 && files_.size() < 4)) return Create();
    const size_t which = random_.Below(files_.size());
    if (draw < 60) return AddWrite(files_[which].number);
    if (draw < 66) {
      return Add({.kind = DiskStep::Kind::kTruncate,
                  .file = files_[which].number,
                  .offset = random_.Below(kFileBytesMax)});
    }
    if (draw < 84) return Add({.kind = DiskStep::Kind::kSync, .file = files_[which].number});
    ++names_changed_;
    if (draw < 91) return Rename(which);
    Add({.kind = DiskStep::Kind::kRemove, .name = files_[which].name});
    files_.erase(files_.begin() + static_cast<ptrdiff_t>(which));
  }

  void Create() {
    ++names_changed_;
    const uint32_t number = ++last_;
    files_.push_back({number, "file-" + std::to_string(number)});
    Add({.kind = DiskStep::Kind::kOpen, .file = number, .name = files_.back().name});
  }

  // Adds a write at a random offset: unaligned bytes, whole pages, or pages of zeros. Except for
  // the zeros, each write uses its own fill byte.
  void AddWrite(uint32_t file) {
    const auto mark = static_cast<char>('!' + play_.size());
    const bool whole_pages = random_.Chance({1, 3});
    const uint64_t unit = whole_pages ? 4096 : 1;
    const uint64_t length = whole_pages ? 4096 * (1 + random_.Below(4)) : 1 + random_.Below(6000);
    const bool zeros = whole_pages && random_.Chance({1, 4});
    Add({.kind = DiskStep::Kind::kWrite,
         .file = file,
         .offset = random_.Below((kFileBytesMax - length) / unit) * unit,
         .bytes = std::string(length, zeros ? '\0' : mark)});
  }

  // Renames a file. About half of the renames replace an existing file, if there is another one.
  void Rename(size_t which) {
    const std::string from = files_[which].name;
    const size_t other = random_.Below(files_.size());
    std::string to = "named-" + std::to_string(play_.size());
    if (other != which && random_.Chance({1, 2})) {
      to = files_[other].name;
      files_[which].name = to;
      files_.erase(files_.begin() + static_cast<ptrdiff_t>(other));
    } else {
      files_[which].name = to;
    }
    Add({.kind = DiskStep::Kind::kRename, .name = from, .to = to});
  }

  void Add(DiskStep step) { play_.push_back(std::move(step)); }

  struct Named {
    uint32_t number;
    std::string name;
  };

  sim::RandomStream random_;
  Play play_;
  std::vector<Named> files_;
  uint32_t last_ = 0;
  uint32_t names_changed_ = 0;
};

// Forwards all operations to another disk and records them in a Play.
class RecordingDisk : public Disk {
 public:
  RecordingDisk(Disk* disk, Play* play) : disk_(disk), play_(play) {}

  absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name, OpenMode mode) override {
    ASSIGN_OR_RETURN(std::unique_ptr<File> file, disk_->Open(name, mode));
    const uint32_t number = ++files_;
    play_->push_back({.kind = DiskStep::Kind::kOpen, .file = number, .name = std::string(name)});
    return std::make_unique<RecordingFile>(std::move(file), number, play_);
  }
  absl::Status Rename(std::string_view from, std::string_view to) override {
    play_->push_back(
        {.kind = DiskStep::Kind::kRename, .name = std::string(from), .to = std::string(to)});
    return disk_->Rename(from, to);
  }
  absl::Status Remove(std::string_view name) override {
    play_->push_back({.kind = DiskStep::Kind::kRemove, .name = std::string(name)});
    return disk_->Remove(name);
  }
  absl::StatusOr<std::vector<std::string>> List() const override { return disk_->List(); }
  void SyncDirectory(Done done) override {
    play_->push_back({.kind = DiskStep::Kind::kSyncDirectory});
    disk_->SyncDirectory(std::move(done));
  }

 private:
  class RecordingFile : public File {
   public:
    RecordingFile(std::unique_ptr<File> file, uint32_t number, Play* play)
        : file_(std::move(file)), number_(number), play_(play) {}

    absl::Status WriteAt(uint64_t offset, std::string_view bytes) override {
      play_->push_back({.kind = DiskStep::Kind::kWrite,
                        .file = number_,
                        .offset = offset,
                        .bytes = std::string(bytes)});
      return file_->WriteAt(offset, bytes);
    }
    absl::Status ReadAt(uint64_t offset, uint64_t length, std::string* out) const override {
      return file_->ReadAt(offset, length, out);
    }
    bool TryReadAt(uint64_t offset, uint64_t length, std::string* out) override {
      return file_->TryReadAt(offset, length, out);
    }
    void ReadAsync(uint64_t offset, uint64_t length, ReadDone done) override {
      file_->ReadAsync(offset, length, std::move(done));
    }
    absl::StatusOr<uint64_t> Size() const override { return file_->Size(); }
    absl::Status Truncate(uint64_t size) override {
      play_->push_back({.kind = DiskStep::Kind::kTruncate, .file = number_, .offset = size});
      return file_->Truncate(size);
    }
    void Sync(Done done) override {
      play_->push_back({.kind = DiskStep::Kind::kSync, .file = number_});
      file_->Sync(std::move(done));
    }

   private:
    const std::unique_ptr<File> file_;
    const uint32_t number_;
    Play* const play_;
  };

  Disk* const disk_;
  Play* const play_;
  uint32_t files_ = 0;
};

// Returns options for a log so small that a few dozen records make it reuse segments.
storage::StoreOptions SmallLog() {
  storage::StoreOptions options;
  options.segment_bytes = 16 << 10;
  options.spare_segments = 1;
  options.group_bytes_max = 4 << 10;
  options.zero_chunk_bytes = 8 << 10;
  return options;
}

EntryRecord DrawRecord(sim::RandomStream& random, uint64_t number) {
  auto value = std::make_shared<Value>();
  value->id = {NodeId(1), Incarnation(1), number};
  value->live_keys = 1;
  value->payload = std::string(random.Below(3000), static_cast<char>('a' + number % 26));
  EntryRecord record;
  record.kind = EntryRecord::Kind::kChosen;
  record.object = "object-" + std::to_string(random.Below(3));
  record.entry = EntryId(number);
  record.value = std::move(value);
  return record;
}

}  // namespace

Play DrawPlay(uint64_t seed) { return Author(seed).Write(); }

Play RecordStore(uint64_t seed) {
  constexpr uint64_t kRecords = 40;
  Play play;
  sim::DeterminismHash hash;
  sim::EventQueue queue(&hash);
  const sim::ActorId actor = queue.AddActor("store");
  sim::Decisions decisions(seed, &hash);
  sim::DiskModel model(&queue, actor, &decisions);
  sim::SimExecutor executor(&queue, actor, nullptr);
  const std::unique_ptr<sim::SimDisk> disk = model.Mount();
  RecordingDisk recording(disk.get(), &play);
  bool opened = false;
  const auto store = storage::Open(&recording, &executor, SmallLog(),
                                   [&opened](const absl::Status& status) { opened = status.ok(); });
  CHECK(store.ok());
  while (!opened) CHECK(queue.RunOne());
  sim::RandomStream random(sim::SubSeed(seed, "records"), nullptr);
  for (uint64_t number = 1; number <= kRecords; ++number) {
    (*store)->Write(DrawRecord(random, number), [](const absl::Status&) {});
    for (uint64_t events = random.Below(4); events > 0; --events) queue.RunOne();
  }
  while (queue.RunOne()) {
  }
  return play;
}

}  // namespace paxosstore::sim::calibrate
