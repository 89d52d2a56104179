#include <gmock/gmock.h>
#include <paxsim/test.h>

#include <cassert>
#include <csignal>
#include <cstdlib>

#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

PAXSIM_TEST(Macro, WorksWithoutOptions) {
  sim.Nodes(1, [](Node&) {});
  sim.Run();
}

PAXSIM_TEST(Macro, AFailedExpectationInANodeFailsTheRun,
            {.seeds = 1, .expect_failure = "expectation at failures_test.cc"}) {
  sim.Nodes(1, [](Node&) { EXPECT_EQ(1, 2); });
  sim.Run();
}

extern "C" __attribute__((noinline, no_sanitize("undefined"))) void WriteThrough(
    volatile int* pointer) {
  *pointer = 1;
}
extern "C" __attribute__((noinline)) void GiveUp() { std::abort(); }
int* volatile no_pointer = nullptr;

TEST(Failures, EveryWayToDieIsAFailureWithItsPlace) {
  EXPECT_THAT(FailureOf(OneNode([](Node&) { WriteThrough(no_pointer); })),
              StartsWith("SIGSEGV in WriteThrough: n1: "));
  EXPECT_THAT(FailureOf(OneNode([](Node&) { GiveUp(); })), StartsWith("SIGABRT in GiveUp: n1: "));
  EXPECT_THAT(FailureOf(OneNode([](Node& node) { assert(node.starts() == 0); })),
              StartsWith("assert(node.starts() == 0): n1: failures_test.cc:"));
  EXPECT_EQ(FailureOf(OneNode([](Node&) { throw std::runtime_error("oh"); })), "exception: n1: oh");
  EXPECT_EQ(FailureOf(OneNode([](Node&) { _Exit(3); })), "crash: the process exited with status 3");
  EXPECT_THAT(FailureOf(OneNode([](Node&) { std::raise(SIGALRM); })), StartsWith("hang: "));
}

TEST(Failures, EachRunStartsWithFreshGlobals) {
  static int runs = 0;
  const SimBody body = OneNode([](Node&) { assert(++runs == 1); });
  EXPECT_EQ(FailureOf(body), "");
  EXPECT_EQ(FailureOf(body), "");
}

TEST(Failures, ARunContinuesPastAKnownCrashAndFindsTheNextBug) {
  const SimBody body = [](Sim& sim) {
    sim.Nodes(1, [](Node& node) {
      if (node.starts() == 1) WriteThrough(no_pointer);
    });
    sim.Finally("rare", [&] { return sim.node(n1).starts() != 2; });
    sim.Run();
  };
  EXPECT_THAT(FailureOf(body), StartsWith("SIGSEGV"));
  EXPECT_THAT(FailureOf(body, {.continue_past = {"in WriteThrough"}}), StartsWith("rare"));
}

TEST(Failures, OraclesFailAtTheirTimes) {
  const auto with = [](auto add_oracle) {
    return FailureOf([=](Sim& sim) {
      sim.Nodes(1, [](Node& node) { node.Every(Seconds(1), [] {}); });
      add_oracle(sim, [&sim](int seconds) { return sim.now() >= Instant() + Seconds(seconds); });
      sim.Run();
    });
  };
  EXPECT_EQ(with([](Sim& sim, auto after) {
              sim.Always("early", [=] { return after(5) ? "too late" : ""; });
            }),
            "early: too late");
  EXPECT_EQ(with([](Sim& sim, auto after) {
              sim.AfterHealing("late", Seconds(9), [=] { return after(20); });
            }),
            "");
  EXPECT_THAT(with([](Sim& sim, auto after) {
                sim.AfterHealing("late", Seconds(7), [=] { return after(20); });
              }),
              StartsWith("late"));
}

TEST(Failures, OraclesCountTheirCasesUnlessTheConditionDoes) {
  const SimBody body = [](Sim& sim) {
    sim.Nodes(2, [](Node&) {});
    sim.Finally("plain", [] { return true; });
    sim.Finally("lenient", [&sim] { return sim.tally("lenient").ExemptIf(true, "why not"); });
    sim.Run();
  };
  const Tallies expected = {
      {"lenient", {0, {{"why not", 1}}}}, {kNodesRecover, {2}}, {"plain", {1}}};
  EXPECT_EQ(TestCase("counts", body, {.thorough = true}).Run(1, {}).oracles, expected);
}

