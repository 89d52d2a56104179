#include "core/replica/repair/recovery.h"

#include <gtest/gtest.h>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

// Has lost its disk, and the others know.
struct ForgetfulReplica : LoneReplica {
  ForgetfulReplica() : LoneReplica({.shard = {}, .empty_disk = true, .nodes = 3}) {}

  Object& k() { return *objects.Get("k"); }
  // `from` answers the last question about k.
  void Answer(NodeId from, ReadReply reply) {
    reply.object = "k";
    reply.round = core.last_round;
    Hear(from, reply);
    recovery.Receive(k(), from, reply);
  }
  Recovery recovery{&core, &members.generations, &objects};
};

TEST(Recovery, AnObjectIsVotedOnOnceAllOthersHaveAnswered) {
  ForgetfulReplica replica;
  ASSERT_TRUE(replica.k().log().recovering());
  replica.recovery.Start(replica.k());
  EXPECT_EQ(replica.network.Take<ReadQuery>().size(), 2u);
  replica.Answer(n2, {});
  EXPECT_TRUE(replica.k().log().recovering());
  ReadReply promised;
  promised.pending.promised = {7, n2};
  replica.Answer(n3, promised);
  EXPECT_FALSE(replica.k().log().recovering());
  EXPECT_EQ(replica.k().log().pending().actual().promised, (Ballot{7, n2}))
      << "the forgotten promise may have been the same";
  EXPECT_EQ(replica.told_recovered, std::vector<std::string>{"k"});
}

TEST(Recovery, RepliesCountAfterTheQueryWasRepeated) {
  ForgetfulReplica replica;
  replica.recovery.Start(replica.k());
  ReadReply reply;
  reply.object = "k";
  reply.round = replica.core.last_round;
  for (const NodeId from : {n2, n3}) {
    replica.network.TakeAll();
    replica.Run(replica.core.options.resend_after * 2);
    EXPECT_FALSE(replica.network.Take<ReadQuery>().empty());
    replica.Hear(from, reply);
    replica.recovery.Receive(replica.k(), from, reply);
  }
  EXPECT_FALSE(replica.k().log().recovering());
}

TEST(Recovery, WaitsForAValueThatAForgottenVoteMayHaveChosen) {
  ForgetfulReplica replica;
  replica.recovery.Start(replica.k());
  ReadReply accepted;
  accepted.pending.promised = accepted.pending.accepted = {7, n2};
  replica.Answer(n2, accepted);
  replica.Answer(n3, {});
  EXPECT_TRUE(replica.k().log().recovering());
  EXPECT_TRUE(replica.told_recovered.empty());
}

TEST(Recovery, AsksNobodyWhoMayStillBelieveForgottenVotes) {
  ForgetfulReplica replica;
  GenerationTrackerPeer{replica.members.generations}.rejoining() = true;
  replica.recovery.Start(replica.k());
  EXPECT_TRUE(replica.network.TakeAll().empty());
}

TEST(Recovery, TheOperatorMayDecideToUseWhatIsLeft) {
  ForgetfulReplica replica;
  ReadReply forgotten;
  forgotten.recovering = true;
  replica.recovery.Start(replica.k());
  replica.Answer(n2, {});
  replica.Answer(n3, forgotten);
  EXPECT_TRUE(replica.k().log().recovering()) << "n1 and n3 may have chosen something";
  EXPECT_TRUE(replica.recovery.ForceRecovery("k"));
  replica.Answer(n2, {});
  replica.Answer(n3, forgotten);
  EXPECT_FALSE(replica.k().log().recovering());
  EXPECT_FALSE(replica.recovery.ForceRecovery("k")) << "nothing is left to do";
}

TEST(Recovery, TheCommandForAllObjectsHoldsForSeconds) {
  ForgetfulReplica replica;
  EXPECT_FALSE(replica.recovery.IsForced());
  EXPECT_TRUE(replica.recovery.ForceRecoveryOfAll());
  EXPECT_TRUE(replica.recovery.IsForced());
  replica.Run(Seconds(5));
  EXPECT_FALSE(replica.recovery.IsForced());
}

}  // namespace
}  // namespace paxosstore
