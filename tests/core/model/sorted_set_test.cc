#include "core/model/sorted_sets/sorted_set.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/core/elements/map_view.h"
#include "tests/core/model/run_command.h"

namespace paxosstore::model {
namespace {

std::string RankedName(int i) { return "member:" + std::to_string(i); }

TEST(Score, IsOrderedAsItsNumber) {
  const std::vector<std::string> ascending = {"-inf", "-1e+300", "-2",  "-1.5",   "-1e-300", "0",
                                              "0.1",  "1",       "1.5", "1e+300", "inf"};
  for (size_t i = 0; i < ascending.size(); ++i) {
    const std::optional<Score> score = ParseScore(ascending[i]);
    ASSERT_TRUE(score.has_value()) << ascending[i];
    EXPECT_EQ(ToString(*score), ascending[i]);
    EXPECT_EQ(DecodeScore(Encode(*score)), *score);
    if (i == 0) continue;
    EXPECT_LT(*ParseScore(ascending[i - 1]), *score) << ascending[i];
    EXPECT_LT(Encode(*ParseScore(ascending[i - 1])), Encode(*score)) << ascending[i];
  }
  EXPECT_EQ(ParseScore("-0"), Score());
  EXPECT_EQ(ParseScore("1"), kScoreOfOne);
}

TEST(Score, IsToldWithTheDigitsThatTheClientWrote) {
  for (const char* text :
       {"0.1", "0.3", "3.14", "1e+21", "1.5e-07", "123456789012345", "1.7976931348623157e+308"}) {
    EXPECT_EQ(ToString(*ParseScore(text)), text);
  }
}

// A sorted set in an engine, with the score of a member as its rank.
class StoredSortedSet {
 public:
  explicit StoredSortedSet(int members) {
    for (int from = 0; from < members; from += 1000) {
      std::vector<std::string> add = {"ZADD", "z"};
      for (int i = from; i < members && i < from + 1000; ++i) {
        add.insert(add.end(), {std::to_string(i), RankedName(i)});
      }
      Run(add);
    }
  }
  Reply Run(const std::vector<std::string>& argv) {
    const MapView view(&elements_);
    ElementOverlay overlay(&view);
    const Evaluation result = Evaluate(std::get<Command>(ParseCommand(argv)), head_, overlay);
    EXPECT_NE(result.reply.kind, Reply::Kind::kError) << ToString(result.reply);
    writes_ = overlay.Batch().ops.size();
    written_bytes_ = BytesOf(overlay.Batch());
    ApplyTo(overlay.Batch(), elements_);
    reads_ = view.reads();
    return result.reply;
  }
  uint64_t reads() const { return reads_; }  // of the last command
  size_t writes() const { return writes_; }
  uint64_t written_bytes() const { return written_bytes_; }
  size_t elements() const { return elements_.size(); }

