#include <paxsim/sim_disk.h>
#include <paxsim/sim_disk_file.h>
#include <paxsim/sim_disk_writeback.h>

#include <algorithm>
#include <list>
#include <memory>
#include <sstream>
#include <utility>

#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"

namespace paxsim {
namespace {

absl::Status NotFound(std::string_view name) {
  return absl::NotFoundError(std::string(name) + ": no such file");
}

bool ValidName(std::string_view name) {
  return !name.empty() && name.find('/') == std::string_view::npos && name != "." && name != "..";
}

// Passes the concatenated `parts` to `hook`, if it is set.
void ReportOperation(absl::AnyInvocable<void(std::string)>& hook, const auto&... parts) {
  if (!hook) [[likely]] {
    return;
  }
  std::ostringstream text;
  (text << ... << parts);
  hook(text.str());
}

}  // namespace

DiskModel::DiskModel(EventQueue* queue, ActorId actor, Decisions* decisions, DiskOptions options)
    : queue_(queue), actor_(actor), decisions_(decisions), options_(options) {}

RandomStream DiskModel::Choose(Purpose purpose) {
  return decisions_->At(purpose, moments_.Next(actor_.value(), queue_->now()), actor_);
}

std::unique_ptr<SimDisk> DiskModel::Mount() { return std::unique_ptr<SimDisk>(new SimDisk(this)); }

std::unique_ptr<SimDisk> DiskModel::MountWithFolders() {
  directory_.DropOrphans();
  std::unique_ptr<SimDisk> disk = Mount();
  disk->has_folders_ = true;
  return disk;
}

void DiskModel::Crash() {
  mount_ = mount_.Next();
  ++counters_.crashes;
  NameFates names;
  RandomStream stream = Choose(purposes::kCrashNames);
  if (is_ext4()) {
    journal_.Crash(stream, &names);
    directory_.DropUnsynced();
  } else {
    directory_.Crash(stream, &names);
  }
  counters_.names_kept += names.kept;
  counters_.names_lost += names.lost;
  PageFates pages;
  for (const auto& [name, file] : directory_.durable()) {
    // The choice is keyed by the file name, so that the fate of one file does not depend on the
    // others.
    RandomStream fates = decisions_->At(
        purposes::kCrashPages, {actor_.value(), queue_->now().ns, SubSeed(0, name)}, actor_);
    const uint64_t lied_away = file->lied_away();
    if (is_ext4()) {
      file->CrashOnExt4(fates, &pages);
    } else {
      file->Crash(fates, options_.torn_inside_sector, &pages);
    }
    counters_.bytes_lied_away += file->lied_away() - lied_away;
    damaged_ = damaged_ || file->lied_away() > lied_away;
  }
  Count(pages);
}

void DiskModel::ProcessKilled() { mount_ = mount_.Next(); }

void DiskModel::Install(const std::string& name, std::string_view bytes) {
  const bool is_folder = name.ends_with('/');
  if (!is_folder) directory_.Remove(name);
  if (directory_.Find(name) == nullptr) {
    const SimDirectory::FilePtr file = directory_.Create(name);
    if (!bytes.empty()) file->Write(0, bytes);
    file->Commit(file->next_operation(), [](uint64_t, std::string_view) {});
  } else if (directory_.durable().contains(name)) {
    return;
  }
  CommitFolderNow(FolderOf(name));
}

void DiskModel::Uninstall(const std::string& name) {
  if (name.ends_with('/')) CommitFolderNow(name);
  directory_.Remove(name);
  CommitFolderNow(FolderOf(name));
}

void DiskModel::CommitFolderNow(std::string_view folder) {
  journal_.Commit(journal_.end());
  directory_.CommitFolder(folder, directory_.next_operation());
}

void DiskModel::Count(const PageFates& fates) {
  counters_.pages_kept += fates.kept;
  counters_.pages_lost += fates.lost;
  counters_.pages_torn += fates.torn;
}

absl::Status DiskModel::CheckNotFull(std::string_view file) {
  if (!armed_.full) return absl::OkStatus();
  ReportOperation(on_operation_, "finds no space for ", file);
  ++counters_.refused_writes;
  return absl::ResourceExhaustedError(std::string(file) + ": no space left on device");
}

void DiskModel::SetFull(bool full) {
  if (full && options_.fills_within_bytes > 0) {
    if (armed_.full || armed_.filling) return;
    armed_.filling = true;
    armed_.room = Choose(purposes::kStrayWrite).Below(options_.fills_within_bytes);
    return;
  }
  armed_.full = full;
  armed_.filling = false;
  armed_.room = full ? kLastRoom : 0;
}

uint64_t DiskModel::TakeRoom(uint64_t bytes) {
  if (!armed_.full && !armed_.filling) return bytes;
  if (bytes > armed_.room) armed_.full = true;
  const uint64_t taken = std::min(bytes, armed_.room);
  armed_.room -= taken;
  return taken;
}

void DiskModel::StallUntil(Instant until) { stalled_until_ = std::max(stalled_until_, until); }

Instant DiskModel::SyncTime() {
  RandomStream stream = Choose(purposes::kSyncTime);
  const uint64_t bytes = counters_.bytes_written - bytes_at_last_sync_;
  bytes_at_last_sync_ = counters_.bytes_written;
  Instant begin = queue_->now();
  if (options_.bytes_per_second > 0) {
    const auto micros = static_cast<int64_t>(bytes * 1'000'000 / options_.bytes_per_second);
    begin = busy_until_ = std::max(begin, busy_until_) + Microseconds(micros);
  }
  return std::max(stalled_until_, begin + Sample(options_.sync_latency, stream));
}

void DiskModel::Commit(SimDiskFile* file, uint64_t upto) {
  file->Commit(upto, [this, file](uint64_t offset, std::string_view bytes) {
    if (!stray_.empty()) WriteOverStray(file, offset, bytes);
    if (on_durable_) on_durable_(file->name(), offset, bytes);
  });
}

SyncNumber DiskModel::BeginSync() {
  syncs_asked_ = syncs_asked_.Next();
  if (sync_observer_ != nullptr) sync_observer_->OnSyncAsked(actor_, syncs_asked_);
  return syncs_asked_;
}

void DiskModel::EndSync(SyncNumber number, SyncEnd end) {
  if (sync_observer_ != nullptr) sync_observer_->OnSyncEnded(actor_, number, end);
}

absl::Status DiskModel::CompleteFileSync(const SimDirectory::FilePtr& file,
                                         const PendingSyncs::Asked& asked) {
  const uint64_t upto = asked.upto;
  if (asked.fails) {
    ++counters_.failed_syncs;
    PageFates fates;
    RandomStream stream = Choose(purposes::kFailedSync);
    file->FailCommit(upto, stream, is_ext4() ? Ratio() : options_.torn_inside_sector, &fates);
    Count(fates);
    ReportOperation(on_operation_, "fails to sync ", file->name());
    EndSync(asked.number, SyncEnd::kFailed);
    return absl::DataLossError(file->name() + ": sync: input/output error");
  }
  ++counters_.syncs;
  if (armed_.lying_syncs > 0) {
    --armed_.lying_syncs;
    ++counters_.lying_syncs;
    file->Lie(upto, [this, &file](uint64_t offset, std::string_view bytes) {
      if (on_durable_) on_durable_(file->name(), offset, bytes);
    });
    ReportOperation(on_operation_, "is told falsely that ", file->name(), " is synced");
    EndSync(asked.number, SyncEnd::kLied);
    return absl::OkStatus();
  }
  journal_.Commit(asked.journal);
  const bool astray =
      armed_.lost_writes > 0 || armed_.lost_tails > 0 || armed_.misdirected_writes > 0;
  if (!astray || !CommitAstray(file, upto)) Commit(file.get(), upto);
  ReportOperation(on_operation_, "has synced ", file->name());
  EndSync(asked.number, SyncEnd::kOk);
  return absl::OkStatus();
}

absl::StatusOr<SimDirectory::FilePtr> DiskModel::FindDurable(std::string_view file) const {
  const auto it = directory_.durable().find(file);
  if (it == directory_.durable().end()) return NotFound(file);
  return it->second;
}

std::vector<std::string> DiskModel::DurableNames() const {
  std::vector<std::string> names;
  for (const auto& [name, file] : directory_.durable()) names.push_back(name);
  return names;
}

absl::StatusOr<uint64_t> DiskModel::DurableSize(std::string_view file) const {
  ASSIGN_OR_RETURN(const SimDirectory::FilePtr found, FindDurable(file));
  return found->platter_size();
}

absl::StatusOr<std::string> DiskModel::DurableContents(std::string_view file, uint64_t offset,
                                                       uint64_t length) const {
  ASSIGN_OR_RETURN(const SimDirectory::FilePtr found, FindDurable(file));
  std::string bytes;
  found->ReadPlatter(offset, length, &bytes);
  return bytes;
}

uint64_t DiskModel::DurableDigest() const {
  uint64_t digest = 0;
  for (const auto& [name, file] : directory_.durable()) {
    for (const char c : name) digest = (digest ^ static_cast<unsigned char>(c)) * 0x100000001B3ull;
    digest = (digest ^ file->PlatterDigest()) * 0x9E3779B97F4A7C15ull;
  }
  return digest;
}

// An open file: a handle to the inode that the name referred to when the file was opened.
class SimDisk::OpenFile : public File {
 public:
  OpenFile(SimDisk* disk, SimDirectory::FilePtr file)
      : disk_(disk),
        file_(std::move(file)),
        syncs_(
            disk->model_->queue_, disk->model_->actor_,
            [this](const PendingSyncs::Asked& asked) {
              DiskModel& model = *disk_->model_;
              model.AtBoundary();
              const absl::Status status = model.CompleteFileSync(file_, asked);
              model.AtBoundary();
              return status;
            },
            [this](const PendingSyncs::Asked& asked) {
              disk_->model_->EndSync(asked.number, SyncEnd::kLost);
            }) {}

