// The simulated disk of one shard: a platter (the durable data, which survives crashes), a page
// cache over it, and the view of both that one run of the node's process has. The contract is
// paxsim/runtime/disk.h; this disk behaves as badly as the contract allows.
//
// A write goes to the page cache and to a list of unsynced writes. When a sync completes,
// everything that was written before its call moves to the platter, and no more. A crash decides
// for each page, each file and each name how much of the rest reaches the platter:
// - of a page: nothing, everything, its content at some earlier moment, a different moment for each
//   sector (512 bytes), or one moment before some byte and another after it;
// - of a file's size: its value at some moment since the last sync;
// - of the names: any subset of the creations, renames and removals.
// DiskProfile::kExt4 allows only some of these outcomes; sim/lib/disk/README.md lists its
// guarantees.
//
// All of these are choices of the run (paxsim/decisions.h): the same seed gives the same
// crash.
//
// Pages that were never written cost nothing, so a preallocated segment of zeros is cheap.
#ifndef PAXSIM_SIM_DISK_H_
#define PAXSIM_SIM_DISK_H_

#include <paxsim/decisions.h>
#include <paxsim/detail/sim_disk_syncs.h>
#include <paxsim/event_queue.h>
#include <paxsim/io_errors.h>
#include <paxsim/runtime/counter.h>
#include <paxsim/runtime/disk.h>
#include <paxsim/sim_disk_file.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxsim {

// The random choices about a disk. Occasion::stream is the disk's actor id.
namespace purposes {
inline constexpr Purpose kSyncTime("sync time", 5);
inline constexpr Purpose kCrashNames("crash names", 6);
inline constexpr Purpose kCrashPages("crash pages", 7);
inline constexpr Purpose kFailedSync("failed sync", 8);
// Whether a read misses the page cache and how long it then takes, and whether it fails or returns
// the bytes of another place.
inline constexpr Purpose kDiskRead("disk read", 9);
// Where a misdirected write lands, or after how many bytes a disk is full.
inline constexpr Purpose kStrayWrite("stray write", 10);
inline constexpr Purpose kRot("rot", 11);
}  // namespace purposes

// The file system whose behaviour at a power cut a disk imitates.
enum class DiskProfile : uint8_t {
  kStrict,  // everything that POSIX allows may happen
  kExt4,    // only what ext4 does in its default mode (data=ordered) happens
};

struct DiskOptions {
  LatencyModel sync_latency{Microseconds(100), Microseconds(100), {}, {}};
  // The disk's write throughput: a sync also waits until all earlier data has been written at this
  // rate. 0 means no limit.
  uint64_t bytes_per_second = 0;
  // The fraction of torn pages (partly written at a crash) that are torn inside a sector. The
  // others are torn between sectors.
  Ratio torn_inside_sector{1, 3};
  // The fraction of reads that fail, and the fraction that return the bytes of another place in the
  // file. After a wrong read the next two are right, so reading again detects it.
  Ratio read_errors;
  Ratio misreads;
  // The fraction of flipped bits that the disk detects itself. Reads of such a bit fail until it is
  // overwritten.
  Ratio bad_sectors;
  // The free space that the disk reports while it is not full. Writing does not reduce it.
  uint64_t free_bytes = UINT64_MAX;
  // If not 0, the disk does not become full at once on SetFull(true), but after a random number of
  // further bytes below this limit. Until then it reports its usual free space, so it fills in the
  // middle of a write, without warning.
  uint64_t fills_within_bytes = 0;
  // The number of files, other than the log, that one bit rot fault damages. It applies only if the
  // store repairs itself from other replicas (StoreOptions::repair).
  uint32_t other_files_per_rot = 1;
  // The profile must not change during a run.
  DiskProfile profile = DiskProfile::kStrict;
  // The fraction of calls of File::TryReadAt that miss the page cache.
  Ratio cache_misses{1, 4};
  // File::ReadAsync takes a sample of `sync_latency`, plus this time.
  Duration read_delay = {};
};

