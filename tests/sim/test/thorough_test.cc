// What Options::thorough finds. Each mistake here passes without that option.
#include <gmock/gmock.h>
#include <paxsim/test.h>

#include "absl/container/flat_hash_set.h"
#include "absl/strings/str_join.h"
#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

using ::testing::HasSubstr;

const Options kThorough{.seeds = 3, .thorough = true}, kAsVersion1{.seeds = 3, .thorough = false};

void DoNothing(Node&) {}

// Expects that the first seeds of `body` fail with `text`, and only with Options::thorough.
void ExpectFound(const SimBody& body, const std::string& text) {
  EXPECT_EQ(SearchSeeds(TestCase("test", body, kAsVersion1)), "");
  const std::string first = FailureOf(body, kThorough);  // SearchSeeds would also shrink it.
  EXPECT_THAT(first.empty() ? SearchSeeds(TestCase("test", body, kThorough)) : first,
              HasSubstr(text));
}

// Expects that some seeds of `body` fail, and only with Options::thorough.
void ExpectFoundBySomeSeeds(const SimBody& body) {
  EXPECT_EQ(FailingSeeds(body, kAsVersion1), 0);
  EXPECT_GT(FailingSeeds(body, kThorough), 0);
}

TEST(Thorough, LeavingTheOptionOutGivesOneWarning) {
  const auto printed_with = [](const Options& options) {
    static int tests = 0;
    testing::internal::CaptureStderr();
    SearchSeeds(TestCase("Old.Test" + Show(++tests), OneNode(DoNothing), options));
    return testing::internal::GetCapturedStderr();
  };
  EXPECT_EQ(printed_with(kThorough) + printed_with(kAsVersion1), "");
  EXPECT_THAT(
      printed_with({.seeds = 3}),
      testing::MatchesRegex("warning: Old.Test[0-9]+ does not set Options::thorough[^\n]*\n"));
}

PAXSIM_TEST(Thorough, ACorrectSystemPassesAndRepeats, {.seeds = 60, .thorough = true}) {
  DescribeRegister(sim, /*durable=*/true);
  sim.Faults({Partitions(), Flapping(), OneWayLinks(), SlowLinks()}, Seconds(6),
             {.crash_keeps_cache = {}});
  sim.Run();
}

PAXSIM_TEST(Thorough, DISABLED_HashedOrder, kThorough) {
  sim.Nodes(1, [](Node& node) {
    absl::flat_hash_set<int> numbers;
    for (int i = 0; i < 1000; ++i) numbers.insert(i);
    node.WriteFile("numbers", absl::StrJoin(numbers, " "));
  });
  sim.Run();
}

TEST(Thorough, TheOrderOfAHashedContainerIsNotDeterministic) {
  EXPECT_THAT(SearchSeeds(kPaxsimTestThoroughDISABLED_HashedOrder),
              HasSubstr("is not deterministic"));
}

TEST(Thorough, TheHashCoversFilesAndMessages) {
  const std::function<void(Node&, std::string)> uses[] = {
      [](Node& node, std::string text) { node.WriteFile("file", text); },
      [](Node& node, std::string text) { node.WriteFile(text, ""); },
      [](Node& node, std::string text) { node.Send(n1, text); },
      [](Node&, std::string text) { Write(**Connect(n1, 80), text).IgnoreError(); }};
  for (const auto& use : uses) {
    const auto hash_with = [&](const Options& options, char last) {
      const auto body = [&](Sim& sim) {
        sim.Nodes(1, [](Node& node) {
          node.On<std::string>([](NodeId, const std::string&) {});
          node.Keep(*node.streams().Listen("0.0.0.0", 80));
        });
        sim.Nodes(1, [&](Node& node) { use(node, std::string(60, 'x') + last); });
        sim.Run();
      };
      return TestCase("test", body, options).Run(1, {}).trace_hash;
    };
    EXPECT_EQ(hash_with(kAsVersion1, 'a'), hash_with(kAsVersion1, 'b'));
    EXPECT_EQ(hash_with(kThorough, 'a'), hash_with(kThorough, 'a'));
    EXPECT_NE(hash_with(kThorough, 'a'), hash_with(kThorough, 'b'));
  }
}

