#include "core/replica/context/read_queries.h"

#include <gtest/gtest.h>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

TEST(ReadQueries, ThoseOfOneTurnForOneReplicaLeaveTogether) {
  LoneReplica replica;
  ReadQueries queries(&replica.core, &replica.members);
  const Turn turn(&replica.core);
  queries.Ask(n2, {"a", 1, EntryId(5)});
  queries.Ask(n3, {"b", 2, EntryId(6)});
  queries.Ask(n2, {"c", 3, EntryId(7)});
  EXPECT_EQ(replica.network.count, 0u);
  queries.Send();
  queries.Send();
  std::string sent;
  for (const auto& [to, message] : replica.network.TakeAll())
    sent += ToString(to) + ": " + ToString(*message) + "\n";
  EXPECT_EQ(sent, "2: read? a at 5, c at 7\n3: read? b round 2 at 6\n");
}

TEST(ReadQueries, AVeryLongNameEndsItsBundle) {
  LoneReplica replica;
  ReadQueries queries(&replica.core, &replica.members);
  const Turn turn(&replica.core);
  queries.Ask(n2, {std::string(1 << 20, 'a'), 1, EntryId()});
  EXPECT_EQ(replica.network.count, 1u);
}

TEST(ReadQueries, AFullBundleLeavesAtOnce) {
  LoneReplica replica;
  ReadQueries queries(&replica.core, &replica.members);
  const Turn turn(&replica.core);
  for (uint64_t i = 0; i <= ReadQueries::kBundledMax; ++i) queries.Ask(n2, {"a", i, EntryId()});
  const auto sent = replica.network.Take<ReadBundle>();
  ASSERT_EQ(sent.size(), 1u);
  EXPECT_EQ(sent[0].second.queries.size(), ReadQueries::kBundledMax.value());
}

}  // namespace
}  // namespace paxosstore
