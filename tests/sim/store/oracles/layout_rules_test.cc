#include "sim/store/oracles/layout_rules.h"

#include <gtest/gtest.h>

namespace paxosstore::sim {
namespace {

// Nodes 1 to 6 lie in three zones of one region, and node 7 in another region.
class LayoutRulesTest : public testing::Test {
 protected:
  static SlotGroup Held(Slots slots, std::vector<uint32_t> ids) {
    SlotGroup group{slots, {}};
    for (const uint32_t id : ids) group.nodes.emplace_back(id);
    return group;
  }
  static Configuration Changed(std::vector<uint32_t> ids, std::vector<NodeId> former = {}) {
    Configuration configuration = Configuration::OfFounders(Held({}, std::move(ids)).nodes);
    configuration.id = ConfigurationId(1);
    configuration.former = std::move(former);
    return configuration;
  }

  Judge judge_{[] { return Moment{}; }};
  LayoutRules rules_{&judge_,
                     {{NodeId(1), "eu/a"},
                      {NodeId(2), "eu/b"},
                      {NodeId(3), "eu/c"},
                      {NodeId(4), "eu/a"},
                      {NodeId(5), "eu/b"},
                      {NodeId(6), "eu/c"},
                      {NodeId(7), "us/a"}}};
};

TEST_F(LayoutRulesTest, AGroupKeepsThreeNodes) {
  rules_.CheckLegal(ShardId(), Changed({1, 2, 3}));
  EXPECT_FALSE(judge_.failed());
  rules_.CheckLegal(ShardId(), Changed({1, 2}));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(LayoutRulesTest, ARemovedNodeDoesNotReturn) {
  rules_.CheckLegal(ShardId(), Changed({2, 3, 4}, {NodeId(1)}));
  EXPECT_FALSE(judge_.failed());
  rules_.CheckLegal(ShardId(), Changed({1, 2, 3, 4}));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(LayoutRulesTest, AGroupKeepsThreeZones) {
  rules_.CheckZones(Changed({1, 2, 3, 5}));
  EXPECT_FALSE(judge_.failed());
  rules_.CheckZones(Changed({2, 3, 5}));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(LayoutRulesTest, SlotsStayInTheirRegion) {
  rules_.CheckRegionsKept({Held({}, {1, 2, 3})}, {Held({}, {2, 3, 4})});
  EXPECT_FALSE(judge_.failed());
  rules_.CheckRegionsKept({Held({}, {1, 2, 3})}, {Held({5, 9}, {1, 2, 3, 7})});
  EXPECT_TRUE(judge_.failed());
}

TEST_F(LayoutRulesTest, TheNodesOfAZoneHoldEqualShares) {
  rules_.CheckEven({Held({0, 999}, {1, 2, 3}), Held({1000, 1990}, {2, 3, 4})});
  EXPECT_FALSE(judge_.failed());
  rules_.CheckEven({Held({0, 999}, {1, 2, 3}), Held({1000, 1499}, {2, 3, 4})});
  EXPECT_TRUE(judge_.failed());
}

TEST_F(LayoutRulesTest, NodesOfDifferentZonesShareSlots) {
  rules_.CheckPartners({Held({0, 9}, {1, 2, 3}), Held({10, 19}, {2, 3, 4})});
  EXPECT_FALSE(judge_.failed());
  rules_.CheckPartners({Held({0, 9}, {1, 2, 3}), Held({10, 19}, {3, 4, 5})});
  EXPECT_TRUE(judge_.failed());
}

}  // namespace
}  // namespace paxosstore::sim
