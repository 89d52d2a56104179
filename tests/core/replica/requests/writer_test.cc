#include "core/replica/requests/writer.h"

#include <gtest/gtest.h>

#include "core/replica/context/shard_options.h"
#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

TEST(Writer, RequestsThatComeTogetherAreOneEntryInTheirOrder) {
  ServingReplica replica;
  const std::string& first = replica.Ask("APPEND k a");
  const std::string& second = replica.Ask("APPEND k bb");
  const std::string& third = replica.Ask("GET k");
  replica.Exchange();
  EXPECT_EQ(first, "(integer) 1");
  EXPECT_EQ(second, "(integer) 3");
  EXPECT_EQ(third, "\"abb\"");
  EXPECT_EQ(replica.core.stats.entries_proposed, 1u);
}

// Resends that leave together would overflow a full connection again in each round.
TEST(Writer, LateResendsOfDifferentObjectsDoNotCoincide) {
  ServingReplica replica;
  replica.Ask("SET a 1");
  replica.Ask("SET b 1");
  replica.Run(replica.core.options.resend_after * 4);
  const uint64_t early = replica.core.stats.resends;
  for (int ms = 0; ms < 1000 && replica.core.stats.resends == early; ++ms)
    replica.Run(Milliseconds(1));
  EXPECT_EQ(replica.core.stats.resends, early + 1);
  replica.Run(replica.core.options.resend_after);
  EXPECT_EQ(replica.core.stats.resends, early + 2);
}

// The keys of an object are elements from the second one on.
TEST(Writer, AnEntryHasOnlyTheKeysThatChange) {
  ServingReplica replica;
  const std::string large(5000, 'x');
  replica.AskAndExchange("SET {t}a " + large);
  replica.AskAndExchange("SET {t}b " + large);
  EXPECT_EQ(replica.AskAndExchange("PEXPIREAT {t}a 9999999999999"), "(integer) 1");
  EXPECT_EQ(replica.AskAndExchange("SET {t}b v"), "OK");
  const Value& newest = *replica.objects.Find("t")->log().chosen_value();
  EXPECT_LT(newest.payload.size() + newest.effects.size(), 100u);
  EXPECT_EQ(newest.live_keys, 2u);
  EXPECT_EQ(newest.expiry.keys, 1u);
  EXPECT_EQ(replica.AskAndExchange("GET {t}a"), "\"" + large + "\"");
  EXPECT_EQ(replica.AskAndExchange("DEL {t}a {t}b"), "(integer) 2");
  EXPECT_EQ(replica.objects.Find("t")->log().chosen_value()->elements, Value::Elements::kNone);
}

