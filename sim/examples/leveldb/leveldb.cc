// Tests the unmodified LevelDB library against power cuts. LevelDB's own PosixEnv does the I/O, and
// paxsim::posix carries its calls to the simulated disk. README.md describes the finds.
#include <fcntl.h>
#include <leveldb/db.h>
#include <leveldb/env.h>
#include <paxsim/posix.h>
#include <paxsim/test.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdarg>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace {

using namespace paxsim;  // NOLINT(google-build-using-namespace)

// The names of the oracles.
constexpr char kOpens[] = "the database opens";
constexpr char kKeepsSynced[] = "sync writes survive";
constexpr char kKeepsEarlier[] = "writes before a sync write survive";
constexpr char kKeepsAcknowledged[] = "acknowledged writes survive a kill";
constexpr char kReadsBack[] = "the database holds only what was written";

// LevelDB's environment, with a fiber in place of the background thread.
class FiberEnv final : public leveldb::EnvWrapper {
 public:
  explicit FiberEnv(Node& node) : EnvWrapper(leveldb::Env::Default()), node_(node) {}

  void Schedule(void (*work)(void*), void* argument) override {
    node_.Spawn([this, work, argument] {
      const std::lock_guard one_at_a_time(background_);
      work(argument);
    });
  }

 private:
  Node& node_;
  Mutex background_;
};

// Sends LevelDB's log to the trace. Its own logger would write a thread's address to the disk.
class TraceLogger final : public leveldb::Logger {
 public:
  explicit TraceLogger(Node& node) : node_(node) {}

  void Logv(const char* format, std::va_list arguments) override {
    if (!node_.tracing()) return;
    char line[256];
    std::vsnprintf(line, sizeof(line), format, arguments);
    const std::string text = line;
    node_.Log("LevelDB: " + text.substr(0, text.find('\n')));
  }

 private:
  Node& node_;
};

// A value is its version, padded to a length of up to 16 KB that depends on the version.
std::string ValueOf(int version) {
  return std::to_string(version) + std::string(static_cast<size_t>(version) * 7919 % 16000, '.');
}

// The least version that each key must have after a restart. Only one client writes a key, with
// growing versions.
using Versions = std::map<std::string, int>;
struct Promises {
  Versions acknowledged;    // the version of the last acknowledged write
  Versions synced;          // the version of the last acknowledged write with `sync`
  Versions before_sync;     // the last version acknowledged before a write with `sync` began
  uint64_t power_cuts = 0;  // the number of power cuts before the last check
};

void Raise(Versions& versions, const Versions& by) {
  for (const auto& [key, version] : by) versions[key] = std::max(versions[key], version);
}

class Database {
 public:
  // Opens the database, and compares its contents with `promises`.
  Database(Sim& sim, Node& node, Promises& promises)
      : sim_(sim), promises_(promises), env_(node), logger_(node) {
    const std::string path = PathOf(node) + "/db";
    MakeDurableDirectory(PathOf(node), path);
    leveldb::Options options;
    options.env = &env_;
    options.info_log = &logger_;
    options.create_if_missing = true;
    options.write_buffer_size = 64 << 10;  // The minimum, so that short runs have compactions.
    if (const leveldb::Status opened = leveldb::DB::Open(options, path, &db_); !opened.ok()) {
      sim.Fail(kOpens, opened.ToString());
      node.Exit("the database does not open");
    }
    const Versions found = ReadAll();
    const uint64_t power_cuts = node.disk_model().counters().crashes;
    Expect(kKeepsSynced, promises.synced, found);
    Expect(kKeepsEarlier, promises.before_sync, found);
    if (power_cuts == promises.power_cuts) Expect(kKeepsAcknowledged, promises.acknowledged, found);
    // Lower each promised version to the one found, so that a loss is reported only once. A higher
    // version that happens to have survived is not promised to survive the next crash.
    for (Versions* promised : {&promises.synced, &promises.before_sync}) {
      for (auto& [key, version] : *promised) version = std::min(version, VersionIn(found, key));
    }
    promises.acknowledged = found;
    promises.power_cuts = power_cuts;
  }

