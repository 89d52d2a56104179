#include "core/replica/requests/evaluator.h"

#include <gtest/gtest.h>

#include "core/replica/context/shard_options.h"
#include "net/transport/declaration_use.h"
#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

RequestId Numbered(uint64_t client, uint64_t sequence) {
  return {ClientId(client), sequence, EntryId()};
}

RequestId WithToken(uint64_t client, uint64_t token, bool first = true) {
  return {ClientId(client), 1, EntryId(), first, token};
}

ShardOptions WindowOfTwo() {
  ShardOptions options;
  options.request_window = 2;
  return options;
}

TEST(Evaluator, ARepeatedRequestGetsItsFirstAnswer) {
  ServingReplica replica;
  EXPECT_EQ(replica.AskAndExchange("INCR n", Numbered(7, 1)), "(integer) 1");
  EXPECT_EQ(replica.AskAndExchange("INCR n"), "(integer) 2");
  EXPECT_EQ(replica.AskAndExchange("INCR n", Numbered(7, 1)), "(integer) 1");
  EXPECT_EQ(replica.AskAndExchange("INCR n", Numbered(7, 2)), "(integer) 3");
}

TEST(Evaluator, TheFirstAnswerIsKnownAfterTheObjectHasLeftMemory) {
  ShardOptions options;
  options.resident_objects_max = 0;
  ServingReplica replica(options);
  replica.AskAndExchange("INCR n", Numbered(7, 1));
  replica.Sync();
  replica.objects.EndTurn();
  ASSERT_EQ(replica.objects.Peek("n"), nullptr);
  EXPECT_EQ(replica.AskAndExchange("INCR n", Numbered(7, 1)), "(integer) 1");
}

TEST(Evaluator, TwoAttemptsThatComeTogetherActOnce) {
  ServingReplica replica;
  const std::string& first = replica.Ask("INCR n", Numbered(7, 1));
  const std::string& second = replica.Ask("INCR n", Numbered(7, 1));
  replica.Exchange();
  EXPECT_EQ(first, "(integer) 1");
  EXPECT_EQ(second, "(integer) 1");
  EXPECT_EQ(replica.AskAndExchange("GET n"), "\"1\"");
}

TEST(Evaluator, AnAnswerThatChangedNothingIsRememberedToo) {
  ServingReplica replica;
  replica.AskAndExchange("SET k v");
  EXPECT_EQ(replica.AskAndExchange("SETNX k w", Numbered(7, 1)), "(integer) 0");
  EXPECT_EQ(replica.AskAndExchange("DEL k"), "(integer) 1");
  EXPECT_EQ(replica.AskAndExchange("SETNX k w", Numbered(7, 1)), "(integer) 0");
}

TEST(Evaluator, ARequestThatALaterOneHasOvertakenIsNotDone) {
  ServingReplica replica;
  EXPECT_EQ(replica.AskAndExchange("SET k new", Numbered(7, 2)), "OK");
  EXPECT_EQ(replica.AskAndExchange("SET k old", Numbered(7, 1)), "expired");
  EXPECT_EQ(replica.AskAndExchange("GET k"), "\"new\"");
}

TEST(Evaluator, ARequestMayExpireThatIsOlderThanWhatIsRemembered) {
  ShardOptions options;
  options.request_window = 2;
  ServingReplica replica(options);
  for (uint64_t client = 1; client <= 3; ++client) {
    EXPECT_NE(replica.AskAndExchange("INCR n", Numbered(client, 1)), "expired");
  }
  EXPECT_EQ(replica.AskAndExchange("INCR n", Numbered(1, 1)), "expired") << "it may have acted";
  const RequestId young{ClientId(9), 1, EntryId(3)};
  EXPECT_EQ(replica.AskAndExchange("INCR n", young), "(integer) 4");
}

