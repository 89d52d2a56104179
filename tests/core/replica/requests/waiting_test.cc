#include "core/replica/requests/waiting.h"

#include <gtest/gtest.h>

#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_split.h"
#include "core/replica/context/shard_options.h"
#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

struct PatientReplica : ServingReplica {
  using ServingReplica::ServingReplica;
  // Submits a command that may wait; its answer comes into the returned string.
  const std::string& Wait(const std::string& command, uint64_t waiter, RequestId id = {}) {
    const std::string& answer = Begin(command, waiter, id);
    Settle();
    return answer;
  }
  // The same, but the others hear nothing yet.
  const std::string& Begin(const std::string& command, uint64_t waiter, RequestId id = {}) {
    std::string& answer = waited.emplace_back();
    Request request;
    std::vector<std::string> words = absl::StrSplit(command, ' ');
    request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(words))));
    request.object = ObjectOfKey(request.commands[0].Key(0));
    request.waiter = waiter;
    request.id = id;
    requests.Submit(std::move(request), [&answer](const Result& result) {
      answer = result.outcome == Outcome::kOk ? ToString(result.replies.at(0))
                                              : std::string(ToString(result.outcome));
    });
    return answer;
  }
  void Settle() {
    for (int i = 0; i < 5; ++i) {
      Exchange();
      Run(Microseconds(1));
    }
  }
  void Push(const std::string& command) {
    AskAndExchange(command);
    Settle();
  }
  std::deque<std::string> waited;
};

TEST(Waiting, TakesAtOnceWhatIsThere) {
  PatientReplica replica;
  replica.AskAndExchange("RPUSH {t}b x y");
  EXPECT_EQ(replica.Wait("BLPOP {t}a {t}b 0", 1), "[\"{t}b\", \"x\"]");
  EXPECT_EQ(replica.Wait("BRPOP {t}b 0", 2), "[\"{t}b\", \"y\"]");
  replica.AskAndExchange("SET {t}s v");
  EXPECT_NE(replica.Wait("BLPOP {t}s 0", 3).find("WRONGTYPE"), std::string::npos);
}

TEST(Waiting, IgnoresAKeyThatChangesItsType) {
  for (const auto& [wait, add] :
       {std::pair("BLPOP {t}a {t}b 0", "RPUSH {t}b item"),
        std::pair("BLMPOP 0 2 {t}a {t}b LEFT", "RPUSH {t}b item"),
        std::pair("BZPOPMIN {t}a {t}b 0", "ZADD {t}b 1 item"),
        std::pair("BZMPOP 0 2 {t}a {t}b MIN", "ZADD {t}b 1 item"),
        std::pair("XREAD BLOCK 0 STREAMS {t}a {t}b $ $", "XADD {t}b 1 f item")}) {
    PatientReplica replica;
    const std::string& answer = replica.Wait(wait, 1);
    replica.Push("SET {t}a v");
    replica.Push(add);
    EXPECT_NE(answer.find("item"), std::string::npos) << wait << ": " << answer;
  }
}

TEST(Waiting, ServesThoseWhoWaitInTheirOrder) {
  PatientReplica replica;
  const std::string& first = replica.Wait("BLPOP l 0", 1);
  const std::string& second = replica.Wait("BLPOP l 0", 2);
  const std::string& third = replica.Wait("BLPOP l 0", 3);
  EXPECT_EQ(first + second + third, "");
  replica.Push("RPUSH l a b");
  EXPECT_EQ(first, "[\"l\", \"a\"]");
  EXPECT_EQ(second, "[\"l\", \"b\"]");
  EXPECT_EQ(third, "");
  replica.ChooseElsewhere("l", replica.objects.Get("l")->log().chosen().value() + 1, "text");
  replica.Settle();
  EXPECT_EQ(third, "") << "a string is not what it waits for";
}

TEST(Waiting, EndsWhenItsTimeHasCome) {
  PatientReplica replica;
  const std::string& answer = replica.Wait("BLPOP l 0.2", 1);
  replica.Run(Milliseconds(150));
  EXPECT_EQ(answer, "");
  replica.Run(Milliseconds(100));
  EXPECT_EQ(answer, "(nil)");
  replica.Push("RPUSH l a");
  EXPECT_EQ(replica.AskAndExchange("LLEN l"), "(integer) 1");
}

// Whoever was sent for the only element may leave it.
TEST(Waiting, NobodyHearsThatThereIsNothingWhileAnotherIsTakingIt) {
  PatientReplica replica;
  const std::string& first = replica.Wait("BLPOP l 0", 1);
  const std::string& second = replica.Wait("BLPOP l 0.2", 2);
  replica.Ask("RPUSH l x");
  const auto is_taking = [&] {  // the second entry is that of the first BLPOP
    replica.Run(Milliseconds(1));
    return replica.core.stats.entries_proposed == 2;
  };
  for (int i = 0; i < 50 && !is_taking(); ++i) replica.DeliverSent();
  ASSERT_EQ(replica.core.stats.entries_proposed, 2u);
  replica.Run(Milliseconds(300));
  EXPECT_EQ(first + second, "");
  replica.Settle();
  EXPECT_EQ(first, "[\"l\", \"x\"]");
  EXPECT_EQ(second, "(nil)");
}

