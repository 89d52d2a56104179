#include "net/transport/founding.h"

#include <gtest/gtest.h>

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
  EXPECT_EQ(node.kept, (FoundingId{7, true}));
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

}  // namespace
}  // namespace paxosstore::net
