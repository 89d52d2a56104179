// Two regions, each the home of half of the slots.
#include "core/replica/protocol/object_protocol.h"
#include "sim/store/shards/operator.h"
#include "tests/core/replica/planted_bug_cases.h"
#include "tests/sim/store/oracles/played_cluster.h"
#include "tests/sim/store/world/cluster.h"

namespace paxosstore::sim {
namespace {

// "b" lives on nodes 1 to 3, "a" on nodes 4 to 6.
class TwoRegions : public Cluster {
 public:
  // With one part, all slots live on nodes 4 to 6, and the others do not hold the shard.
  explicit TwoRegions(Duration far, uint32_t parts = 2, uint64_t seed = 1)
      : Cluster(With(far, parts), seed) {
    operator_.Move(parts - 1, n4);
    RunUntil([this] { return !operator_.FindUnfinished().has_value(); }, Seconds(60));
    moved_at = now();
    RunFor(Milliseconds(100));
    EXPECT_EQ(operator_.FindUnfinished(), std::nullopt);
    oracles().set_tap([this](const Report& report) {
      const auto* sent = std::get_if<SendReport>(&report);
      if (sent != nullptr && InDifferentRegions(options(), sent->from, sent->to) &&
          !std::holds_alternative<MembersNotice>(sent->message.body))
        ++crossed;
    });
  }
  // Of the slowest of 100 writes and as many reads.
  Duration Count(NodeId node, const std::string& key) {
    Duration slowest;
    for (int i = 0; i < 200; ++i) {
      const Instant begun = now();
      EXPECT_EQ(Do(node, (i % 2 == 0 ? "INCR " : "GET ") + key)->outcome, Outcome::kOk);
      slowest = std::max(slowest, now() - begun);
    }
    return slowest;
  }

  Instant moved_at;      // the time at which the move of the slots ended
  uint64_t crossed = 0;  // messages, but for those that tell of members

 private:
  static WorldOptions With(Duration far, uint32_t parts) {
    WorldOptions options = Options(6, /*repair=*/true);
    options.initial_members = 3;
    options.parts = parts;
    options.between_regions = far;
    return options;
  }

