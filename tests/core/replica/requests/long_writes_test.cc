#include "core/replica/requests/long_writes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "absl/strings/str_split.h"
#include "core/base/cost.h"
#include "core/base/threshold.h"
#include "core/replica/requests/evaluator.h"
#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

// Returns a script that computes for `cost`, and then calls `command` on `key`.
std::string SlowScript(Duration cost, const std::string& command, const std::string& key = "k") {
  return "EVAL for\ti=1," + std::to_string(cost.ns / kScriptStepCost.ns) +
         "\tdo\tend;return(redis.call('" + command + "',KEYS[1])) 1 " + key;
}

// Runs events until `is_done` holds, and returns the cost of the most expensive one.
Duration RunEventsUntil(ServingReplica& replica, absl::FunctionRef<bool()> is_done) {
  Duration most;
  while (!is_done()) {
    const CostMeter meter;
    if (!replica.DeliverSent()) replica.process.queue().RunOne();
    most = std::max(most, meter.spent());
  }
  return most;
}

Duration AwaitAnswer(ServingReplica& replica, const std::string& answer) {
  return RunEventsUntil(replica, [&] { return !answer.empty(); });
}

// Submits a slow INCR as if node 2 had forwarded it.
void ForwardSlowIncr(ServingReplica& replica, Duration cost, std::optional<Result>* result) {
  Request request;
  request.object = "k";
  request.commands.push_back(
      std::get<model::Command>(model::ParseCommand(absl::StrSplit(SlowScript(cost, "INCR"), ' '))));
  request.forwarder = n2;
  request.forward_id = 7;
  replica.requests.Submit(std::move(request), [result](Result its) { *result = std::move(its); });
}

TEST(LongWrites, OnlyRequestsForTheSameObjectWait) {
  ServingReplica replica;
  const std::string& before = replica.Ask("INCR k");
  const std::string& slow = replica.Ask(SlowScript(Milliseconds(60), "INCR"));
  const std::string& after = replica.Ask("INCR k");
  ASSERT_LT(AwaitAnswer(replica, before), Milliseconds(15));
  AwaitAnswer(replica, replica.Ask("GET other"));
  EXPECT_EQ(slow, "");
  EXPECT_LT(AwaitAnswer(replica, after), Milliseconds(15));
  EXPECT_EQ(slow, "(integer) 2");
  EXPECT_EQ(after, "(integer) 3");
}

TEST(LongWrites, AWriteStartsOverIfAnotherEntryIsChosen) {
  ServingReplica replica;
  replica.AskAndExchange("SET k 1");
  const std::string& slow = replica.Ask(SlowScript(Milliseconds(30), "INCR"));
  replica.Run(Microseconds(100));
  ASSERT_TRUE(replica.objects.Get("k")->IsEvaluating());
  replica.ChooseElsewhere("k", 2, "10");
  AwaitAnswer(replica, slow);
  EXPECT_EQ(slow, "(integer) 11");
}

TEST(LongWrites, AWriteThatChangesNothingWaitsForAQuorumButNeedsNoEntry) {
  ServingReplica replica;
  replica.AskAndExchange("SET k 1");
  const std::string& slow = replica.Ask(SlowScript(Milliseconds(30), "GET"));
  replica.Run(Milliseconds(10));
  ASSERT_EQ(slow, "");
  RunEventsUntil(replica, [&] { return replica.objects.Get("k")->IsEvaluating(); });
  replica.ChooseElsewhere("k", 2, "10");
  AwaitAnswer(replica, slow);
  EXPECT_EQ(slow, "\"1\"") << "a confirmed read does not start over";
  EXPECT_EQ(replica.core.stats.entries_proposed, 1u);
}

