// The phases of a run, its event budget, and systems that bring their own machines and clients.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <paxsim/computer.h>

#include "absl/cleanup/cleanup.h"
#include "core/base/check.h"
#include "tests/sim/machines/ticker.h"
#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

using testing::HasSubstr;

// Notes each call with its time in milliseconds.
struct NotingWorkload final : Sim::Workload {
  explicit NotingWorkload(Sim* its_sim) : sim(*its_sim) {}
  void Note(const std::string& what) {
    notes += what + "@" + std::to_string(sim.now().ns / 1'000'000) + " ";
  }
  void Start() override { Note("start"); }
  Duration BeginGrace(Duration grace) override { return Note("grace"), grace; }
  void Pause(Instant end) override { Note("pause"), sim.RunTo(end); }
  void ExpectAnswers() override { Note("calm"); }
  bool HasAnswers(uint32_t) override { return true; }
  void Stop() override { Note("stop"); }
  ClientTotals Totals() override { return {}; }

  Sim& sim;
  std::string notes;
};

// Returns the notes of a run that has 100 events a second.
std::string PhasesOf(uint64_t event_budget, std::optional<Instant> until = {}, uint64_t seed = 1) {
  RunSettings settings;
  settings.until = until;
  Sim sim(seed, {.grace = Seconds(3), .event_budget = event_budget, .unwind = true}, {}, settings);
  sim.AddMachine<Ticker>();
  NotingWorkload& workload = sim.Make<NotingWorkload>(&sim);
  sim.Clients(&workload);
  sim.Then([&] { workload.Note("phase"), sim.RunFor(Seconds(1)); });
  sim.ThenCheck([&] { workload.Note("check"); });
  sim.Finally("at last", [&] { return workload.Note("finally"), true; });
  sim.Execute([&] { sim.Run(); });
  return workload.notes;
}

TEST(Phases, FollowEachOther) {
  EXPECT_EQ(PhasesOf(0),
            "start@0 grace@10000 pause@13000 calm@13000 stop@15000 phase@15000 check@16000 "
            "finally@16000 ");
}

TEST(Phases, AStoppedRunStillHasItsChecks) {
  EXPECT_EQ(PhasesOf(0, Instant() + Seconds(4)), "start@0 check@4000 ");
}

TEST(Phases, AnEventBudgetShortensThem) {
  EXPECT_THAT(PhasesOf(300), HasSubstr("grace@2000 pause@2500 calm@5000 stop@5000"));
}

TEST(Phases, OneSeedInTenKeepsItsWholeFaultPhase) {
  int whole = 0;
  for (uint64_t seed = 1; seed <= 1000; ++seed)
    whole += PhasesOf(30, {}, seed).starts_with("start@0 grace@10000 ") ? 1 : 0;
  EXPECT_NEAR(whole, 100, 30);
}

TEST(Phases, AWrittenOutRunKeepsTheLengthsThatItsBudgetGave) {
  const SimBody body = [](Sim& sim) { DescribeRegister(sim, /*durable=*/true), sim.Run(); };
  const TestCase test("test", body, {.grace = Seconds(2), .event_budget = 600});
  const RunResult first = test.Run(1, {}), again = test.WrittenOut(1, {})->Run(1, {});
  EXPECT_FALSE(first.failure.has_value());
  EXPECT_LT(first.events, 900u);
  EXPECT_EQ(again.answered, first.answered);
  EXPECT_EQ(again.ended_at, first.ended_at);
}

TEST(Phases, AwaitFailsOnlyAfterItsLimit) {
  const auto failure_within = [](Duration limit) {
    return FailureOf([limit](Sim& sim) {
      const Ticker& ticker = sim.AddMachine<Ticker>();
      sim.Then([&] {
        sim.Restart(n1);
        sim.Await("ticks", limit, Milliseconds(50), [&] { return ticker.ticks >= 100; });
      });
      sim.Run();
    });
  };
  EXPECT_EQ(failure_within(Seconds(1)), "");
  EXPECT_EQ(failure_within(Milliseconds(950)), "ticks: the condition is false");
}

TEST(OwnMachines, GetFaultsBesideNodes) {
  EXPECT_EQ(
      FailureOf([](Sim& sim) {
        const Ticker& ticker = sim.AddMachine<Ticker>();
        sim.Nodes(1, [](Node&) {});
        const FaultPlan plan = {{.at = Instant() + Seconds(1), .kind = faults::kCrash, .node = n1}};
        sim.FaultsFrom(&sim.Make<Injector>(&sim, plan), Seconds(2));
        sim.Finally("restarts", [&] { return ticker.started_at.back() == Instant() + Seconds(2); });
        sim.Finally("the other serves", [&] { return sim.node(n2).serves(); });
        sim.Run();
      }),
      "");
}

TEST(OwnMachines, AWholeProgramIsRestartedAndItsSignalIsReported) {
  const SimBody body = [](Sim& sim) {
    Computer& computer = sim.AddMachine<Computer>("n1");
    const auto program = [&computer](auto&, const auto&) {
      if (computer.starts() == 3) std::abort();
      return 1;
    };
    computer.set_command(
        {.name = "server", .program = program, .restarts = [](int) { return true; }});
    sim.Run();
  };
  EXPECT_THAT(FailureOf(body), testing::ContainsRegex("^SIGABRT.*: n1: "));
}

TEST(OwnMachines, AFailedCheckCanUnwind) {
  bool unwound = false;
  const SimBody body = [&unwound](Sim& sim) {
    const Ticker& ticker = sim.AddMachine<Ticker>();
    sim.Then([&] {
      const absl::Cleanup note = [&] { unwound = true; };
      CHECK(ticker.ticks == 0);
    });
    sim.Run();
  };
  EXPECT_THAT(FailureOf(body, {.fork = false, .unwind = true}), HasSubstr("ticker.ticks == 0"));
  EXPECT_TRUE(unwound);
  EXPECT_THAT(FailureOf(OneNode([](Node&) {}), {.unwind = true}),
              HasSubstr("clear Options::unwind"));
}

}  // namespace
}  // namespace paxsim