// Counts the operations and faults of one simulated disk since the start of the run.
struct DiskCounters {
  uint64_t writes = 0;
  uint64_t bytes_written = 0;
  uint64_t syncs = 0;
  uint64_t failed_syncs = 0;
  uint64_t crashes = 0;
  uint64_t pages_kept = 0;  // unsynced pages that survived a crash
  uint64_t pages_lost = 0;
  uint64_t pages_torn = 0;  // unsynced pages that a crash left only partly written
  uint64_t names_kept = 0;  // unsynced creations, renames and removals that survived a crash
  uint64_t names_lost = 0;
  // The number of reads that failed because of an injected fault.
  uint64_t failed_reads = 0;
  uint64_t failed_calls = 0;  // injected errors of calls other than reads and syncs of files
  uint64_t misreads = 0;
  uint64_t refused_writes = 0;  // writes that failed because the disk was full
  uint64_t lost_writes = 0;
  uint64_t late_writes = 0;  // lost or misdirected writes that SettleStrayWrites restored
  uint64_t misdirected_writes = 0;
  uint64_t lying_syncs = 0;
  uint64_t bytes_lied_away = 0;  // bytes lost in crashes although a lying sync had confirmed them
  uint64_t flipped_bits = 0;
  uint64_t wipes = 0;
  uint64_t rollbacks = 0;
  uint64_t lost_files = 0;  // files that were removed or replaced by an old version
};

// The counters of ordinary disk activity, each with the label that a report prints after its value.
inline constexpr CounterField<DiskCounters> kDiskWork[] = {
    {"writes", &DiskCounters::writes},         {"bytes written", &DiskCounters::bytes_written},
    {"syncs", &DiskCounters::syncs},           {"crashes", &DiskCounters::crashes},
    {"pages kept", &DiskCounters::pages_kept}, {"pages lost", &DiskCounters::pages_lost},
    {"pages torn", &DiskCounters::pages_torn}, {"names kept", &DiskCounters::names_kept},
    {"names lost", &DiskCounters::names_lost},
};
inline constexpr CounterField<DiskCounters> kDiskFaults[] = {
    {"syncs failed", &DiskCounters::failed_syncs},
    {"reads failed", &DiskCounters::failed_reads},
    {"other calls failed", &DiskCounters::failed_calls},
    {"reads misdirected", &DiskCounters::misreads},
    {"without space", &DiskCounters::refused_writes},
    {"bits flipped", &DiskCounters::flipped_bits},
    {"writes lost", &DiskCounters::lost_writes},
    {"of them late", &DiskCounters::late_writes},
    {"writes misdirected", &DiskCounters::misdirected_writes},
    {"syncs lied", &DiskCounters::lying_syncs},
    {"bytes lost by lies", &DiskCounters::bytes_lied_away},
    {"rolled back", &DiskCounters::rollbacks},
    {"wiped", &DiskCounters::wipes},
    {"files lost or old", &DiskCounters::lost_files},
};
static_assert(AreWhole(kDiskWork, kDiskFaults));

struct DiskPlace {
  std::string file;
  uint64_t offset = 0;
  uint64_t length = 0;
};

class SimDisk;

// The simulated disk of one shard: its durable data (the platter) and its page cache. It belongs to
// the machine, so it outlives restarts of the process.
class DiskModel {
 public:
  // A callback that reports that `bytes` at `offset` of `file` have just become durable. It is
  // called once for each contiguous range when a sync completes, before the sync's own callback.
  // `file` is the file's current name. Zeros written in blocks of at least a page may be reported
  // in several calls. It is not called for unsynced data that happens to survive a crash; use
  // DurableContents for that.
  using DurableHook =
      absl::AnyInvocable<void(std::string_view file, uint64_t offset, std::string_view bytes)>;

