#include "net/transport/founding.h"

#include <gtest/gtest.h>

namespace paxosstore::net {
namespace {

constexpr NodeId n1(1), n2(2), n3(3), n4(4);

struct Node {
  explicit Node(NodeId self, FoundingId own, const std::vector<NodeId>& founders = {n1, n2, n3})
      : founding(self, own, founders, [this](FoundingId id) { kept = id; }) {}

  FoundingId kept;
  Founding founding;
};

TEST(Founding, WhoHasMetAllFoundersSettlesOnTheProposalOfTheFirst) {
  for (const NodeId self : {n2, n4}) {
    Node node(self, {22});
    EXPECT_EQ(node.founding.Meet(n1, {11}), "");
    EXPECT_FALSE(node.founding.id().is_settled) << "node 3 may have the id of an existing cluster";
    node.founding.Meet(n3, {33});
    if (self != n2) node.founding.Meet(n2, {22});
    EXPECT_EQ(node.kept, (FoundingId{11, true}));
  }
}

TEST(Founding, ANodeThatHasLostItsDiskTakesTheSettledId) {
  Node node(n1, {11});
  node.founding.Meet(n2, {22});
  EXPECT_EQ(node.founding.Meet(n3, {7, true}), "");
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
TEST(Founding, NothingIsSettledWhileAFounderRunsAnOlderProgram) {
  Node node(n1, {11});
  node.founding.Meet(n2, {22});
  node.founding.Meet(n3, {});
  EXPECT_FALSE(node.founding.id().is_settled);
}

TEST(Founding, ANodeThatJoinsSettlesNothingByItself) {
  Node node(n1, {11}, {});
  node.founding.Meet(n2, {22});
  node.founding.Meet(n3, {33});
  EXPECT_FALSE(node.founding.id().is_settled);
}

}  // namespace
}  // namespace paxosstore::net