TEST(LongWrites, ScriptsThatFillANewObjectHaveLinearCost) {
  const auto cost_of = [](int scripts) {
    Op op;
    op.request.object = "t";
    for (int i = 0; i < scripts; ++i) {
      op.request.commands.push_back(std::get<model::Command>(model::ParseCommand(
          {"EVAL", "redis.call('INCR', KEYS[1])", "1", "{t}" + std::to_string(i)})));
    }
    model::ObjectState state;
    ElementOverlay elements;
    std::vector<model::Reply> replies;
    const CostMeter meter;
    Evaluator::RunCommands(op, state, elements, replies);
    EXPECT_EQ(CountKeys(state).count, replies.size());
    return meter.spent();
  };
  EXPECT_LT(cost_of(1000), cost_of(100) * 11);
}

TEST(LongWrites, ManyShorterRequestsDoNotAddUpInOneEvent) {
  for (const char* command : {"INCR", "GET"}) {
    for (const int keys : {1, 20}) {
      ServingReplica replica;
      std::vector<const std::string*> answers;
      for (int i = 0; i < 20; ++i) {
        answers.push_back(
            &replica.Ask(SlowScript(Milliseconds(3), command, std::to_string(i % keys))));
      }
      for (const std::string* answer : answers) {
        EXPECT_LT(AwaitAnswer(replica, *answer), Milliseconds(20)) << command << keys;
        EXPECT_THAT(*answer, testing::StartsWith("("));
      }
    }
  }
}

// Work takes no virtual time in these tests. So this fixture makes a slice as short as the pause
// after it, and a script then lasts about as long as it costs.
class TimedLongWrites : public testing::Test {
 protected:
  TimedLongWrites() { slice_cost_ns_ = 20'000; }
  ~TimedLongWrites() override { slice_cost_ns_ = UINT64_MAX; }

 private:
  uint64_t& slice_cost_ns_ = internal_threshold::lowered<paxsim::HashOfName("kSliceCost")>;
};

TEST_F(TimedLongWrites, ProgressExtendsTheDeadline) {
  ServingReplica replica({.request_timeout = Milliseconds(5)});
  replica.Ask(SlowScript(Milliseconds(20), "INCR"));
  const std::string& behind = replica.Ask("GET k");
  AwaitAnswer(replica, behind);
  EXPECT_EQ(behind, "\"1\"");
}

TEST_F(TimedLongWrites, TheExtensionIsBoundedAndTheTimeoutNamesItsReason) {
  std::optional<Result> result;
  ServingReplica replica({.request_timeout = Microseconds(100)});
  ForwardSlowIncr(replica, Milliseconds(20), &result);
  replica.Run(Microseconds(990));
  EXPECT_FALSE(result.has_value());
  replica.Run(Microseconds(30));
  EXPECT_EQ(result.value().outcome, Outcome::kRefused);
  EXPECT_THAT(result->reason, testing::HasSubstr("takes too long"));
  replica.Run(Milliseconds(10));
  EXPECT_EQ(replica.core.stats.entries_proposed, 0u);
}

TEST_F(TimedLongWrites, TheForwardingNodeAndTheOtherReplicasAreToldToWait) {
  std::optional<Result> result;
  ServingReplica replica;
  ForwardSlowIncr(replica, Milliseconds(20), &result);
  replica.Run(Milliseconds(6));
  const auto reports = replica.network.Take<ForwardReply>();
  ASSERT_EQ(reports.size(), 1u);
  EXPECT_EQ(reports[0].first, n2);
  EXPECT_TRUE(reports[0].second.at_work);
  EXPECT_EQ(reports[0].second.round / kAttemptsMax, 7u);
  EXPECT_EQ(replica.core.stats.claims, 1u);
}

TEST(LongWrites, AScriptCanNestCallsAsDeeplyAsLuaAllows) {
  ServingReplica replica;
  const std::string& answer = replica.Ask(
      "EVAL for\ti=1,2e6\tdo\tend;local\tfunction\tf()string.gsub('a','a',f)end;f() 1 k");
  AwaitAnswer(replica, answer);
  EXPECT_THAT(answer, testing::HasSubstr("stack overflow"));
}

}  // namespace
}  // namespace paxosstore
