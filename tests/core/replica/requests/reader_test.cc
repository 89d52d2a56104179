#include "core/replica/requests/reader.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

TEST(Reader, AsksAMajorityBeforeItAnswers) {
  ServingReplica replica;
  replica.AskAndExchange("SET k v");
  const std::string& answer = replica.Ask("GET k");
  replica.Run(Milliseconds(100));
  EXPECT_EQ(answer, "") << "the others may have a newer value";
  replica.Exchange();
  EXPECT_EQ(answer, "\"v\"");
}

TEST(Reader, ReadsThatComeTogetherShareOneRound) {
  ServingReplica replica;
  const std::string& first = replica.Ask("GET k");
  const std::string& second = replica.Ask("STRLEN k");
  replica.Exchange();
  EXPECT_EQ(first, "(nil)");
  EXPECT_EQ(second, "(integer) 0");
  EXPECT_EQ(replica.core.stats.quick_reads, 1u);
  EXPECT_EQ(replica.core.stats.entries_proposed, 0u);
}

// Other objects are not to wait until somebody has read everything a hundred times.
TEST(Reader, ManyLargeAnswersComeOneAfterTheOther) {
  ServingReplica replica;
  replica.AskAndExchange("SET k " + std::string(100'000, 'x'));
  std::vector<const std::string*> answers;
  for (int i = 0; i < 10; ++i) answers.push_back(&replica.Ask("GET k"));
  replica.Exchange();
  for (const std::string* answer : answers) EXPECT_EQ(answer->size(), 100'002u);
  EXPECT_EQ(replica.core.stats.quick_reads, 4u) << "three at once";
}

TEST(Reader, TakesTheNewerEntryThatAnotherReplicaHas) {
  ServingReplica replica;
  replica.AskAndExchange("SET k old");
  const std::string& answer = replica.Ask("GET k");
  replica.Run(Milliseconds(1));
  const uint64_t round = replica.network.Take<ReadQuery>().at(0).second.round;
  model::ObjectState state;
  state.keys["k"].value = "new";
  ReadReply newer;
  newer.object = "k";
  newer.round = round;
  newer.chosen = EntryId(2);
  newer.newer = SentChosen{EntryId(2), Ballot(), storage::MakeValue(2, Encode(state))};
  replica.Hear(n2, newer);
  EXPECT_EQ(answer, "\"new\"");
}

TEST(Reader, DoesNotWaitForAWriteThatBeganAfterIt) {
  ServingReplica replica;
  const std::string& answer = replica.Ask("GET k");
  replica.Run(Milliseconds(1));
  ReadReply nothing;
  nothing.object = "k";
  nothing.round = replica.network.Take<ReadQuery>().at(0).second.round;
  ASSERT_TRUE(replica.Accept("k", 1, storage::MakeValue(1, "")).log().HoldsPendingValue());
  replica.Hear(n2, nothing);
  EXPECT_EQ(answer, "(nil)");
}

TEST(Reader, AReadThatFindsAnExpiredKeyNeedsAnEntry) {
  ServingReplica replica;
  replica.HearHealthyOthers();
  replica.AskAndExchange("SET k v PX 100");
  EXPECT_EQ(replica.AskAndExchange("GET k"), "\"v\"");
  replica.Run(Milliseconds(100));
  EXPECT_EQ(replica.AskAndExchange("GET k"), "(nil)");
  EXPECT_EQ(replica.core.stats.entries_proposed, 2u) << "the others must not find it again";
}

// A hash with so many fields that reading them all takes others' time.
void FillLongHash(ServingReplica& replica) {
  std::string command = "HSET long";
  for (int i = 0; i < 5000; ++i) command += " f" + std::to_string(i) + " 1";
  EXPECT_EQ(replica.AskAndExchange(command), "(integer) 5000");
}

int64_t Quotes(const std::string& answer) { return std::ranges::count(answer, '"'); }

// Until there is this answer, and no further.
void StepUntil(ServingReplica& replica, const std::string& answer) {
  while (answer.empty()) {
    replica.DeliverSent();
    replica.process.queue().RunOne();
  }
}

TEST(Reader, WhoReadsVeryMuchLetsOthersGoFirst) {
  ServingReplica replica;
  FillLongHash(replica);
  const std::string& all = replica.Ask("HVALS long");
  const std::string& one = replica.Ask("HGET long f1");
  const std::string& other = replica.Ask("GET k");
  StepUntil(replica, one);
  StepUntil(replica, other);
  EXPECT_EQ(all, "");
  replica.Exchange();
  EXPECT_EQ(Quotes(all), 2 * 5000);
}

TEST(Reader, WhoAsksAgainForALongReadIsToldToWait) {
  ServingReplica replica;
  FillLongHash(replica);
  ForwardQuery query{
      1, {"long", {std::get<model::Command>(model::ParseCommand({"HVALS", "long"}))}, {}}};
  query.request.forward_id = 7;
  bool is_done = false;
  replica.requests.Submit(Request(query.request), [&](const Result&) { is_done = true; });
  while (replica.network.Take<ForwardReply>().empty()) {
    ASSERT_FALSE(is_done);
    replica.process.queue().RunOne();
    replica.DeliverSent();
    replica.requests.IsReading(n2, query);
  }
  EXPECT_TRUE(replica.requests.IsReading(n2, query));
  EXPECT_TRUE(replica.network.Take<ForwardReply>().at(0).second.at_work);
  query.request.forward_id = 8;
  EXPECT_FALSE(replica.requests.IsReading(n2, query));
  replica.Exchange();
  query.request.forward_id = 7;
  EXPECT_FALSE(replica.requests.IsReading(n2, query));
}

TEST(Reader, ALongReadSeesNothingThatWasWrittenAfterIt) {
  ServingReplica replica;
  FillLongHash(replica);
  const std::string& before = replica.Ask("HVALS long");
  const std::string& written = replica.Ask("DEL long");
  const std::string& after = replica.Ask("HVALS long");
  replica.Exchange();
  EXPECT_EQ(written, "(integer) 1");
  EXPECT_EQ(after, "[]");
  EXPECT_EQ(Quotes(before), 2 * 5000);
}

TEST(Reader, ALongReadOfABusyObjectMayMeetAnExpiredKey) {
  ServingReplica replica;
  FillLongHash(replica);
  replica.HearHealthyOthers();
  replica.AskAndExchange("SET {long}t v PX 10");
  replica.Run(Milliseconds(10));
  const auto parse = [](std::vector<std::string> words) {
    return std::get<model::Command>(model::ParseCommand(std::move(words)));
  };
  Result read;
  replica.requests.Submit({"long", {parse({"HVALS", "long"}), parse({"GET", "{long}t"})}, {}},
                          [&](Result result) { read = std::move(result); });
  replica.AskAndExchange("DEL long");
  ASSERT_EQ(read.outcome, Outcome::kOk) << read.reason;
  EXPECT_EQ(read.replies.at(0).items.size(), 5000u);
  EXPECT_EQ(read.replies.at(1), model::Reply::Null());
}

void AddEightFieldsAndAnExpiredKey(ServingReplica& replica) {
  replica.AskAndExchange("HSET long f1 1 f2 1 f3 1 f4 1 f5 1 f6 1 f7 1 f8 1");
  replica.HearHealthyOthers();
  replica.AskAndExchange("SET {long}t v PX 10");
  replica.Run(Milliseconds(10));
}

// The script reads an expired key that it has not declared. The long read notices that only at its
// end, and has to be repeated as an ordinary request. That must not put it behind a later read.
TEST(Reader, ALongReadIsRepeatedOnlyIfNoLaterReadHasBegun) {
  for (const bool later_read : {false, true}) {
    SCOPED_TRACE(later_read);
    ServingReplica replica({.read_elements_max = 4});
    AddEightFieldsAndAnExpiredKey(replica);
    const std::string& first = replica.Ask(
        "EVAL_RO redis.call('HVALS','long');return(redis.call('GET','{long}t')) 1 long");
    replica.Run(Microseconds(1));
    ASSERT_TRUE(replica.DeliverSent()) << "the quorum confirms the read, and its pieces begin";
    if (later_read) replica.Ask("HGET long f1");
    replica.Run(Milliseconds(1));
    replica.Exchange();
    EXPECT_EQ(first, later_read ? "refused" : "(nil)");
  }
}

// A repetition would remove the keys that have expired since the later read has returned them.
TEST(Reader, ALongReadIsNotRepeatedAfterALaterReadOfItsConnection) {
  for (const uint64_t later_connection : {1u, 2u}) {
    std::optional<Outcome> first, later;
    ServingReplica replica({.read_elements_max = 4});
    AddEightFieldsAndAnExpiredKey(replica);
    const auto ask = [&](uint64_t connection, std::vector<std::string> words,
                         std::optional<Outcome>* outcome) {
      Request request;
      request.object = "long";
      request.connection = connection;
      request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(words))));
      replica.requests.Submit(std::move(request),
                              [outcome](const Result& result) { *outcome = result.outcome; });
    };
    ask(1,
        {"EVAL_RO", "redis.call('HVALS','long') return redis.call('GET','{long}t')", "1", "long"},
        &first);
    ask(later_connection, {"TYPE", "long"}, &later);
    replica.Run(Microseconds(1));
    ASSERT_TRUE(replica.DeliverSent());
    replica.Run(Milliseconds(1));
    replica.Exchange();
    EXPECT_EQ(later, Outcome::kOk);
    EXPECT_EQ(first, later_connection == 1 ? Outcome::kRefused : Outcome::kOk);
  }
}

