#include "sim/store/shards/guest/guests.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "sim/store/run/run.h"
#include "tests/nightly/nightly.h"

namespace paxosstore::sim {
namespace {

Scenario ManyFaults() {
  Scenario scenario;
  scenario.name = "many faults";
  scenario.world.store.segment_bytes = 64 << 10;
  scenario.world.store.repair = true;
  scenario.storage_damage = true;
  FaultSpec& faults = scenario.faults;
  for (FaultRate* rate : {&faults["crashes"], &faults["pauses"], &faults["partitions"],
                          &faults["bad_links"], &faults["sync_errors"], &faults["clocks"],
                          &faults["bandwidth"], &faults["full_disks"], &faults["misreads"]}) {
    rate->every = Seconds(1);
  }
  scenario.fault_time = Seconds(3);
  return scenario;
}

RunReport RunWith(const Scenario& scenario, uint64_t seed, Guests* guests) {
  RunOptions options;
  options.guests = guests;
  return RunScenario(scenario, seed, options);
}

class GuestsTest : public testing::Test {
 protected:
  void Play(uint32_t node) {
    const absl::Status set = guests_.Set(NodeId(node), PAXSIM_GUEST);
    ASSERT_TRUE(set.ok()) << set;
  }

  Guests guests_;
};

// The strongest thing that can be said of the pipe, of both its ends and of the wire's codec.
TEST_F(GuestsTest, AGuestOfTheSameBuildRepeatsTheRunEventForEvent) {
  Play(1);
  Play(3);
  for (uint64_t seed = 1; seed <= ShortOrNightly(1, 6); ++seed) {
    const RunReport alone = RunWith(ManyFaults(), seed, nullptr);
    const RunReport played = RunWith(ManyFaults(), seed, &guests_);
    EXPECT_FALSE(played.failure.has_value()) << played.failure->what;
    EXPECT_EQ(played.trace_hash, alone.trace_hash) << "seed " << seed;
    EXPECT_EQ(played.events, alone.events);
  }
}

TEST_F(GuestsTest, SlotsMoveBetweenGuestsAndOthersAsWithoutGuests) {
  Scenario scenario = ManyFaults();
  scenario.world.nodes = 6;
  scenario.world.parts = 2;
  scenario.faults["member_changes"].every = Milliseconds(100);
  scenario.faults["connection_resets"].every = Milliseconds(300);
  for (const uint32_t node : {1, 2, 4, 6}) Play(node);
  for (uint64_t seed = IsNightly() ? 1 : 3; seed <= 4; ++seed) {
    scenario.world.initial_members = seed < 4 ? 3 : 6;
    if (scenario.world.initial_members == 6) scenario.world.parts = 0;
    const RunReport played = RunWith(scenario, seed, &guests_);
    EXPECT_FALSE(played.failure.has_value()) << played.failure->what;
    EXPECT_EQ(played.trace_hash, RunWith(scenario, seed, nullptr).trace_hash) << "seed " << seed;
  }
}

TEST_F(GuestsTest, AClusterOfGuestsOnly) {
  for (uint32_t node = 1; node <= 3; ++node) Play(node);
  EXPECT_EQ(RunWith(ManyFaults(), 7, &guests_).trace_hash,
            RunWith(ManyFaults(), 7, nullptr).trace_hash);
}

// Only the oracles can have found it: the other nodes are right.
TEST_F(GuestsTest, TheBugOfOneGuestIsFound) {
  Play(2);
  guests_.set_planted_bug("kPromiseNotSynced");
  bool found = false;
  for (uint64_t seed = 1; seed <= 20 && !found; ++seed) {
    found = RunWith(ManyFaults(), seed, &guests_).failure.has_value();
  }
  EXPECT_TRUE(found);
  guests_.set_planted_bug("");
  const RunReport after = RunWith(ManyFaults(), 1, &guests_);
  EXPECT_EQ(after.trace_hash, RunWith(ManyFaults(), 1, nullptr).trace_hash)
      << "the failure is past";
}

TEST_F(GuestsTest, AProgramThatIsNoGuestIsNamed) {
  EXPECT_EQ(guests_.Set(NodeId(1), "/no/such/program").message(),
            "/no/such/program: cannot be started: No such file or directory");
  EXPECT_EQ(guests_.Set(NodeId(1), "/bin/true").message(),
            "/bin/true: is no guest: it does not speak the guest protocol "
            "(sim/store/shards/guest/README.md)");
}

TEST_F(GuestsTest, OraclesThatAGuestDoesNotAnswerAreNamedAndLeaveItAlone) {
  setenv("CANNOT_TELL", "COUNTERS MADE_ANEW ELEMENTS", 1);
  for (uint32_t node = 1; node <= 3; ++node)
    ASSERT_TRUE(guests_.Set(NodeId(node), SILENT_GUEST).ok());
  const std::string program = SILENT_GUEST;
  EXPECT_THAT(guests_.Unjudged(),
              testing::ElementsAre(program + ": all requests end",
                                   program + ": an engine keeps what it has told",
                                   program + ": replicas converge"));
  for (uint64_t seed = 1; seed <= ShortOrNightly(1, 3); ++seed) {
    const RunReport played = RunWith(ManyFaults(), seed, &guests_);
    EXPECT_FALSE(played.failure.has_value()) << played.failure->what;
    EXPECT_GT(played.clients.ok, 0);
  }
}

TEST_F(GuestsTest, WithoutSomeAnswersNothingCanBeJudged) {
  setenv("CANNOT_TELL", "STORED", 1);
  EXPECT_EQ(
      guests_.Set(NodeId(1), SILENT_GUEST).message(),
      std::string(SILENT_GUEST) + ": does not answer STORED, which the oracles need in every run");
}

}  // namespace
}  // namespace paxosstore::sim