  // Creates an empty disk whose random choices and sync completion events belong to `actor`.
  // `queue` and `decisions` must outlive the model.
  DiskModel(EventQueue* queue, ActorId actor, Decisions* decisions, DiskOptions options = {});
  DiskModel(const DiskModel&) = delete;
  DiskModel& operator=(const DiskModel&) = delete;

  // Returns the Disk interface through which the current process uses this disk. After the actor is
  // killed, or after Crash or Wipe, this view is invalid and every call returns an error. The model
  // must outlive the view, and the view must outlive its files.
  std::unique_ptr<SimDisk> Mount();
  // Like Mount, but the view accepts names with slashes. A folder is an empty file whose name ends
  // with a slash; the caller creates it before its contents and removes it after them.
  std::unique_ptr<SimDisk> MountWithFolders();

  // Simulates a power loss: each unsynced write and directory operation randomly survives or not,
  // and the page cache is reset to the durable data. Call this after EventQueue::Kill(actor).
  void Crash();
  // Simulates the death of the process without a power loss. Mounted views become invalid, the page
  // cache stays, and unsynced writes stay unsynced.
  void ProcessKilled();

  // These two functions change the files of MountWithFolders as an administrator does: at once,
  // durably and without faults. They also make the other names in the same folder durable.
  // Install creates or replaces a file, or creates a folder unless it exists.
  void Install(const std::string& name, std::string_view bytes);
  void Uninstall(const std::string& name);
  // Erases the files whose folder a crash has lost, as MountWithFolders does.
  void DropOrphans() { directory_.DropOrphans(); }

  // --- Faults ---

  void set_options(const DiskOptions& options) { options_ = options; }
  const DiskOptions& options() const { return options_; }
  // Stalls the disk: syncs and asynchronous reads that are requested from now on do not complete
  // before `until`.
  void StallUntil(Instant until);
  // Cancels faults that have not happened yet, ends a stall, and frees space. Existing damage
  // stays.
  void ClearFaults();
  // Makes the next `count` file syncs fail. Some of their pages become durable. The others never
  // will, although the cache still shows them and a later sync reports success.
  void FailNextSyncs(uint32_t count) { armed_.failed_syncs += count; }
  // Lets `errors`, which must outlive the model, decide which single calls fail.
  void set_io_errors(IoErrors* errors) { io_errors_ = errors; }
  // Makes the next `count` reads fail.
  void FailNextReads(uint32_t count) { armed_.failed_reads += count; }
  // Makes the next `count` reads return the bytes of another place in the file.
  void MisdirectNextReads(uint32_t count) { armed_.misreads += count; }
  // Makes each of the next `count` syncs silently lose the last write that it covers. That write
  // does not become durable, and reads no longer return it.
  void LoseNextWrites(uint32_t count) { armed_.lost_writes += count; }
  // Makes each of the next `count` syncs silently lose the last write that it covers. Unlike with
  // LoseNextWrites, the write is never restored, even if the store cannot detect the loss.
  void LoseNextTails(uint32_t count) { armed_.lost_tails += count; }
  // Makes each of the next `count` syncs write its last write to a wrong place, in whole sectors.
  // set_stray_targets limits the possible places.
  void MisdirectNextWrites(uint32_t count) { armed_.misdirected_writes += count; }
  // Sets the places where misdirected writes may land. By default they land anywhere in any file.
  void set_stray_targets(absl::AnyInvocable<std::vector<DiskPlace>()> targets) {
    stray_targets_ = std::move(targets);
  }
  // Limits lost and misdirected writes, and the random read faults of DiskOptions, to the files
  // whose names begin with `prefix`.
  void ConfineDamage(std::string prefix) { damage_prefix_ = std::move(prefix); }
  // Restores the lost and misdirected writes whose loss the store could not detect, for runs that
  // allow only detectable damage. `attested` returns true if later data proves that a write
  // existed; such a write stays lost. Call this when the process has ended, before Crash.
  using AttestedFn = absl::FunctionRef<bool(uint64_t offset, std::string_view bytes)>;
  void SettleStrayWrites(AttestedFn attested);
  // Makes the next `count` file syncs report success without making anything durable. The next
  // crash loses all unsynced data of that file, unless a real sync comes first.
  void LieAboutNextSyncs(uint32_t count) { armed_.lying_syncs += count; }
  // Makes the disk full, or frees its space again. While the disk is full, no file can be created
  // and no file can grow. The first write that needs more space is done as far as there is room.
  void SetFull(bool full);
  // Sets the free space that the disk reports while it is not full, overriding
  // DiskOptions::free_bytes.
  void set_free_bytes(uint64_t bytes) { free_bytes_ = bytes; }
  // Replaces the disk with an empty one. All views that Mount has returned become invalid.
  void Wipe();
  void TakeSnapshot();
  // Reverts the disk to its state at TakeSnapshot. Returns false if there is no snapshot.
  bool RollBack();
  // SetAside saves a copy of the durable files, and PutBack restores the disk from that copy. The
  // copy is separate from that of TakeSnapshot. REQUIRES for PutBack: SetAside was called.
  void SetAside();
  void PutBack();
  // Simulates the loss of the file `name`. If `old` is true, the file reverts to its content at
  // TakeSnapshot instead, provided that it existed then and the disk has not been wiped since.
  void LoseFile(const std::string& name, bool old);
  // Simulates bit rot: inverts bit `bit` (0-7) of the durable byte at `offset`, and of the cached
  // byte unless its page has unsynced writes. Returns NotFound if there is no durable file named
  // `file`, or if the file is shorter.
  [[nodiscard]] absl::Status FlipBit(std::string_view file, uint64_t offset, uint32_t bit);