TEST(Failures, ProgressIsRequiredByDefault) {
  const auto answering_for = [](int seconds) {
    return [=](Sim& sim) {
      sim.Nodes(1, [](Node&) {});
      sim.Clients(1, [&](Client& client) {
        client.Record("ask", [&] {
          return sim.now() < Instant() + Seconds(seconds) ? std::optional(1) : std::nullopt;
        });
      });
      sim.Run();
    };
  };
  EXPECT_THAT(FailureOf(answering_for(0)), StartsWith(kSomethingAcknowledged));
  EXPECT_THAT(FailureOf(answering_for(5)), StartsWith(kProgressAfterHealing));
  EXPECT_EQ(FailureOf(answering_for(5), {.require_progress = false}), "");
  EXPECT_EQ(FailureOf(answering_for(100)), "");
}

TEST(Failures, ChecksAndFaultsWithoutEffectAreReported) {
  const auto with = [](SimBody more) {
    return [more](Sim& sim) {
      sim.Nodes(1, [](Node&) {});
      more(sim);
      sim.Run();
    };
  };
  EXPECT_THAT(
      FailureOf(with([](Sim& sim) { sim.Run(), sim.Finally("late", [] { return false; }); })),
      HasSubstr("before the run begins"));
  EXPECT_THAT(FailureOf(with([](Sim& sim) { sim.Faults({FaultsOfKind(FaultKind("poke"))}); })),
              HasSubstr("has no handler"));
  EXPECT_THAT(FailureOf(with([](Sim& sim) {
                sim.Linearizable<Register>();
                sim.Clients(1, [](Client& client) { client.Record("ask", [] { return 1; }); });
              })),
              HasSubstr("no history has any operation"));
  const SimBody unreached = with([](Sim& sim) { sim.Faults({CrashesAt(Milestone("votes"))}); });
  EXPECT_THAT(SearchSeeds(TestCase("test", unreached, {.seeds = 20})),
              HasSubstr("when a node votes has not happened"));
  const SimBody without_rate =
      with([](Sim& sim) { sim.Faults({Pauses({.every = {}, .nodes = 1})}); });
  EXPECT_GT(CountOf(TestCase("test", without_rate).Run(1, {}).faults, "pause"), 0u);
}

TEST(Failures, MisuseIsExplained) {
  EXPECT_THAT(FailureOf(OneNode([](Node& node) {
                Mutex& mutex = node.Make<Mutex>();
                mutex.lock(), mutex.lock();
              })),
              HasSubstr("already holds"));
  EXPECT_THAT(FailureOf(OneNode([](Node& node) {
                node.On<int>([](NodeId, int) {});
                node.Call<int>(n1, 1);
              })),
              HasSubstr("use Serve instead of On"));
  EXPECT_THAT(FailureOf([](Sim&) {}), HasSubstr("has not called sim.Run()"));
  EXPECT_THAT(
      FailureOf(OneNode([](Node& node) { node.executor().Post([&node] { node.Sleep({}); }); })),
      HasSubstr("outside a fiber of n1"));
  EXPECT_THAT(FailureOf(OneNode([](Node& node) { node.Send(n1, 1); })),
              HasSubstr("no handler for messages of the type int"));
  EXPECT_THAT(FailureOf(OneNode([](Node& node) { node.Send(n2, 1); })),
              HasSubstr("there is no node 2"));
  EXPECT_THAT(FailureOf(OneNode([](Node& node) {
                node.Serve<int>([](int) { return true; });
                node.Call<int>(n1, 1);
              })),
              HasSubstr("has the type bool, but Call expects int"));
}

TEST(Failures, ADeathOutsideTheNodesIsNotBlamedOnOne) {
  EXPECT_EQ(FailureOf([](Sim& sim) {
              sim.Nodes(1, [](Node&) {});
              sim.Always("throws", []() -> bool { throw std::runtime_error("oh"); });
              sim.Run();
            }),
            "exception: in the oracle \"throws\": oh");
  EXPECT_THAT(FailureOf(OneNode([](Node&) { throw 1; })), StartsWith("exception: something other"));
}

}  // namespace
}  // namespace paxsim
