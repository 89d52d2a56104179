#include "net/transport/founding.h"

#include <gtest/gtest.h>

namespace paxosstore::net {
namespace {

constexpr NodeId n1(1), n2(2), n3(3);

struct Node {
  Node(NodeId self, FoundingId own) : founding(self, own, [this](FoundingId id) { kept = id; }) {}

  bool Settles() {
    founding.SettleAmong({n1, n2, n3});
    return founding.id().is_settled;
  }

  FoundingId kept;
  Founding founding;
};

TEST(Founding, TheFirstMemberSettlesWhenItHasMetAllOthers) {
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

}  // namespace
}  // namespace paxosstore::net
