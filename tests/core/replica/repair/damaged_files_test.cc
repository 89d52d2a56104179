#include "core/replica/repair/damaged_files.h"

#include <gtest/gtest.h>

#include "core/replica/context/shard_options.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

// Its store has put a file aside.
struct DamagedReplica : LoneReplica {
  explicit DamagedReplica(const ShardOptions& options = {})
      : LoneReplica({.shard = options, .empty_disk = false, .nodes = 3}) {
    const auto disk = process.disk().Mount();
    const auto file = disk->Open("damaged-log-000001", OpenMode::kCreate);
    CHECK(file.ok() && (*file)->WriteAt(0, "what was here?").ok());
  }
  // Anti-entropy looks at all objects, and misses these.
  void LookAtAll(const std::map<std::string, uint64_t>& missing) {
    damaged.Poll();
    for (const auto& [name, entry] : missing) damaged.NoteMissing(name, EntryId(entry));
    damaged.Check(/*all_seen=*/true);
  }
  size_t files() { return store().quarantine().files.size(); }

  DamagedFiles damaged{&core, &members, &objects};
};

// Object k has elements, and its newest entry is number 3.
ValuePtr WithElements() {
  return storage::MakeElementsValue(3, Encode(ElementBatch{}), Value::Elements::kAll);
}

TEST(DamagedFiles, AreKeptUntilEverythingIsBack) {
  DamagedReplica replica;
  replica.Learn("k", 3, WithElements());
  replica.LookAtAll({{"k", 3}});
  EXPECT_EQ(replica.files(), 1u) << "the elements of k are missing";
  ASSERT_TRUE(replica.engine.Apply("k", EntryId(3), {}).ok());
  replica.damaged.Check(/*all_seen=*/false);
  EXPECT_EQ(replica.files(), 0u);
}

TEST(DamagedFiles, AreKeptUntilAllObjectsWereLookedAt) {
  DamagedReplica replica;
  replica.damaged.Poll();
  replica.damaged.Check(/*all_seen=*/false);
  EXPECT_EQ(replica.files(), 1u);
  replica.damaged.Check(/*all_seen=*/true);
  EXPECT_EQ(replica.files(), 0u);
}

TEST(DamagedFiles, AreKeptWhileObjectsMayBeForgottenCompletely) {
  DamagedReplica replica;
  GenerationTrackerPeer{replica.members.generations}.state().knows_all = false;
  replica.LookAtAll({});
  EXPECT_EQ(replica.files(), 1u);
  GenerationTrackerPeer{replica.members.generations}.state().knows_all = true;
  replica.damaged.Check(/*all_seen=*/false);
  EXPECT_EQ(replica.files(), 0u);
}

TEST(DamagedFiles, TooManyStopTheShard) {
  ShardOptions options;
  options.quarantine_bytes_max = 10;
  DamagedReplica replica(options);
  replica.damaged.Poll();
  replica.Sync();
  ASSERT_TRUE(replica.failure.has_value());
  EXPECT_TRUE(absl::IsFailedPrecondition(*replica.failure));
  EXPECT_EQ(replica.files(), 1u);
}

}  // namespace
}  // namespace paxosstore