void ServeEcho(Node& node) {
  node.Serve<int>([](int number) { return number; });
}

// Returns a body whose clients expect a prompt answer from each node.
SimBody ImpatientClients(uint32_t nodes, const FaultFamily& family) {
  return [=](Sim& sim) {
    sim.Nodes(nodes, ServeEcho);
    const auto ask = [&](Client& client) {
      const auto call = [&] {
        return client.Call<int>(client.Pick(sim.nodes()), 1, Milliseconds(3));
      };
      if (!client.Record("ask", call)) sim.Fail("answers are prompt", "one is late");
    };
    sim.Clients(2, ask, Milliseconds(5));
    sim.Faults({family}, Seconds(2));
    sim.Run();
  };
}

TEST(Thorough, LinkFaultsHitClients) {
  for (const auto family :
       {Partitions, Flapping, OneWayLinks, SlowLinks, LowBandwidth, ConnectionResets}) {
    for (const uint32_t nodes : {1, 3}) {
      SCOPED_TRACE(family({}).name + " with " + Show(nodes) + " nodes");
      const SimBody body = ImpatientClients(nodes, family({Milliseconds(20)}));
      EXPECT_EQ(FailureOf(body, kAsVersion1), "");
      EXPECT_THAT(FailureOf(body, kThorough), HasSubstr("one is late"));
    }
  }
}

TEST(Thorough, AStoredFailureKeepsTheClientsOfItsFaults) {
  TestCase test = kPaxsimTestThoroughACorrectSystemPassesAndRepeats;
  test.plan.faults = {
      Fault{.kind = faults::kPartition, .nodes = 1, .clients = 1, .other_clients = 6}};
  FailureCase failing;
  failing.scenario = test.WrittenOut(1, {});
  const auto read = RegisteredTests().ParseFailure(RegisteredTests().WriteFailure(failing, {}), "");
  ASSERT_TRUE(read.ok()) << read.status();
  EXPECT_EQ(Describe(read->scenario->Clone()->faults().at(0)),
            "partition n1 c1 from the other nodes and c2 c3");
}

PAXSIM_TEST(Thorough, APartitionPutsEachClientOnOneSideOrOnNeither, kThorough) {
  sim.Nodes(2, ServeEcho);
  Client* const clients[] = {&sim.AddClient(), &sim.AddClient(), &sim.AddClient()};
  sim.Inject({.kind = faults::kPartition, .nodes = 1, .clients = 1, .other_clients = 2});
  std::string reached;
  for (Client* each : clients) {
    for (const NodeId node : {n1, n2})
      sim.Do(*each,
             [&](Client& client) { reached += client.Call<int>(node, 1) ? ToString(node) : "-"; });
  }
  EXPECT_EQ(reached, "1--212");
  sim.Run();
}

// Returns a body in which node 1 answers the clients, and node 2 runs `main`.
SimBody BesideAHealthyNode(std::function<void(Node&)> main) {
  return [main](Sim& sim) {
    sim.Nodes(1, ServeEcho);
    sim.Nodes(1, main);
    sim.Clients(
        1, [](Client& client) { client.Record("ask", [&] { return client.Call<int>(n1, 1); }); },
        Seconds(1));
    sim.Run();
  };
}

TEST(Thorough, EachNodeMustRecover) {
  const std::string exits = "n2 keeps exiting after the faults have ended: no luck";
  ExpectFound(BesideAHealthyNode([](Node& node) { node.Exit("no luck"); }), exits);
  ExpectFound(BesideAHealthyNode(
                  [](Node& node) { node.After(Seconds(5), [&node] { node.Exit("no luck"); }); }),
              exits);
  ExpectFound(BesideAHealthyNode([](Node& node) { node.Sleep(kForever); }),
              "the main function of n2 has not returned");
  const auto recovers_late = [](Node& node) {
    if (node.starts() <= 3) node.After(Seconds(5), [&node] { node.Exit("no luck"); });
  };
  EXPECT_EQ(FailureOf(BesideAHealthyNode(recovers_late), kThorough), "");
}

TEST(Thorough, TheSeedSwitchesFibersAtAFreeLock) { ExpectFoundBySomeSeeds(CheckThenAct<Mutex>); }