 private:
  ObjectState head_;
  ElementMap elements_;
  uint64_t reads_ = 0;
  size_t writes_ = 0;
  uint64_t written_bytes_ = 0;
};

TEST(SortedSet, CommandsReadAndWriteLittleOfALargeSet) {
  constexpr int kMembers = 30'000;
  StoredSortedSet set(kMembers);
  const std::string middle = std::to_string(kMembers / 2);
  const std::vector<std::vector<std::string>> commands = {
      {"ZADD", "z", middle + ".5", "new"},
      {"ZINCRBY", "z", "7000", "new"},
      {"ZRANK", "z", RankedName(kMembers / 2)},
      {"ZRANGE", "z", middle, middle},
      {"ZRANGE", "z", "10", "10", "REV"},
      {"ZRANGEBYSCORE", "z", middle, middle},
      {"ZRANGEBYSCORE", "z", "0", "inf", "LIMIT", middle, "1"},
      {"ZCOUNT", "z", "100", middle},
      {"ZREM", "z", "new"},
      {"ZPOPMIN", "z"},
      {"ZPOPMAX", "z"},
      {"ZREMRANGEBYRANK", "z", "5000", "5000"}};
  for (const auto& command : commands) {
    set.Run(command);
    EXPECT_LE(set.reads(), 1000u) << command[0];  // a few levels of 32 each
    EXPECT_LE(set.writes(), 16u) << command[0];
  }
}

TEST(SortedSet, RemovingManyCostsTheSameForEach) {
  const auto reads = [](int members, std::vector<std::string> command) {
    StoredSortedSet set(members);
    for (int i = 0; i < members && command[0] == "ZREM"; ++i) command.push_back(RankedName(i));
    set.Run(command);
    EXPECT_EQ(set.elements(), 0u);
    return set.reads();
  };
  EXPECT_EQ(reads(1000, {"ZREMRANGEBYRANK", "z", "0", "-1"}), 0u);
  for (const std::vector<std::string>& command :
       {std::vector<std::string>{"ZREM", "z"}, {"ZPOPMIN", "z", "9000"}}) {
    EXPECT_LT(reads(8000, command), 12 * reads(1000, command)) << command[0];
  }
}

TEST(SortedSet, RemovingARangeReadsAndWritesEachMemberOnce) {
  StoredSortedSet set(12'000);
  EXPECT_EQ(set.Run({"ZREMRANGEBYSCORE", "z", "1000", "(11000"}).integer, 10'000);
  EXPECT_LT(set.reads(), 11'500u);
  EXPECT_LT(set.writes(), 10'100u);
  for (int i = 0; i < 1000; i += 37) {
    EXPECT_EQ(set.Run({"ZRANK", "z", RankedName(i)}).integer, i);
    EXPECT_EQ(set.Run({"ZRANK", "z", RankedName(11'000 + i)}).integer, 1000 + i);
    EXPECT_EQ(set.Run({"ZSCORE", "z", RankedName(10'000 + i)}).kind, Reply::Kind::kNull);
  }
}

TEST(SortedSet, RemovingManyLongMembersDoesNotWriteTheirNames) {
  const auto name = [](int i) { return RankedName(i) + std::string(1000, 'x'); };
  StoredSortedSet set(0);
  for (int i = 0; i < 9003; ++i) set.Run({"ZADD", "z", std::to_string(i), name(i)});
  EXPECT_EQ(set.Run({"ZREMRANGEBYRANK", "z", "1", "-2"}).integer, 9001);
  EXPECT_LT(set.written_bytes(), 9001u * 70);
  EXPECT_EQ(set.Run({"ZRANK", "z", name(9002)}).integer, 1);
  EXPECT_LT(set.elements(), 16u);
}

TEST(SortedSet, IntersectionsAndDifferencesReadLittleOfALargeSet) {
  StoredSortedSet set(1000);
  set.Run({"ZADD", "few", "1", RankedName(5), "2", "other"});
  EXPECT_EQ(set.Run({"ZINTER", "2", "z", "few", "WITHSCORES"}).items.at(1).text, "6");
  EXPECT_LT(set.reads(), 20u);
  EXPECT_EQ(set.Run({"ZDIFF", "2", "few", "z"}).items.at(0).text, "other");
  EXPECT_LT(set.reads(), 20u);
}

TEST(SortedSet, RanksStayTrueWhateverComesAndGoes) {
  constexpr int kMembers = 5000;
  StoredSortedSet set(kMembers);
  const auto rank = [&](int i) { return set.Run({"ZRANK", "z", RankedName(i)}).integer; };
  for (int i = 0; i < kMembers; i += 97) EXPECT_EQ(rank(i), i);
  for (int i = 0; i < kMembers; i += 2) set.Run({"ZREM", "z", RankedName(i)});
  for (int i = 1; i < kMembers; i += 100) {
    EXPECT_EQ(rank(i), i / 2);
    EXPECT_EQ(set.Run({"ZRANGE", "z", std::to_string(i / 2), std::to_string(i / 2)}).items[0].text,
              RankedName(i));
  }
  set.Run({"ZREMRANGEBYRANK", "z", "0", "-1"});
  EXPECT_EQ(set.elements(), 0u);
}

}  // namespace
}  // namespace paxosstore::model
