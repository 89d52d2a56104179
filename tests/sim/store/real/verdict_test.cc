#include "sim/store/real/verdict.h"

#include <gtest/gtest.h>

#include <variant>

namespace paxosstore::sim::real {
namespace {

using model::Reply;

class VerdictTest : public testing::Test {
 protected:
  using Handle = sim::History::Handle;

  Handle Start(std::vector<std::string> words) {
    ++clients_;
    return history_.Start(0, ClientId(clients_), 1,
                          {std::get<model::Command>(model::ParseCommand(std::move(words)))},
                          Instant{});
  }
  void Do(std::vector<std::string> words, Reply reply) {
    history_.EndOk(Start(std::move(words)), {std::move(reply)}, EntryId(), Instant{});
  }
  static sim::Moment AtTheStart() { return {}; }
  // The oracle that fails, or "".
  std::string Judge() {
    sim::Judge judge(&AtTheStart);
    const sim::RecordedHistory split = SplitByKey(Record(history_, {"t0"}));
    EXPECT_TRUE(CheckHistory(split, 100'000, &judge).empty());
    return judge.failed() ? judge.failure()->oracle : "";
  }

  sim::History history_{1};
  uint64_t clients_ = 0;
};

TEST_F(VerdictTest, UnansweredWritesMayHaveHappenedOrNot) {
  for (int i = 10; i < 60; ++i) Start({"append", "{t0}a", "v" + std::to_string(i) + ";"});
  Start({"incrby", "{t0}b", "5"});
  Do({"get", "{t0}a"}, Reply::Bulk("v12;v10;"));
  Do({"get", "{t0}b"}, Reply::Bulk("5"));
  EXPECT_EQ(Judge(), "");
}

TEST_F(VerdictTest, AStaleReadIsAFailure) {
  Do({"set", "{t0}a", "v1;"}, Reply::Ok());
  Do({"set", "{t0}b", "v2;"}, Reply::Ok());
  Start({"del", "{t0}b"});
  Do({"get", "{t0}a"}, Reply::Null());
  EXPECT_EQ(Judge(), "linearizability");
}

TEST_F(VerdictTest, EachKeyIsAHistoryOfItsOwn) {
  Do({"set", "{t0}a", "v1;"}, Reply::Ok());
  Do({"set", "{t0}b", "v2;"}, Reply::Ok());
  const sim::RecordedHistory split = SplitByKey(Record(history_, {"t0"}));
  ASSERT_EQ(split.objects.size(), 2u);
  EXPECT_EQ(split.objects[0].object, "{t0}a");
  Do({"exists", "{t0}a", "{t0}b"}, Reply::Integer(2));
  EXPECT_EQ(SplitByKey(Record(history_, {"t0"})).objects.size(), 1u);
}

TEST(Verdict, DamageExcusesSilenceOnlyWhereNobodyRepairsIt) {
  sim::Scenario scenario;
  scenario.world.store.repair = false;
  sim::FaultPlan done(2, {.at = {}, .kind = sim::faults::kBitRot, .node = NodeId(1)});
  EXPECT_TRUE(MajorityUndamaged(done, scenario));
  done.back().node = NodeId(2);
  EXPECT_FALSE(MajorityUndamaged(done, scenario));
  scenario.world.store.repair = true;
  EXPECT_TRUE(MajorityUndamaged(done, scenario));
}

}  // namespace
}  // namespace paxosstore::sim::real