  // The injected faults that have yet to happen. Each count is the number of upcoming operations
  // that will have that fault.
  struct Armed {
    uint32_t failed_syncs = 0;
    uint32_t failed_reads = 0;
    uint32_t misreads = 0;
    uint32_t lost_writes = 0;
    uint32_t lost_tails = 0;
    uint32_t misdirected_writes = 0;
    uint32_t lying_syncs = 0;
    bool full = false;
    bool filling = false;  // whether the disk will become full once `room` is used up
    uint64_t room = 0;     // the bytes that still fit while the disk is full or filling
  };
  const Armed& armed() const { return armed_; }
  Instant stalled_until() const { return stalled_until_; }
  // Returns the time at which the disk will have written its backlog, if
  // DiskOptions::bytes_per_second limits its rate.
  Instant busy_until() const { return busy_until_; }

  // Returns true if a fault may have changed or lost data that the disk had reported as durable.
  bool damaged() const;
  // Returns the number of injected input/output errors and misdirected reads so far.
  uint64_t errors_given() const {
    return counters_.failed_syncs + counters_.failed_reads + counters_.failed_calls +
           counters_.misreads;
  }

  // --- For oracles and tests ---

  // A scope guard that disables read faults and IoErrors, so that a check can read the disk
  // undisturbed.
  class QuietReads {
   public:
    explicit QuietReads(DiskModel* disk) : disk_(disk) { ++disk_->quiet_; }
    ~QuietReads() { --disk_->quiet_; }
    QuietReads(const QuietReads&) = delete;
    QuietReads& operator=(const QuietReads&) = delete;

   private:
    DiskModel* const disk_;
  };

