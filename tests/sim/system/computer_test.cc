#include <gtest/gtest.h>
#include <paxsim/check_guard.h>
#include <paxsim/computer.h>
#include <paxsim/process.h>

#include <array>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "absl/cleanup/cleanup.h"
#include "core/base/check.h"
#include "tests/sim/system/two_computers.h"

namespace paxosstore::sim {
namespace {

using paxsim::kForever;
using Words = std::vector<std::string>;

// Echoes a stream. Only its own completions keep it alive.
struct Echo : std::enable_shared_from_this<Echo> {
  void Continue() {
    while (!unsent.empty()) {
      const absl::StatusOr<size_t> written = stream->TryWrite(unsent);
      if (!written.ok()) return;
      unsent.remove_prefix(*written);
      if (*written > 0) continue;
      return stream->WaitWritable([self = shared_from_this()](absl::Status) { self->Continue(); });
    }
    stream->Read(buffer, [self = shared_from_this()](absl::StatusOr<size_t> bytes) {
      if (bytes.value_or(0) == 0) return;
      self->unsent = {self->buffer.data(), *bytes};
      self->Continue();
    });
  }

  std::unique_ptr<Stream> stream;
  std::shared_ptr<int> token;
  std::array<char, 100> buffer;
  std::string_view unsent;
};

// Accepts on one thread and echoes on another, until a signal arrives.
int EchoServer(System& system, const std::shared_ptr<int>& token) {
  const std::unique_ptr<EventLoop> loop = system.NewLoop(), worker = system.NewLoop();
  const std::unique_ptr<Listener> listener = loop->streams().Listen("0.0.0.0", 7).value();
  std::function<void()> accept = [&] {
    listener->Accept([&](absl::StatusOr<std::unique_ptr<Stream>> stream) {
      const auto echo = std::make_shared<Echo>();
      echo->stream = worker->streams().Adopt(*std::move(stream));
      echo->token = token;
      worker->Post([echo] { echo->Continue(); });
      accept();
    });
  };
  accept();
  const auto signals = system.WatchSignals(*loop, [&](Signal) {
    worker->Stop();
    loop->Stop();
  });
  const auto thread = system.StartThread([&] { worker->Run(); });
  const absl::Cleanup farewell = [&] { system.console().PrintError("stop\n"); };
  system.console().PrintError("rea");
  system.console().PrintError("dy\n");
  loop->Run();
  return 0;
}

// Sends a text to the machine "echo", and prints the answer.
int EchoClient(System& system) {
  const std::unique_ptr<EventLoop> loop = system.NewLoop();
  std::unique_ptr<Stream> stream;
  std::unique_ptr<Pending> pending;
  pending = loop->streams().LookUp("echo", [&](absl::StatusOr<Words> addresses) {
    pending = loop->streams().Connect({addresses.value().front(), 7}, [&](auto connected) {
      if (connected.ok()) stream = *std::move(connected);
      loop->Stop();
    });
  });
  loop->Run();
  if (stream == nullptr) return 3;
  EXPECT_EQ(stream->TryWrite("hello").value(), 5u);
  for (int i = 0; i < 5; ++i) {
    char byte = 0;
    stream->Read({&byte, 1}, [&](absl::StatusOr<size_t>) { loop->Stop(); });
    loop->Run();
    system.console().Print({&byte, 1});
  }
  return 0;
}

struct EchoRun : TwoComputers {
  explicit EchoRun(uint64_t seed = 1) : TwoComputers(seed, {.send_buffer_bytes = 5}) {
    simulation.addresses().SetName("echo", {DefaultAddress(server.id())});
    Start(server, [held = token](System& system) { return EchoServer(system, held); });
    Settle();
  }
  std::shared_ptr<int> token = std::make_shared<int>();
};

TEST(ComputerTest, ServesUntilASignalAndThenRefuses) {
  EchoRun run;
  run.Start(run.client, EchoClient);
  run.Settle();
  run.server.Send(Signal::kTerminate);
  run.Settle();
  run.Start(run.client, EchoClient);
  run.Settle();
  ASSERT_EQ(run.ends.size(), 3u);
  EXPECT_EQ(run.ends[0].output, "hello");
  EXPECT_EQ(run.ends[1].code, 0);
  EXPECT_EQ(run.ends[2].code, 3);
  EXPECT_EQ(run.log, (Words{"ready", "stop"}));
  EXPECT_FALSE(run.server.busy());
}

TEST(ComputerTest, EqualSeedsGiveEqualRuns) {
  const auto hash = [](uint64_t seed) {
    EchoRun run(seed);
    run.Start(run.client, EchoClient);
    run.Settle();
    return run.simulation.hash().value();
  };
  EXPECT_EQ(hash(1), hash(1));
  EXPECT_NE(hash(1), hash(2));
}

TEST(ComputerTest, PowerCutFreesEverythingAndReportsNothing) {
  EchoRun run;
  const auto before = run.token.use_count();
  absl::Status read;
  run.Start(run.client, [&](System&) {
    const std::unique_ptr<Stream> stream = paxsim::Connect(run.server.id(), 7).value();
    read = paxsim::Read(*stream, 1, Seconds(5)).status();
    return 0;
  });
  run.Settle();
  EXPECT_EQ(run.token.use_count(), before + 1);
  run.simulation.Crash(run.server.id());
  EXPECT_LT(run.token.use_count(), before);
  run.simulation.RunFor(Seconds(10));
  EXPECT_TRUE(absl::IsDeadlineExceeded(read)) << read;
  EXPECT_EQ(run.ends.at(0).code, std::nullopt);
  EXPECT_EQ(run.log, Words{"ready"});
}

TEST(ComputerTest, ThreadsAreUnwoundBeforeTheirParents) {
  for (const bool joins : {false, true}) {
    Words order;
    {
      TwoComputers run;
      run.Start(run.server, [&](System& system) {
        const absl::Cleanup last = [&] {
          system.Sleep(Seconds(1));
          order.push_back("parent");
        };
        auto child = system.StartThread([&] {
          const absl::Cleanup first = [&] { order.push_back("child"); };
          run.server.WaitUntil([] { return false; });
        });
        if (joins) child.reset();
        system.Sleep(kForever);
        order.push_back("unreachable");
        return 0;
      });
      run.Settle();
    }
    EXPECT_EQ(order, (Words{"child", "parent"}));
  }
}

TEST(ComputerTest, PlainProcessWaitsAndIsUnwound) {
  Simulation simulation(1, {}, {});
  Words steps;
  bool ready = false;
  paxsim::Process process(&simulation, simulation.AddNode(), "n1", [&] {
    const absl::Cleanup last = [&] { steps.push_back("unwound"); };
    process.WaitUntil([&] { return ready; });
    steps.push_back("ready");
    process.Await<int>([](auto) {});
  });
  simulation.StartAll();
  simulation.RunFor(Seconds(1));
  ready = true;
  simulation.RunFor(Seconds(1));
  simulation.KillProcess(process.id());
  EXPECT_EQ(steps, (Words{"ready", "unwound"}));
}

TEST(ComputerTest, ProcessMayEndWhileADestructorBlocks) {
  TwoComputers run;
  run.Start(run.server, [](System& system) {
    const absl::Cleanup slow = [&] { system.Sleep(kForever); };
    return 0;
  });
  run.Settle();
  run.simulation.KillProcess(run.server.id());
  run.Settle();
  EXPECT_EQ(run.ends.at(0).code, std::nullopt);
  EXPECT_EQ(std::uncaught_exceptions(), 0);
}

TEST(ComputerTest, FailedCheckReachesTheCallerOfTheSimulation) {
  for (const bool in_callback : {false, true}) {
    const CheckGuard guard;
    bool unwound = false;
    try {
      TwoComputers run;
      run.Start(run.server, [&](System& system) {
        const absl::Cleanup note = [&] { unwound = true; };
        const std::unique_ptr<EventLoop> loop = system.NewLoop();
        const auto thread = system.StartThread([&] { loop->Run(); });
        loop->Post([&] { CHECK(!in_callback); });
        system.Sleep(Milliseconds(100));
        CHECK(in_callback);
        return 0;
      });
      run.Settle();
      ADD_FAILURE();
    } catch (const CheckFailed& failed) {
      EXPECT_EQ(failed.message.find("!in_callback") != std::string::npos, in_callback);
      // The stack is that of the fiber, not that of the code that resumed it.
      const std::string stack = StackText(failed.stack);
      EXPECT_NE(stack, "");
      EXPECT_EQ(stack.find("Process::Resume"), stack.npos) << stack;
    }
    EXPECT_TRUE(unwound);
  }
}

TEST(ComputerTest, RestartsOnlyAsTheCommandSays) {
  TwoComputers run;
  run.simulation.Start(run.server.id());
  EXPECT_FALSE(run.server.busy());
  int runs = 0;
  run.server.set_command({.name = "count",
                          .program = [&](System&, const Words&) { return ++runs; },
                          .restarts = [](int code) { return code < 3; }});
  run.simulation.Start(run.server.id());
  run.Settle();
  EXPECT_EQ(runs, 3);
  EXPECT_FALSE(run.server.running());
}

TEST(ComputerTest, SignalWithoutAHandlerEndsTheProcess) {
  TwoComputers run;
  run.Start(run.server, [](System& system) {
    system.Sleep(kForever);
    return 0;
  });
  run.server.Send(Signal::kInterrupt);
  run.Settle();
  EXPECT_EQ(run.ends.at(0).code, std::nullopt);
}

TEST(ComputerTest, StoppedLoopKeepsItsWorkInOrder) {
  TwoComputers run;
  std::string order;
  run.Start(run.server, [&](System& system) {
    const std::unique_ptr<EventLoop> loop = system.NewLoop();
    loop->Post([&] { order += 'a', loop->Stop(), loop->Stop(); });
    loop->Post([&] { order += 'b'; });
    const TimerId cancelled = loop->After(Milliseconds(1), [&] { order += 'x'; });
    loop->After(Milliseconds(2), [&] { order += 'c', loop->Stop(); });
    loop->After(Milliseconds(500), [&] { order += 'y'; });
    loop->Stop();
    loop->Run();
    for (int i = 0; i < 2; ++i) {
      system.Sleep(Milliseconds(10));
      loop->Cancel(cancelled);
      order += '-';
      loop->Run();
    }
    return 0;
  });
  run.Settle();
  EXPECT_EQ(order, "-a-bc");
}

TEST(ComputerTest, LoopsInterleaveBySeedAndKeepTheOrderOfPosts) {
  std::set<std::string> orders;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    TwoComputers run(seed);
    std::string order;
    run.Start(run.server, [&](System& system) {
      const std::unique_ptr<EventLoop> one = system.NewLoop(), two = system.NewLoop();
      const auto first = system.StartThread([&] { one->Run(); });
      const auto second = system.StartThread([&] { two->Run(); });
      system.Sleep(Milliseconds(100));
      one->Post([&] { order += 'a'; });
      one->Post([&] { order += 'b', one->Stop(); });
      two->Post([&] { order += 'x', two->Stop(); });
      return 0;
    });
    run.Settle();
    EXPECT_EQ(run.ends.at(0).code, 0);
    orders.insert(order);
  }
  EXPECT_EQ(orders, (std::set<std::string>{"abx", "axb", "xab"}));
}

TEST(ComputerTest, LoopMayOutliveItsComputer) {
  std::unique_ptr<EventLoop> loop;
  std::unique_ptr<Listener> listener;
  TwoComputers run;
  run.Start(run.client, [&](System& system) {
    loop = system.NewLoop();
    listener = loop->streams().Listen("localhost", 0).value();
    loop->Run();
    return 0;
  });
  run.Settle();
  bool ran = false;
  loop->Post([&] { ran = true; });
  run.Settle();
  EXPECT_TRUE(ran);
}

}  // namespace
}  // namespace paxosstore::sim