TEST(Evaluator, ARequestActsOnceEvenBeforeThereAreTokens) {
  ServingReplica replica(WindowOfTwo());
  replica.data_format = kDataFormatOfTokens - 1;
  EXPECT_EQ(replica.requests.queue.Token(), 0u);
  EXPECT_EQ(replica.AskAndExchange("INCR n", WithToken(9, 1)), "refused")
      << "older nodes could not read it";
  for (uint64_t client = 1; client <= 3; ++client) {
    const RequestId first{ClientId(client), 1, EntryId(), true};
    EXPECT_EQ(replica.AskAndExchange("INCR n", first), "(integer) " + std::to_string(client));
  }
  EXPECT_EQ(replica.AskAndExchange("INCR n", Numbered(3, 1)), "(integer) 3") << "sent again";
  EXPECT_EQ(replica.AskAndExchange("INCR n", WithToken(1, 0)), "expired") << "a late first attempt";
  EXPECT_EQ(replica.AskAndExchange("INCR n", Numbered(1, 1)), "expired") << "sent again, too late";
}

TEST(Evaluator, AFirstAttemptThatComesAfterItsRetryDoesNothing) {
  for (const uint64_t token : {uint64_t{0}, uint64_t{100}}) {
    ServingReplica replica(WindowOfTwo());
    EXPECT_EQ(replica.AskAndExchange("INCRBY n 1000", WithToken(7, token, false)),
              "(integer) 1000");
    for (uint64_t other = 1; other <= 3; ++other)
      replica.AskAndExchange("INCR n", WithToken(other, 100 + other));
    EXPECT_EQ(replica.AskAndExchange("INCRBY n 1000", WithToken(7, token)), "expired");
    EXPECT_EQ(replica.AskAndExchange("GET n"), "\"1003\"");
  }
}

TEST(Evaluator, ATokenFromTheFutureHarmsNobodyElse) {
  ServingReplica replica(WindowOfTwo());
  for (uint64_t client = 1; client <= 3; ++client)
    EXPECT_EQ(replica.AskAndExchange("INCR n", WithToken(client, INT64_MAX)), "expired");
  EXPECT_EQ(replica.AskAndExchange("INCR n", WithToken(4, replica.requests.queue.Token())),
            "(integer) 1");
}

TEST(Evaluator, AcceptsTheTokenThatAChangeOfDeclarationsDemandsAfterTheClocksWereAhead) {
  DeclarationUse use;
  ObjectGate gate(&use);
  ServingReplica replica;
  replica.core.seam.gate = &gate;
  const uint64_t now = replica.requests.queue.Token();
  const uint64_t floor = now + 3'600'000'000;
  DeclarationRecord record;
  record.token_floors["{prefix}n"] = floor;
  gate.Follow(record, 0);
  for (const uint64_t token : {now, floor, floor + 2})
    EXPECT_EQ(replica.AskAndExchange("INCR n", WithToken(1, token)), "expired");
  EXPECT_EQ(replica.AskAndExchange("INCR n", WithToken(1, floor + 1)), "(integer) 1");
  EXPECT_EQ(replica.AskAndExchange("INCR other", WithToken(2, floor + 1)), "expired");
}

TEST(Evaluator, OffersAValidTokenAfterTheClocksWereAhead) {
  ServingReplica replica(WindowOfTwo());
  replica.clock.JumpWall(Seconds(3600));
  for (uint64_t client = 1; client <= 3; ++client)
    replica.AskAndExchange("INCR n", WithToken(client, replica.requests.queue.Token()));
  replica.clock.JumpWall(Seconds(-3600));
  Result result;
  replica.requests.Submit({"n",
                           {std::get<model::Command>(model::ParseCommand({"INCR", "n"}))},
                           WithToken(4, replica.requests.queue.Token())},
                          [&result](Result got) { result = std::move(got); });
  replica.Exchange();
  EXPECT_EQ(result.outcome, Outcome::kExpired);
  EXPECT_EQ(replica.AskAndExchange("INCR n", WithToken(4, result.token)), "(integer) 4");
}

TEST(Evaluator, ARequestDoesNotExpireWhileItIsQueued) {
  ServingReplica replica(WindowOfTwo());
  for (uint64_t client = 1; client <= 10; ++client) replica.Ask("INCR n", WithToken(client, 100));
  replica.Exchange();
  EXPECT_EQ(replica.AskAndExchange("GET n"), "\"10\"");
}

}  // namespace
}  // namespace paxosstore