  // Returns the names of the files whose directory entries are durable, in ascending order.
  std::vector<std::string> DurableNames() const;
  [[nodiscard]] absl::StatusOr<uint64_t> DurableSize(std::string_view file) const;
  // Returns up to `length` bytes of the durable content of `file`, from `offset` on. Returns fewer
  // only at the end of the file.
  [[nodiscard]] absl::StatusOr<std::string> DurableContents(std::string_view file, uint64_t offset,
                                                            uint64_t length) const;
  // Returns an offset after which the durable content of `file` is all zeros; 0 if there is no such
  // file.
  uint64_t DurableDataEnd(std::string_view file) const;
  // Returns a hash of the names and contents of all durable files.
  uint64_t DurableDigest() const;
  void set_on_durable(DurableHook hook) { on_durable_ = std::move(hook); }
  // Sets a hook that is called when a file sync is requested, before any of its data is durable.
  void set_on_sync_asked(absl::AnyInvocable<void()> hook) { on_sync_asked_ = std::move(hook); }
  // Sets a hook that is called when a sync of the directory is requested.
  void set_on_directory_sync_asked(absl::AnyInvocable<void()> hook) {
    on_directory_sync_asked_ = std::move(hook);
  }
  // Sets a hook that is called before each read, except while a QuietReads object exists.
  void set_on_read(absl::AnyInvocable<void()> hook) { on_read_ = std::move(hook); }
  // Sets a hook that receives each write, sync, creation, renaming and removal in words, such as
  // "renames a.tmp to a".
  void set_on_operation(absl::AnyInvocable<void(std::string)> hook) {
    on_operation_ = std::move(hook);
  }
  // Makes the disk pass the names and bytes that are written to DeterminismHash::MixContents.
  void set_hash(DeterminismHash* hash) { hash_ = hash; }
  // Sets the observer that is notified when a file sync begins and ends; null removes it. The
  // observer must stay alive while it is set.
  void set_sync_observer(SyncObserver* observer) { sync_observer_ = observer; }
  // A hook that is called just before and just after each sync completes, so that a check can
  // inspect what a power cut would leave.
  using BoundaryHook = absl::AnyInvocable<void()>;
  void set_on_boundary(BoundaryHook hook) { on_boundary_ = std::move(hook); }
  const SimDirectory& directory() const { return directory_; }
  const DiskCounters& counters() const { return counters_; }
  uint64_t reads() const { return reads_; }

 private:
  friend class SimDisk;
  using MountId = TypedId<struct MountTag, uint32_t>;
  static constexpr uint64_t kLastRoom = 700;
  // A write that a sync has confirmed, but that was lost or misdirected.
  struct StrayWrite {
    SimDirectory::FilePtr file;
    uint64_t offset;
    std::string bytes;
    bool lost_for_good;
  };

  // Draws the time at which a sync that is requested now will complete.
  Instant SyncTime();
  SyncNumber BeginSync();
  void EndSync(SyncNumber number, SyncEnd end);
  absl::Status CompleteFileSync(const SimDirectory::FilePtr& file,
                                const PendingSyncs::Asked& asked);
  void CommitFolderNow(std::string_view folder);
  void Commit(SimDiskFile* file, uint64_t upto);
  bool CommitAstray(const SimDirectory::FilePtr& file, uint64_t upto);
  std::optional<DiskPlace> DrawStrayPlace(uint64_t length);
  void WriteOverStray(const SimDiskFile* file, uint64_t offset, std::string_view bytes);
  absl::Status BeforeRead(const SimDiskFile& file, uint64_t* offset, uint64_t length);
  bool Fails(IoCall call) {
    return quiet_ == 0 && io_errors_ != nullptr && io_errors_->Fails(call);
  }
  absl::Status ReportFailed(IoCall call, std::string_view name);
  absl::Status CheckNotFull(std::string_view file);
  uint64_t TakeRoom(uint64_t bytes);
  RandomStream Choose(Purpose purpose);
  void Hash(std::string_view bytes, uint64_t offset = 0) {
    if (hash_ != nullptr) hash_->MixContents(actor_, bytes, offset);
  }
  void AtBoundary() {
    if (on_boundary_) on_boundary_();
  }
  void Count(const PageFates& fates);
  bool is_ext4() const { return options_.profile == DiskProfile::kExt4; }
  void Journal(Ext4Journal::Change change, const SimDirectory::FilePtr& file) {
    if (is_ext4()) journal_.Add(change, file);
  }
  absl::StatusOr<SimDirectory::FilePtr> FindDurable(std::string_view file) const;

