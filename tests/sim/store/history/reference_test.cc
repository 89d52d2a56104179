// What the checker makes of the cases in which the reference model has a choice. The model's other
// replies are compared with Redis's in tests/differential.
#include <gtest/gtest.h>

#include "sim/store/model/history/file/history_file.h"
#include "sim/store/model/history/linearizability.h"
#include "tests/sim/store/history/history_builder.h"

namespace paxosstore::sim {
namespace {

using model::Reply;

// A history of one client. The store's clock shows the given milliseconds.
class OneAfterAnother {
 public:
  OneAfterAnother& At(int64_t min_ms, int64_t max_ms) {
    time_ = {min_ms, max_ms, min_ms - 1, std::max(max_ms - 1, ever_ms_), false};
    ever_ms_ = time_.expired_max;
    return *this;
  }
  OneAfterAnother& At(int64_t ms) { return At(ms, ms); }
  OneAfterAnother& WithoutTime() {
    time_ = {-1, -1, -1, ever_ms_, true};
    return *this;
  }
  OneAfterAnother& Ok(const std::string& line, Reply reply) {
    events_ += 2;
    builder_.Ok(line, std::move(reply), {events_ - 1, events_}, events_).time = time_;
    return *this;
  }
  OneAfterAnother& Ok(const std::string& line, int64_t number) {
    return Ok(line, Reply::Integer(number));
  }
  OneAfterAnother& Unknown(const std::string& line) {
    builder_.Unknown(line, ++events_).time = time_;
    return *this;
  }

