#include "core/replica/requests/evaluator.h"

#include <gtest/gtest.h>

#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

RequestId Numbered(uint64_t client, uint64_t sequence) {
  return {ClientId(client), sequence, EntryId()};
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

TEST(Evaluator, AFirstAttemptNeedsNoVersion) {
  ShardOptions options;
  options.request_window = 2;
  ServingReplica replica(options);
  for (uint64_t client = 1; client <= 5; ++client) {
    const RequestId first{ClientId(client), 1, EntryId(), true};
    EXPECT_EQ(replica.AskAndExchange("INCR n", first), "(integer) " + std::to_string(client));
  }
  EXPECT_EQ(replica.AskAndExchange("INCR n", Numbered(5, 1)), "(integer) 5") << "sent again";
  EXPECT_EQ(replica.AskAndExchange("INCR n", Numbered(1, 1)), "expired") << "sent again, too late";
}

}  // namespace
}  // namespace paxosstore
