// These tests cover the fingerprints of ranges and the lists of unsettled objects in a running
// store. hint_test.cc covers restarts.
#include <gtest/gtest.h>

#include <map>
#include <random>
#include <string>
#include <vector>

#include "sim/store/oracles/shadow/range_summaries.h"
#include "tests/storage/machine.h"

namespace paxosstore::storage {
namespace {

RangeSummary RangeAfter(const std::vector<EntryRecord>& records) {
  Machine machine(1);
  EXPECT_TRUE(machine.Open().ok());
  for (const EntryRecord& record : records) machine.store().Write(record, Done());
  return machine.store().SummaryOfRange(Places());
}

TEST(RangeSummaries, MatchHoweverTheNewestValueHasArrived) {
  const ValuePtr value = MakeValue(1, "v");
  const RangeSummary chosen = RangeAfter({Chosen("a", 1, value)});
  EXPECT_TRUE(chosen.settled());
  EXPECT_EQ(RangeAfter({Accept("a", 1, kBallot, value), Promise("a", 2, Ballot(), true)}), chosen);
  EXPECT_EQ(RangeAfter({Chosen("b", 1, value), Chosen("a", 1, value), RemovalOf("b")}), chosen);
  for (const RangeSummary& pending :
       {RangeAfter({Accept("a", 1, kBallot, value)}),
        RangeAfter({Chosen("a", 1, value), Promise("b", 1, kBallot)})}) {
    EXPECT_TRUE(pending.Matches(chosen));
    EXPECT_FALSE(pending.settled());
  }
}

TEST(RangeSummaries, DifferIfTwoObjectsSwapTheirValuesOrVersions) {
  const ValuePtr x = MakeValue(1, "v"), y = MakeValue(2, "v");
  const RangeSummary range = RangeAfter({Chosen("a", 1, x), Chosen("b", 2, y)});
  EXPECT_FALSE(range.Matches(RangeAfter({Chosen("a", 1, y), Chosen("b", 2, x)})));
  EXPECT_FALSE(range.Matches(RangeAfter({Chosen("a", 2, x), Chosen("b", 1, y)})));
  EXPECT_FALSE(range.Matches(RangeAfter({Chosen("a", 2, y), Chosen("b", 1, x)})));
}

// The two slots lie at the border between two blocks of SlotSummaries. At first most of their
// objects are unsettled, and later few.
TEST(RangeSummaries, FollowRandomWritesToCrowdedSlots) {
  std::vector<std::string> names = {""};
  for (uint32_t i = 0; names.size() < 200; ++i) {
    std::string name = std::string(i % 12, '\xe9') + std::to_string(i);
    if (const uint32_t slot = SlotOfObject(name); slot == 127 || slot == 128) names.push_back(name);
  }
  Machine machine(1);
  ASSERT_TRUE(machine.Open().ok());
  std::map<std::string, LogState> logs;
  std::mt19937 random(1);
  for (uint64_t write = 1; write <= 2000; ++write) {
    const std::string& name = names[random() % names.size()];
    const uint64_t entry = logs[name].chosen.value() + 1;
    const ValuePtr value = MakeValue(write, "v");
    const EntryRecord records[] = {Accept(name, entry, {write, NodeId(1)}, value),
                                   Promise(name, entry, {write, NodeId(1)}),
                                   Chosen(name, entry, value), RemovalOf(name)};
    const EntryRecord& record = records[random() % 2 + (random() % 2000 + 400 < write ? 2 : 0)];
    machine.store().Write(record, Done());
    ApplyRecord(record, &logs[name]);
    if (record.kind == EntryRecord::Kind::kRemoved) logs.erase(name);
    if (write % 10 != 0) continue;
    sim::RecordedStates states;
    for (const auto& [object, log] : logs) states.emplace_back(object, &log);
    ASSERT_EQ(sim::FindWrongRange(machine.store(), states), std::nullopt) << write;
    int visits = 0;
    machine.store().VisitUnsettled(Places(), [&visits](const auto&) { return ++visits < 2; });
    ASSERT_EQ(visits, 2);
  }
}

}  // namespace
}  // namespace paxosstore::storage
