#include "core/replica/elements/comparer.h"

#include <gtest/gtest.h>

#include "core/replica/context/shard_options.h"
#include "core/replica/elements/element_digest.h"
#include "tests/core/replica/elements/copying_replica.h"

namespace paxosstore {
namespace {

// The engine has the elements a and b of k.
struct JudgingReplica : CopyingReplica {
  explicit JudgingReplica(const ShardOptions& options = {}) : CopyingReplica(options) {
    Put(1, "a", "1");
    Put(2, "b", "2");
    elements.ApplyAll();
  }
  // The question to both others about the next piece.
  CompareQuery Compare() {
    elements.comparer.CompareSome();
    const auto asked = network.Take<CompareQuery>();
    return asked.size() == 2 ? asked[0].second : CompareQuery();
  }
  void Answer(NodeId from, const CompareQuery& query, uint64_t digest) {
    elements.comparer.Receive(from, CompareReply{query.round, digest});
  }
  bool kept() const { return Held() == "2: a=1 b=2"; }
};

TEST(Comparer, ElementsThatBothOthersHaveOtherwiseAreReplaced) {
  JudgingReplica replica;
  const CompareQuery query = replica.Compare();
  EXPECT_EQ(query.object, "k");
  EXPECT_EQ(query.entry, EntryId(2));
  replica.Answer(n2, query, 77);
  EXPECT_TRUE(replica.kept()) << "n2 may be wrong";
  replica.Answer(n3, query, 77);
  EXPECT_FALSE(replica.kept());
  EXPECT_EQ(replica.network.Take<ElementsQuery>().size(), 1u) << "they are copied";
}

TEST(Comparer, WithoutAMajorityThatAgreesNothingIsReplaced) {
  JudgingReplica replica;
  CompareQuery query = replica.Compare();
  replica.Answer(n2, query, 77);
  replica.Answer(n3, query, 78);
  EXPECT_TRUE(replica.kept());
  replica.Compare();  // the end of the objects
  const CompareQuery next = replica.Compare();
  replica.Answer(n2, next, 77);
  replica.Answer(n3, query, 77);
  EXPECT_TRUE(replica.kept()) << "this was an answer to the earlier question";
}

TEST(Comparer, AnswersForTheSameEntryOnly) {
  JudgingReplica replica;
  CompareQuery query{"k", 5, EntryId(2), "", ""};
  replica.elements.comparer.Receive(n3, query);
  const auto replies = replica.network.Take<CompareReply>();
  ASSERT_EQ(replies.size(), 1u);
  EXPECT_EQ(replies[0].second.digest, DigestOf({{"a", "1"}, {"b", "2"}}));
  query.entry = EntryId(1);
  replica.elements.comparer.Receive(n3, query);
  EXPECT_TRUE(replica.network.TakeAll().empty());
}

TEST(Comparer, GoesThroughAllObjectsPieceByPiece) {
  ShardOptions options;
  options.compare_bytes = 1;
  JudgingReplica replica(options);
  replica.Learn("m", 1, Puts(1, "c", "3"));
  replica.elements.ApplyAll();
  std::string pieces;
  for (int i = 0; i < 5; ++i) {
    const CompareQuery query = replica.Compare();
    pieces += query.object + "(" + query.after + "," + query.upto + "] ";
  }
  EXPECT_EQ(pieces, "k(,a] k(a,] m(,] (,] k(,a] ");
}

TEST(Comparer, ComesBackToOldObjectsWhileNewOnesComeFaster) {
  JudgingReplica replica;
  replica.Learn("a string", 1, storage::MakeValue(1, "v"));
  std::string compared;
  for (int made = 0; made < 8; made += 2) {
    compared += replica.Compare().object + " ";
    for (const int i : {made, made + 1})
      replica.Learn("m" + std::to_string(i), 1, Puts(1, "c", "3"));
    replica.elements.ApplyAll();
  }
  EXPECT_EQ(compared, "k  k m0 ");
}

}  // namespace
}  // namespace paxosstore