  ~OpenFile() override {
    for (const TimerId read : reads_) disk_->model_->queue_->Cancel(read);
    if (emptied_ && disk_->Check().ok()) Journal(Ext4Journal::Change::kAllocation);
  }

  absl::Status WriteAt(uint64_t offset, std::string_view bytes) override {
    RETURN_IF_ERROR(disk_->Check());
    const bool fails = disk_->model_->Fails(IoCall::kWrite);
    if (fails)
      bytes = bytes.substr(0, disk_->model_->Choose(purposes::kStrayWrite).Below(bytes.size() + 1));
    const uint64_t end = offset + bytes.size();
    const uint64_t grows = end > file_->size() ? end - file_->size() : 0;
    const uint64_t lacks = grows - disk_->model_->TakeRoom(grows);
    if (lacks > 0) bytes = bytes.substr(0, bytes.size() - std::min<uint64_t>(lacks, bytes.size()));
    ++disk_->model_->counters_.writes;
    disk_->model_->counters_.bytes_written += bytes.size();
    ReportOperation(disk_->model_->on_operation_, "writes ", bytes.size(), " bytes at ", offset,
                    " of ", file_->name());
    disk_->model_->Hash(file_->name());
    disk_->model_->Hash(bytes, offset);
    if (!bytes.empty()) file_->Write(offset, bytes);
    if (!bytes.empty() && grows > lacks) Journal(Ext4Journal::Change::kAppend);
    if (fails) return disk_->model_->ReportFailed(IoCall::kWrite, file_->name());
    return lacks == 0 ? absl::OkStatus() : disk_->model_->CheckNotFull(file_->name());
  }

