#include "net/transport/founding.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace paxosstore::net {
namespace {

constexpr NodeId n1(1), n2(2), n3(3), n4(4);

struct Node {
  Node(NodeId self, FoundingId own) : founding(self, own, [this](FoundingId id) { kept = id; }) {
    founding.SetMembers({n1, n2, n3}, n1);
  }

  bool Settles() {
    founding.SettleIfFirst();
    return founding.id().is_settled;
  }

  FoundingId kept;
  Founding founding;
};

TEST(Founding, TheFirstFounderSettlesWhenItHasMetAllOthers) {
  Node node(n1, {11});
  EXPECT_EQ(node.founding.Meet(n2, {22}), "");
  EXPECT_FALSE(node.Settles()) << "node 3 may have the id of an existing cluster";
  node.founding.Meet(n3, {33});
  EXPECT_TRUE(node.Settles());
  EXPECT_EQ(node.kept, (FoundingId{11, true}));
}

// The first may have lost its disk since, and have another number.
TEST(Founding, NobodyElseDoes) {
  Node node(n2, {22});
  node.founding.Meet(n1, {11});
  node.founding.Meet(n3, {33});
  EXPECT_FALSE(node.Settles());
}

// The id of the first may not have arrived yet.
TEST(Founding, NobodyDoesAfterTheFirstHasGone) {
  Node first(n1, {11}), second(n2, {22});
  first.founding.Meet(n2, {22});
  for (Node* node : {&first, &second}) {
    node->founding.Meet(n3, {33});
    node->founding.SetMembers({n2, n3}, n1);
    EXPECT_FALSE(node->Settles());
  }
}

TEST(Founding, TheIdIsNotTakenFromANodeThatHoldsNothing) {
  Node node(n2, {22});
  EXPECT_EQ(node.founding.Meet(n4, {7, true}), "");
  EXPECT_FALSE(node.Settles());
  node.founding.SetMembers({n1, n2, n3, n4}, n1);  // it had lost its disk, and learns of the change
  node.founding.Meet(n4, {7, true});
  EXPECT_EQ(node.kept, (FoundingId{7, true}));
}

TEST(Founding, ANodeThatHoldsNothingWaitsUntilASecondMemberHasTheId) {
  Node node(n4, {44});
  node.founding.Meet(n1, {7, true});
  EXPECT_FALSE(node.Settles());
  node.founding.Meet(n2, {8, true});  // node 1 has lost its disk
  EXPECT_EQ(node.kept, (FoundingId{8, true}));
}

TEST(Founding, TheIdIsToldAgainToThoseWhoCanTakeItAndHaveNone) {
  Node node(n1, {7, true});
  node.founding.Meet(n2, {22});
  node.founding.Meet(n3, {});
  EXPECT_TRUE(node.founding.IsLackedBy(n2));
  EXPECT_FALSE(node.founding.IsLackedBy(n3));
  node.founding.Meet(n2, {7, true});
  EXPECT_FALSE(node.founding.IsLackedBy(n2));
}

TEST(Founding, ButFromTheFirstFounderAfterItHasGone) {
  Node node(n2, {22});
  node.founding.SetMembers({n2, n3}, n1);
  node.founding.Meet(n1, {7, true});
  EXPECT_EQ(node.kept, (FoundingId{7, true}));
}

TEST(Founding, ANodeThatHasLostItsDiskTakesTheSettledId) {
  Node node(n1, {11});
  node.founding.Meet(n2, {22});
  EXPECT_EQ(node.founding.Meet(n3, {7, true}), "");
  EXPECT_TRUE(node.Settles());
  EXPECT_EQ(node.kept, (FoundingId{7, true}));
}

TEST(Founding, OnlySettledIdsThatDifferAreRefused) {
  Node node(n1, {7, true});
  EXPECT_EQ(node.founding.Meet(n2, {7, true}), "");
  EXPECT_EQ(node.founding.Meet(n2, {8}), "");
  EXPECT_EQ(node.founding.Meet(n2, {}), "");
  EXPECT_NE(node.founding.Meet(n2, {8, true}), "");
  EXPECT_EQ(node.founding.id(), (FoundingId{7, true}));
}

// Its folder may have an id that it cannot tell.
TEST(Founding, NothingIsSettledWhileAMemberRunsAnOlderProgram) {
  Node node(n1, {11});
  node.founding.Meet(n2, {22});
  node.founding.Meet(n3, {});
  EXPECT_FALSE(node.Settles());
}

// Three founders and two further nodes. These are added, the first founder goes, nodes hear of that
// late, and disks are lost: the next one when the node before has met all members again.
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
    nodes_.try_emplace(node, node, FoundingId{++proposals_}, [](FoundingId) {});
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
  std::map<NodeId, Founding> nodes_;
  std::vector<NodeId> members_ = {n1, n2, n3};
  std::optional<NodeId> recovering_;
  std::set<NodeId> unmet_;  // by it
  uint64_t proposals_ = 0;
  std::string story_;
};

TEST(Founding, NodesOfOneClusterNeverRefuseEachOther) {
  constexpr uint64_t kSeeds = 20'000;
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