TEST(Waiting, NothingIsTakenForAClientThatHasGone) {
  PatientReplica replica;
  replica.Wait("BLPOP l 0", 7);
  EXPECT_FALSE(replica.requests.waiting.Stop("l", 8, false));
  EXPECT_TRUE(replica.requests.waiting.Stop("l", 7, false));
  replica.Push("RPUSH l a");
  EXPECT_EQ(replica.AskAndExchange("LLEN l"), "(integer) 1");
}

TEST(Waiting, WhoIsStoppedWhileItTakesAnElementGetsIt) {
  PatientReplica replica;
  replica.AskAndExchange("RPUSH l a");
  const std::string& answer = replica.Begin("BLPOP l 0", 1);
  replica.Run(Microseconds(1));
  EXPECT_TRUE(replica.DeliverSent()) << "the question what there is";
  EXPECT_TRUE(replica.requests.waiting.Stop("l", 1, false));
  replica.Settle();
  EXPECT_EQ(answer, "[\"l\", \"a\"]");
}

TEST(Waiting, AShortTimeIsEnoughForWhatIsThere) {
  PatientReplica replica;
  replica.AskAndExchange("RPUSH l a");
  const std::string& first = replica.Begin("BLPOP l 0.001", 1);
  const std::string& second = replica.Begin("BLPOP l 0.001", 2);
  replica.Run(Milliseconds(10));
  replica.Settle();
  EXPECT_EQ(first + second, "[\"l\", \"a\"](nil)");
}

TEST(Waiting, WhatWasAddedBeforeAReaderCameIsNotNewToIt) {
  PatientReplica replica;
  const std::string& early = replica.Begin("XREAD BLOCK 0 STREAMS s $", 1);
  replica.Run(Microseconds(1));
  replica.Ask("XADD s 1-1 a b");
  const std::string& late = replica.Begin("XREAD BLOCK 0 STREAMS s $", 2);
  replica.Settle();
  EXPECT_NE(early, "");
  EXPECT_EQ(late, "");
}

TEST(Waiting, MoreWaitersThanAnObjectRemembersAreServedWithoutAPause) {
  ShardOptions options;
  options.request_window = 1;
  PatientReplica replica(options);
  for (uint64_t i = 1; i <= 4; ++i) replica.Wait("BLPOP l 0", i);
  replica.Push("RPUSH l a b c d");
  EXPECT_EQ(replica.waited.back(), "[\"l\", \"d\"]");
}

TEST(Waiting, IdleWaitersShareOneReadASecond) {
  PatientReplica replica;
  for (uint64_t waiter = 1; waiter <= 3; ++waiter) replica.Wait("BLPOP l 0", waiter);
  const uint64_t reads = replica.core.stats.quick_reads;
  replica.network.TakeAll();
  replica.Run(Milliseconds(500));
  EXPECT_TRUE(replica.network.Take<ReadQuery>().empty());
  EXPECT_TRUE(replica.network.Take<PaxosMessage>().empty());
  for (uint64_t second = 1; second <= 3; ++second) {
    replica.HearHealthyOthers();
    replica.Run(Milliseconds(500));
    replica.Settle();
    replica.Run(Milliseconds(500));
    EXPECT_EQ(replica.core.stats.quick_reads - reads, second);
  }
}

// Otherwise MULTI, LPUSH, DEL, EXEC would wake somebody for nothing.
TEST(Waiting, WhatIsGoneWithinOneEntryWakesNobody) {
  PatientReplica replica;
  const std::string& answer = replica.Wait("BLPOP l 0", 1);
  const auto parse = [](std::vector<std::string> words) {
    return std::get<model::Command>(model::ParseCommand(std::move(words)));
  };
  replica.requests.Submit({"l", {parse({"RPUSH", "l", "a"}), parse({"DEL", "l"})}, {}},
                          [](const Result&) {});
  replica.Settle();
  EXPECT_EQ(answer, "");
}

TEST(Waiting, ARetryTakesNoSecondElementWhenTheFirstIsForgotten) {
  ShardOptions options;
  options.request_window = 2;
  PatientReplica replica(options);
  replica.AskAndExchange("RPUSH l a b");
  const RequestId name{ClientId(1), 1, EntryId()};
  EXPECT_EQ(replica.Wait("BLPOP l 0", 1, name), "[\"l\", \"a\"]");
  for (uint64_t other = 2; other <= 4; ++other) {
    replica.AskAndExchange("INCR {l}n",
                           {ClientId(other), 1, EntryId(), /*first=*/true, /*token=*/other});
  }
  EXPECT_EQ(replica.Wait("BLPOP l 0", 2, name), "expired");
  EXPECT_EQ(replica.AskAndExchange("LLEN l"), "(integer) 1");
}

