#include "net/transport/bootstrap.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "tests/nightly/nightly.h"

namespace paxosstore::net {
namespace {

constexpr NodeId n1(1), n2(2), n3(3), n4(4);

struct Node {
  Node(NodeId self, BootstrapId own) : bootstrap(self, own, [this](BootstrapId id) { kept = id; }) {
    bootstrap.SetMembers({n1, n2, n3}, n1);
  }

  bool Settles() {
    bootstrap.SettleIfFirst();
    return bootstrap.id().is_settled;
  }

  BootstrapId kept;
  Bootstrap bootstrap;
};

TEST(Bootstrap, TheFirstInitialMemberSettlesWhenItHasMetAllOthers) {
  Node node(n1, {11});
  EXPECT_EQ(node.bootstrap.Meet(n2, {22}), "");
  EXPECT_FALSE(node.Settles()) << "node 3 may have the id of an existing cluster";
  node.bootstrap.Meet(n3, {33});
  EXPECT_TRUE(node.Settles());
  EXPECT_EQ(node.kept, (BootstrapId{11, true}));
}

// The first may have lost its disk since, and have another number.
TEST(Bootstrap, NobodyElseDoes) {
  Node node(n2, {22});
  node.bootstrap.Meet(n1, {11});
  node.bootstrap.Meet(n3, {33});
  EXPECT_FALSE(node.Settles());
}

// The id of the first may not have arrived yet.
TEST(Bootstrap, NobodyDoesAfterTheFirstHasGone) {
  Node first(n1, {11}), second(n2, {22});
  first.bootstrap.Meet(n2, {22});
  for (Node* node : {&first, &second}) {
    node->bootstrap.Meet(n3, {33});
    node->bootstrap.SetMembers({n2, n3}, n1);
    EXPECT_FALSE(node->Settles());
  }
}

TEST(Bootstrap, TheIdIsNotTakenFromANodeThatHoldsNothing) {
  Node node(n2, {22});
  EXPECT_EQ(node.bootstrap.Meet(n4, {7, true}), "");
  EXPECT_FALSE(node.Settles());
  node.bootstrap.SetMembers({n1, n2, n3, n4},
                            n1);  // it had lost its disk, and learns of the change
  node.bootstrap.Meet(n4, {7, true});
  EXPECT_EQ(node.kept, (BootstrapId{7, true}));
}

TEST(Bootstrap, ANodeThatHoldsNothingWaitsUntilASecondMemberHasTheId) {
  Node node(n4, {44});
  node.bootstrap.Meet(n1, {7, true});
  EXPECT_FALSE(node.Settles());
  node.bootstrap.Meet(n2, {8, true});  // node 1 has lost its disk
  EXPECT_EQ(node.kept, (BootstrapId{8, true}));
}

TEST(Bootstrap, TheIdIsToldAgainToThoseWhoCanTakeItAndHaveNone) {
  Node node(n1, {7, true});
  node.bootstrap.Meet(n2, {22});
  node.bootstrap.Meet(n3, {});
  EXPECT_TRUE(node.bootstrap.IsLackedBy(n2));
  EXPECT_FALSE(node.bootstrap.IsLackedBy(n3));
  node.bootstrap.Meet(n2, {7, true});
  EXPECT_FALSE(node.bootstrap.IsLackedBy(n2));
}

TEST(Bootstrap, ButFromTheFirstInitialMemberAfterItHasGone) {
  Node node(n2, {22});
  node.bootstrap.SetMembers({n2, n3}, n1);
  node.bootstrap.Meet(n1, {7, true});
  EXPECT_EQ(node.kept, (BootstrapId{7, true}));
}

TEST(Bootstrap, ANodeThatHasLostItsDiskTakesTheSettledId) {
  Node node(n1, {11});
  node.bootstrap.Meet(n2, {22});
  EXPECT_EQ(node.bootstrap.Meet(n3, {7, true}), "");
  EXPECT_TRUE(node.Settles());
  EXPECT_EQ(node.kept, (BootstrapId{7, true}));
}

TEST(Bootstrap, OnlySettledIdsThatDifferAreRefused) {
  Node node(n1, {7, true});
  EXPECT_EQ(node.bootstrap.Meet(n2, {7, true}), "");
  EXPECT_EQ(node.bootstrap.Meet(n2, {8}), "");
  EXPECT_EQ(node.bootstrap.Meet(n2, {}), "");
  EXPECT_NE(node.bootstrap.Meet(n2, {8, true}), "");
  EXPECT_EQ(node.bootstrap.id(), (BootstrapId{7, true}));
}

// Its folder may have an id that it cannot tell.
TEST(Bootstrap, NothingIsSettledWhileAMemberRunsAnOlderProgram) {
  Node node(n1, {11});
  node.bootstrap.Meet(n2, {22});
  node.bootstrap.Meet(n3, {});
  EXPECT_FALSE(node.Settles());
}

// Three initial members and two further nodes. These are added, the first initial member goes,
// nodes hear of that late, and disks are lost: the next one when the node before has met all
// members again.
class World {
 public:
  explicit World(uint64_t seed) : random_(seed) {
    for (uint32_t node = 1; node <= kNodes; ++node) BeginEmpty(NodeId(node));
  }

