// The syncs of all disks.
#include <algorithm>

#include "sim/store/shards/disk_verbs.h"
#include "tests/sim/store/trace/recorded_world.h"

namespace paxosstore::sim {
namespace {

using SyncEnd = TracedSync::End;

std::vector<TracedSync> SyncsOf(const Trace& trace, NodeId node, SyncEnd end) {
  std::vector<TracedSync> found;
  std::copy_if(trace.syncs.begin(), trace.syncs.end(), std::back_inserter(found),
               [&](const TracedSync& sync) { return sync.node == node && sync.end == end; });
  return found;
}

uint64_t All(const Trace& trace, SyncEnd end) {
  uint64_t sum = 0;
  for (const NodeId node : {n1, n2, n3}) sum += SyncsOf(trace, node, end).size();
  return sum;
}

class Syncs : public testing::Test {
 protected:
  Syncs() {
    world_.set_on_milestone([this](NodeId, Milestone reached) {
      asked_ += reached == milestones::kAsksForSync ? 1 : 0;
    });
    world_.Serve();
    // The spare files of the logs are being listed.
    EXPECT_TRUE(world_.RunUntil([&] { return All(trace(), SyncEnd::kLost) == 0; }, Seconds(1)));
  }
  // The disks count alike.
  ~Syncs() override {
    const DiskCounters counters = world_.disk_counters();
    EXPECT_EQ(trace().syncs.size(), asked_);
    EXPECT_EQ(All(trace(), SyncEnd::kLied), counters.lying_syncs);
    EXPECT_EQ(All(trace(), SyncEnd::kFailed), counters.failed_syncs);
  }
  const Trace& trace() const { return world_.trace(); }
  // n1 has asked for one, and nothing has come of it yet.
  void AskForOne() {
    world_.Send(n1, "SET k a");
    ASSERT_TRUE(world_.RunUntil([&] { return !SyncsOf(trace(), n1, SyncEnd::kLost).empty(); },
                                Milliseconds(100)));
  }

  RecordedWorld world_;
  uint64_t asked_ = 0;
};

TEST_F(Syncs, OneThatCompletesHasBothMoments) {
  const size_t before = SyncsOf(trace(), n1, SyncEnd::kOk).size();
  AskForOne();
  const Moment asked = world_.Now();
  world_.RunFor(Milliseconds(2));
  const std::vector<TracedSync> done = SyncsOf(trace(), n1, SyncEnd::kOk);
  ASSERT_GT(done.size(), before);
  EXPECT_EQ(done[before].asked, asked);
  ASSERT_TRUE(done[before].ended.has_value());
  EXPECT_GE(done[before].ended->time - asked.time, Microseconds(100));
  EXPECT_GT(done[before].ended->event, asked.event);
}

TEST_F(Syncs, TheOtherNodesSyncTheirOwn) {
  const size_t before = SyncsOf(trace(), n3, SyncEnd::kOk).size();
  EXPECT_TRUE(world_.Do(n1, "SET k a"));
  world_.RunFor(Milliseconds(5));
  EXPECT_GT(SyncsOf(trace(), n3, SyncEnd::kOk).size(), before);
}

TEST_F(Syncs, OneThatFailsEndsSo) {
  world_.FailNextSync(n1);
  AskForOne();
  world_.RunFor(Milliseconds(1));
  const std::vector<TracedSync> failed = SyncsOf(trace(), n1, SyncEnd::kFailed);
  ASSERT_EQ(failed.size(), 1u);
  EXPECT_TRUE(failed[0].ended.has_value());
}

TEST_F(Syncs, OneThatLiesIsSeenThrough) {
  LieAboutNextSyncs(world_, n1, 1);
  AskForOne();
  world_.RunFor(Milliseconds(1));
  EXPECT_EQ(SyncsOf(trace(), n1, SyncEnd::kLied).size(), 1u);
}

TEST_F(Syncs, ACrashLosesOneThatIsUnderWay) {
  AskForOne();
  world_.Crash(n1);
  const Moment crashed = world_.Now();
  world_.RunFor(Milliseconds(10));
  const std::vector<TracedSync> lost = SyncsOf(trace(), n1, SyncEnd::kLost);
  ASSERT_EQ(lost.size(), 1u);
  ASSERT_TRUE(lost[0].ended.has_value());
  EXPECT_EQ(lost[0].ended->time, crashed.time);
}

TEST_F(Syncs, OneThatIsUnderWayAtTheEndHasNone) {
  world_.StallDisk(n1, Seconds(5));
  AskForOne();
  world_.RunFor(Milliseconds(50));
  const std::vector<TracedSync> open = SyncsOf(trace(), n1, SyncEnd::kLost);
  ASSERT_FALSE(open.empty());
  EXPECT_FALSE(open[0].ended.has_value());
}

// The numbers of syncs go on over incarnations of a disk, and each disk has its own.
TEST_F(Syncs, TheyAreToldApartOverRestarts) {
  AskForOne();
  world_.Restart(n1);
  world_.Await(n1);
  EXPECT_TRUE(world_.Do(n1, "SET k b"));
  world_.RunFor(Milliseconds(300));
  EXPECT_EQ(SyncsOf(trace(), n1, SyncEnd::kLost).size(), 1u);
  for (const TracedSync& sync : trace().syncs) EXPECT_TRUE(sync.ended.has_value());
}

}  // namespace
}  // namespace paxosstore::sim
