#include <gmock/gmock.h>
#include <paxsim/test.h>

#include <mutex>
#include <vector>

#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

struct SetsOnDestruction {
  bool* flag;
  ~SetsOnDestruction() { *flag = true; }
};

TEST(Process, ACrashedLifeRunsNoMoreCode) {
  bool ran = false;
  Sim sim(1);
  sim.Nodes(1, [&](Node& node) {
    if (node.starts() > 1) return;
    node.Make<SetsOnDestruction>(&ran);
    node.After(Seconds(2), [held = std::make_shared<SetsOnDestruction>(&ran)] {});
    const SetsOnDestruction local{&ran};
    node.Sleep(Seconds(2));
    ran = true;
  });
  sim.RunFor(Seconds(1));
  EXPECT_FALSE(sim.node(n1).serves());
  sim.Restart(n1);
  sim.Run();
  EXPECT_FALSE(ran);
  EXPECT_EQ(sim.Find<SetsOnDestruction>(n1), nullptr);
}

TEST(Process, WaitUntilEndsWithItsConditionOrItsTimeout) {
  std::vector<std::pair<bool, Instant>> ends;
  bool flag = false;
  Sim sim(1);
  sim.Nodes(1, [&](Node& node) {
    node.After(Seconds(3), [&] { flag = true; });
    for (int i = 0; i < 2; ++i) {
      const bool met = node.WaitUntil([&] { return flag; }, Seconds(2));
      ends.emplace_back(met, sim.now());
    }
    node.Sleep(Seconds(5));  // The timeout of the second wait must not end this sleep.
    ends.emplace_back(true, sim.now());
  });
  sim.Run();
  const auto at = [](bool met, int seconds) {
    return std::pair(met, Instant() + Seconds(seconds));
  };
  EXPECT_THAT(ends, testing::ElementsAre(at(false, 2), at(true, 3), at(true, 8)));
}

TEST(Process, APausedProcessDoesNotRunAndACancelledTimerNeverFires) {
  int ticks = 0;
  Sim sim(1);
  sim.Nodes(1, [&](Node& node) {
    node.Every(Milliseconds(100), [&] { ++ticks; });
    node.Cancel(node.After(Milliseconds(1), [&] { ticks = 1000; }));
  });
  sim.RunFor(Seconds(1));
  sim.Pause(n1);
  sim.RunFor(Seconds(1));
  EXPECT_EQ(ticks, 10);
}

TEST(Process, AMutexIsGrantedInTheOrderOfAsking) {
  std::vector<int> order;
  Sim sim(1);
  sim.Nodes(1, [&](Node& node) {
    Mutex& mutex = node.Make<Mutex>();
    for (int i = 0; i < 3; ++i) {
      node.Spawn([&, i] {
        const std::lock_guard lock(mutex);
        order.push_back(i);
        node.Sleep(Seconds(3 - i));
        order.push_back(i);
      });
    }
  });
  sim.Run();
  EXPECT_THAT(order, testing::ElementsAre(0, 0, 1, 1, 2, 2));
}

TEST(Process, AProcessThatExitsIsRestarted) {
  Sim sim(1);
  sim.Nodes(1, [](Node& node) {
    if (node.starts() < 3) node.Exit("not yet");
    EXPECT_EQ(node.starts(), 3u);
  });
  sim.Run();
  EXPECT_TRUE(sim.node(n1).serves());
  EXPECT_EQ(sim.refusals(), 2u);
}

TEST(Process, BlockingStreamsEchoTimeOutAndEndWithAKilledProcess) {
  Sim sim(1);
  sim.Nodes(1, [](Node& node) {
    node.Spawn([&node, listener = *node.streams().Listen("0.0.0.0", 80)] {
      for (;;) {
        node.Spawn([stream = *Accept(*listener)] {
          for (std::string bytes; !(bytes = Read(*stream, 100).value_or("")).empty();)
            Write(*stream, bytes).IgnoreError();
        });
      }
    });
  });
  sim.RunFor(Seconds(1));
  sim.Do(sim.AddClient(), [&](Client&) {
    const std::unique_ptr<Stream> first = *Connect(n1, 80), second = *Connect(n1, 80);
    EXPECT_TRUE(Write(*first, "x").ok());
    EXPECT_EQ(Read(*first, 10, Seconds(1)).value(), "x");
    EXPECT_TRUE(absl::IsDeadlineExceeded(Read(*first, 10, Seconds(1)).status()));
    sim.KillProcess(n1);
    EXPECT_EQ(Read(*second, 10).value(), "");
  });
}

TEST(Process, AFiberMayBlockWhileItHandlesAnException) {
  std::vector<std::string> caught;
  Sim sim(1);
  sim.Nodes(2, [&](Node& node) {
    try {
      throw std::runtime_error(node.name());
    } catch (...) {
      node.Sleep(Seconds(node.id().value()));
      try {
        throw;
      } catch (const std::exception& error) {
        caught.emplace_back(error.what());
      }
    }
  });
  sim.Run();
  EXPECT_THAT(caught, testing::ElementsAre("n1", "n2"));
}

TEST(Process, ATracedRunMayEndWithOpenStreams) {
  RunSettings settings;
  settings.trace = [](const std::string&) {};
  const TestCase test("test", [](Sim& sim) {
    sim.Nodes(2, [](Node& node) {
      node.Keep(*node.streams().Listen("0.0.0.0", 80));
      node.Keep(node.streams().Connect({DefaultAddress(NodeId(3 - node.id().value())), 80},
                                       [&node](auto stream) { node.Keep(*std::move(stream)); }));
    });
    sim.Run();
  });
  EXPECT_FALSE(test.Run(1, settings).failure.has_value());
}

}  // namespace
}  // namespace paxsim