  // Returns why a node was refused, if one was.
  std::string Step() {
    const NodeId node(static_cast<uint32_t>(1 + random_() % kNodes));
    const NodeId other(static_cast<uint32_t>(1 + random_() % kNodes));
    const uint64_t kind = random_() % 40;
    if (kind == 0 && !recovering_.has_value()) LoseDisk(node);
    if (kind == 1 && !recovering_.has_value()) ChangeMembers();
    if (kind < 6) nodes_.at(node).SetMembers(members_, n1);
    return kind < 6 || node == other ? "" : Tell(node, other);
  }
  bool AllHaveAnId() const {
    return std::ranges::all_of(nodes_, [](const auto& n) { return n.second.id().is_settled; });
  }
  const std::string& story() const { return story_; }

 private:
  static constexpr uint32_t kNodes = 5;

  void BeginEmpty(NodeId node) {
    nodes_.erase(node);
    nodes_.try_emplace(node, node, BootstrapId{++proposals_}, [](BootstrapId) {});
    nodes_.at(node).SetMembers(members_, n1);
  }
  void LoseDisk(NodeId node) {
    story_ += ToString(node) + " loses its disk. ";
    BeginEmpty(node);
    recovering_ = node;
    unmet_ = {members_.begin(), members_.end()};
    unmet_.erase(node);
  }
  void ChangeMembers() {
    if (members_.front() != n1) return;
    story_ += "The members change. ";
    if (members_.size() < kNodes) return members_.push_back(NodeId(members_.back().value() + 1));
    members_.erase(members_.begin());
  }
  std::string Tell(NodeId from, NodeId to) {
    story_ += ToString(from) + " tells " + ToString(to) + ". ";
    std::string refusal = nodes_.at(to).Meet(from, nodes_.at(from).id());
    if (recovering_ == to && unmet_.erase(from) > 0 && unmet_.empty()) recovering_.reset();
    if (recovering_ != to) nodes_.at(to).SettleIfFirst();
    return refusal;
  }

  std::mt19937_64 random_;
  std::map<NodeId, Bootstrap> nodes_;
  std::vector<NodeId> members_ = {n1, n2, n3};
  std::optional<NodeId> recovering_;
  std::set<NodeId> unmet_;  // by it
  uint64_t proposals_ = 0;
  std::string story_;
};

TEST(Bootstrap, NodesOfOneClusterNeverRefuseEachOther) {
  const uint64_t kSeeds = ShortOrNightly(2000, 20'000);
  uint64_t complete = 0;
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    World world(seed);
    for (int step = 0; step < 200; ++step)
      ASSERT_EQ(world.Step(), "") << "seed " << seed << ": " << world.story();
    complete += world.AllHaveAnId() ? 1 : 0;
  }
  EXPECT_GT(complete, kSeeds / 2) << "without ids nobody is refused";
}

}  // namespace
}  // namespace paxosstore::net