TEST(Reader, ARepeatedLongReadSeesNoNewerVersionThanALaterRead) {
  // Another replica changes the object while the large read is being retried: either while the
  // retry waits for a read quorum, or while it proposes to remove the expired key that it found.
  for (const bool is_proposed : {false, true}) {
    SCOPED_TRACE(is_proposed);
    ServingReplica replica({.read_elements_max = 4});
    AddEightFieldsAndAnExpiredKey(replica);
    const std::string& first = replica.Ask(
        "EVAL_RO "
        "redis.pcall('HVALS','long');redis.call('GET','{long}t');return(redis.call('TYPE','long')) "
        "1 long");
    const std::string& second = replica.Ask("TYPE long");
    replica.Run(Microseconds(1));
    ASSERT_TRUE(replica.DeliverSent());
    replica.Run(Milliseconds(1));
    if (is_proposed) replica.DeliverSent();
    replica.Run(Milliseconds(1));
    ASSERT_EQ(replica.objects.Get("long")->HasBatch(), is_proposed);
    ASSERT_EQ(second, "hash");
    ASSERT_EQ(first, "");
    replica.network.TakeAll();
    replica.ChooseElsewhere("long", 3, "a string");
    replica.Run(Milliseconds(200));
    replica.Exchange();
    EXPECT_EQ(first, "refused");
  }
}

