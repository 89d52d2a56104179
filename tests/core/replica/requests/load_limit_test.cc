#include "core/replica/requests/load_limit.h"

#include <gtest/gtest.h>

#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

// The peers answer nothing but the probes that the test names.
class LoadLimitTest : public testing::Test {
 protected:
  LoadLimitTest() {
    replica_.Run(Milliseconds(1));
    AnswerProbes({n2, n3}, Milliseconds(1));
    for (int i = 0; i < 100; ++i) first_answer_ = &replica_.Ask("SET k v");
  }

  void AnswerProbes(const std::vector<NodeId>& nodes, Duration round_trip) {
    for (int i = 0; i < 2; ++i) {
      Heartbeat answer = Healthy();
      for (const NodeId node : nodes)
        answer.answers_probe = replica_.members.health.BeginProbe(node);
      replica_.Run(round_trip);
      for (const NodeId node : nodes) replica_.members.health.Receive(node, Generation(), answer);
    }
  }
  bool Refuses() {
    replica_.Run(Milliseconds(150));
    const std::string& answer = replica_.Ask("SET k v");
    replica_.Sync();
    return answer == "refused";
  }

  ServingReplica replica_;
  const std::string* first_answer_ = nullptr;
};

TEST_F(LoadLimitTest, RefusesRequestsOnlyWhileAQuorumHasLongQueues) {
  EXPECT_FALSE(Refuses()) << "silent peers are no overload";
  AnswerProbes({n2}, Milliseconds(500));
  EXPECT_FALSE(Refuses()) << "a quorum is fast";
  AnswerProbes({n3}, Milliseconds(500));
  EXPECT_TRUE(Refuses());
  AnswerProbes({n3}, Milliseconds(1));
  EXPECT_FALSE(Refuses());
}

TEST_F(LoadLimitTest, AdmittedRequestsOutlastLongQueuesButNotAnOutage) {
  for (int i = 0; i < 6; ++i) AnswerProbes({n2, n3}, Milliseconds(500));
  EXPECT_EQ(*first_answer_, "");
  replica_.Run(Milliseconds(3500));
  EXPECT_NE(*first_answer_, "");
}

}  // namespace
}  // namespace paxosstore
