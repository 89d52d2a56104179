// Does the random schedule test notice? Each planted bug of core/paxos and core/paxoslog, switched
// on alone, must be found within its budget of schedules.
#include <gtest/gtest.h>

#include <string>

#include "core/base/ids.h"
#include "core/base/planted_bug.h"
#include "tests/core/paxoslog/schedule.h"

namespace paxosstore {
namespace {

struct Case {
  PlantedBug bug;
  const char* name;
  uint64_t budget;  // schedules; about ten times what it took when this was written
};

void PrintTo(const Case& c, std::ostream* out) { *out << c.name; }

std::string NameOf(const testing::TestParamInfo<Case>& c) { return c.param.name; }

class PlantedBugs : public testing::TestWithParam<Case> {
 protected:
  void SetUp() override { internal_planted_bug::active = GetParam().bug; }
  void TearDown() override { internal_planted_bug::active = PlantedBug::kNone; }
};

TEST_P(PlantedBugs, IsFoundWithinItsBudget) {
  for (uint64_t seed = 1; seed <= GetParam().budget; ++seed) {
    const Verdict verdict = RunSeed(seed);
    if (!verdict.violation.has_value()) continue;
    RecordProperty("seeds", std::to_string(seed));
    RecordProperty("violation", *verdict.violation);
    return;
  }
  FAIL() << "not found in " << GetParam().budget << " schedules";
}

INSTANTIATE_TEST_SUITE_P(
    CorePaxosAndPaxosLog, PlantedBugs,
    testing::Values(Case{BugNamed("kPromiseNotSynced"), "PromiseNotSynced", 100},
                    Case{BugNamed("kAcceptNotSynced"), "AcceptNotSynced", 100},
                    Case{BugNamed("kIssueAcceptWithoutOwnPromise"), "IssueAcceptWithoutOwnPromise",
                         2000},
                    Case{BugNamed("kIssueAcceptTwice"), "IssueAcceptTwice", 100},
                    Case{BugNamed("kOwnerByBallot"), "OwnerByBallot", 4000},
                    Case{BugNamed("kNoneAcceptedCounts"), "NoneAcceptedCounts", 100},
                    Case{BugNamed("kReplicaCountedTwice"), "ReplicaCountedTwice", 100},
                    Case{BugNamed("kChosenNotFrozen"), "ChosenNotFrozen", 500},
                    Case{BugNamed("kOwnVoteCountedEarly"), "OwnVoteCountedEarly", 100},
                    Case{BugNamed("kAcceptIgnoresPromise"), "AcceptIgnoresPromise", 8000},
                    Case{BugNamed("kAdoptsNothing"), "AdoptsNothing", 200},
                    Case{BugNamed("kAdoptsLowestBallot"), "AdoptsLowestBallot", 4000},
                    Case{BugNamed("kBallotReusedAfterRestart"), "BallotReusedAfterRestart", 200},
                    Case{BugNamed("kFastPathAfterRestart"), "FastPathAfterRestart", 4000}),
    NameOf);

// Two replicas tell each other what they have, while the object changes faster than messages
// travel.
size_t AnswersToAnOldAnswer() {
  Cluster cluster(3);
  for (int i = 0; i < 2; ++i) {
    cluster.Propose(N(1), "v");
    cluster.Settle();
  }
  PaxosMessage old;
  old.entry = EntryId(1);
  old.chosen = {EntryId(0), Ballot(), std::make_shared<Value>()};
  Effects fx;
  ObjectLog log = cluster.log(N(1));
  log.Receive(N(3), old, fx);
  return fx.sends.size();
}

TEST(AnswersAnswered, WouldNeverEnd) {
  EXPECT_EQ(AnswersToAnOldAnswer(), 0u);
  internal_planted_bug::active = BugNamed("kAnswersAnswered");
  EXPECT_EQ(AnswersToAnOldAnswer(), 1u);
  internal_planted_bug::active = PlantedBug::kNone;
}

TEST(NoPlantedBug, NothingIsFound) {
  for (uint64_t seed = 1; seed <= 500; ++seed) {
    const Verdict verdict = RunSeed(seed);
    ASSERT_FALSE(verdict.violation.has_value()) << *verdict.violation << " in schedule " << seed;
  }
}

}  // namespace
}  // namespace paxosstore
