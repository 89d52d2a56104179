// Large values on nodes whose processors are slow.
#include <algorithm>
#include <string>
#include <vector>

#include "core/replica/context/shard_options.h"
#include "sim/store/shards/wire_size.h"
#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

constexpr size_t kValueBytes = 256 << 10;

class SlowReaders : public Cluster {
 public:
  // `reading`: how long a node needs for one copy of a value.
  SlowReaders(Duration reading, uint64_t seed, Duration resend_after = ShardOptions().resend_after)
      : Cluster(Roomy(resend_after), seed) {
    EXPECT_EQ(Ask(n1, "SET k v"), "OK");
    RunFor(Seconds(1));
    for (const NodeId node : nodes())
      network().SetReadRate(node, kValueBytes * 1'000'000'000 / static_cast<uint64_t>(reading.ns));
    oracles().set_tap([this](const Report& report) {
      const auto* sent = std::get_if<SendReport>(&report);
      if (sent != nullptr) bytes_ += WireSize(sent->message);
    });
  }

  // Each of the nodes sets the key, all at once. False if one of them fails.
  bool Write(const std::vector<NodeId>& writers) {
    std::vector<Answer> answers;
    for (const NodeId node : writers)
      answers.push_back(Begin(node, "SET k " + std::string(kValueBytes, 'v')));
    return std::ranges::all_of(answers, [this](const Answer& answer) {
      return RunUntil([&] { return answer->has_value(); }, Seconds(61)) &&
             answer->value().outcome == Outcome::kOk;
    });
  }
  uint64_t copies() const { return bytes_ / kValueBytes; }

 private:
  static WorldOptions Roomy(Duration resend_after) {
    WorldOptions options = Options(3, /*repair=*/false);
    options.store.segment_bytes = 8 * kValueBytes;
    options.shard->object_bytes_max = 2 * kValueBytes;
    options.shard->request_timeout = Seconds(60);
    options.shard->resend_after = resend_after;
    return options;
  }

  uint64_t bytes_ = 0;
};

TEST(SlowNodes, GetALargeValueOnce) {
  for (const int64_t ms : {3, 100, 1000}) {
    SlowReaders cluster(Milliseconds(ms), /*seed=*/1);
    EXPECT_TRUE(cluster.Write({n1}));
    EXPECT_EQ(cluster.copies(), 2u) << ms << " ms a copy";
  }
}

TEST(SlowNodes, GetTimeToWriteWhatTheyHaveRead) {
  for (int64_t ms = 30; ms < 70; ms += 2) {
    SlowReaders cluster(Milliseconds(ms), /*seed=*/1, /*resend_after=*/Milliseconds(1));
    for (const NodeId node : {n2, n3}) cluster.StallDisk(node, Milliseconds(ms + 10));
    EXPECT_TRUE(cluster.Write({n1}));
    EXPECT_EQ(cluster.copies(), 2u) << ms << " ms a copy";
  }
}

TEST(SlowNodes, GetALargeValueOnceHoweverSlowTheirDisks) {
  for (const int64_t ms : {100, 700, 5000}) {
    SlowReaders cluster(Milliseconds(3), /*seed=*/1);
    for (const NodeId node : {n2, n3}) cluster.StallDisk(node, Milliseconds(ms));
    EXPECT_TRUE(cluster.Write({n1}));
    cluster.RunFor(Seconds(2));
    EXPECT_EQ(cluster.copies(), 2u) << ms << " ms a write";
  }
}

TEST(SlowNodes, ThatReadBeforeTheNoticeGetNoSecondCopy) {
  SlowReaders cluster(Milliseconds(3), /*seed=*/1);
  EXPECT_TRUE(cluster.Write({n1}));
  EXPECT_EQ(cluster.Ask(n3, "STRLEN k"), "(integer) " + std::to_string(kValueBytes));
  cluster.RunFor(Seconds(2));
  EXPECT_EQ(cluster.copies(), 2u);
}

// Without any conflict, there would be 6 copies.
TEST(SlowNodes, GiveTheWinnerTimeToWrite) {
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    SlowReaders cluster(Milliseconds(3), seed);
    EXPECT_TRUE(cluster.Write({n1, n2, n3}));
    EXPECT_LE(cluster.copies(), 20u) << "seed " << seed;
  }
}

TEST(SlowNodes, ThatCompeteAllGetThrough) {
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    for (const int64_t ms : {30, 300, 1000}) {
      SlowReaders cluster(Milliseconds(ms), seed);
      EXPECT_TRUE(cluster.Write({n1, n2, n3})) << "seed " << seed << ", " << ms << " ms a copy";
    }
  }
}

}  // namespace
}  // namespace paxosstore::sim

namespace paxosstore {

INSTANTIATE_TEST_SUITE_P(
    SlowNodes, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kLargeSentUnread", "SlowNodes.GetALargeValueOnce"},
        {"kLargeSentUnwritten", "SlowNodes.GetALargeValueOnceHoweverSlowTheirDisks"},
        {"kLargeSentToHolder", "SlowNodes.ThatReadBeforeTheNoticeGetNoSecondCopy"},
        {"kBackoffIgnoresSize", "SlowNodes.GiveTheWinnerTimeToWrite"},
    }),
    PlantedBugCases::NameOf);

}  // namespace paxosstore
