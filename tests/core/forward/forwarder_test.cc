#include "core/forward/forwarder.h"

#include "tests/core/forward/forwarder_fixture.h"
#include "tests/core/replica/planted_bug_cases.h"

namespace paxosstore {
namespace {

TEST_F(ForwarderTest, WritesWhereTheObjectIsServedFirstAndReadsInItsOwnZone) {
  Ask({"SET", "k", "v"});
  EXPECT_EQ(Next().first, placement_.PreferredReplica("k", route_.members));
  Ask({"GET", "k"});
  const Question question = Next();
  EXPECT_EQ(question.first.value() % 3, route_.self.value() % 3);
  network_.Answer(question, Done(7));
  ASSERT_TRUE(answer_.has_value());
  EXPECT_EQ(answer_->version, EntryId(7));
  EXPECT_EQ(forwarder_->open(), 1u) << "the SET";
}

TEST_F(ForwarderTest, ASilentOrUnwillingReplicaIsFollowedByTheNextUnderTheSameName) {
  Ask({"INCR", "k"});
  const Question first = Next();
  EXPECT_NE(first.second.request.id.client, ClientId(0));
  Run(Milliseconds(300));
  const Question second = Next();
  network_.Answer(second, Refused());
  const Question third = Next();
  for (const Question& later : {second, third}) {
    EXPECT_EQ(later.second.request.id.client, first.second.request.id.client);
    EXPECT_EQ(later.second.request.id.sequence, first.second.request.id.sequence);
  }
  const Placement::Nodes asked = {first.first, second.first, third.first};
  EXPECT_EQ(asked, placement_.OrderOf("k", route_.members));
  network_.Answer(third, Done(1));
  EXPECT_EQ(answer_->outcome, Outcome::kOk);
}

TEST_F(ForwarderTest, SlowWritesDoNotDelayTheFailoverOfARead) {
  route_.zones.clear();  // Reads and writes go to the same replica.
  for (uint64_t version = 1; version <= 20; ++version) {
    Ask({"SET", "k", "v"});
    Run(Milliseconds(15));
    network_.Answer(Next(), Done(version));
    Ask({"GET", "k"});
    Run(Milliseconds(1));
    network_.Answer(Next(), Done(version));
  }
  ASSERT_TRUE(network_.asked.empty());
  Ask({"GET", "k"});
  Run(Milliseconds(3));
  EXPECT_EQ(network_.asked.size(), 2u);
}

TEST_F(ForwarderTest, AsksAllReplicasInTheTimeOfARequest) {
  forwarder_.emplace(Forwarder::Context{&route_, &clock_, &executor_, &network_, &random_},
                     Milliseconds(40));
  Ask({"INCR", "k"});
  Run(Milliseconds(39));
  std::set<NodeId> asked;
  while (!network_.asked.empty()) asked.insert(Next().first);
  EXPECT_EQ(asked.size(), 3u);
}

TEST_F(ForwarderTest, ALateAnswerCounts) {
  Ask({"GET", "k"});
  const Question first = Next();
  Run(Milliseconds(300));
  network_.Answer(first, Done(1));
  EXPECT_EQ(answer_->outcome, Outcome::kOk);
  network_.Answer(Next(), Done(1));  // nobody waits for it
}

TEST_F(ForwarderTest, RequestsUnderOneNameDoNotOverlap) {
  Ask({"INCR", "k"});
  const Question first = Next();
  Ask({"INCR", "k"});
  const Question second = Next();
  EXPECT_NE(second.second.request.id.client, first.second.request.id.client);
  network_.Answer(first, Done(1));
  Ask({"INCR", "k"});
  const Question third = Next();
  EXPECT_EQ(third.second.request.id.client, first.second.request.id.client);
  EXPECT_GT(third.second.request.id.sequence, first.second.request.id.sequence);
  EXPECT_EQ(third.second.request.id.since, EntryId(1)) << "so that a repetition can be recognised";
}

TEST_F(ForwarderTest, AnAnswerToAnEarlierLifeIsNotOurs) {
  Ask({"GET", "k"});
  const Question before = Next();
  Start();
  Ask({"GET", "k"});
  network_.Answer(before, Done(1));
  EXPECT_FALSE(answer_.has_value());
}

TEST_F(ForwarderTest, AConnectionSeesItsOwnWrites) {
  std::string answers;
  const auto ask = [&](std::vector<std::string> argv, uint64_t connection, char name) {
    Request request{"k", {Parsed(std::move(argv))}, {}};
    request.connection = connection;
    forwarder_->Submit(std::move(request), [&answers, name](const Result&) { answers += name; });
  };
  ask({"SET", "k", "v"}, 1, 'a');
  ask({"GET", "k"}, 1, 'b');
  ask({"GET", "k"}, 2, 'c');
  const Question set = Next(), other = Next();
  EXPECT_TRUE(network_.asked.empty()) << "the first client's GET has to wait for its SET";
  network_.Answer(other, Done(1));
  network_.Answer(set, Done(1));
  network_.Answer(Next(), Done(1));
  EXPECT_EQ(answers, "cab");
  ask({"GET", "k"}, 1, 'd');
  network_.Answer(Next(), Done(1));
  EXPECT_EQ(answers, "cabd");
}

// Its client has hung up: an element would be taken for nobody.
TEST_F(ForwarderTest, WhoIsStoppedBeforeItWaitsNeverDoes) {
  Request write{"k", {Parsed({"SET", "k", "v"})}, {}};
  Request wait{"k", {Parsed({"BLPOP", "k", "0"})}, {}};
  write.connection = wait.connection = 1;
  wait.waiter = 7;
  forwarder_->Submit(Request(write), [](const Result&) {});
  bool ended = false;
  forwarder_->Submit(Request(wait), [&ended](const Result&) { ended = true; });
  EXPECT_TRUE(forwarder_->StopWaiting("k", 7, false));
  EXPECT_FALSE(forwarder_->StopWaiting("k", 7, false));
  Run(Nanoseconds(1));
  EXPECT_TRUE(ended);
  network_.Answer(Next(), Done(1));
  EXPECT_TRUE(network_.asked.empty());
}

TEST_F(ForwarderTest, PassesByWhoIsNotConnected) {
  const Placement::Nodes order = placement_.OrderOf("k", route_.members);
  network_.unconnected = {order[0], order[1]};
  Ask({"INCR", "k"});
  const Question first = Next();
  EXPECT_EQ(first.first, order[2]);
  network_.Answer(first, Refused());
  EXPECT_EQ(answer_->outcome, Outcome::kRefused) << "there is nobody else";
}

// Replicas that propose the same write compete.
TEST_F(ForwarderTest, AWriteGoesToAnotherReplicaLaterUnlessTheConnectionBreaks) {
  for (int i = 0; i < 50; ++i) {
    Ask({"SET", "k", "v"});
    const Question question = Next();
    Run(Microseconds(200));
    network_.Answer(question, Done(1));
  }
  Ask({"SET", "k", std::string(1 << 20, 'v')});
  const Question first = Next();
  Run(Milliseconds(50));
  EXPECT_TRUE(network_.asked.empty());
  network_.Break(first.first);
  EXPECT_EQ(network_.asked.size(), 1u) << "at once";
}

TEST_F(ForwarderTest, ASilentReplicaIsLeftOutUntilItAnswersATrial) {
  const Placement::Nodes order = placement_.OrderOf("k", route_.members);
  const auto write = [this] { return Ask({"INCR", "k"}), Next(); };
  write();
  while (network_.asked.empty()) Run(Milliseconds(1));
  network_.Answer(Next(), Done(1));
  const Question beside = write();
  EXPECT_EQ(beside.first, order[1]);
  network_.Answer(beside, Done(2));
  Run(kForwarderDetection.pauses.first);
  const Question trial = write();
  EXPECT_EQ(trial.first, order[0]);
  EXPECT_EQ(write().first, order[1]) << "one trial at a time";
  network_.Answer(trial, Done(3));
  EXPECT_EQ(write().first, order[0]);
}

// A replica that cannot reach a majority refuses every request, and each refusal costs a round
// trip.
TEST_F(ForwarderTest, AReplicaThatRefusesIsAskedLastUntilItsNextTrial) {
  const auto read = [this] { return Ask({"GET", "k"}), Next(); };
  const Question refused = read();
  network_.Answer(refused, {Outcome::kRefused, {}, {}, "no majority"});
  network_.Answer(Next(), Done(1));
  const Question beside = read();
  EXPECT_NE(beside.first, refused.first);
  network_.Answer(beside, Done(1));
  Run(kForwarderDetection.pauses.first);
  EXPECT_EQ(read().first, refused.first);
}

TEST_F(ForwarderTest, OneSlowRequestLeavesNobodyOut) {
  Ask({"INCR", "k"});
  const NodeId preferred = Next().first;
  Run(Milliseconds(1));
  Ask({"INCR", "k"});
  network_.Answer(Next(), Done(1));
  while (network_.asked.empty()) Run(Milliseconds(1));
  EXPECT_NE(Next().first, preferred);
  Ask({"INCR", "k"});
  EXPECT_EQ(Next().first, preferred);
}

// Otherwise three replicas would work on a large answer many times over.
TEST_F(ForwarderTest, WhoNeedsLongIsNotAskedAgainAndAgain) {
  for (int i = 0; i < 50; ++i) {  // small answers come fast
    Ask({"GET", "k"});
    const Question question = Next();
    Run(Microseconds(200));
    network_.Answer(question, Done(1));
  }
  Ask({"LRANGE", "k", "0", "-1"});
  Run(Seconds(1));
  EXPECT_LE(network_.asked.size(), 12u);
}

TEST_F(ForwarderTest, AFullConnectionIsNoReasonToLeaveTheOthersUnasked) {
  network_.underway = 1 << 20;
  Ask({"GET", "k"});
  Next();
  Run(Milliseconds(200));
  ASSERT_EQ(network_.asked.size(), 1u);
  network_.Answer(Next(), Done(1));
  Ask({"SET", "k", std::string(100'000, 'v')});
  Next();
  Run(Milliseconds(900));
  EXPECT_EQ(network_.asked.size(), 1u);
}

TEST_F(ForwarderTest, APipelineFailsInTheTimeOfAFewRequests) {
  int ended = 0;
  for (int i = 0; i < 100; ++i) {
    Request request{"k", {Parsed({"GET", "k"})}, {}};
    request.connection = 1;
    forwarder_->Submit(std::move(request), [&](const Result&) { ++ended; });
  }
  Run(Seconds(4));
  EXPECT_EQ(ended, 100);
}

TEST_F(ForwarderTest, ALongReadThatFailsAgainAndAgainEnds) {
  for (const bool for_good : {true, false}) {
    Ask({"HVALS", "k"});
    Run(Milliseconds(200));
    for (int i = 1; i < 1000 && !answer_.has_value(); ++i, Run(Milliseconds(10))) {
      for (const Question& question : std::exchange(network_.asked, {})) {
        const bool fails = question.second.round % 4 == 3;
        network_.Answer(question, {Outcome::kRefused, {}, {}, "too much", for_good}, !fails);
      }
    }
    EXPECT_EQ(answer_.value().outcome, Outcome::kRefused);
    network_.asked.clear();
  }
}

TEST_F(ForwarderTest, ALongReadThatIsRefusedGoesToEachReplicaOnce) {
  Ask({"HVALS", "k"});
  std::set<NodeId> asked;
  for (int i = 0; i < 3; ++i) {
    ASSERT_EQ(network_.asked.size(), 1u);
    const Question question = Next();
    asked.insert(question.first);
    network_.Answer(question, {}, /*at_work=*/true);
    network_.Answer(question, Refused());
  }
  EXPECT_EQ(asked.size(), 3u);
  EXPECT_EQ(answer_.value().outcome, Outcome::kRefused);
}

TEST_F(ForwarderTest, ARefusalDoesNotEndTheWaitForAnotherReplicaThatIsAtWork) {
  Ask({"HVALS", "k"});
  const Question slow = Next();
  Run(Milliseconds(300));
  const Question second = Next();
  network_.Answer(slow, {}, /*at_work=*/true);
  network_.Answer(second, Refused());
  EXPECT_TRUE(network_.asked.empty());
  network_.Answer(slow, Done(1));
  EXPECT_EQ(answer_.value().outcome, Outcome::kOk);
}

TEST_F(ForwarderTest, DoesNotRepeatWhatIsStillOnItsWay) {
  Ask({"SET", "k", std::string(10 << 20, 'v')});
  Next();
  network_.underway = 1000;
  Run(Seconds(1));
  EXPECT_TRUE(network_.asked.empty());
  network_.underway = 0;
  Run(Milliseconds(300));
  EXPECT_FALSE(network_.asked.empty());
}

TEST_F(ForwarderTest, AnOldVersionIsNoReasonToGiveUp) {
  Ask({"INCR", "k"});
  network_.Answer(Next(), Done(1));
  Ask({"INCR", "k"});
  const Question first = Next();
  EXPECT_EQ(first.second.request.id.since, EntryId(1));
  network_.Answer(first, {Outcome::kExpired, {}, {}, "forgotten"});
  const Question second = Next();
  EXPECT_TRUE(second.second.request.id.first) << "certainly not done, so this is the first attempt";
  EXPECT_EQ(second.first, first.first);
}

// It may arrive very late, after the object has forgotten what another replica did under its name.
TEST_F(ForwarderTest, AWriteWithoutAnEarlierVersionGoesToOneReplicaOnly) {
  Ask({"INCR", "k"});
  network_.Answer(Next(), {Outcome::kExpired, {}, {}, "forgotten"});
  const Question only = Next();
  EXPECT_TRUE(only.second.request.id.first);
  Run(Milliseconds(300));
  EXPECT_TRUE(network_.asked.empty());
  network_.unconnected = {only.first};
  Run(Seconds(1));
  EXPECT_TRUE(network_.asked.empty());
  EXPECT_EQ(answer_->outcome, Outcome::kUnknown);
}

// Whoever fails while clients wait at it takes no element with it.
TEST_F(ForwarderTest, WaitsHereAndTakesOnlyWhatItFinds) {
  const auto answer_with = [this](const Question& question, std::vector<model::Reply> replies,
                                  uint64_t version) {
    network_.Answer(question, {Outcome::kOk, std::move(replies), EntryId(version), {}});
  };
  const auto level = [](int64_t count) {
    return model::Reply::Array(
        {model::Reply::Array({model::Reply::Integer(count), model::Reply::Bulk("")})});
  };
  Ask({"BLPOP", "k", "0"}, {}, 7);
  const Question look = Next(), watch = Next();
  EXPECT_FALSE(look.second.newer_than.has_value());
  EXPECT_EQ(watch.second.newer_than, EntryId(0));
  answer_with(look, {level(0)}, 0);
  Run(Milliseconds(100));
  EXPECT_TRUE(network_.asked.empty()) << "it costs nothing while nothing happens";

  answer_with(watch, {model::Reply::Array({})}, 1);
  Run(Nanoseconds(1));
  const Question watch_on = Next(), look_again = Next();
  EXPECT_EQ(watch_on.second.newer_than, EntryId(1));
  answer_with(look_again, {level(1)}, 1);
  const Question take = Next();
  EXPECT_EQ(take.second.request.commands[0].spec->name, "blpop");
  EXPECT_EQ(take.second.request.waiter, 0u);
  EXPECT_FALSE(answer_.has_value());
  answer_with(take, {model::Reply::Array({model::Reply::Bulk("k"), model::Reply::Bulk("a")})}, 2);
  Run(Nanoseconds(1));
  EXPECT_EQ(answer_->outcome, Outcome::kOk);
}

TEST_F(ForwarderTest, ListsWhatAMajorityOfTheReplicasNames) {
  std::optional<ObjectPage> page;
  forwarder_->ListObjects("", 10, [&page](ObjectPage got) { page = std::move(got); });
  ASSERT_EQ(network_.listed.size(), 3u);
  const uint64_t round = network_.listed[0].second.round;
  network_.Answer(network_.listed[0].first, ListReply{round, {"a", "c"}, true, "c", 2});
  Run(Nanoseconds(1));
  EXPECT_FALSE(page.has_value());
  network_.Answer(network_.listed[1].first, ListReply{round, {"b"}, true, "b", 1});
  Run(Nanoseconds(1));
  ASSERT_TRUE(page.has_value());
  EXPECT_EQ(page->objects, (std::vector<std::string>{"a", "b", "c"}));
  EXPECT_EQ(page->live_keys, 2u);
}

TEST_F(ForwarderTest, AStopRefusesBlockedRequestsAndFinishesTheOthers) {
  Ask({"INCR", "k"});
  const Question open = Next();
  std::optional<Outcome> waiter;
  forwarder_->Submit({"k", {Parsed({"BLPOP", "k", "0"})}, {}, 7},
                     [&](const Result& result) { waiter = result.outcome; });
  forwarder_->DismissWaiters();
  Run(Nanoseconds(1));
  EXPECT_EQ(waiter, Outcome::kRefused);
  network_.Answer(open, Done(1));
  EXPECT_EQ(answer_.value().outcome, Outcome::kOk);
  Ask({"BLPOP", "k", "0"}, {}, 8);
  Run(Nanoseconds(1));
  EXPECT_EQ(answer_.value().outcome, Outcome::kRefused);
}

// The replicas can be reached, but they have no majority.
TEST_F(ForwarderTest, RefusesBlockedRequestsWhenNoReplicaServesTheirObject) {
  const model::Reply nothing = model::Reply::Array(
      {model::Reply::Array({model::Reply::Integer(0), model::Reply::Bulk("")})});
  const auto answer_for = [this](Duration time, const Result& result) {
    for (const Instant end = queue_.now() + time; queue_.now() < end; Run(Milliseconds(10))) {
      for (size_t n = network_.asked.size(); n > 0; --n) network_.Answer(Next(), result);
    }
  };
  Ask({"BLPOP", "k", "0"}, {}, 7);
  for (int outage = 0; outage < 5; ++outage) {
    answer_for(Seconds(1), {Outcome::kOk, {nothing}, EntryId(0), {}});
    answer_for(Milliseconds(600), Refused());
  }
  EXPECT_FALSE(answer_.has_value()) << "a short outage ends no waiter";
  answer_for(Seconds(2), Refused());
  ASSERT_TRUE(answer_.has_value());
  EXPECT_EQ(answer_->outcome, Outcome::kRefused);
}

TEST_F(ForwarderTest, ProgressExtendsTheTimeoutOfAWriteUpToALimit) {
  Ask({"SET", "k", std::string(20'000, 'x')});
  const Question first = Next();
  const auto report_for = [&](Duration time) {
    for (; time > Duration(); time = time - Milliseconds(40)) {
      network_.Answer(first, {}, /*at_work=*/true);
      Run(Milliseconds(40));
    }
  };
  report_for(Seconds(9));
  EXPECT_TRUE(network_.asked.empty());
  EXPECT_FALSE(answer_.has_value());
  report_for(Seconds(26));
  EXPECT_EQ(answer_.value().outcome, Outcome::kUnknown);
}

TEST_F(ForwarderTest, WaitsForALongReadWhileItsReplicaIsAtWork) {
  Ask({"HVALS", "k"});
  const Question first = Next();
  network_.Answer(first, {}, /*at_work=*/true);
  for (int i = 0; i < 100; ++i) {
    Run(Milliseconds(100));
    ASSERT_EQ(network_.asked.size(), 1u);
    const Question again = Next();
    ASSERT_EQ(again.first, first.first);
    EXPECT_EQ(again.second.request.forward_id, first.second.request.forward_id);
    network_.Answer(again, {}, /*at_work=*/true);
  }
  Run(Milliseconds(300));
  Next();
  const Question other = Next();
  EXPECT_NE(other.first, first.first) << "it has fallen silent";
  network_.Answer(other, Done(1));
  EXPECT_EQ(answer_.value().outcome, Outcome::kOk);
}

INSTANTIATE_TEST_SUITE_P(
    Forwarder, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>(
        {{"kBlockedWithoutMajority",
          "ForwarderTest.RefusesBlockedRequestsWhenNoReplicaServesTheirObject"},
         {"kPassedOnNumbersReused", "ForwarderTest.AnAnswerToAnEarlierLifeIsNotOurs"},
         {"kPassedOnUnderNewName",
          "ForwarderTest.ASilentOrUnwillingReplicaIsFollowedByTheNextUnderTheSameName"},
         {"kSilentForEver", "ForwarderTest.ASilentReplicaIsLeftOutUntilItAnswersATrial"},
         {"kBrokenTakenForRefusal", "ForwarderTest.AWriteWhoseConnectionBrokeMayHaveBeenDone"},
         {"kPassedOnBehindFullQueue",
          "ForwarderTest.AFullConnectionIsNoReasonToLeaveTheOthersUnasked"},
         {"kLongReadTimesOut", "ForwarderTest.WaitsForALongReadWhileItsReplicaIsAtWork"},
         {"kForwardedCopyHandled", "ReplayGuard.AdmitsEachSerialNumberOnceInAnyOrder"},
         {"kReplayedAfterRestart", "ReplayGuard.AcceptsOnlyTicketsOfItsOwnSession"},
         {"kPieceTakenTwice", "LargeAnswer.IsFetchedFromOneReplicaHoweverLongThatTakes"},
         {"kLostAnswerTakenForRefusal", "LargeAnswer.OfAWriteIsUnknownIfItIsLost"},
         {"kPassedOnOutOfOrder", "ForwarderTest.AConnectionSeesItsOwnWrites"}}),
    PlantedBugCases::NameOf);

TEST_F(ForwarderTest, AWriteThatCannotGoElsewhereEndsAfterHalfOfItsTime) {
  Ask({"INCR", "k"}, {ClientId(7), 1, EntryId(), /*first=*/true});
  Run(Milliseconds(1500));
  EXPECT_FALSE(answer_.has_value());
  Run(Milliseconds(250));
  EXPECT_EQ(answer_.value().outcome, Outcome::kUnknown);
}

// The slow replica has the only copy of the answer, perhaps an element of a queue.
TEST_F(ForwarderTest, AnAnswerIsAwaitedThoughAnotherReplicaHasForgottenIt) {
  Ask({"LPOP", "k"}, {ClientId(7), 1, EntryId(3)});
  const Question slow = Next();
  Run(Milliseconds(250));
  network_.Answer(Next(), {Outcome::kExpired, {}, {}, "forgotten"});
  EXPECT_FALSE(answer_.has_value());
  network_.Answer(slow, Done(4));
  EXPECT_EQ(answer_.value().outcome, Outcome::kOk);
}

TEST_F(ForwarderTest, AWriteWithATokenGoesToTheNextReplica) {
  Ask({"INCR", "k"}, {ClientId(5), 9, EntryId(), /*first=*/true, /*token=*/77});
  network_.Break(Next().first);
  const RequestId second = Next().second.request.id;
  EXPECT_EQ(second.token, 77u);
  EXPECT_FALSE(second.first);
}

TEST_F(ForwarderTest, ANamelessWriteGetsAFreshToken) {
  Ask({"INCR", "k"});
  Result done = Done(1);
  done.token = 5'000'000;
  network_.Answer(Next(), done);
  Run(Seconds(1));
  Ask({"INCR", "k"});
  EXPECT_EQ(Next().second.request.id.token, 5'999'000u);
}

TEST_F(ForwarderTest, AClientsOwnNameIsKept) {
  Ask({"INCR", "k"}, {ClientId(5), 9, EntryId(), /*first=*/true});
  const RequestId first = Next().second.request.id;
  EXPECT_EQ(first.client, ClientId(5));
  EXPECT_TRUE(first.first);
  Run(Seconds(4));
  EXPECT_TRUE(network_.asked.empty()) << "the client has to say that it asks again";
  EXPECT_EQ(answer_->outcome, Outcome::kUnknown);
}

}  // namespace
}  // namespace paxosstore
