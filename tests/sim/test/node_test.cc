#include <gmock/gmock.h>
#include <paxsim/test.h>

#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

struct Ping {
  int number;
};

TEST(Node, ADuplicatedRequestIsServedOnceButADatagramArrivesTwice) {
  int served = 0, received = 0;
  Sim sim(1);
  sim.Nodes(1, [&](Node& node) {
    node.Serve<Ping>([&](const Ping& ping) { return ++served, ping.number + 1; });
    node.On<std::string>([&](NodeId, const std::string&) { ++received; });
  });
  sim.RunFor(Seconds(1));
  sim.SetAllLinks({.loss = {}, .duplicate = {1, 1}, .reorder = {}});
  sim.Do(sim.AddClient(), [](Client& client) {
    EXPECT_EQ(client.Call<int>(n1, Ping{4}), 5);
    client.Send(n1, std::string("hello"));
  });
  sim.RunFor(Seconds(1));
  EXPECT_EQ(served, 1);
  EXPECT_EQ(received, 2);
}

TEST(Node, ACallWithoutAReplyTimesOut) {
  Sim sim(1);
  sim.Nodes(1,
            [](Node& node) { node.Serve<Ping>([](const Ping&) { return std::optional<int>(); }); });
  sim.Do(sim.AddClient(),
         [](Client& client) { EXPECT_EQ(client.Call<int>(n1, Ping{}, Seconds(3)), std::nullopt); });
  EXPECT_EQ(sim.now(), Instant() + Seconds(3));
}

TEST(Node, RunOnTellsARefusalFromACrash) {
  Sim sim(1);
  sim.Nodes(1, [](Node&) {});
  Node& node = sim.node(n1);
  sim.Do(sim.AddClient(), [&](Client& client) {
    EXPECT_EQ(client.RunOn(node, [&] { return Process::Current() == &node; }), true);
    client.After(Seconds(1), [&] { sim.Crash(n1); });
    client.Record("interrupted",
                  [&] { return client.RunOn(node, [&] { return node.Sleep(Seconds(2)), 1; }); });
    EXPECT_FALSE(client.refused());
    client.Record("down", [&] { return client.RunOn(node, [] { return 1; }); });
    EXPECT_TRUE(client.refused());
    sim.Start(n1);
    client.Sleep(Seconds(1));
    client.Record("retried", [&] {
      client.RunOn(node, [] {});
      sim.Crash(n1);
      return client.RunOn(node, [] { return 1; });
    });
    EXPECT_FALSE(client.refused());
  });
  EXPECT_EQ(sim.Result().unknown, 2u);
  EXPECT_EQ(sim.Result().not_done, 1u);
}

TEST(Node, ATraceShowsMessagesStatesAndOperationsAndChangesNothing) {
  const TestCase test("test", [](Sim& sim) {
    sim.Nodes(2, [](Node& node) {
      node.SetState("ready");
      node.SetState("ready");
      node.Serve<Ping>([&node](const Ping& ping) {
        return node.id() == n2 ? ping.number : node.Call<int>(n2, ping);
      });
    });
    sim.Clients(1, [](Client& client) {
      client.Record("ping", [&] { return client.Call<int>(n1, Ping{7}); });
    });
    sim.Run();
  });
  Trace trace;
  RunSettings settings;
  settings.recording = &trace;
  EXPECT_EQ(test.Run(1, settings).trace_hash, test.Run(1, {}).trace_hash);
  EXPECT_NE(test.Run(2, {}).trace_hash, test.Run(1, {}).trace_hash);
  EXPECT_EQ(trace.notes.size(), 2u);
  EXPECT_EQ(trace.messages.at(0).text, "Ping{7}");
  EXPECT_EQ(trace.messages.at(0).family, "Ping");
  EXPECT_EQ(trace.operations.at(0).reply, "7");
  EXPECT_TRUE(trace.operations.at(0).attempts.at(0).answered.has_value());
}

}  // namespace
}  // namespace paxsim