  bool Put(const std::string& key, int version, bool sync) {
    const Versions earlier = sync ? promises_.acknowledged : Versions();
    leveldb::WriteOptions options;
    options.sync = sync;
    const leveldb::Status written = db_->Put(options, key, ValueOf(version));
    if (!written.ok()) return sim_.Fail("writes succeed", written.ToString()), false;
    promises_.acknowledged[key] = version;
    if (sync) promises_.synced[key] = version;
    Raise(promises_.before_sync, earlier);
    return true;
  }

 private:
  // LevelDB would create its directory, but not sync the parent.
  static void MakeDurableDirectory(const std::string& parent, const std::string& path) {
    mkdir(path.c_str(), 0755);
    const int fd = open(parent.c_str(), O_RDONLY | O_DIRECTORY);
    EXPECT_EQ(fsync(fd), 0);
    close(fd);
  }

  static int VersionIn(const Versions& versions, const std::string& key) {
    return versions.contains(key) ? versions.at(key) : 0;
  }

  Versions ReadAll() {
    Versions found;
    const std::unique_ptr<leveldb::Iterator> it(db_->NewIterator({}));
    for (it->SeekToFirst(); it->Valid(); it->Next()) {
      const std::string key = it->key().ToString(), value = it->value().ToString();
      found[key] = std::atoi(value.c_str());
      if (value != ValueOf(found[key])) sim_.Fail(kReadsBack, key + " has a damaged value");
    }
    if (!it->status().ok()) sim_.Fail(kReadsBack, it->status().ToString());
    return found;
  }

  void Expect(const char* oracle, const Versions& promised, const Versions& found) {
    for (const auto& [key, version] : promised) {
      if (VersionIn(found, key) >= version) continue;
      return sim_.Fail(oracle, "after a restart " + key + " has version " +
                                   std::to_string(VersionIn(found, key)) + ", but version " +
                                   std::to_string(version) + " was acknowledged");
    }
  }

  Sim& sim_;
  Promises& promises_;
  FiberEnv env_;
  TraceLogger logger_;
  leveldb::DB* db_ = nullptr;  // It is never closed: every life ends with a crash or with the run.
};

// Three clients write random keys, with `sync` in one write of `sync_one_in`, while the machine
// crashes.
void WriteAndCrash(Sim& sim, uint64_t sync_one_in, std::vector<FaultFamily> crashes) {
  Promises promises;
  Node& node =
      sim.node(sim.Nodes(1, [&](Node& self) { self.Make<Database>(sim, self, promises); }).front());
  const auto write = [&](Client& client) {
    const std::string key = client.name() + "-" + std::to_string(client.Below(10));
    const int version = client.Unique();
    const bool sync = client.Chance(1, sync_one_in);
    client.Record("put " + key + " " + std::to_string(version) + (sync ? " sync" : ""), [&] {
      return client.RunOn(node, [&] { return node.Find<Database>()->Put(key, version, sync); });
    });
  };
  sim.Clients(3, write, Milliseconds(20));
  sim.Faults(std::move(crashes), Seconds(3));
  sim.Run();
}

constexpr FaultRate kOften{Milliseconds(400), Milliseconds(1), Milliseconds(50)};

std::vector<FaultFamily> PowerCuts() {
  return {Crashes(kOften), CrashesAt(milestones::kCallsIo, kOften), SlowDisks({Seconds(1)})};
}

PAXSIM_TEST(
    LevelDb, LosesWritesBeforeASyncWrite,
    {.seeds = 300, .thorough = true, .disk = DiskProfile::kExt4, .expect_failure = kKeepsEarlier}) {
  WriteAndCrash(sim, 4, PowerCuts());
}

PAXSIM_TEST(LevelDb, DoesNotOpen,
            {.seeds = 300,
             .thorough = true,
             .continue_past = {kKeepsSynced, kKeepsEarlier},
             .expect_failure = "CURRENT points to a non-existent file"}) {
  WriteAndCrash(sim, 4, PowerCuts());
}

// The control: on ext4, LevelDB keeps its promises if every write is a sync write.
PAXSIM_TEST(LevelDb, KeepsSyncWritesOnExt4,
            {.seeds = 100, .thorough = true, .disk = DiskProfile::kExt4}) {
  WriteAndCrash(sim, 1, PowerCuts());
}

}  // namespace
