#include "core/replica/requests/load_limit.h"

#include <gtest/gtest.h>

#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

TEST(LoadLimit, RefusesRequestsOnlyWhileAQuorumHasLongQueues) {
  ServingReplica replica;
  const auto is_refused = [&replica] {
    replica.Run(Milliseconds(200));
    const std::string& answer = replica.Ask("SET k v");
    replica.Sync();
    return answer == "refused";
  };
  for (const NodeId node : {n2, n3}) replica.MeasureRoundTrip(node, Milliseconds(1));
  replica.Run(Seconds(2));
  for (int i = 0; i < 100; ++i) replica.Ask("SET k v");
  EXPECT_FALSE(is_refused()) << "silent peers are no overload";
  replica.MeasureRoundTrip(n2, Seconds(1));
  EXPECT_FALSE(is_refused()) << "a quorum is fast";
  replica.MeasureRoundTrip(n3, Seconds(1));
  EXPECT_TRUE(is_refused());
  replica.MeasureRoundTrip(n3, Milliseconds(1));
  EXPECT_FALSE(is_refused());
}

}  // namespace
}  // namespace paxosstore
