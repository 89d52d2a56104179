#include <gtest/gtest.h>

#include <set>
#include <vector>

#include "tests/core/paxos/paxos_fixture.h"

namespace paxosstore {
namespace {

Ballot U(uint32_t replica, uint32_t configuration = 0) {
  return UnanimousBallot(NodeId(replica), ConfigurationId(configuration), Incarnation(1));
}

SentState Voted(Ballot ballot, uint64_t value) { return Says(ballot, ballot, V(value)); }

TEST(UnanimousBallots, LieBetweenNoneAndTheFastBallot) {
  const std::vector<Ballot> ascending = {B(), U(1), U(3), U(1, 65535), B(0, 1), B(0, 3), B(1, 1)};
  for (size_t i = 0; i < ascending.size(); ++i) {
    for (size_t j = 0; j < ascending.size(); ++j) {
      EXPECT_TRUE((ascending[i] <=> ascending[j]) == (i <=> j)) << i << " " << j;
    }
  }
}

TEST(UnanimousBallots, DifferAfterAllThatMakesAReplicaForget) {
  std::set<Ballot> ballots;
  for (const uint32_t configuration : {0u, 1u, kLastConfiguration.value()}) {
    for (const uint64_t losses : {0u, 1u, 65535u}) {
      for (const uint64_t opening : {1u, 2u, 0x7FFF'FFFFu}) {
        const ConfigurationId id(configuration);
        const Incarnation life = MakeIncarnation(FirstGeneration(id).value() + losses, opening);
        const Ballot ballot = UnanimousBallot(NodeId(2), id, life);
        EXPECT_TRUE(ballot.IsUnanimous() && ballots.insert(ballot).second) << ToString(ballot);
        EXPECT_EQ(ConfigurationOf(ballot), id);
      }
    }
  }
  EXPECT_EQ(ToString(UnanimousBallot(NodeId(2), ConfigurationId(4), MakeIncarnation(1, 5))),
            "u4/1/5.2");
}

TEST(UnanimousBallots, NeedAllThreeVotes) {
  const Group group = MakeGroup(3);
  Instance instance(&group);
  ASSERT_TRUE(instance.MayIssueUnanimousAccept());
  instance.IssueAccept(U(1), V(1));
  ASSERT_TRUE(instance.MergeState(1, Voted(U(1), 1)) && instance.MergeState(2, Voted(U(1), 1)));
  EXPECT_FALSE(instance.Chosen().has_value()) << "the own vote is not durable";
  Sync(instance);
  EXPECT_TRUE(instance.Chosen().has_value());
}

TEST(UnanimousBallots, AreOnlyForThreeThatKnowOfNoOtherBallot) {
  for (const size_t size : {1u, 2u, 4u, 5u}) {
    const Group group = MakeGroup(size);
    EXPECT_FALSE(Instance(&group).MayIssueUnanimousAccept()) << size;
  }
  const Group group = MakeGroup(3);
  EXPECT_FALSE(Instance(&group, State(B(1, 2))).MayIssueUnanimousAccept());
  Instance instance(&group);
  ASSERT_TRUE(instance.MergeView(1, Voted(B(0, 2), 1)));
  EXPECT_FALSE(instance.MayIssueUnanimousAccept());
}

TEST(UnanimousBallots, KeepTheirVoteUntilAPrepare) {
  const Group group = MakeGroup(3);
  Instance instance(&group, State(U(2), U(2), V(1)));
  ASSERT_TRUE(instance.MergeAcceptRequest(Voted(U(3), 2)));
  ASSERT_TRUE(instance.MergeAcceptRequest(Voted(B(0, 3), 3)));
  EXPECT_EQ(instance.actual(), State(B(0, 3), U(2), V(1)));
  EXPECT_EQ(instance.FreshBallot(), B(1, 1));
  ASSERT_TRUE(instance.MergeAcceptRequest(Voted(B(1, 3), 3)));
  EXPECT_EQ(instance.actual(), State(B(1, 3), B(1, 3), V(3)));
}

TEST(UnanimousBallots, GetNoVoteInAnotherConfiguration) {
  Group group = MakeGroup(3);
  group.configuration = ConfigurationId(2);
  Instance instance(&group);
  ASSERT_TRUE(instance.MergeState(1, Voted(U(2, 0), 1)));
  EXPECT_TRUE(instance.actual().accepted.IsNone());
  ASSERT_TRUE(instance.MergeState(2, Voted(U(3, 2), 2)));
  EXPECT_EQ(instance.actual().accepted, U(3, 2));
}

TEST(UnanimousBallots, OutrankTheOwnerOnlyWithTwoVotes) {
  const Group group = MakeGroup(4);
  Instance instance(&group, State(B(0, 1), B(0, 1), V(1)));
  ASSERT_TRUE(instance.MergeView(1, Voted(U(2), 2)));
  EXPECT_EQ(instance.Adopted()->id.number, 1u);
  ASSERT_TRUE(instance.MergeView(2, Voted(U(2), 2)));
  EXPECT_EQ(instance.Adopted()->id.number, 2u);
  ASSERT_TRUE(instance.MergeView(3, Voted(B(1, 4), 3)));
  EXPECT_EQ(instance.Adopted()->id.number, 3u);
}

}  // namespace
}  // namespace paxosstore
