// Each oracle that is a plain function or a ledger accepts a right outcome and rejects a wrong one.
#include <gtest/gtest.h>

#include "sim/store/clients/resp/ledgers.h"
#include "sim/store/clients/resp/replies.h"

namespace paxosstore::sim::resp {
namespace {

using model::Reply;

TEST(ClientReplies, ErrorsTellTheFate) {
  EXPECT_EQ(FateOf(Reply::Error("WRONGTYPE x")), Fate::kOk);
  EXPECT_EQ(FateOf(Reply::Bulk("UNKNOWN x")), Fate::kOk);
  EXPECT_EQ(FateOf(Reply::Error("UNKNOWN done in part")), Fate::kUnknown);
  EXPECT_EQ(FateOf(Reply::Error("UNKNOWN not done by this attempt; x")), Fate::kNotDone);
  EXPECT_EQ(FateOf(Reply::Error("MOVED 1 a:1")), Fate::kNotDone);
}

TEST(ClientReplies, ShapesHaveAlternatives) {
  EXPECT_TRUE(HasShape(Reply::Null(), "$|_"));
  EXPECT_TRUE(HasShape(Reply::Error("ERR syntax error"), "-ERR syntax"));
  EXPECT_FALSE(HasShape(Reply::Bulk("ab"), "$a"));
  EXPECT_FALSE(HasShape(Reply::Array({Reply::Null()}), "*2|_"));
}

TEST(KeyLedger, AWriteThatWasNotDoneIsNeverRead) {
  KeyLedger keys;
  keys.BeginWrite("k", "a");
  keys.EndWrite("k", Fate::kNotDone);
  EXPECT_FALSE(keys.MayHold("k", "a", keys.Mark()));
  EXPECT_TRUE(keys.WasRefused("k", "a"));
  EXPECT_TRUE(keys.MayHold("k", "", keys.Mark()));
}

TEST(KeyLedger, AnUnknownWriteMayFollowALaterOne) {
  KeyLedger keys;
  keys.BeginWrite("k", "a");
  keys.EndWrite("k", Fate::kUnknown);
  keys.BeginWrite("k", "b");
  const uint64_t during = keys.Mark();
  keys.EndWrite("k", Fate::kOk);
  EXPECT_TRUE(keys.MayHold("k", "a", keys.Mark()));
  EXPECT_TRUE(keys.MayHold("k", "", during));
  EXPECT_FALSE(keys.MayHold("k", "", keys.Mark()));
}

TEST(KeyLedger, AScanReturnsEachLastingKeyOnce) {
  KeyLedger keys;
  keys.BeginWrite("old", "a");
  keys.EndWrite("old", Fate::kOk);
  const uint64_t since = keys.Mark();
  keys.BeginWrite("new", "a");
  keys.EndWrite("new", Fate::kOk);
  EXPECT_FALSE(FindWrongListing({"old"}, keys.Expected(since), true));
  EXPECT_FALSE(FindWrongListing({"new", "old"}, keys.Expected(since), true));
  EXPECT_TRUE(FindWrongListing({"new"}, keys.Expected(since), true));
  EXPECT_TRUE(FindWrongListing({"old", "old"}, keys.Expected(since), true));
  EXPECT_TRUE(FindWrongListing({"old", "never"}, keys.Expected(since), true));
}

TEST(JobLedger, JobsAreNeitherLostNorRepeated) {
  JobLedger jobs;
  for (const char* job : {"a", "b", "refused"}) jobs.BeginPush(job);
  EXPECT_FALSE(jobs.EndPush("a", Fate::kOk));
  EXPECT_FALSE(jobs.EndPush("b", Fate::kOk));
  EXPECT_FALSE(jobs.EndPush("refused", Fate::kNotDone));
  EXPECT_FALSE(jobs.Deliver("a"));
  EXPECT_FALSE(JobLedger(jobs).Close({"b"}));
  EXPECT_TRUE(JobLedger(jobs).Close({}));
  EXPECT_TRUE(JobLedger(jobs).Close({"a", "b"}));
  EXPECT_TRUE(JobLedger(jobs).Close({"b", "refused"}));
  jobs.AddUnknownPop();
  EXPECT_FALSE(jobs.Close({}));
}

TEST(ReplyChecks, MessagesArriveOnceAndInOrder) {
  const std::vector<Fate> published = {Fate::kOk, Fate::kOk, Fate::kOk, Fate::kNotDone};
  EXPECT_FALSE(FindWrongDelivery(published, {0, 1, 2}, true));
  EXPECT_FALSE(FindWrongDelivery(published, {0}, false));
  EXPECT_TRUE(FindWrongDelivery(published, {0}, true));
  EXPECT_TRUE(FindWrongDelivery(published, {0, 2}, false));
  EXPECT_TRUE(FindWrongDelivery(published, {0, 0}, false));
  EXPECT_TRUE(FindWrongDelivery(published, {2, 3}, false));
}

TEST(ReplyChecks, ScriptsDoNotRepeat) {
  const auto reply = [](int64_t microseconds, int64_t random) {
    return Reply::Array({Reply::Integer(1), Reply::Integer(microseconds), Reply::Integer(random),
                         Reply::Integer(0)});
  };
  EXPECT_FALSE(FindRepetition({reply(1, 7), reply(2, 8)}));
  EXPECT_TRUE(FindRepetition({reply(1, 7), reply(1, 8)}));
  EXPECT_TRUE(FindRepetition({reply(1, 7), reply(2, 7)}));
}

TEST(ReplyChecks, ACutOffNodeDoesNotClaimAllSlots) {
  const auto node = [](const char* id) { return Reply::Array(model::Bulks({"host", "1", id})); };
  const Reply slots = Reply::Array(
      {Reply::Array({Reply::Integer(0), Reply::Integer(16383), node("1"), node("2")})});
  EXPECT_TRUE(FindFalseClaim(slots, "1"));
  EXPECT_FALSE(FindFalseClaim(slots, "2"));
}

TEST(ReplyChecks, OutputIsBounded) {
  const std::string list = "id=1 name=ab omem=900 cmd=get\nid=2 name=a omem=100 cmd=get\n";
  EXPECT_FALSE(FindExcessOutput(list, "a", 100));
  EXPECT_TRUE(FindExcessOutput(list, "a", 99));
  EXPECT_FALSE(FindExcessOutput(list, "closed", 0));
}

}  // namespace

}  // namespace paxosstore::sim::resp
