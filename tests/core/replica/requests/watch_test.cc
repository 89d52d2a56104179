// WATCH and EXEC, as a shard sees them.
#include <gtest/gtest.h>

#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

// All keys belong to the object `t`.
class WatchingClient {
 public:
  // The WATCH also names the key `also`, if that is not empty.
  WatchingClient(ServingReplica* replica, std::string key, const std::string& also = "")
      : replica_(replica), key_(std::move(key)) {
    Request watch{"t", {model::LookAt(key_)}, {}};
    if (!also.empty()) watch.commands.push_back(model::LookAt(also));
    replica_->requests.Submit(std::move(watch), [this](Result seen) { seen_ = std::move(seen); });
  }

  // Whether the transaction is done. REQUIRES: the WATCH is answered.
  bool Exec(RequestId id = {}) {
    Request transaction{
        "t", {std::get<model::Command>(model::ParseCommand({"SET", "{t}done", "1"}))}, id};
    transaction.unchanged.push_back({key_, seen_.replies.at(0).text, seen_.version});
    std::optional<Result> result;
    replica_->requests.Submit(std::move(transaction), [&](Result got) { result = std::move(got); });
    replica_->Exchange();
    EXPECT_EQ(result.value().outcome, Outcome::kOk);
    const bool done = !result->replies.empty();
    EXPECT_EQ(replica_->AskAndExchange("EXISTS {t}done"), done ? "(integer) 1" : "(integer) 0");
    return done;
  }

 private:
  ServingReplica* replica_;
  std::string key_;
  Result seen_;
};

// Whether a transaction is done after these commands of other clients.
bool IsDoneAfter(const std::string& watched, const std::vector<std::string>& others,
                 uint32_t data_format = storage::kDataFormat) {
  ServingReplica replica;
  replica.data_format = data_format;
  replica.AskAndExchange("XADD {t}stream 1-1 a b");
  replica.AskAndExchange("SET {t}text v");
  replica.AskAndExchange("RPUSH {t}list a b");
  WatchingClient client(&replica, watched);
  replica.Exchange();
  for (const std::string& command : others) replica.AskAndExchange(command);
  return client.Exec();
}

TEST(Watching, ATransactionIsDoneOnlyIfTheKeysAreAsTheyWere) {
  EXPECT_TRUE(IsDoneAfter("{t}text", {}));
  EXPECT_TRUE(IsDoneAfter("{t}text", {"SET {t}other v", "LPOP {t}list"}));
  EXPECT_FALSE(IsDoneAfter("{t}text", {"SET {t}text w"}));
  EXPECT_FALSE(IsDoneAfter("{t}text", {"DEL {t}text"}));
  EXPECT_FALSE(IsDoneAfter("{t}text", {"PEXPIREAT {t}text 99999999999999"}));
  EXPECT_TRUE(IsDoneAfter("{t}none", {"SET {t}other v"}));
  EXPECT_FALSE(IsDoneAfter("{t}none", {"SET {t}none v"}));
  EXPECT_TRUE(IsDoneAfter("{t}list", {"GET {t}text"}));
  EXPECT_FALSE(IsDoneAfter("{t}list", {"LSET {t}list 0 x"}));
  EXPECT_FALSE(IsDoneAfter("{t}list", {"DEL {t}list", "RPUSH {t}list a b"}));
}

TEST(Watching, ATransactionIsRefusedIfItsWatchedKeyCannotBeRead) {
  for (const char* const command : {"GET", "INCR"}) {
    ServingReplica replica;
    replica.AskAndExchange("MSET {t}a 1 {t}b 1");
    Request transaction{
        "t", {std::get<model::Command>(model::ParseCommand({command, "{t}b"}))}, {}};
    transaction.unchanged.push_back({"{t}a", "an older content", EntryId(1)});
    replica.engine.FailNextGet(absl::ResourceExhaustedError("too many open files"));
    std::optional<Result> result;
    replica.requests.Submit(std::move(transaction), [&](Result got) { result = std::move(got); });
    EXPECT_EQ(replica.AskAndExchange("GET {t}b"), "\"1\"") << command;
    EXPECT_EQ(result.value().outcome, Outcome::kRefused) << command;
  }
}

