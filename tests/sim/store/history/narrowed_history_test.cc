#include "sim/store/model/history/narrowed_history.h"

#include <gtest/gtest.h>

#include "sim/store/model/history/linearizability.h"
#include "sim/store/model/history/witness.h"
#include "tests/sim/store/history/history_builder.h"

namespace paxosstore::sim {
namespace {

using model::Reply;

bool ProvenByNarrowing(const std::vector<Operation>& operations, uint64_t budget = 10'000) {
  const auto narrowed = NarrowByVersions(operations);
  return narrowed.has_value() && SearchHistory(*narrowed, budget).verdict == Verdict::kLinearizable;
}

Reply Fields(const std::vector<std::string>& texts) {
  std::vector<Reply> replies;
  for (const std::string& text : texts) replies.push_back(Reply::Bulk(text));
  return Reply::Map(std::move(replies));
}

TEST(NarrowedHistory, FindsTheWriteThatNeitherAnAnswerNorTheLogNames) {
  HistoryBuilder history;
  At(history.Ok("HSET h a 1 b 2", Reply::Integer(2), {1, 2}, 1), 1);
  history.Unknown("HDEL h b", 3);
  history.Unknown("HDEL h a", 4);
  At(history.Ok("HSET h c 3", Reply::Integer(1), {5, 6}, 3), 3);
  history.Ok("HGETALL h", Fields({"b", "2", "c", "3"}), {7, 8}, 3);
  EXPECT_FALSE(ProvenByWitness(history.Build()));
  EXPECT_TRUE(ProvenByNarrowing(history.Build()));
}

// Between the versions 1 and 3, although the first answer that shows it came later.
TEST(NarrowedHistory, PutsSuchAWriteBetweenTwoVersions) {
  HistoryBuilder history;
  At(history.Ok("HSET h a 1", Reply::Integer(1), {1, 2}, 1), 1);
  history.Unknown("HSET h a 5 b 5", 3);
  At(history.Ok("HSET h a 9", Reply::Integer(0), {4, 8}, 3), 3, 0);
  At(history.Ok("HSETNX h b 7", Reply::Integer(0), {5, 9}, 3), 3, 1);
  history.Ok("HGETALL h", Fields({"a", "9", "b", "5"}), {10, 11}, 3);
  EXPECT_TRUE(ProvenByNarrowing(history.Build()));
}

TEST(NarrowedHistory, DoesNotUseAWriteThatBeganTooLate) {
  HistoryBuilder history;
  At(history.Ok("HSET h a 1", Reply::Integer(1), {1, 2}, 1), 1);
  history.Ok("HGET h a", Reply::Null(), {3, 4}, 1);
  history.Unknown("HDEL h a", 5);
  EXPECT_FALSE(ProvenByNarrowing(history.Build()));
  EXPECT_EQ(DecideHistory(history.Build(), {}).verdict, Verdict::kViolation);
}

TEST(NarrowedHistory, IsNoneIfTheVersionsContradictRealTime) {
  HistoryBuilder history;
  At(history.Ok("SET k a", Reply::Ok(), {1, 2}, 2), 2);
  At(history.Ok("SET k b", Reply::Ok(), {3, 4}, 1), 1);
  EXPECT_EQ(NarrowByVersions(history.Build()), std::nullopt);
}

// In each round eight clients write two of four fields at once, and a ninth gives up; only every
// second of its writes took effect. The whole history has too many orders for the budget.
TEST(NarrowedHistory, IsDecidedWhereTheWholeHistoryIsTooMuch) {
  constexpr uint64_t kBudget = 100'000;
  HistoryBuilder history;
  model::WholeState state;
  const auto write = [&state](uint64_t first, uint64_t second, uint64_t value, bool happens) {
    const std::string text = std::to_string(value);
    const std::string line = "HSET h f" + std::to_string(first % 4) + " " + text + " f" +
                             std::to_string(second % 4) + " " + text;
    return std::pair(line, happens ? model::Evaluate(MakeCommand(line), state).reply : Reply());
  };
  uint64_t entry = 0;
  for (uint64_t round = 0; round < 12; ++round) {
    const uint64_t start = round * 100;
    const bool happens = round % 2 == 0;
    history.Unknown(write(round, round + 1, 1000 + round, happens).first, start + 1);
    if (happens) ++entry;
    for (uint64_t client = 0; client < 8; ++client) {
      const auto [line, reply] = write(client, client * 3 + round, round * 8 + client, true);
      ++entry;
      At(history.Ok(line, reply, {start + 10 + client, start + 50 + client}, entry), entry);
    }
    const Reply all = model::Evaluate(MakeCommand("HGETALL h"), state).reply;
    history.Ok("HGETALL h", all, {start + 80, start + 81}, entry);
  }
  EXPECT_TRUE(ProvenByNarrowing(history.Build(), kBudget));
  EXPECT_EQ(SearchHistory(history.Build(), kBudget).verdict, Verdict::kUndecided);
}

}  // namespace
}  // namespace paxosstore::sim
