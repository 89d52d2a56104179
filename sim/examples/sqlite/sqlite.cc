// Runs the unmodified SQLite library on a simulated machine, through a VFS (SQLite's interface to
// the operating system). README.md describes the tests and what they find.
#include <paxsim/test.h>
#include <sqlite3.h>

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace {

using namespace paxsim;  // NOLINT(google-build-using-namespace)

// --- The VFS ---

// The duration of a VFS call, without the time of a sync. The tail stands for a preempted thread.
constexpr LatencyModel kCallTime = {Microseconds(1), Microseconds(20), {1, 50}, Milliseconds(2)};

// Returns the node that is calling the VFS.
Process& Caller() { return *Process::Current(); }

// Begins a VFS call. While the caller sleeps, other connections run and the node may crash.
void EnterCall() {
  Process& node = Caller();
  node.simulation().Reach(node.id(), milestones::kCallsIo);
  RandomStream random = node.Draw("VFS call time");
  node.Sleep(Sample(kCallTime, random));
}

bool SyncDirectory() {
  return Caller().Await<absl::Status>([](auto done) { Caller().disk().SyncDirectory(done); }).ok();
}

class VfsFile;

// The open handles and the shared memory of one file, which all database connections of a node use.
// They are in the node's memory, so a crash discards them.
struct SharedState {
  std::vector<const VfsFile*> handles;
  std::deque<std::vector<char>> regions;  // the shared memory, which holds the WAL index
};
using SharedStates = std::map<std::string, SharedState>;  // by the name of the file

// An open file. Its public methods are those of sqlite3_io_methods.
class VfsFile : public sqlite3_file {
 public:
  // If `sync_name` is true, the first Sync also makes the name of the file durable.
  VfsFile(std::unique_ptr<File> file, SharedState* shared, bool sync_name)
      : file_(std::move(file)), shared_(shared), sync_name_(sync_name) {
    shared_->handles.push_back(this);
  }
  int Close() {
    std::erase(shared_->handles, this);
    file_.reset();
    return SQLITE_OK;
  }
  int Read(void* out, int length, sqlite3_int64 offset) {
    std::string bytes;
    if (!file_->ReadAt(offset, length, &bytes).ok()) return SQLITE_IOERR_READ;
    const bool is_short = std::ssize(bytes) < length;
    bytes.resize(length);  // SQLite requires zeros after the end of the file.
    std::memcpy(out, bytes.data(), bytes.size());
    return is_short ? SQLITE_IOERR_SHORT_READ : SQLITE_OK;
  }
  int Write(const void* data, int length, sqlite3_int64 offset) {
    const std::string_view bytes(static_cast<const char*>(data), length);
    return file_->WriteAt(offset, bytes).ok() ? SQLITE_OK : SQLITE_IOERR_WRITE;
  }
  int Truncate(sqlite3_int64 size) {
    return file_->Truncate(size).ok() ? SQLITE_OK : SQLITE_IOERR_TRUNCATE;
  }
  int Sync(int /*flags*/) {
    if (!Caller().Await<absl::Status>([&](auto done) { file_->Sync(std::move(done)); }).ok())
      return SQLITE_IOERR_FSYNC;
    return !std::exchange(sync_name_, false) || SyncDirectory() ? SQLITE_OK
                                                                : SQLITE_IOERR_DIR_FSYNC;
  }
  int FileSize(sqlite3_int64* out) {
    const auto size = file_->Size();
    *out = static_cast<sqlite3_int64>(size.value_or(0));
    return size.ok() ? SQLITE_OK : SQLITE_IOERR_FSTAT;
  }

  int Lock(int level) {
    if (level <= lock_) return SQLITE_OK;
    // A writer that waits for the readers to finish keeps new readers out.
    if (level == SQLITE_LOCK_EXCLUSIVE && lock_ == SQLITE_LOCK_RESERVED)
      lock_ = SQLITE_LOCK_PENDING;
    const int conflict = level == SQLITE_LOCK_SHARED     ? SQLITE_LOCK_PENDING
                         : level == SQLITE_LOCK_RESERVED ? SQLITE_LOCK_RESERVED
                                                         : SQLITE_LOCK_SHARED;
    if (AnyOther([&](const VfsFile& other) { return other.lock_ >= conflict; })) return SQLITE_BUSY;
    lock_ = level;
    return SQLITE_OK;
  }
  int Unlock(int level) {
    lock_ = std::min(lock_, level);
    return SQLITE_OK;
  }
  int CheckReservedLock(int* out) {
    const auto writes = [](const VfsFile& file) { return file.lock_ >= SQLITE_LOCK_RESERVED; };
    *out = writes(*this) || AnyOther(writes);
    return SQLITE_OK;
  }

  int FileControl(int /*operation*/, void* /*argument*/) { return SQLITE_NOTFOUND; }
  // The sector size and the device flags are the defaults of SQLite's own VFS for Unix.
  int SectorSize() { return 4096; }
  int DeviceCharacteristics() { return SQLITE_IOCAP_POWERSAFE_OVERWRITE; }

  int ShmMap(int region, int size, int extend, void volatile** out) {
    auto& regions = shared_->regions;
    while (extend != 0 && std::ssize(regions) <= region) regions.emplace_back(size);
    *out = region < std::ssize(regions) ? regions[region].data() : nullptr;
    return SQLITE_OK;
  }
  int ShmLock(int first, int count, int flags) {
    const unsigned slots = ((1u << count) - 1) << first;
    const bool ends = (flags & SQLITE_SHM_UNLOCK) != 0;
    // Slots 0 and 1 lock writes and checkpoints. The words are mxFrame and nBackfill of the index.
    const auto word = [&](int i) { return reinterpret_cast<int*>(shared_->regions[0].data())[i]; };
    if (first < 2 && !shared_->regions.empty())
      PAXSIM_LOG("%s the %s lock: the WAL has %d frames, and %d count as checkpointed",
                 ends ? "frees" : "asks for", first ? "checkpoint" : "write", word(4), word(24));
    if (ends) {
      held_slots_ &= ~slots;
      exclusive_slots_ &= ~slots;
      return SQLITE_OK;
    }
    const bool exclusive = (flags & SQLITE_SHM_EXCLUSIVE) != 0;
    const auto conflicts = [&](const VfsFile& other) {
      return ((exclusive ? other.held_slots_ : other.exclusive_slots_) & slots) != 0;
    };
    if (AnyOther(conflicts)) return SQLITE_BUSY;
    held_slots_ |= slots;
    if (exclusive) exclusive_slots_ |= slots;
    return SQLITE_OK;
  }
  void ShmBarrier() {}  // All fibers run on one thread.
  int ShmUnmap(int remove) {
    held_slots_ = exclusive_slots_ = 0;
    if (remove != 0) shared_->regions.clear();
    return SQLITE_OK;
  }

  // The file is never mapped into memory, as with SQLite's default of mmap_size=0.
  int Fetch(sqlite3_int64 /*offset*/, int /*length*/, void** out) {
    *out = nullptr;
    return SQLITE_OK;
  }
  int Unfetch(sqlite3_int64 /*offset*/, void* /*page*/) { return SQLITE_OK; }

 private:
  bool AnyOther(auto predicate) const {
    return std::ranges::any_of(
        shared_->handles, [&](const VfsFile* other) { return other != this && predicate(*other); });
  }

  std::unique_ptr<File> file_;
  SharedState* const shared_;
  bool sync_name_;
  int lock_ = SQLITE_LOCK_NONE;
  unsigned held_slots_ = 0, exclusive_slots_ = 0;  // the locks of the shared memory, one bit each
};

// Adapts a method of VfsFile to sqlite3_io_methods.
template <auto kMethod, typename Result, typename... Arguments>
Result Io(sqlite3_file* file, Arguments... arguments) {
  EnterCall();
  return (static_cast<VfsFile*>(file)->*kMethod)(arguments...);
}

constexpr sqlite3_io_methods kIoMethods = {
    .iVersion = 3,
    .xClose = Io<&VfsFile::Close>,
    .xRead = Io<&VfsFile::Read>,
    .xWrite = Io<&VfsFile::Write>,
    .xTruncate = Io<&VfsFile::Truncate>,
    .xSync = Io<&VfsFile::Sync>,
    .xFileSize = Io<&VfsFile::FileSize>,
    .xLock = Io<&VfsFile::Lock>,
    .xUnlock = Io<&VfsFile::Unlock>,
    .xCheckReservedLock = Io<&VfsFile::CheckReservedLock>,
    .xFileControl = Io<&VfsFile::FileControl>,
    .xSectorSize = Io<&VfsFile::SectorSize>,
    .xDeviceCharacteristics = Io<&VfsFile::DeviceCharacteristics>,
    .xShmMap = Io<&VfsFile::ShmMap>,
    .xShmLock = Io<&VfsFile::ShmLock>,
    .xShmBarrier = Io<&VfsFile::ShmBarrier>,
    .xShmUnmap = Io<&VfsFile::ShmUnmap>,
    .xFetch = Io<&VfsFile::Fetch>,
    .xUnfetch = Io<&VfsFile::Unfetch>};

int Open(const char* name, sqlite3_file* out, int flags, int* out_flags) {
  out->pMethods = nullptr;
  if (name == nullptr) return SQLITE_CANTOPEN;  // Temporary files are kept in memory.
  const bool create = (flags & SQLITE_OPEN_CREATE) != 0;
  auto file = Caller().disk().Open(name, create ? OpenMode::kOpenOrCreate : OpenMode::kExisting);
  if (!file.ok()) return SQLITE_CANTOPEN;
  // Like the VFS for Unix, this one syncs the directory only for a journal or a WAL.
  const bool is_log = (flags & (SQLITE_OPEN_MAIN_JOURNAL | SQLITE_OPEN_WAL)) != 0;
  new (out) VfsFile(*std::move(file), &(*Caller().Find<SharedStates>())[name], create && is_log);
  out->pMethods = &kIoMethods;
  if (out_flags != nullptr) *out_flags = flags;
  return SQLITE_OK;
}

int Delete(const char* name, int sync_directory) {
  const absl::Status removed = Caller().disk().Remove(name);
  if (absl::IsNotFound(removed)) return SQLITE_IOERR_DELETE_NOENT;
  if (!removed.ok()) return SQLITE_IOERR_DELETE;
  return sync_directory == 0 || SyncDirectory() ? SQLITE_OK : SQLITE_IOERR_DIR_FSYNC;
}

int Access(const char* name, int /*flags*/, int* out) {
  const auto file = Caller().disk().Open(name, OpenMode::kExisting);
  // SQLite's own VFS for Unix also reports an empty file as one that does not exist.
  *out = file.ok() && (*file)->Size().value_or(0) > 0;
  return SQLITE_OK;
}

int FullPathname(const char* name, int size, char* out) {
  sqlite3_snprintf(size, out, "%s", name);
  return SQLITE_OK;
}

int Randomness(int size, char* out) {
  RandomStream random = Caller().Draw("VFS randomness");
  std::generate_n(out, size, [&] { return static_cast<char>(random.Next()); });
  return size;
}

int Sleep(int microseconds) {
  Caller().Sleep(Microseconds(microseconds));
  return microseconds;
}

int CurrentTime(sqlite3_int64* julian_ms) {
  constexpr int64_t kUnixEpoch = 210'866'760'000'000;
  *julian_ms = kUnixEpoch + Caller().clock().WallNow().ms;
  return SQLITE_OK;
}

// Adapts a function to sqlite3_vfs.
template <auto kFunction, typename... Arguments>
int Os(sqlite3_vfs*, Arguments... arguments) {
  EnterCall();
  return kFunction(arguments...);
}

// Registers the VFS once, and resets SQLite's global state. Call it each time that `node` starts.
void StartSqlite(Node& node) {
  static sqlite3_vfs vfs = {};
  if (vfs.zName == nullptr) {
    // A fiber that slept or crashed while it held a real mutex would block the others for ever.
    PAXSIM_ASSERT(sqlite3_config(SQLITE_CONFIG_SINGLETHREAD) == SQLITE_OK);
    vfs.iVersion = 2;
    vfs.szOsFile = sizeof(VfsFile);
    vfs.mxPathname = 64;
    vfs.zName = "paxsim";
    vfs.xOpen = Os<Open>;
    vfs.xDelete = Os<Delete>;
    vfs.xAccess = Os<Access>;
    vfs.xFullPathname = Os<FullPathname>;
    vfs.xRandomness = Os<Randomness>;
    vfs.xSleep = Os<Sleep>;
    vfs.xCurrentTimeInt64 = Os<CurrentTime>;
    PAXSIM_ASSERT(sqlite3_vfs_register(&vfs, /*makeDflt=*/1) == SQLITE_OK);
  }
  sqlite3_randomness(0, nullptr);  // This resets the global generator, which outlives a crash.
  node.Make<SharedStates>();
}

// --- The workload and the oracles ---

constexpr char kIntact[] = "the database is intact";
constexpr char kDurable[] = "acknowledged commits survive";

using Rows = std::vector<std::string>;

// A connection. It is never closed, because its process ends only by a crash.
class Connection {
 public:
  explicit Connection(const std::string& pragmas) {
    PAXSIM_ASSERT(sqlite3_open("test.db", &db_) == SQLITE_OK);
    sqlite3_busy_timeout(db_, 1000);
    Query("PRAGMA temp_store=MEMORY; " + pragmas);
  }

  // Returns the first column of the result, or nullopt after an error. The disk reports no errors,
  // so any error but a busy database fails the run.
  std::optional<Rows> Query(const std::string& sql) {
    Rows rows;
    const auto collect = [](void* out, int, char** values, char**) {
      static_cast<Rows*>(out)->push_back(values[0] == nullptr ? "NULL" : values[0]);
      return 0;
    };
    const int code = sqlite3_exec(db_, sql.c_str(), collect, &rows, nullptr);
    if (code == SQLITE_OK) return rows;
    if (code != SQLITE_BUSY) {
      Sim::Current()->Fail(code == SQLITE_CORRUPT || code == SQLITE_NOTADB ? kIntact : "SQL runs",
                           sqlite3_errmsg(db_) + (" in " + sql));
    }
    return std::nullopt;
  }

  // Checks the structure of the database, and that it has a row for each id in `acknowledged`.
  // REQUIRES: no other connection is at work.
  void Check(const std::set<int>& acknowledged) {
    const Rows problems = Query("PRAGMA integrity_check(1)").value_or(Rows{"no answer"});
    if (problems != Rows{"ok"}) return Sim::Current()->Fail(kIntact, problems.at(0));
    std::set<int> lost = acknowledged;
    for (const std::string& id : Query("SELECT id FROM t").value_or(Rows()))
      lost.erase(std::stoi(id));
    if (!lost.empty()) Sim::Current()->Fail(kDurable, "row " + Show(*lost.begin()) + " is lost");
  }

 private:
  sqlite3* db_ = nullptr;
};

// Runs `connections` clients, each with its own connection to one database, which insert rows and
// make checkpoints. A new connection checks the database after each start and at the end.
void RunWorkload(Sim& sim, uint32_t connections, const std::string& pragmas) {
  using Connections = std::vector<Connection>;
  std::set<int> acknowledged;
  Node& node = sim.node(sim.Nodes(1, [&](Node& self) {
    StartSqlite(self);
    Connection first(pragmas);
    first.Query("CREATE TABLE IF NOT EXISTS t(id INTEGER PRIMARY KEY, data BLOB)");
    first.Check(acknowledged);
    auto all = std::make_unique<Connections>();
    while (all->size() < connections) all->emplace_back(pragmas);
    return all;
  })[0]);
  const auto operation = [&](Client& client) {
    const bool inserts = client.Chance(1, 2);
    const std::string sql = inserts ? "INSERT INTO t VALUES(" + Show(client.Unique()) +
                                          ", randomblob(" + Show(client.Below(1000)) + "))"
                                    : "PRAGMA wal_checkpoint(PASSIVE)";
    const auto reply = client.Record(sql, [&] {
      return client.RunOn(node, [&]() -> std::optional<std::string> {
        if (!node.Find<Connections>()->at(client.index() - 1).Query(sql)) return client.Refused();
        return "ok";
      });
    });
    if (inserts && reply.has_value()) acknowledged.insert(client.Unique());
  };
  sim.Clients(connections, operation, Milliseconds(5));
  sim.Run();
  sim.Do(sim.AddClient(), [&](Client& client) {
    EXPECT_TRUE(client.RunOn(node, [&] { Connection(pragmas).Check(acknowledged); }));
  });
}

// Adds power cuts and kills, both at random times and inside random VFS calls.
void AddCrashes(Sim& sim) {
  constexpr FaultRate kRate = {Milliseconds(200), Milliseconds(1), Milliseconds(50)};
  sim.Faults({Crashes(kRate), CrashesAt(milestones::kCallsIo, kRate)}, Seconds(2));
}

PAXSIM_TEST(Sqlite, WalResetCorruptsTheDatabase,
            {.seeds = 2000, .thorough = true, .expect_failure = kIntact}) {
  sim.Faults({}, Seconds(0));  // The run has only the phase without faults.
  RunWorkload(sim, 3, "PRAGMA synchronous=NORMAL; PRAGMA journal_mode=WAL");
}

PAXSIM_TEST(Sqlite, JournalSurvivesPowerCuts, {.seeds = 50, .thorough = true}) {
  AddCrashes(sim);
  RunWorkload(sim, 2, "PRAGMA synchronous=EXTRA; PRAGMA journal_mode=DELETE");
}

// This control has one connection, because a second one would trigger the WAL-reset bug.
PAXSIM_TEST(Sqlite, WalSurvivesPowerCuts, {.seeds = 50, .thorough = true}) {
  AddCrashes(sim);
  RunWorkload(sim, 1, "PRAGMA synchronous=EXTRA; PRAGMA journal_mode=WAL");
}

PAXSIM_TEST(Sqlite, JournalWithoutSyncsIsCorrupted,
            {.seeds = 50, .thorough = true, .expect_failure = kIntact}) {
  AddCrashes(sim);
  RunWorkload(sim, 2, "PRAGMA synchronous=OFF; PRAGMA journal_mode=DELETE");
}

PAXSIM_TEST(Sqlite, WalWithoutSyncsLosesCommits,
            {.seeds = 50, .thorough = true, .expect_failure = kDurable}) {
  AddCrashes(sim);
  RunWorkload(sim, 1, "PRAGMA synchronous=OFF; PRAGMA journal_mode=WAL");
}

}  // namespace