  EventQueue* const queue_;
  const ActorId actor_;
  Decisions* const decisions_;
  Moments moments_;
  DiskOptions options_;
  DiskCounters counters_;
  DurableHook on_durable_;
  absl::AnyInvocable<void()> on_sync_asked_;
  absl::AnyInvocable<void()> on_directory_sync_asked_;
  absl::AnyInvocable<void()> on_read_;
  absl::AnyInvocable<void(std::string)> on_operation_;
  BoundaryHook on_boundary_;
  DeterminismHash* hash_ = nullptr;
  IoErrors* io_errors_ = nullptr;
  SyncObserver* sync_observer_ = nullptr;
  SyncNumber syncs_asked_;
  MountId mount_{1};  // the current mount id; a SimDisk with an older id is invalid
  uint64_t free_bytes_ = options_.free_bytes;
  Instant stalled_until_;
  Instant busy_until_;
  uint64_t bytes_at_last_sync_ = 0;  // DiskCounters::bytes_written at the last sync
  Armed armed_;
  std::vector<StrayWrite> stray_;
  absl::AnyInvocable<std::vector<DiskPlace>()> stray_targets_;
  std::string damage_prefix_;
  bool damaged_ = false;
  uint32_t quiet_ = 0;
  uint64_t reads_ = 0;
  // The number of upcoming reads that are exempt from DiskOptions::misreads.
  uint32_t reads_in_place_ = 0;
  std::optional<SimDirectory::Names> snapshot_;
  bool wiped_since_snapshot_ = false;
  std::optional<SimDirectory::Names> set_aside_;
  SimDirectory directory_;
  Ext4Journal journal_{&directory_};  // empty unless the profile is kExt4
};

// The Disk interface through which one run of a node's process uses a DiskModel. DiskModel::Mount
// creates it.
class SimDisk : public Disk {
 public:
  ~SimDisk() override;
  SimDisk(const SimDisk&) = delete;
  SimDisk& operator=(const SimDisk&) = delete;

  [[nodiscard]] absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name,
                                                           OpenMode mode) override;
  [[nodiscard]] absl::Status Rename(std::string_view from, std::string_view to) override;
  [[nodiscard]] absl::Status Remove(std::string_view name) override;
  [[nodiscard]] absl::StatusOr<std::vector<std::string>> List() const override;
  void SyncDirectory(Done done) override;
  // Makes the names in `folder` ("a/b/", or "" for the top) durable. With DiskProfile::kStrict,
  // those in other folders stay unsynced.
  void SyncFolder(std::string_view folder, Done done);
  // Like SyncFolder and File::Sync, but the sync takes no time. `file` must be from this disk.
  [[nodiscard]] absl::Status SyncFolderNow(std::string_view folder);
  [[nodiscard]] absl::Status SyncNow(File& file);
  uint64_t FreeBytes() const override { return model_->armed_.full ? 0 : model_->free_bytes_; }
  // Returns an error if the process that mounted this disk has ended, or if the disk has crashed or
  // been replaced since.
  absl::Status Check() const;
  // Counts `call` on the file `name`. Returns the error of Check, or one that IoErrors injects.
  absl::Status BeginCall(IoCall call, std::string_view name) const;

 private:
  friend class DiskModel;
  class OpenFile;

  explicit SimDisk(DiskModel* model);
  PendingSyncs::Asked AskForNames(std::optional<std::string> folder) const;
  void SyncNames(std::optional<std::string> folder, Done done);

  DiskModel* const model_;
  const DiskModel::MountId mount_;
  const Life life_;
  PendingSyncs directory_syncs_;
  bool has_folders_ = false;
};

}  // namespace paxsim

#endif  // PAXSIM_SIM_DISK_H_