TEST(Reader, ALargeValueIsNotReadAsOftenAsItIsNamed) {
  // With a lowered size limit, a large string is not split into chunks.
  ServingReplica replica({.object_bytes_max = 8 << 20});
  replica.HearHealthyOthers();
  replica.AskAndExchange("SET {l}large " + std::string(1 << 20, 'x'));
  replica.AskAndExchange("SET {l}t v PX 10");
  std::string command = "EXISTS";
  for (int i = 0; i < 100; ++i) command += " {l}large";
  for (const bool another_has_expired : {false, true}) {
    if (another_has_expired) replica.Run(Milliseconds(10));
    const uint64_t before = replica.engine.gets();
    const std::string& answer = replica.Ask(command);
    StepUntil(replica, answer);
    EXPECT_EQ(answer, "(integer) 100");
    EXPECT_EQ(replica.engine.gets() - before, another_has_expired ? 2u : 1u);
  }
}

TEST(Reader, ALongReadBetweenWritesHoldsNeitherUp) {
  ServingReplica replica;
  FillLongHash(replica);
  const std::string& first = replica.Ask("HSET long f1 2");
  const std::string& all = replica.Ask("HVALS long");
  const std::string& second = replica.Ask("HSET long f1 3");
  StepUntil(replica, second);
  EXPECT_EQ(first, "(integer) 0");
  EXPECT_EQ(all, "");
  replica.Exchange();
  EXPECT_NE(all.find("\"2\""), std::string::npos);
}

}  // namespace
}  // namespace paxosstore
