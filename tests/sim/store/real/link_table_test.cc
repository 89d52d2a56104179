#include "sim/store/real/link_table.h"

#include <gtest/gtest.h>

namespace paxosstore::sim::real {
namespace {

class LinkTableTest : public testing::Test {
 protected:
  static constexpr size_t kBytes = 1000;
  size_t Arrivals(uint32_t from, uint32_t to) {
    return table_.Decide(from, to, kBytes, Instant{}).arrivals.size();
  }

  LinkTable table_{1, 3, sim::LinkOptions(), sim::LinkOptions()};
};

TEST_F(LinkTableTest, BlocksOneWayUntilHealed) {
  table_.SetBlocked(1, 2, true);
  EXPECT_EQ(Arrivals(1, 2), 0u);
  EXPECT_EQ(Arrivals(2, 1), 1u);
  EXPECT_EQ(Arrivals(0, 2), 1u);
  table_.Heal();
  EXPECT_EQ(Arrivals(1, 2), 1u);
}

TEST_F(LinkTableTest, LosesAndRepeatsOnlyBetweenNodes) {
  sim::LinkOptions bad;
  bad.loss = {1, 1};
  table_.SetAllLinks(bad);
  EXPECT_EQ(Arrivals(1, 2), 0u);
  EXPECT_EQ(Arrivals(0, 1), 1u);
  bad.loss = {};
  bad.duplicate = {1, 1};
  table_.SetAllLinks(bad);
  EXPECT_EQ(Arrivals(3, 2), 2u);
}

TEST_F(LinkTableTest, PacketsQueueForANarrowLink) {
  table_.SetBandwidth(1, 2, 10'000);  // ten packets a second
  const Duration first = table_.Decide(1, 2, kBytes, Instant{}).arrivals.at(0);
  const Duration second = table_.Decide(1, 2, kBytes, Instant{}).arrivals.at(0);
  EXPECT_GE(first, Milliseconds(100));
  EXPECT_GE(second, Milliseconds(200));
  for (int i = 0; i < 10; ++i) Arrivals(1, 2);
  EXPECT_EQ(Arrivals(1, 2), 0u);
  EXPECT_GT(table_.counters().overflowed, 0u);
}

}  // namespace
}  // namespace paxosstore::sim::real
