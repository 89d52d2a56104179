// What a dead machine costs the first request that meets it. Its connections stay open.
#include <algorithm>
#include <string>

#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kRoundTrip = Milliseconds(3);
constexpr Duration kSync = Microseconds(200);  // at most
// A wait is never shorter than a millisecond, and a prepare has syncs of its own.
constexpr Duration kTwoRoundTrips = kRoundTrip * 2 + Milliseconds(1) + kSync * 4;

// How much longer `line` takes at a node, just after another one has stopped. `writer`
// sets the key before each request.
Duration Delay(uint32_t nodes, NodeId asked, NodeId dead, const std::string& line, NodeId writer) {
  Cluster cluster(nodes);
  LinkOptions links;
  links.latency = {kRoundTrip / 2, {}, {}, {}};
  cluster.SetAllLinks(links);
  const auto prepare = [&] {
    EXPECT_EQ(cluster.Ask(writer, "SET k v"), "OK");
    cluster.RunFor(Milliseconds(30));
  };
  const auto measure = [&] {
    const Instant began = cluster.now();
    EXPECT_EQ(cluster.Do(asked, line).value().outcome, Outcome::kOk);
    const Duration took = cluster.now() - began;
    cluster.RunFor(Milliseconds(30));
    return took;
  };
  Duration usual;
  for (int i = 0; i < 20; ++i) prepare(), usual = measure();
  prepare();
  cluster.Pause(dead);
  return measure() - usual;
}

// Over all pairs of nodes. `of_dead`: the dead node has written the key last.
Duration LongestDelay(uint32_t nodes, const std::string& line, bool of_dead) {
  Duration longest;
  for (NodeId asked(1); asked.value() <= nodes; asked = asked.Next()) {
    for (NodeId dead(1); dead.value() <= nodes; dead = dead.Next()) {
      if (asked != dead)
        longest = std::max(longest, Delay(nodes, asked, dead, line, of_dead ? dead : asked));
    }
  }
  return longest;
}

TEST(Failover, CostsAReadOneRoundTrip) {
  for (const uint32_t nodes : {3, 5})
    EXPECT_LE(LongestDelay(nodes, "GET k", /*of_dead=*/true), kRoundTrip * 5 / 4);
}

TEST(Failover, CostsAWriteNothingIfItNeedsOnlyAMajority) {
  EXPECT_LE(LongestDelay(3, "SET k w", /*of_dead=*/false), kSync);
  EXPECT_LE(LongestDelay(5, "SET k w", /*of_dead=*/true), kSync * 3);
}

// Those of the ordinary path.
TEST(Failover, CostsAUnanimousWriteTwoRoundTrips) {
  EXPECT_LE(LongestDelay(3, "SET k w", /*of_dead=*/true), kTwoRoundTrips);
}

// Those that the first replica would have needed.
TEST(Failover, CostsAReadThatIsPassedOnTwoRoundTrips) {
  EXPECT_LE(LongestDelay(6, "GET k", /*of_dead=*/true), kTwoRoundTrips);
}

// One for a probe, and one for a prepare at the second replica.
TEST(Failover, CostsAWriteThatIsPassedOnTwoRoundTrips) {
  for (const bool of_dead : {false, true})
    EXPECT_LE(LongestDelay(6, "SET k w", of_dead), kTwoRoundTrips);
}

}  // namespace
}  // namespace paxosstore::sim

namespace paxosstore {

INSTANTIATE_TEST_SUITE_P(
    Failover, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kUnaskedAwaited", "Failover.CostsAReadOneRoundTrip"},
        {"kDeadTakenForBusy", "Failover.CostsAWriteThatIsPassedOnTwoRoundTrips"},
        {"kDeadAwaitedTwice", "Failover.CostsAWriteThatIsPassedOnTwoRoundTrips"},
        {"kReadAwaitsDeadTwice", "Failover.CostsAReadThatIsPassedOnTwoRoundTrips"},
        {"kThirdVoteGetsRoundTrip", "Failover.CostsAUnanimousWriteTwoRoundTrips"},
    }),
    PlantedBugCases::NameOf);

}  // namespace paxosstore