// The first attempt is proposed, and may be chosen later; the next one is refused.
TEST(Waiting, ARefusalDoesNotHideThatAnEarlierAttemptMayHaveActed) {
  PatientReplica replica;
  replica.AskAndExchange("RPUSH l a");
  const std::string& answer = replica.Begin("BLPOP l 1", 1);
  replica.Run(Microseconds(1));
  EXPECT_TRUE(replica.DeliverSent()) << "the question what there is";
  replica.Run(Seconds(20));
  EXPECT_EQ(answer, "unknown");
}

// Found by seed 3002177 of `everything`. Its time comes while nobody has said yet what there is, so
// the log is asked; then the first question is given up.
TEST(Waiting, WhoAsksTheLogIsNotRefusedWithTheOthers) {
  PatientReplica replica;
  replica.AskAndExchange("RPUSH l a");
  const std::string& answer = replica.Begin("BLPOP l 1", 1, {ClientId(1), 1, EntryId()});
  replica.Run(replica.core.options.request_timeout + Milliseconds(600));
  EXPECT_EQ(answer, "");
  replica.Run(Seconds(20));
  EXPECT_EQ(answer, "unknown");
}

// Slots that were given away may come back.
TEST(Waiting, ALateAnswerForRefusedWaitersDoesNotHoldUpNewOnes) {
  PatientReplica replica;
  const std::string& refused = replica.Begin("BLPOP l 0", 1);
  replica.requests.waiting.RefuseAll("given away");
  replica.Run(Microseconds(1));
  replica.Settle();
  EXPECT_EQ(refused, "refused");
  replica.Push("RPUSH l a");
  EXPECT_EQ(replica.Wait("BLPOP l 0", 2), "[\"l\", \"a\"]");
}

// The dismissal repeats a pop whose outcome is unknown. If that pop finds that the store has
// failed, the shard ends all waiters, including those that the dismissal has not reached yet.
TEST(Waiting, AStoreFailureDuringADismissalEndsEachWaiterOnce) {
  PatientReplica replica;
  replica.AskAndExchange("RPUSH a x");
  std::deque<ResultFn> pops;
  bool store_fails = false;
  Waiting waiting({replica.core.seam.executor, &replica.random,
                   [&](Request request, ResultFn done) {
                     if (store_fails) return waiting.RefuseAll("the store has failed");
                     if (MayWrite(request)) return pops.push_back(std::move(done));
                     replica.requests.Queue(std::move(request), std::move(done));
                   },
                   [](absl::FunctionRef<void()> work) { work(); },
                   /*has_majority=*/[](const std::string&) { return true; }});
  std::vector<Outcome> outcomes;
  for (const char* list : {"a", "b"}) {
    Request request{
        list, {std::get<model::Command>(model::ParseCommand({"BLPOP", list, "0"}))}, {}};
    request.waiter = 1;
    waiting.Start(std::move(request),
                  [&](const Result& result) { outcomes.push_back(result.outcome); });
  }
  replica.Settle();
  // After these two outcomes, the first waiter pauses without knowing whether it took the element.
  for (const Outcome outcome : {Outcome::kUnknown, Outcome::kRefused}) {
    ASSERT_EQ(pops.size(), 1u);
    std::move(pops.front())(Result{outcome, {}, EntryId(), {}});
    pops.pop_front();
  }
  ASSERT_TRUE(pops.empty());
  store_fails = true;
  waiting.Dismiss("given away", [](std::string_view) { return true; });
  replica.Settle();
  EXPECT_EQ(outcomes, (std::vector{Outcome::kUnknown, Outcome::kRefused}));
}

TEST(Waiting, AWriteToAnotherKeyCausesNoRead) {
  PatientReplica replica;
  replica.Wait("BLPOP {t}l 0", 1);
  const uint64_t reads = replica.core.stats.quick_reads;
  for (const char* write : {"RPUSH {t}a x", "SET {t}b v", "DEL {t}a", "DEL {t}b", "SET {t}b v"})
    replica.Push(write);
  EXPECT_EQ(replica.core.stats.quick_reads, reads);
}

TEST(Waiting, AGroupsWaiterEndsHoweverItsStreamIsRemoved) {
  for (const char* other : {"GET {t}a", "MSET {t}a 1 {t}b 1"}) {
    for (const char* removal :
         {"DEL {t}s", "RENAME {t}s {t}r", "SET {t}s v", "XGROUP DESTROY {t}s g",
          "EVAL redis.call('del','{t}s');redis.call('mset','{t}x',1,'{t}y',1) 1 {t}s"}) {
      PatientReplica replica;
      replica.Push(other);
      replica.Push("XGROUP CREATE {t}s g $ MKSTREAM");
      const std::string& answer = replica.Wait("XREADGROUP GROUP g c BLOCK 0 STREAMS {t}s >", 1);
      ASSERT_EQ(answer, "");
      replica.Push(removal);
      EXPECT_NE(answer, "") << other << ", " << removal;
    }
  }
}

TEST(Waiting, ATransactionNeverWaits) {
  PatientReplica replica;
  EXPECT_EQ(replica.Wait("BLPOP l 0", /*waiter=*/0), "(nil)");
}

}  // namespace
}  // namespace paxosstore