  absl::Status ReadAt(uint64_t offset, uint64_t length, std::string* out) const override {
    RETURN_IF_ERROR(disk_->Check());
    uint64_t from = offset;
    RETURN_IF_ERROR(disk_->model_->BeforeRead(*file_, &from, length));
    file_->Read(from, length, out);
    // A misdirected read returns as many bytes as the correct read would.
    if (from != offset) out->resize(offset < size() ? std::min(length, size() - offset) : 0);
    return absl::OkStatus();
  }

  bool TryReadAt(uint64_t offset, uint64_t length, std::string* out) override {
    DiskModel& model = *disk_->model_;
    return disk_->Check().ok() &&
           !model.Choose(purposes::kDiskRead).Chance(model.options_.cache_misses) &&
           File::TryReadAt(offset, length, out);
  }

  // The bytes are read at the completion, so they show everything that was overwritten meanwhile.
  void ReadAsync(uint64_t offset, uint64_t length, ReadDone done) override {
    if (!disk_->Check().ok()) return;
    DiskModel& model = *disk_->model_;
    RandomStream stream = model.Choose(purposes::kDiskRead);
    const Duration takes = Sample(model.options_.sync_latency, stream) + model.options_.read_delay;
    const auto read = reads_.emplace(reads_.end());
    auto complete = [this, read, offset, length, done = std::move(done)]() mutable {
      reads_.erase(read);
      std::string bytes;
      const absl::Status status = ReadAt(offset, length, &bytes);
      if (!status.ok()) return std::move(done)(status);
      std::move(done)(std::move(bytes));
    };
    *read = model.queue_->Schedule(std::max(model.stalled_until_, model.queue_->now() + takes),
                                   model.actor_, EventKind::kSync, std::move(complete));
  }

  absl::StatusOr<uint64_t> Size() const override {
    RETURN_IF_ERROR(disk_->BeginCall(IoCall::kStat, file_->name()));
    return file_->size();
  }

  absl::Status Truncate(uint64_t size) override {
    RETURN_IF_ERROR(disk_->BeginCall(IoCall::kTruncate, file_->name()));
    RETURN_IF_ERROR(CheckSpace(size));
    if (size == file_->size()) return absl::OkStatus();
    ReportOperation(disk_->model_->on_operation_, "resizes ", file_->name(), " from ",
                    file_->size(), " to ", size, " bytes");
    disk_->model_->Hash(file_->name(), size);
    file_->Truncate(size);
    Journal(Ext4Journal::Change::kTruncation);
    emptied_ = emptied_ || (size == 0 && disk_->model_->is_ext4());
    return absl::OkStatus();
  }

  void Sync(Done done) override {
    if (!disk_->Check().ok()) return;
    const PendingSyncs::Asked asked = Ask();
    ReportOperation(disk_->model_->on_operation_, "begins to sync ", file_->name());
    syncs_.Add(disk_->model_->SyncTime(), asked, std::move(done));
  }

  absl::Status SyncNow() {
    RETURN_IF_ERROR(disk_->Check());
    return syncs_.CompleteNow(Ask());
  }