TEST(Writer, ALargeAnswerIsNotCarriedByLaterEntriesAndStillActsOnce) {
  ServingReplica replica;
  const RequestId name{ClientId(1), 1, EntryId()};
  replica.AskAndExchange("RPUSH l " + std::string(300'000, 'x'));
  EXPECT_EQ(replica.AskAndExchange("LPOP l", name).size(), 300'002u);
  EXPECT_EQ(replica.AskAndExchange("LPOP l", name).size(), 300'002u);
  replica.AskAndExchange("RPUSH l a");
  EXPECT_LT(replica.objects.Find("l")->log().chosen_value()->window.size(), 100u);
  EXPECT_EQ(replica.AskAndExchange("LPOP l", name), "expired");
}

TEST(Writer, SeveralKeysOfAnObjectBecomeElements) {
  ServingReplica replica;
  replica.AskAndExchange("SET {t}a v");
  EXPECT_EQ(replica.objects.Find("t")->log().chosen_value()->elements, Value::Elements::kNone);
  EXPECT_EQ(replica.AskAndExchange("SET {t}b w"), "OK");
  EXPECT_EQ(replica.objects.Find("t")->log().chosen_value()->elements, Value::Elements::kAll);
  EXPECT_EQ(replica.AskAndExchange("GET {t}a"), "\"v\"");
}

TEST(Writer, NobodyIsAnsweredBeforeTheEntryIsChosen) {
  ServingReplica replica;
  const std::string& answer = replica.Ask("SET k v");
  replica.Run(Milliseconds(10));
  EXPECT_EQ(replica.core.stats.entries_proposed, 1u);
  EXPECT_EQ(answer, "");
  replica.Exchange();
  EXPECT_EQ(answer, "OK");
}

TEST(Writer, WhatComesMeanwhileWaitsForTheNextEntry) {
  ServingReplica replica;
  const std::string& first = replica.Ask("INCR n");
  replica.Run(Milliseconds(1));
  const std::string& second = replica.Ask("INCR n");
  const std::string& third = replica.Ask("INCR n");
  replica.Run(Milliseconds(1));
  EXPECT_EQ(replica.core.stats.entries_proposed, 1u);
  replica.Exchange();
  EXPECT_EQ(first + second + third, "(integer) 1(integer) 2(integer) 3");
  EXPECT_EQ(replica.core.stats.entries_proposed, 2u);
}

TEST(Writer, EvaluatesAgainIfAnotherValueIsChosen) {
  ServingReplica replica;
  const std::string& answer = replica.Ask("INCR n");
  replica.Run(Milliseconds(1));
  replica.network.TakeAll();  // its proposal reaches nobody
  replica.ChooseElsewhere("n", 1, "10");
  EXPECT_EQ(answer, "");
  replica.Exchange();
  EXPECT_EQ(answer, "(integer) 11");
}

TEST(Writer, RecognisesItsOwnEntryAfterOthersHaveGoneOn) {
  ServingReplica replica;
  const std::string& won = replica.Ask("INCR n");
  replica.Run(Milliseconds(1));
  const ProposalId ours = replica.objects.Find("n")->requests.batch->id;
  replica.ChooseElsewhere("n", 2, "5", /*before=*/ours);
  EXPECT_EQ(won, "(integer) 1");

  const std::string& lost = replica.Ask("INCR n");
  replica.Run(Milliseconds(1));
  replica.network.TakeAll();
  replica.ChooseElsewhere("n", 3, "8", /*before=*/ours);
  EXPECT_EQ(lost, "") << "what the others remember is the one before";
  replica.Exchange();
  EXPECT_EQ(lost, "(integer) 9");
}

TEST(Writer, TheAnswerIsPartOfTheEntry) {
  ServingReplica replica;
  replica.AskAndExchange("INCR n", {ClientId(7), 1, EntryId()});
  const ValuePtr& value = replica.objects.Find("n")->log().chosen_value();
  const auto window = RequestWindow::Decode(value->window);
  ASSERT_TRUE(window.ok());
  ASSERT_NE(window->FindClient(ClientId(7)), nullptr) << "any replica has to know it";
  EXPECT_EQ(window->FindClient(ClientId(7))->entry, EntryId(1));
}

TEST(Writer, OnlyTheRequestThatMakesTheObjectTooLargeIsRefused) {
  ShardOptions options;
  options.object_bytes_max = 200;
  ServingReplica replica(options);
  const std::string& fits = replica.Ask("APPEND k " + std::string(120, 'x'));
  const std::string& too_much = replica.Ask("APPEND k " + std::string(120, 'y'));
  const std::string& small = replica.Ask("APPEND k z");
  replica.Exchange();
  EXPECT_EQ(fits, "(integer) 120");
  EXPECT_EQ(too_much, "refused");
  EXPECT_EQ(small, "(integer) 121");
}

TEST(Writer, DeletionsDoNotCountAgainstTheSizeLimit) {
  ShardOptions options;
  options.object_bytes_max = 200;
  ServingReplica replica(options);
  for (int i = 0; i < 30; ++i)
    replica.AskAndExchange("SADD k " + std::to_string(i) + std::string(100, 'x'));
  EXPECT_NE(replica.AskAndExchange("SPOP k 10"), "refused");
  EXPECT_EQ(replica.AskAndExchange("EVAL return#redis.call('spop',KEYS[1],10) 1 k"),
            "(integer) 10");
  EXPECT_EQ(replica.AskAndExchange("SADD k " + std::string(200, 'x')), "refused");
  EXPECT_EQ(replica.AskAndExchange("SCARD k"), "(integer) 10");
}

TEST(Writer, OnlyARemovalThatListsTooManyNamesHasToBeSplit) {
  ServingReplica replica{ShardOptions()};
  std::string members;
  for (int i = 0; i < 9; ++i) {
    const std::string member = " " + std::to_string(i) + std::string(8 << 20, 'x');
    ASSERT_EQ(replica.AskAndExchange("SADD k" + member), "(integer) 1");
    if (i > 0) members += member;
  }
  EXPECT_EQ(replica.AskAndExchange("SREM k" + members), "refused");
  EXPECT_EQ(replica.AskAndExchange("SREM k" + members.substr(members.size() / 2)), "(integer) 4");
}

TEST(Writer, AReplicaThatIsBehindRefusesNothingAsTooLarge) {
  ShardOptions options;
  options.object_bytes_max = 200;
  ServingReplica replica(options);
  replica.AskAndExchange("SET k " + std::string(120, 'x'));
  const std::string& answer = replica.Ask("APPEND k " + std::string(120, 'y'));
  replica.Sync();
  replica.ChooseElsewhere("k", 2, "short");
  replica.Exchange();
  EXPECT_EQ(answer, "(integer) 125");
}

TEST(Writer, AVeryLongNameIsRefusedAndSoIsALongOneWithVeryManyElements) {
  ServingReplica replica;
  const std::string longest(model::kObjectNameBytesMax, 'k');
  EXPECT_EQ(replica.AskAndExchange("SET k" + longest + " v"), "refused");
  std::string add = "SADD " + longest + " 0";
  EXPECT_EQ(replica.AskAndExchange(add), "(integer) 1");
  for (int i = 1; i < 20'000; ++i) add += " " + std::to_string(i);
  EXPECT_EQ(replica.AskAndExchange(add), "refused");
}

// Else a pipeline of short commands could fill the memory before anybody looks at the size.
TEST(Writer, AnEntryEndsWhenItsRepliesAreLong) {
  ServingReplica replica;
  replica.AskAndExchange("SETRANGE k 9000000 x");
  for (const char* command : {"APPEND k a", "GET k", "GET k", "APPEND k b"}) replica.Ask(command);
  replica.Exchange();
  EXPECT_EQ(replica.core.stats.entries_proposed, 3u);
}

TEST(Writer, AWriteThatChangesNothingNeedsNoEntry) {
  ServingReplica replica;
  replica.AskAndExchange("SET k v");
  EXPECT_EQ(replica.AskAndExchange("SETNX k w"), "(integer) 0");
  EXPECT_EQ(replica.core.stats.entries_proposed, 1u);
}

// Else a client that must repeat its request would find that it is forgotten.
TEST(Writer, OneEntryTakesNoMoreThanHalfOfTheWindow) {
  ShardOptions options;
  options.request_window = 4;
  ServingReplica replica(options);
  for (uint64_t client = 1; client <= 4; ++client) {
    replica.Ask("INCR n", {ClientId(client), 1, EntryId()});
  }
  replica.Exchange();
  EXPECT_EQ(replica.core.stats.entries_proposed, 2u);
  EXPECT_EQ(replica.AskAndExchange("GET n"), "\"4\"");
}

}  // namespace
}  // namespace paxosstore
