#include <utility>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "core/paxoslog/entry_store.h"
#include "sim/lib/disk/sim_disk.h"
#include "sim/lib/kernel/sim_executor.h"
#include "sim/store/real/calibrate/play_sources.h"
#include "storage/open.h"

namespace paxosstore::paxsim::calibrate {
namespace {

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

}  // namespace paxosstore::paxsim::calibrate