  Operator operator_{this};
};

TEST(Regions, LocalRequestsNeedNothingOfTheOtherOne) {
  TwoRegions cluster(Milliseconds(40));
  EXPECT_LT(cluster.Count(n1, "b"), Milliseconds(40));
  EXPECT_LT(cluster.Count(n4, "a"), Milliseconds(40));
  cluster.Partition({{n1, n2, n3}, {n4, n5, n6}});
  cluster.RunFor(Seconds(10));
  EXPECT_LT(cluster.Count(n2, "b"), Milliseconds(40));
  EXPECT_LT(cluster.Count(n5, "a"), Milliseconds(40));
  EXPECT_EQ(cluster.crossed, 0u);
  EXPECT_EQ(cluster.Ask(n1, "GET a"), "refused");
}

TEST(Regions, ARemoteRequestCrossesOnceAndComesBack) {
  for (const int64_t ms : {5, 40, 150}) {
    for (const uint32_t parts : {1, 2}) {
      const Duration far = Milliseconds(ms);
      SCOPED_TRACE(ToString(far));
      TwoRegions cluster(far, parts);
      ASSERT_FALSE(HasFailure());
      cluster.Count(n1, "a");  // it learns how far they are
      cluster.crossed = 0;
      EXPECT_LT(cluster.Count(n1, "a"), far * 2 + Milliseconds(10));
      // After 200 ms a second replica is asked, however long answers usually take.
      EXPECT_LE(cluster.crossed, (far < Milliseconds(100) ? 2 : 4) * 200u + 20);
      EXPECT_EQ(cluster.Ask(n4, "GET a"), "\"200\"");
    }
  }
}

// While slots move, their replicas are in both regions for a while.
Duration SlowestOfFourWriters(bool have_read) {
  WorldOptions options = Cluster::Options(5, /*repair=*/true);
  options.between_regions = Milliseconds(15);
  Cluster cluster(options, 1);
  cluster.Partition({{n2, n3, n4, n5}, {n1}});
  const std::vector<NodeId> writers = {n2, n3, n4, n5};
  for (int i = 0; have_read && i < 4; ++i) {
    for (const NodeId node : writers) cluster.Ask(node, "GET a");  // they learn how far they are
  }
  Duration slowest;
  for (int round = 0; round < 100; ++round) {
    const Instant begun = cluster.now();
    std::vector<Cluster::Answer> answers;
    for (const NodeId node : writers) answers.push_back(cluster.Begin(node, "INCR a"));
    for (const Cluster::Answer& answer : answers)
      cluster.RunUntil([&answer] { return answer->has_value(); }, Seconds(10));
    // Without reads they learn it from their first conflicts.
    if (have_read || round >= 4) slowest = std::max(slowest, cluster.now() - begun);
  }
  return slowest;
}

TEST(Regions, ProposersThatNeedTheOtherOneLetEachOtherFinish) {
  // Two round trips for each, one after the other, are 240 ms.
  EXPECT_LT(SlowestOfFourWriters(/*have_read=*/true), Milliseconds(330));
  EXPECT_LT(SlowestOfFourWriters(/*have_read=*/false), Milliseconds(330));
}

// A move needs about ten round trips between the regions, if competing proposers let each other
// finish.
TEST(Regions, SlotsMoveToAnotherContinentWithoutLongDuels) {
  for (const int64_t ms : {150, 200, 250, 300}) {
    const TwoRegions cluster(Milliseconds(ms), /*parts=*/1, /*seed=*/2);
    EXPECT_LT(cluster.moved_at - Instant(), Milliseconds(ms) * 2 * 13) << ms << " ms";
  }
}

// A replica that has not timed a round trip yet infers the distance from its resends.
TEST(Regions, AProposerThatHadToResendBacksOffAsLong) {
  Group group;
  group.nodes = {n1, n2, n3};
  group.size = 3;
  ObjectProtocol::Pace pace;
  pace.answer = Milliseconds(60);
  pace.backoff = Milliseconds(1);
  ObjectProtocol protocol(&group, &pace, LogState(), NodeId());
  ProtocolStep step;
  protocol.Propose(std::make_shared<Value>(), step, /*unanimous=*/false);
  for (const uint32_t round : {100u, 200u}) {
    protocol.OnAlarm(step);
    PaxosMessage rival;
    rival.entry = EntryId(1);
    rival.state.promised = {round, n2};
    protocol.Receive(n2, rival, step);
  }
  const auto& [kind, time] = std::get<ProtocolStep::SetAlarm>(step.actions.back()).wait;
  EXPECT_TRUE(kind == Wait::Kind::kBackoff);
  EXPECT_GE(time, pace.answer * 2);
}

void StartInOneOfTwoRegions(WorldOptions& options) {
  options.nodes = 6;
  options.initial_members = 3;
  options.between_regions = Milliseconds(30);
}

TEST(Regions, TheOracleNoticesAQuestionToTheOtherOne) {
  PlayedCluster cluster({"requests stay in their region"}, StartInOneOfTwoRegions);
  const Judge& judge = cluster.judge();
  cluster[n1].OnSend(n2, Message(ReadQuery{}));
  cluster[n1].OnSend(n4, Message(ForwardReply{}));
  cluster[n4].OnSend(n1, Message(ForwardQuery{}));
  EXPECT_FALSE(judge.failed());
  cluster[n1].OnSend(n4, Message(ReadQuery{}));
  EXPECT_TRUE(judge.failed());
}

TEST(Regions, TheOracleNoticesThatALocalRequestIsPassedOnToTheOtherOne) {
  PlayedCluster cluster({"requests stay in their region"}, StartInOneOfTwoRegions);
  const Judge& judge = cluster.judge();
  Configuration members = Configuration::OfFounders({n1, n2, n3, n4, n5, n6});
  members.groups = {{{0, 8191}, {n1, n2, n3}}, {{8192, kSlots - 1}, {n4, n5, n6}}};
  cluster.oracles().Notify<&Oracle::OnMembers>(n1, ShardId(), members);
  ForwardQuery passed;
  for (const char* object : {"a", "b"}) {
    EXPECT_FALSE(judge.failed());
    passed.request.object = object;
    cluster[n1].OnSend(n4, Message(passed));
  }
  EXPECT_TRUE(judge.failed());
}

INSTANTIATE_TEST_SUITE_P(Regions, PlantedBugCases,
                         testing::Values(PlantedBugCase{
                             "kBackoffIgnoresDistance",
                             "Regions.AProposerThatHadToResendBacksOffAsLong"}),
                         PlantedBugCases::NameOf);
INSTANTIATE_TEST_SUITE_P(NearRegions, PlantedBugCases,
                         testing::Values(PlantedBugCase{
                             "kBackoffIgnoresDistance",
                             "Regions.ProposersThatNeedTheOtherOneLetEachOtherFinish"}),
                         PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore::sim