TEST(Watching, DoesNotSeeTheConversionOfAHash) {
  ServingReplica replica;
  replica.data_format = model::kDataFormatOfLayouts - 1;
  std::string write = "HSET t";
  for (int i = 0; i < 600; ++i) write += " " + std::to_string(i) + " v";
  replica.AskAndExchange(write);
  replica.data_format = storage::kDataFormat;
  WatchingClient client(&replica, "t");
  replica.AskAndExchange("HRANDFIELD t");
  for (int i = 0; i < 20; ++i) {
    replica.Run(Milliseconds(5));
    replica.Exchange();
  }
  const ObjectLog& log = replica.objects.Get("t")->log();
  EXPECT_EQ(log.chosen(), EntryId(4)) << "The conversion takes three steps.";
  EXPECT_EQ(model::DecodeObjectState(log.chosen_value()->payload)->keys.at("t").layout,
            model::KeyLayout::kScattered);
  EXPECT_TRUE(client.Exec());
}

TEST(Watching, ALargeStringStaysWatchedDuringAnUpgrade) {
  for (const bool is_written : {false, true}) {
    ServingReplica replica;
    replica.data_format = model::kDataFormatOfLayouts - 1;
    replica.AskAndExchange("SET t " + std::string(40'000, 'v'));
    WatchingClient client(&replica, "t");
    replica.Exchange();
    if (is_written) replica.AskAndExchange("SETRANGE t 9 w");
    replica.data_format = storage::kDataFormat;
    EXPECT_EQ(client.Exec(), !is_written);
  }
}

TEST(Watching, SeesAWriteToALargeStringButNotItsSplit) {
  for (const std::string other : {"SETBIT t 1 0", "SET {t}second v"}) {
    ServingReplica replica;
    replica.AskAndExchange("SET t " + std::string(40'000, 'v'));
    WatchingClient client(&replica, "t");
    replica.Exchange();
    replica.AskAndExchange(other);
    EXPECT_EQ(client.Exec(), !other.starts_with("SETBIT"));
  }
}

TEST(Watching, SeesAWriteThatWasUndoneAlsoDuringAnUpgrade) {
  for (const uint32_t format : {model::kDataFormatOfKeyVersions - 1, storage::kDataFormat}) {
    EXPECT_FALSE(IsDoneAfter("{t}text", {"SET {t}text w", "SET {t}text v"}, format));
    EXPECT_FALSE(IsDoneAfter("{t}text", {"RENAME {t}text {t}x", "RENAME {t}x {t}text"}, format));
    EXPECT_FALSE(
        IsDoneAfter("{t}text", {"COPY {t}text {t}x", "COPY {t}x {t}text REPLACE"}, format));
    EXPECT_FALSE(IsDoneAfter("{t}list", {"RPUSH {t}list c", "RPOP {t}list"}, format));
    EXPECT_FALSE(IsDoneAfter("{t}none", {"SET {t}none v", "DEL {t}none"}, format));
    EXPECT_FALSE(IsDoneAfter("{t}none", {"SADD {t}none v", "RENAME {t}none {t}x"}, format));
  }
}

TEST(Watching, TellsTheRemovalOfItsKeyFromThoseOfManyOthers) {
  std::vector<std::string> others;
  for (int i = 0; i < 20; ++i) {
    others.push_back("SET {t}" + std::to_string(i) + " v");
    others.push_back("DEL {t}" + std::to_string(i));
  }
  for (const char* key : {"{t}text", "{t}list", "{t}stream", "{t}none", "t"})
    EXPECT_TRUE(IsDoneAfter(key, others)) << key;
  EXPECT_FALSE(IsDoneAfter("{t}0", others));
  others.push_back("DEL {t}text {t}list {t}stream");
  EXPECT_FALSE(IsDoneAfter("{t}0", others)) << "the object has lost its elements at the end";
  std::ranges::rotate(others, others.end() - 1);
  EXPECT_FALSE(IsDoneAfter("{t}0", others)) << "the object has had no elements";
}

TEST(Watching, SeesAWriteInTheEntryThatBeginsToRecordVersions) {
  for (const bool written : {false, true}) {
    ServingReplica replica;
    replica.AskAndExchange("SET t v");
    WatchingClient client(&replica, "t");
    replica.Exchange();
    if (written) replica.Ask("SET t v");
    replica.AskAndExchange("SET {t}other v");
    EXPECT_EQ(client.Exec(), !written);
  }
}

TEST(Watching, IgnoresWritesToTheKeyThatIsNamedLikeTheTag) {
  ServingReplica replica;
  replica.AskAndExchange("INCR t");
  WatchingClient client(&replica, "{t}none");
  replica.Exchange();
  replica.AskAndExchange("INCR t");
  EXPECT_TRUE(client.Exec());
}

TEST(Watching, AKeyWithoutATagIsComparedByVersion) {
  EXPECT_TRUE(IsDoneAfter("t", {"GET t", "DEL t"}));
  EXPECT_FALSE(IsDoneAfter("t", {"SET t v", "DEL t"}));
  ServingReplica replica;  // Here the key is the only one of its object.
  WatchingClient client(&replica, "t");
  replica.Exchange();
  replica.AskAndExchange("SET t v");
  replica.AskAndExchange("DEL t");
  EXPECT_FALSE(client.Exec());
}

TEST(Watching, SeesWritesThatShareTheEntryOfTheTransaction) {
  ServingReplica replica;
  WatchingClient client(&replica, "t");
  replica.Exchange();
  replica.Ask("SET t v");
  replica.Ask("DEL t");
  EXPECT_FALSE(client.Exec());
}

TEST(Watching, OfTheWritesThatArriveWithItOnlyTheLaterOnesCount) {
  for (const bool written_later : {false, true}) {
    ServingReplica replica;
    replica.Ask("HSET t n 1");
    WatchingClient client(&replica, "t");
    if (written_later) replica.Ask("HSET t n 2");
    replica.Exchange();
    EXPECT_EQ(client.Exec(), !written_later);
  }
}

TEST(Watching, SeesALaterWriteAlthoughItHasToRemoveAnExpiredKey) {
  ServingReplica replica;
  replica.HearHealthyOthers();
  replica.AskAndExchange("HSET {t}hash n 1");
  replica.AskAndExchange("SET {t}lock v PX 500");
  replica.Run(Seconds(1));
  replica.HearHealthyOthers();
  WatchingClient client(&replica, "{t}hash", /*also=*/"{t}lock");
  const std::string& read = replica.Ask("HGET {t}hash n");
  replica.Run(Microseconds(100));
  replica.Ask("HSET {t}hash n 2");
  replica.Exchange();
  ASSERT_EQ(read, "\"1\"");
  EXPECT_FALSE(client.Exec());
}

// A forwarded request always has an id.
TEST(Watching, ANamedTransactionThatFailsDisturbsNoOther) {
  ServingReplica replica;
  WatchingClient late(&replica, "t");
  replica.AskAndExchange("SET t v");
  WatchingClient timely(&replica, "t");
  replica.Exchange();
  EXPECT_FALSE(late.Exec({ClientId(7), 1, EntryId()}));
  EXPECT_TRUE(timely.Exec({ClientId(8), 1, EntryId()}));
  EXPECT_TRUE(timely.Exec({ClientId(8), 1, EntryId()})) << "sent again: the first answer";
}

}  // namespace
}  // namespace paxosstore
