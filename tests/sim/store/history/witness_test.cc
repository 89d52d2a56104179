#include "sim/store/model/history/witness.h"

#include <gtest/gtest.h>

#include "sim/store/model/history/linearizability.h"
#include "sim/store/model/history/sequential.h"
#include "tests/sim/store/history/history_builder.h"

namespace paxosstore::sim {
namespace {

using model::Reply;

TEST(Witness, ProvesAHistoryInTheOrderOfItsVersions) {
  HistoryBuilder history;
  At(history.Ok("SET k a", Reply::Ok(), {1, 9}, 1), 1);
  At(history.Ok("SET k b", Reply::Ok(), {2, 8}, 2), 2);
  history.Ok("GET k", Reply::Bulk("a"), {3, 4}, 1);
  history.Ok("GET k", Reply::Bulk("b"), {5, 6}, 2);
  EXPECT_TRUE(ProvenByWitness(history.Build()));
}

TEST(Witness, PlacesAReadInsideABatchOfWrites) {
  HistoryBuilder history;
  At(history.Ok("SET k a", Reply::Ok(), {1, 9}, 1), 1, 0);
  At(history.Ok("SET k b", Reply::Ok(), {2, 8}, 1), 1, 1);
  history.Ok("SETNX k c", Reply::Integer(0), {3, 7}, 1);
  history.Ok("GET k", Reply::Bulk("a"), {4, 6}, 1);
  EXPECT_TRUE(ProvenByWitness(history.Build()));
}

TEST(Witness, PlacesAReadOfAnExpiredKeyBeforeTheWriteOfItsEntry) {
  HistoryBuilder history;
  At(history.Ok("SET k a PX 50", Reply::Ok(), {1, 2}, 1), 1).time = {10, 10, 9, 9, false};
  At(history.Ok("SET k b", Reply::Ok(), {3, 9}, 2), 2).time = {100, 100, 99, 99, false};
  history.Ok("GET k", Reply::Null(), {4, 8}, 2).time = {20, 100, 19, 99, false};
  EXPECT_TRUE(ProvenByWitness(history.Build()));
}

// The checker must stop building an order at the first answer that it cannot explain. If it placed
// the later operations too, it would take quadratic time on the long histories of real nodes.
TEST(Witness, PlacesNothingThatStartedAfterAWrongAnswer) {
  HistoryBuilder history;
  history.Ok("GET k", Reply::Bulk("wrong"), {1, 2}, 0);
  history.Ok("SET k later", Reply::Ok(), {3, 4}, 0);
  std::string obstacle;
  EXPECT_FALSE(ProvenByWitness(history.Build(), &obstacle));
  EXPECT_NE(obstacle.find("wrong"), std::string::npos) << obstacle;
  EXPECT_EQ(obstacle.find("later"), std::string::npos) << obstacle;
}

TEST(Witness, UsesAnUnansweredWriteWhereTheLogNamesIt) {
  HistoryBuilder history;
  At(history.Unknown("SET k a", 1), 1);
  history.Ok("GET k", Reply::Bulk("a"), {3, 4}, 1);
  history.Unknown("SET k b", 5);  // the log does not name it
  history.Ok("GET k", Reply::Bulk("a"), {6, 7}, 1);
  EXPECT_TRUE(ProvenByWitness(history.Build()));
}

TEST(Witness, TakesTheEffectOfAnUnansweredWriteFromTheLog) {
  HistoryBuilder history;
  Operation& add = At(history.Unknown("XADD k * f v", 1), 1);
  add.logged_replies = {Reply::Bulk("77-0")};
  history.Ok("XLEN k", Reply::Integer(1), {3, 4}, 1);
  std::vector<Operation> operations = history.Build();
  EXPECT_TRUE(ProvenByWitness(operations));
  operations[0].logged_replies.clear();
  EXPECT_EQ(DecideHistory(operations, {}).verdict, Verdict::kUndecided);
}

TEST(Witness, PlacesAWriteWithoutANameWhereItsAnswerFits) {
  HistoryBuilder history;
  At(history.Ok("HINCRBY h n 1", Reply::Integer(6), {1, 9}, 2), 2);
  history.Ok("HINCRBY h n 5", Reply::Integer(5), {2, 8}, 2);
  history.Ok("HGET h n", Reply::Bulk("6"), {3, 7}, 2);
  EXPECT_TRUE(ProvenByWitness(history.Build()));
}

TEST(Witness, DoesNotProveAnOrderAgainstRealTime) {
  HistoryBuilder history;
  At(history.Ok("SET k a", Reply::Ok(), {1, 2}, 2), 2);
  At(history.Ok("SET k b", Reply::Ok(), {3, 4}, 1), 1);
  EXPECT_FALSE(ProvenByWitness(history.Build()));
}

TEST(Witness, DoesNotProveAStaleRead) {
  HistoryBuilder history;
  At(history.Ok("SET k a", Reply::Ok(), {1, 2}, 1), 1);
  history.Ok("GET k", Reply::Null(), {3, 4}, 0);
  EXPECT_FALSE(ProvenByWitness(history.Build()));
}

TEST(Witness, DoesNotProveAWrongReply) {
  HistoryBuilder history;
  At(history.Ok("APPEND k a", Reply::Integer(2), {1, 2}, 1), 1);
  EXPECT_FALSE(ProvenByWitness(history.Build()));
}

TEST(Linearizability, FallsBackToTheSearchWhenTheHintsAreWrong) {
  HistoryBuilder history;
  At(history.Ok("SET k a", Reply::Ok(), {1, 2}, 2), 2);
  At(history.Ok("SET k b", Reply::Ok(), {3, 4}, 1), 1);
  history.Ok("GET k", Reply::Bulk("b"), {5, 6}, 1);
  EXPECT_EQ(DecideHistory(history.Build(), {}).verdict, Verdict::kLinearizable);
}

TEST(Linearizability, ExplainsAViolationByTheOperationsAroundIt) {
  HistoryBuilder history;
  At(history.Ok("SET k a", Reply::Ok(), {1, 2}, 1), 1);
  history.Ok("GET k", Reply::Null(), {3, 4}, 0);
  const std::string why = DecideHistory(history.Build(), {}).why;
  EXPECT_NE(why.find("get k -> (nil) @0"), std::string::npos) << why;
  EXPECT_NE(why.find("set k a -> OK @1"), std::string::npos) << why;
}

TEST(Linearizability, NamesTheLayerThatDecided) {
  HistoryBuilder history;
  At(history.Ok("SET k a", Reply::Ok(), {1, 2}, 1), 1);
  Operation& read = history.Ok("GET k", Reply::Bulk("a"), {3, 4}, 1);
  CheckOptions options;
  EXPECT_EQ(DecideHistory(history.Build(), options).layer, "versions");
  options.use_versions = false;
  EXPECT_EQ(DecideHistory(history.Build(), options).layer, "search");
  EXPECT_EQ(DecideHistory(history.Build(), options).verdict, Verdict::kLinearizable);
  EXPECT_EQ(DecideHistory(history.Build(), options).why, "");
  options.use_versions = true;
  read.replies = {Reply::Null()};
  const HistoryVerdict wrong = DecideHistory(history.Build(), options);
  EXPECT_EQ(wrong.verdict, Verdict::kViolation);
  EXPECT_EQ(wrong.layer, "search");
}

TEST(Sequential, KnowsWhatMayGiveAKeyAnExpiry) {
  const auto may_expire = [](const char* line) {
    HistoryBuilder history;
    return UsesTime(history.Unknown(line, 1));
  };
  for (const char* line :
       {"SETEX k 1 v", "PSETEX k 1 v", "SET k v EX 1", "SET k v XX PX 1", "SET k v NX EXAT 9",
        "EXPIRE k 5", "PEXPIREAT k 7 NX", "EXPIRE k 5 LT", "GETEX k PX 5"}) {
    EXPECT_TRUE(may_expire(line)) << line;
  }
  for (const char* line : {"SET k v", "GET k", "TTL k", "PERSIST k", "GETEX k", "SET k v KEEPTTL",
                           "DEL k", "INCR k", "MSET k v {k}b w"}) {
    EXPECT_FALSE(may_expire(line)) << line;
  }
}

TEST(Linearizability, IsUndecidedWhenTheBudgetRunsOut) {
  HistoryBuilder history;
  for (uint64_t i = 1; i <= 10; ++i) history.Unknown("APPEND k " + std::to_string(i), i);
  history.Ok("GET k", Reply::Bulk("9876543210"), {20, 21}, 1);
  CheckOptions options;
  options.search_budget = 1000;
  EXPECT_EQ(DecideHistory(history.Build(), options).verdict, Verdict::kUndecided);
}

TEST(Linearizability, LargeStatesCostMoreOfTheBudget) {
  const auto verdict = [](size_t bytes) {
    HistoryBuilder history;
    history.Ok("SET k " + std::string(bytes, 'v'), Reply::Ok(), {1, 2}, 1);
    for (uint64_t i = 3; i <= 6; ++i) history.Unknown("APPEND k " + std::to_string(i), i);
    history.Ok("STRLEN k", Reply::Integer(0), {20, 21}, 1);
    return SearchHistory(history.Build(), 10'000).verdict;
  };
  EXPECT_EQ(verdict(1), Verdict::kViolation);
  EXPECT_EQ(verdict(100'000), Verdict::kUndecided);
}

TEST(History, FindsAnOperationByItsRequest) {
  History history(2);
  history.Start(0, ClientId(3), 4, {MakeCommand("GET k")}, Instant{});
  const History::Handle handle =
      history.Start(1, ClientId(3), 7, {MakeCommand("GET j")}, Instant{});
  ASSERT_TRUE(history.Find(ClientId(3), 7).has_value());
  EXPECT_EQ(history.Find(ClientId(3), 7)->object, 1u);
  EXPECT_FALSE(history.Find(ClientId(3), 5).has_value());
  EXPECT_FALSE(history.Find(ClientId(9), 4).has_value());
  EXPECT_EQ(history.MarkEffect(handle, EntryId(5), 0), EntryId(0));
  EXPECT_EQ(history.MarkEffect(handle, EntryId(6), 0), EntryId(5));
}

}  // namespace
}  // namespace paxosstore::sim