TEST(Thorough, TheSeedOrdersReadyFibers) {
  ExpectFoundBySomeSeeds(OneNode([](Node& node) {
    int& last = node.Make<int>();
    for (const int i : {1, 2}) node.Spawn([&last, i] { PAXSIM_ASSERT(++last == i); });
  }));
  ExpectFoundBySomeSeeds(OneNode([](Node& node) {
    int& last = node.Make<int>(-1);
    for (const int i : {1, 2}) {
      node.After(Seconds(i), [&node, &last, i] {
        node.WaitUntil([&] { return last >= 0; });
        PAXSIM_ASSERT(++last == i);
      });
    }
    node.After(Seconds(3), [&last] { last = 0; });
  }));
}

PAXSIM_TEST(Thorough, HandlersUnderOneMutexKeepTheOrderOfALink,
            {.seeds = 20, .thorough = true, .ordered_links = true}) {
  int last = 0;
  sim.Nodes(1, [&last](Node& node) {
    node.On<int>([&last, &mutex = node.Make<Mutex>()](NodeId, int number) {
      const std::lock_guard lock(mutex);
      EXPECT_EQ(number, ++last);
    });
  });
  sim.Nodes(1, [](Node& node) {
    for (int i = 1; i <= 50; ++i) node.Send(n1, i);
  });
  sim.Run();
  EXPECT_EQ(last, 50);
}

PAXSIM_TEST(Thorough, ATimerThatHasGivenWayCanBeCancelled, {.seeds = 20, .thorough = true}) {
  int fired = 0;
  TimerId timers[2];
  sim.Nodes(1, [&](Node& node) {
    for (const int i : {0, 1})
      timers[i] = node.After(Seconds(1), [&, i] { ++fired, node.Cancel(timers[1 - i]); });
  });
  sim.Run();
  EXPECT_EQ(fired, 1);
}

PAXSIM_TEST(Thorough, AnInjectedFaultWaitsForItsTimeAndItsCondition, kThorough) {
  static constexpr Milestone kTicks("ticks");
  sim.Nodes(3, [](Node& node) { node.Every(Seconds(2), [&node] { node.Reach(kTicks); }); });
  const Instant later = Instant() + Seconds(3);
  sim.Inject({.kind = faults::kCrash, .when = {.milestone = kTicks, .node = n1}});
  sim.Inject({.at = later, .kind = faults::kCrash, .node = n2});
  sim.Inject({.at = later, .kind = faults::kCrash, .when = {.milestone = kTicks}});
  for (const NodeId node : sim.nodes()) {
    sim.RunUntil([&] { return !sim.running(node); }, Seconds(5));
    EXPECT_EQ(sim.now(), Instant() + Seconds(node.value() + 1));
  }
  sim.Run();
}

TEST(Thorough, AFaultThatNeverHappensFailsTheTest) {
  const auto with_family = [](const FaultFamily& family) {
    return [=](Sim& sim) { sim.Nodes(2, DoNothing), sim.Faults({family}), sim.Run(); };
  };
  ExpectFound(with_family(Crashes({.every = {}, .from = Seconds(20)})), "begins at 20.0");
  ExpectFound(with_family(Crashes({.every = {}, .until = Milliseconds(100)})), "but ends at 0.1");
  ExpectFound(with_family(Crashes({.every = {}, .nodes = 0b100})), "has no existing node");
  ExpectFound(with_family(Crashes({Seconds(100'000)})), "family crashes has not happened");
  ExpectFound(with_family(Rings()), "family rings has not happened");
  const auto with_fault = [](const Fault& fault) {
    return [=](Sim& sim) { sim.Nodes(2, DoNothing), sim.Inject(fault), sim.Run(); };
  };
  ExpectFound(with_fault({.at = Instant() + Seconds(11), .kind = faults::kCrash, .node = n1}),
              "the injected crash has not happened");
  ExpectFound(with_fault({.kind = faults::kCrash, .node = n1, .when = {Milestone("votes")}}),
              "when a node votes has not happened");
  ExpectFound(with_fault({.kind = faults::kSyncError, .node = n1, .lasts = Seconds(1)}),
              "cannot end by itself");
}

}  // namespace
}  // namespace paxsim
