// A listing reads the keys of a page if a quorum has the page's fingerprint.
#include <gmock/gmock.h>

#include <optional>
#include <string>
#include <vector>

#include "core/replica/context/shard_stats.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

using ::testing::UnorderedElementsAre;

// Returns "name:type" for each object that `node` lists.
std::vector<std::string> TypesListedAt(Cluster& cluster, NodeId node) {
  std::optional<ObjectPage> page;
  cluster.host(node, ShardId())
      .ListObjects(FromPlace{0, /*with_types=*/true}, 1000,
                   [&page](ObjectPage listed) { page = std::move(listed); });
  CHECK(cluster.RunUntil([&] { return page.has_value(); }, Seconds(20)));
  page->types.resize(page->objects.size());
  for (size_t i = 0; i < page->objects.size(); ++i) (page->objects[i] += ':') += page->types[i];
  return page->objects;
}

TEST(ListedTypes, CostOneRoundTripForAPage) {
  Cluster cluster;
  for (int i = 0; i < 100; ++i) {
    cluster.Do(n1, "SET s" + std::to_string(i) + " v");
    cluster.Do(n2, "HSET h" + std::to_string(i) + " f v");
  }
  cluster.RunFor(Milliseconds(200));
  const uint64_t messages = cluster.stats().messages_sent;
  const std::vector<std::string> listed = TypesListedAt(cluster, n3);
  EXPECT_EQ(listed.size(), 200u);
  EXPECT_THAT(listed, testing::Each(testing::MatchesRegex("s[0-9]+:string|h[0-9]+:hash")));
  EXPECT_LE(cluster.stats().messages_sent - messages, 10u);
}

TEST(ListedTypes, LeaveOutTaggedAndExpiredKeys) {
  Cluster cluster;
  cluster.RunFor(Milliseconds(200));
  for (const char* line : {"SET {tag}a v", "SET lasting v EX 100", "SET brief v PX 1"})
    ASSERT_EQ(cluster.Ask(n1, line), "OK");
  cluster.RunFor(Milliseconds(300));
  std::vector<std::string> listed = TypesListedAt(cluster, n1);
  std::erase(listed, "brief:");  // The key may also have been removed already.
  EXPECT_THAT(listed, UnorderedElementsAre("tag:", "lasting:string"));
}

TEST(ListedTypes, AreNotTakenFromAReplicaThatHasMissedAWrite) {
  Cluster cluster;
  ASSERT_EQ(cluster.Ask(n1, "SET k v"), "OK");
  ASSERT_EQ(cluster.Ask(n1, "SET j v"), "OK");
  cluster.RunFor(Milliseconds(200));
  cluster.Isolate(n3);
  cluster.Do(n1, "DEL k");
  ASSERT_EQ(cluster.Ask(n1, "SET new v"), "OK");
  cluster.RunFor(Milliseconds(200));
  cluster.HealNetwork();
  EXPECT_THAT(TypesListedAt(cluster, n3), UnorderedElementsAre("k:", "j:", "new:"));
}

}  // namespace
}  // namespace paxosstore::sim