 private:
  PendingSyncs::Asked Ask() {
    DiskModel& model = *disk_->model_;
    if (model.on_sync_asked_) model.on_sync_asked_();
    if (model.Fails(IoCall::kSync)) model.FailNextSyncs(1);
    PendingSyncs::Asked asked{file_->next_operation(), model.armed_.failed_syncs > 0};
    if (asked.fails) --model.armed_.failed_syncs;
    asked.number = model.BeginSync();
    asked.journal = model.journal_.EndOf(*file_);
    return asked;
  }
  uint64_t size() const { return file_->size(); }
  void Journal(Ext4Journal::Change change) { disk_->model_->Journal(change, file_); }
  // A full disk refuses only operations that grow the file.
  absl::Status CheckSpace(uint64_t end) {
    if (end <= file_->size()) return absl::OkStatus();
    return disk_->model_->CheckNotFull(file_->name());
  }

  SimDisk* const disk_;
  const SimDirectory::FilePtr file_;
  PendingSyncs syncs_;
  std::list<TimerId> reads_;  // the events that complete the asynchronous reads
  bool emptied_ = false;      // whether ext4 allocates the file's blocks when it is closed
};

SimDisk::SimDisk(DiskModel* model)
    : model_(model),
      mount_(model->mount_),
      life_(model->queue_->life(model->actor_)),
      directory_syncs_(model->queue_, model->actor_, [model](const PendingSyncs::Asked& asked) {
        if (model->Fails(IoCall::kSyncDirectory))
          return model->ReportFailed(IoCall::kSyncDirectory, "./" + asked.folder.value_or(""));
        model->AtBoundary();
        ReportOperation(model->on_operation_, "has synced the directory ./",
                        asked.folder.value_or(""));
        ++model->counters_.syncs;
        model->journal_.Commit(asked.journal);
        if (asked.folder.has_value()) {
          model->directory_.CommitFolder(*asked.folder, asked.upto);
        } else {
          model->directory_.Commit(asked.upto);
        }
        model->AtBoundary();
        return absl::OkStatus();
      }) {}

SimDisk::~SimDisk() = default;

absl::Status SimDisk::Check() const {
  if (model_->mount_ == mount_ && model_->queue_->life(model_->actor_) == life_) [[likely]] {
    return absl::OkStatus();
  }
  return absl::FailedPreconditionError("disk: the process that opened it has ended");
}

absl::Status SimDisk::BeginCall(IoCall call, std::string_view name) const {
  RETURN_IF_ERROR(Check());
  return model_->Fails(call) ? model_->ReportFailed(call, name) : absl::OkStatus();
}

absl::StatusOr<std::unique_ptr<File>> SimDisk::Open(std::string_view name, OpenMode mode) {
  RETURN_IF_ERROR(BeginCall(IoCall::kOpen, name));
  if (!has_folders_ && !ValidName(name)) {
    return absl::InvalidArgumentError(std::string(name) + ": not a file name");
  }
  SimDirectory::FilePtr file = model_->directory_.Find(name);
  if (file == nullptr) {
    if (mode == OpenMode::kExisting) return NotFound(name);
    RETURN_IF_ERROR(model_->CheckNotFull(name));
    ReportOperation(model_->on_operation_, "creates ", name);
    model_->Hash(name);
    file = model_->directory_.Create(name);
    model_->Journal(Ext4Journal::Change::kName, file);
  } else if (mode == OpenMode::kCreate) {
    return absl::AlreadyExistsError(std::string(name) + ": file exists");
  }
  return std::make_unique<OpenFile>(this, std::move(file));
}

absl::Status SimDisk::Rename(std::string_view from, std::string_view to) {
  RETURN_IF_ERROR(BeginCall(IoCall::kRename, from));
  if (!has_folders_ && !ValidName(to))
    return absl::InvalidArgumentError(std::string(to) + ": not a file name");
  const SimDirectory::FilePtr file = model_->directory_.Find(from);
  if (file == nullptr) return NotFound(from);
  if (from == to) return absl::OkStatus();
  if (model_->directory_.Find(to) != nullptr)
    model_->Journal(Ext4Journal::Change::kAllocation, file);
  ReportOperation(model_->on_operation_, "renames ", from, " to ", to);
  model_->Hash(from);
  model_->Hash(to);
  model_->directory_.Rename(from, to);
  model_->Journal(Ext4Journal::Change::kName, file);
  return absl::OkStatus();
}

absl::Status SimDisk::Remove(std::string_view name) {
  RETURN_IF_ERROR(BeginCall(IoCall::kRemove, name));
  const SimDirectory::FilePtr file = model_->directory_.Find(name);
  if (file == nullptr) return NotFound(name);
  // The old contents of a folder must not reappear in a later folder of the same name.
  if (name.ends_with('/') && !model_->is_ext4()) {
    model_->directory_.CommitFolder(name, model_->directory_.next_operation());
  }
  ReportOperation(model_->on_operation_, "removes ", name);
  model_->Hash(name);
  model_->directory_.Remove(name);
  model_->Journal(Ext4Journal::Change::kName, file);
  return absl::OkStatus();
}

absl::StatusOr<std::vector<std::string>> SimDisk::List() const {
  RETURN_IF_ERROR(BeginCall(IoCall::kList, "."));
  std::vector<std::string> names;
  for (const auto& [name, file] : model_->directory_.cached()) names.push_back(name);
  return names;
}

void SimDisk::SyncDirectory(Done done) { SyncNames(std::nullopt, std::move(done)); }

void SimDisk::SyncFolder(std::string_view folder, Done done) {
  SyncNames(std::string(folder), std::move(done));
}

absl::Status SimDisk::SyncFolderNow(std::string_view folder) {
  RETURN_IF_ERROR(Check());
  if (model_->on_directory_sync_asked_) model_->on_directory_sync_asked_();
  return directory_syncs_.CompleteNow(AskForNames(std::string(folder)));
}

absl::Status SimDisk::SyncNow(File& file) { return static_cast<OpenFile&>(file).SyncNow(); }

PendingSyncs::Asked SimDisk::AskForNames(std::optional<std::string> folder) const {
  return {.upto = model_->directory_.next_operation(),
          .journal = model_->journal_.end(),
          .folder = std::move(folder)};
}

void SimDisk::SyncNames(std::optional<std::string> folder, Done done) {
  if (!Check().ok()) return;
  const PendingSyncs::Asked asked = AskForNames(std::move(folder));
  directory_syncs_.Add(model_->SyncTime(), asked, std::move(done));
  if (model_->on_directory_sync_asked_) model_->on_directory_sync_asked_();
}

// Draws what remains of a file after a crash or a failed sync, within the rule of
// sim_disk_writeback.h.

namespace {

// The possible outcomes for a page with unsynced writes:
//   lost    ....    kept    ####    moment  ##..  the first few writes only
//   sectors #.2#    each sector from a moment of its own
//   inside  ##|.    one moment below some byte, another from there on
enum class CrashShape { kLost, kKept, kMoment, kSectors, kInside };

CrashShape DrawShape(RandomStream& stream, Ratio torn_inside_sector) {
  const uint64_t draw = PLANTED_BUG(kDiskKeepsEverything) ? 5 : stream.Below(10);
  if (draw < 3) return CrashShape::kLost;
  if (draw < 6) return CrashShape::kKept;
  if (draw < 7) return CrashShape::kMoment;
  return stream.Chance(torn_inside_sector) ? CrashShape::kInside : CrashShape::kSectors;
}

std::vector<PageFate::Span> DrawSpans(const PageFate& fate, RandomStream& stream,
                                      Ratio torn_inside_sector) {
  const auto some = [&] { return static_cast<uint32_t>(stream.Below(fate.writes + 1)); };
  switch (DrawShape(stream, torn_inside_sector)) {
    case CrashShape::kLost:
      return {{kPageBytes, 0}};
    case CrashShape::kKept:
      return {{kPageBytes, fate.writes}};
    case CrashShape::kMoment:
      return {{kPageBytes, some()}};
    case CrashShape::kSectors: {
      std::vector<PageFate::Span> spans;
      for (uint64_t end = kSectorBytes; end <= kPageBytes; end += kSectorBytes) {
        spans.push_back({end, some()});
      }
      return spans;
    }
    case CrashShape::kInside: {
      // The cut lies among the written bytes, because elsewhere it would have no effect.
      const uint64_t cut = fate.low + 1 + stream.Below(fate.high - fate.low);
      const uint32_t below = some();
      return {{cut, below}, {kPageBytes, fate.writes - below}};
    }
  }
  return {};
}

void Count(const PageFate& fate, PageFates* fates) {
  const auto all_have = [&](uint32_t n) {
    return std::all_of(fate.spans.begin(), fate.spans.end(),
                       [n](const PageFate::Span& s) { return s.writes == n; });
  };
  ++(all_have(0) ? fates->lost : all_have(fate.writes) ? fates->kept : fates->torn);
}

}  // namespace

void SimDiskFile::ApplyByChance(Writeback* writeback, RandomStream& stream,
                                Ratio torn_inside_sector, PageFates* fates) {
  for (auto& [page, fate] : writeback->pages()) {
    fate.spans = DrawSpans(fate, stream, torn_inside_sector);
    Count(fate, fates);
  }
  // Draw how many operations the journal has committed: all of them in half of the cases, otherwise
  // any number.
  const uint64_t count = writeback->count();
  const uint64_t journal = stream.Chance({1, 2}) ? count : stream.Below(count + 1);
  const Growth& growth = writeback->growth(journal);
  const bool in_part = growth.page_ends() > 0 && stream.Chance({1, 4});
  const uint64_t size = in_part ? growth.PageEnd(stream.Below(growth.page_ends())) : growth.to;
  writeback->Replay(journal, size, [this](const Unsynced& op) { op.ApplyTo(&platter_); });
  platter_size_ = size;
}

void SimDiskFile::ApplyInOrder(Writeback* writeback, RandomStream& stream, PageFates* fates) {
  const auto index = [&](uint64_t number) {
    return std::clamp(number, first_, next_operation()) - first_;
  };
  const uint64_t least = index(journaled_.at_least), most = index(journaled_.at_most);
  const uint64_t journal = stream.Chance({1, 2}) ? most : least + stream.Below(most - least + 1);
  const Growth growth{std::max(writeback->growth(least).to, writeback->growth(journal).from),
                      writeback->growth(journal).to};
  const bool in_part = growth.page_ends() > 0 && stream.Chance({1, 4});
  const uint64_t size = in_part ? growth.PageEnd(stream.Below(growth.page_ends())) : growth.to;
  for (auto& [page, fate] : writeback->pages()) fate.spans = DrawSpans(fate, stream, {});
  writeback->OrderData(journal, index(journaled_.allocated));
  for (const auto& [page, fate] : writeback->pages()) Count(fate, fates);
  writeback->Replay(journal, size, [this](const Unsynced& op) { op.ApplyTo(&platter_); });
  platter_size_ = size;
}

void SimDiskFile::FailCommit(uint64_t upto, RandomStream& stream, Ratio torn_inside_sector,
                             PageFates* fates) {
  if (upto <= first_) return;
  Writeback writeback(*this, upto - first_);
  ApplyByChance(&writeback, stream, torn_inside_sector, fates);
  DropOperations(writeback.count());
  // A truncation is in the journal: the next sync completes it.
  const uint64_t size = writeback.growth(writeback.count()).to;
  if (size < platter_size_) {
    operations_.insert(operations_.begin(), {OpKind::kTruncate, size, 0, bytes_base_});
    --first_;
  }
  diverged_ = true;
}

void SimDiskFile::Crash(RandomStream& stream, Ratio torn_inside_sector, PageFates* fates) {
  LosePower([&](Writeback* all) { ApplyByChance(all, stream, torn_inside_sector, fates); });
}

void SimDiskFile::CrashOnExt4(RandomStream& stream, PageFates* fates) {
  LosePower([&](Writeback* all) { ApplyInOrder(all, stream, fates); });
  journaled_ = {};
}

void SimDiskFile::LosePower(absl::FunctionRef<void(Writeback*)> apply) {
  const bool truncated =
      std::any_of(operations_.begin(), operations_.end(),
                  [](const Operation& op) { return op.kind == OpKind::kTruncate; });
  Writeback writeback(*this);
  if (lied_upto_ > first_) {
    CountLiedAway();  // all later writes are lost too
  } else if (writeback.count() > 0) {
    apply(&writeback);
  }
  DropOperations(writeback.count());
  if (truncated || diverged_) {
    cache_.CopyAll(platter_);
  } else {
    for (const auto& [page, fate] : writeback.pages()) cache_.CopyPage(page, platter_);
  }
  size_ = platter_size_;
  diverged_ = false;
}

// Silent damage: faults after which the platter differs from what the disk has confirmed.

// --- One file ---

void SimDiskFile::FlipBit(uint64_t offset, uint32_t bit) {
  CHECK_LT(offset, platter_size_);
  CHECK_LT(bit, 8u);
  char byte;
  platter_.Read(offset, 1, &byte);
  byte = static_cast<char>(byte ^ (1u << bit));
  OverwritePlatter(offset, {&byte, 1});
}

bool SimDiskFile::IsUnreadable(uint64_t offset, uint64_t length) const {
  return std::ranges::any_of(unreadable_,
                             [&](uint64_t at) { return at >= offset && at - offset < length; });
}

void SimDiskFile::OverwritePlatter(uint64_t offset, std::string_view bytes) {
  if (offset >= platter_size_) return;
  bytes = bytes.substr(0, platter_size_ - offset);
  ForEachPagePiece(offset, bytes.size(),
                   [&](uint64_t page, uint64_t, uint64_t length, uint64_t done) {
                     const std::string_view piece = bytes.substr(done, length);
                     platter_.Write(offset + done, piece);
                     if (!HasUnsynced(page)) cache_.Write(offset + done, piece);
                   });
}

void SimDiskFile::Restore(uint64_t offset, std::string_view bytes) {
  platter_.Write(offset, bytes);
  cache_.Write(offset, bytes);
  ForEachUnsynced([this](const Unsynced& op) { op.ApplyTo(&cache_); });  // unsynced ones are newer
}

std::shared_ptr<SimDiskFile> SimDiskFile::ClonePlatter() const {
  auto clone = std::make_shared<SimDiskFile>(name_);
  clone->size_ = clone->platter_size_ = platter_size_;
  clone->platter_.CopyAll(platter_);
  clone->cache_.CopyAll(platter_);
  clone->unreadable_ = unreadable_;
  return clone;
}

SimDiskFile::Extent SimDiskFile::LastWrite(uint64_t upto) const {
  for (uint64_t i = upto - first_; upto > first_ && i > 0; --i) {
    const Operation& op = operations_[i - 1];
    if (op.kind == OpKind::kWrite) return {op.offset, op.length};
  }
  return {};
}

void SimDiskFile::Lie(uint64_t upto, RangeFn durable) {
  for (uint64_t i = std::max(lied_upto_, first_); i < upto; ++i) {
    const Operation& op = operations_[i - first_];
    if (op.kind != OpKind::kWrite) continue;
    durable(op.offset, {BytesAt(op.bytes_at), op.length});
  }
  lied_upto_ = std::max(lied_upto_, upto);
}

void SimDiskFile::CountLiedAway() {
  for (uint64_t i = first_; i < lied_upto_; ++i) lied_away_ += operations_[i - first_].length;
}

// --- The disk ---

namespace {

// Extends a written range to sector boundaries, because devices write whole sectors.
SimDiskFile::Extent WholeSectors(const SimDiskFile::Extent& written) {
  const uint64_t begin = written.offset / kSectorBytes * kSectorBytes;
  const uint64_t end = written.offset + written.length;
  return {begin, (end + kSectorBytes - 1) / kSectorBytes * kSectorBytes - begin};
}

std::string PlatterBytes(const SimDiskFile& file, const SimDiskFile::Extent& extent) {
  std::string bytes;
  file.ReadPlatter(extent.offset, extent.length, &bytes);
  bytes.resize(extent.length);
  return bytes;
}

}  // namespace

void DiskModel::ClearFaults() {
  armed_ = {};
  stalled_until_ = {};
}

absl::Status DiskModel::ReportFailed(IoCall call, std::string_view name) {
  ++counters_.failed_calls;
  // A program may take EIO from an open for a damaged file, so that call fails with EMFILE.
  const bool opens = call == IoCall::kOpen;
  const std::string error = std::string(name) + ": " + std::string(ToString(call)) +
                            (opens ? ": Too many open files" : ": input/output error");
  ReportOperation(on_operation_, "fails with ", error);
  return opens ? absl::ResourceExhaustedError(error) : absl::DataLossError(error);
}

bool DiskModel::damaged() const {
  if (damaged_ || !stray_.empty()) return true;
  if (counters_.lying_syncs == 0) return false;
  const SimDirectory::Names& names = directory_.durable();
  return std::any_of(names.begin(), names.end(),
                     [](const auto& entry) { return entry.second->lied_to(); });
}

absl::Status DiskModel::FlipBit(std::string_view file, uint64_t offset, uint32_t bit) {
  ASSIGN_OR_RETURN(const SimDirectory::FilePtr found, FindDurable(file));
  if (offset >= found->platter_size()) {
    return absl::NotFoundError(std::string(file) + ": shorter than " + std::to_string(offset));
  }
  found->FlipBit(offset, bit);
  if (options_.bad_sectors.numerator > 0 &&
      Choose(purposes::kDiskRead).Chance(options_.bad_sectors))
    found->MakeUnreadable(offset);
  ++counters_.flipped_bits;
  damaged_ = true;
  return absl::OkStatus();
}

// Draws the place where a misdirected write of `length` bytes (whole sectors) lands. Returns
// nullopt if it fits nowhere.
std::optional<DiskPlace> DiskModel::DrawStrayPlace(uint64_t length) {
  std::vector<DiskPlace> places;
  if (stray_targets_) {
    places = stray_targets_();
  } else {
    for (const auto& [name, file] : directory_.durable()) {
      places.push_back({name, 0, file->platter_size()});
    }
  }
  std::erase_if(places, [length](DiskPlace& place) {
    const uint64_t end = place.offset + place.length;
    place.offset = (place.offset + kSectorBytes - 1) / kSectorBytes * kSectorBytes;
    place.length = end > place.offset ? end - place.offset : 0;
    return place.length < length;
  });
  if (places.empty()) return std::nullopt;
  RandomStream stream = Choose(purposes::kStrayWrite);
  DiskPlace place = places[stream.Below(places.size())];
  place.offset += stream.Below((place.length - length) / kSectorBytes + 1) * kSectorBytes;
  return place;
}

// Commits a sync, but loses or misdirects the last write that it covers. Returns false and commits
// nothing if there is no such write, or no place to misdirect it to.
bool DiskModel::CommitAstray(const SimDirectory::FilePtr& file, uint64_t upto) {
  const SimDiskFile::Extent written = file->LastWrite(upto);
  if (written.length == 0 || !file->name().starts_with(damage_prefix_)) return false;
  const SimDiskFile::Extent sectors = WholeSectors(written);
  const bool misdirect = armed_.misdirected_writes > 0;
  std::optional<DiskPlace> place;
  if (misdirect) {
    place = DrawStrayPlace(sectors.length);
    if (!place.has_value()) return false;
  }
  const std::string before = PlatterBytes(*file, sectors);
  Commit(file.get(), upto);
  const std::string after = PlatterBytes(*file, sectors);
  file->OverwritePlatter(sectors.offset, before);
  const bool tail = !misdirect && armed_.lost_tails > 0;
  stray_.push_back(
      {file, written.offset, after.substr(written.offset - sectors.offset, written.length), tail});
  if (misdirect) {
    --armed_.misdirected_writes;
    ++counters_.misdirected_writes;
    damaged_ = true;
    (*FindDurable(place->file))->OverwritePlatter(place->offset, after);
  } else {
    --(tail ? armed_.lost_tails : armed_.lost_writes);
    ++counters_.lost_writes;
  }
  return true;
}

// The part of a stray write that has been overwritten is no longer missing; the rest still is.
void DiskModel::WriteOverStray(const SimDiskFile* file, uint64_t offset, std::string_view bytes) {
  std::erase_if(stray_, [&](StrayWrite& stray) {
    const uint64_t begin = std::max(stray.offset, offset);
    const uint64_t end = std::min(stray.offset + stray.bytes.size(), offset + bytes.size());
    if (stray.file.get() != file || begin >= end) return false;
    stray.bytes.replace(begin - stray.offset, end - begin,
                        bytes.substr(begin - offset, end - begin));
    return PlatterBytes(*file, {stray.offset, stray.bytes.size()}) == stray.bytes;
  });
}

void DiskModel::SettleStrayWrites(AttestedFn attested) {
  for (const StrayWrite& stray : stray_) {
    if (stray.lost_for_good || attested(stray.offset, stray.bytes)) {
      damaged_ = true;
    } else {
      stray.file->Restore(stray.offset, stray.bytes);
      ++counters_.late_writes;
    }
  }
  stray_.clear();
}

void DiskModel::Wipe() {
  mount_ = mount_.Next();
  ++counters_.wipes;
  damaged_ = true;
  stray_.clear();
  directory_.Clear();
  wiped_since_snapshot_ = true;
}

void DiskModel::TakeSnapshot() {
  snapshot_.emplace();
  wiped_since_snapshot_ = false;
  for (const auto& [name, file] : directory_.durable()) {
    snapshot_->emplace(name, file->ClonePlatter());
  }
}

bool DiskModel::RollBack() {
  if (!snapshot_.has_value()) return false;
  mount_ = mount_.Next();
  ++counters_.rollbacks;
  damaged_ = true;
  stray_.clear();
  SimDirectory::Names names;
  for (const auto& [name, file] : *snapshot_) names.emplace(name, file->ClonePlatter());
  directory_.Reset(std::move(names));
  return true;
}

void DiskModel::SetAside() {
  std::swap(snapshot_, set_aside_);
  TakeSnapshot();
  std::swap(snapshot_, set_aside_);
}

void DiskModel::PutBack() {
  std::swap(snapshot_, set_aside_);
  CHECK(RollBack());
  std::swap(snapshot_, set_aside_);
}

void DiskModel::LoseFile(const std::string& name, bool old) {
  mount_ = mount_.Next();
  ++counters_.lost_files;
  damaged_ = true;
  SimDirectory::Names names;
  for (const auto& [other, file] : directory_.durable()) {
    if (other != name) names.emplace(other, file->ClonePlatter());
  }
  if (old && snapshot_.has_value() && !wiped_since_snapshot_) {
    const auto before = snapshot_->find(name);
    if (before != snapshot_->end()) names.emplace(name, before->second->ClonePlatter());
  }
  directory_.Reset(std::move(names));
}

uint64_t DiskModel::DurableDataEnd(std::string_view file) const {
  const absl::StatusOr<SimDirectory::FilePtr> found = FindDurable(file);
  return found.ok() ? (*found)->platter_data_end() : 0;
}

// --- Reading ---

// Injects read faults. Returns an error if the read fails; changes `*offset` if it is misdirected.
absl::Status DiskModel::BeforeRead(const SimDiskFile& file, uint64_t* offset, uint64_t length) {
  if (quiet_ > 0) return absl::OkStatus();
  ++reads_;
  if (on_read_) on_read_();
  if (Fails(IoCall::kRead) || file.IsUnreadable(*offset, length)) {
    ++counters_.failed_reads;
    return absl::DataLossError(file.name() + ": read: input/output error");
  }
  const bool by_chance = (options_.read_errors.numerator > 0 || options_.misreads.numerator > 0) &&
                         file.name().starts_with(damage_prefix_);
  if (armed_.failed_reads == 0 && armed_.misreads == 0 && !by_chance) return absl::OkStatus();
  RandomStream stream = Choose(purposes::kDiskRead);
  const bool fails = armed_.failed_reads > 0 || stream.Chance(options_.read_errors);
  if (fails) {
    if (armed_.failed_reads > 0) --armed_.failed_reads;
    ++counters_.failed_reads;
    return absl::DataLossError(file.name() + ": read: input/output error");
  }
  if (armed_.misreads > 0) {
    --armed_.misreads;
  } else if (reads_in_place_ > 0) {
    --reads_in_place_;
    return absl::OkStatus();
  } else if (!stream.Chance(options_.misreads)) {
    return absl::OkStatus();
  }
  reads_in_place_ = 2;
  ++counters_.misreads;
  const uint64_t distance = (1 + stream.Below(128)) * kSectorBytes;
  const bool back = *offset >= distance && stream.Below(2) == 0;
  *offset = back ? *offset - distance : *offset + distance;
  return absl::OkStatus();
}

}  // namespace paxsim