  // Returns whether the history is right if this operation ends it. All layers must agree.
  bool Allows(const std::string& line, Reply reply) const {
    const RecordedHistory history{
        "test", 1, {{"k", OneAfterAnother(*this).Ok(line, std::move(reply)).builder_.Build()}}};
    const std::vector<Operation> operations =
        ReadHistory(WriteHistory(history), "file").value().objects.at(0).operations;
    const Verdict verdict = DecideHistory(operations, {}).verdict;
    EXPECT_NE(verdict, Verdict::kUndecided);
    EXPECT_EQ(verdict, SearchHistory(operations, 100'000).verdict);
    return verdict == Verdict::kLinearizable;
  }
  bool Allows(const std::string& line, int64_t number) const {
    return Allows(line, Reply::Integer(number));
  }

 private:
  HistoryBuilder builder_;
  reference::TimeBounds time_;
  int64_t ever_ms_ = 0;
  uint64_t events_ = 0;
};

TEST(ReferenceExpiry, AKeyOfAnyTypeLivesUntilItsDeadlineAndNoLonger) {
  for (const char* create : {"SETNX k v", "HSET k f v", "RPUSH k v", "SADD k m", "ZADD k 1 m"}) {
    for (const char* expire :
         {"EXPIRE k 2", "PEXPIRE k 2000", "EXPIREAT k 3", "PEXPIREAT k 3000"}) {
      SCOPED_TRACE(std::string(create) + ", " + expire);
      OneAfterAnother history;
      history.At(1000).Ok(create, 1).Ok(expire, 1);
      EXPECT_TRUE(history.At(3000).Allows("EXISTS k", 1));
      EXPECT_FALSE(history.Allows("EXISTS k", 0));
      EXPECT_TRUE(history.At(3001).Allows("EXISTS k", 0));
      EXPECT_FALSE(history.Allows("EXISTS k", 1));
    }
  }
}

TEST(ReferenceExpiry, AKeyThatWasSeenExpiredStaysGone) {
  OneAfterAnother history;
  history.At(1000).Ok("SET k v PX 100", Reply::Ok()).At(1050, 1150);
  EXPECT_TRUE(history.Allows("GET k", Reply::Bulk("v")));
  history.Ok("GET k", Reply::Null());
  EXPECT_FALSE(history.Allows("GET k", Reply::Bulk("v")));
  EXPECT_FALSE(history.At(900).Allows("GET k", Reply::Bulk("v"))) << "a clock has gone back";
  EXPECT_FALSE(history.WithoutTime().Allows("GET k", Reply::Bulk("v"))) << "a node has restarted";
}

TEST(ReferenceExpiry, ANodeWithoutTheTimeMayShowAKeyLongerAndRefuseATimeToLive) {
  const Reply refusal = Reply::Error(
      "CLOCKS not done: the clocks of the nodes differ too much to tell what time it is");
  OneAfterAnother history;
  history.At(1000).Ok("SET k v PX 100", Reply::Ok()).At(5000);
  EXPECT_FALSE(history.Allows("SET k w PX 100", refusal));
  EXPECT_TRUE(history.WithoutTime().Allows("SET k w PX 100", refusal));
  EXPECT_TRUE(history.Allows("GET k", Reply::Bulk("v")));
  EXPECT_FALSE(history.Allows("SET k w", refusal));
}

TEST(ReferenceExpiry, ALockIsNotGrantedTwice) {
  OneAfterAnother history;
  history.At(1000).Ok("SET k one NX PX 5000", Reply::Ok());
  EXPECT_FALSE(history.At(4000).Allows("SET k two NX PX 5000", Reply::Ok()));
  EXPECT_TRUE(history.At(8000).Allows("SET k two NX PX 5000", Reply::Ok()));
}

TEST(ReferenceExpiry, TheRemainingTimeFollowsFromBothTimes) {
  OneAfterAnother history;
  history.At(1000, 1010).Ok("PSETEX k 500 v", Reply::Ok()).At(1100, 1120);
  for (const int64_t left : {379, 380, 410, 411}) {
    EXPECT_EQ(history.Allows("PTTL k", left), left >= 380 && left <= 410) << left;
  }
  history.Ok("PEXPIRETIME k", 1505);
  EXPECT_FALSE(history.Allows("PEXPIRETIME k", 1506));
}

TEST(ReferenceChoices, AnUnansweredPopMayHaveTakenAnyOneMember) {
  OneAfterAnother history;
  history.Ok("SADD k a b c", 3).Unknown("SPOP k").Ok("SISMEMBER k b", 0);
  EXPECT_TRUE(history.Allows("SMEMBERS k", Reply::Set({Reply::Bulk("c"), Reply::Bulk("a")})));
  EXPECT_FALSE(history.Allows("SISMEMBER k a", 0));
  EXPECT_FALSE(history.Allows("SPOP k", Reply::Bulk("b")));
}

TEST(ReferenceChoices, AMalformedCommandGetsAnyErrorAndChangesNothing) {
  OneAfterAnother history;
  EXPECT_FALSE(history.Allows("ZADD k 1 a x b", 1));
  EXPECT_FALSE(history.Allows("ZADD k 1 a", Reply::Error("ERR any")));
  history.Ok("ZADD k 1 a x b", Reply::Error("ERR any"));
  EXPECT_TRUE(history.Allows("EXISTS k", 0));
  EXPECT_FALSE(history.Allows("EXISTS k", 1));
}

TEST(ReferenceChoices, RandomMembersRepeatOnlyForANegativeCount) {
  const Reply twice = Reply::Array({Reply::Bulk("b"), Reply::Bulk("b")});
  OneAfterAnother history;
  EXPECT_TRUE(history.Ok("SADD k a b", 2).Allows("SRANDMEMBER k -2", twice));
  EXPECT_FALSE(history.Allows("SRANDMEMBER k 2", twice));
}

TEST(ReferenceChoices, AnUnknownScriptIsNeverAPass) {
  HistoryBuilder history;
  history.Unknown("EVAL return(1) 1 k", 1);
  const HistoryVerdict verdict = DecideHistory(history.Build(), {});
  EXPECT_EQ(verdict.verdict, Verdict::kUndecided);
  EXPECT_NE(verdict.why.find("does not know"), std::string::npos) << verdict.why;
}

}  // namespace
}  // namespace paxosstore::sim
