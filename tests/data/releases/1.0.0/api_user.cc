// A user of the public API of paxsim 1.0.0. It must compile and pass, unchanged, with every 1.x.
#include <fcntl.h>
#include <paxsim/check.h>
#include <paxsim/posix.h>
#include <paxsim/rapidcheck.h>
#include <paxsim/test.h>
#include <unistd.h>

#include <mutex>

using namespace paxsim;

constexpr NodeId kServer(1), kOther(2);
constexpr FaultKind kHiccup("hiccup");
constexpr Milestone kAdds("adds");

struct Sum {
  struct Op {
    int amount = 0;
    bool IsRead() const { return amount == 0; }
  };
  int Apply(const Op& op) { return total += op.amount; }
  auto operator<=>(const Sum&) const = default;
  int total = 0;
};

struct Adder {
  explicit Adder(Node& node) : sum{std::stoi(node.ReadFile("sum").value_or("0"))} {
    node.SetState("serving");
    node.Serve<Sum::Op>([this, &node](const Sum::Op& op) {
      const std::lock_guard lock(mutex);
      PAXSIM_ASSERT(op.amount >= 0);
      PAXSIM_SOMETIMES("a request arrives");
      PAXSIM_COUNT("requests", 1);
      PAXSIM_LOG("adds %d", op.amount);
      if (PAXSIM_BUGGIFY("slow request")) node.Sleep(Microseconds(500));
      node.Reach(kAdds);
      node.WriteFile("sum", std::to_string(sum.total + op.amount));
      return sum.Apply(op);
    });
  }
  Sum sum;
  Mutex mutex;
};

PAXSIM_TEST(Api, FaultsAndOracles,
            {.seeds = 5,
             .first_seed = 3,
             .disk = DiskProfile::kExt4,
             .ordered_links = true,
             .buggify = {1, 2},
             .calm_time = Seconds(1),
             .require_progress = true,
             .continue_past = {"known"},
             .fork = true,
             .real_time_limit = Seconds(600)}) {
  sim.Nodes<Adder>(2);
  History<Sum>& history = sim.Linearizable<Sum>("sum");
  sim.Clients(2, [&](Client& client) {
    const Sum::Op op{client.Pick(std::vector{0, client.Unique()})};
    history.Record(client, op, [&]() -> std::optional<int> {
      if (client.Chance(1, 4) && client.Below(2) == 0) return client.Refused();
      return client.Call<int>(kServer, op, Milliseconds(300));
    });
  });
  sim.OnFault(kHiccup, [&](const Fault& fault) { sim.Count("hiccups", fault.node.value()); });
  sim.Faults(Swarm{Crashes({.every = Milliseconds(500), .nodes = 0b01}), Partitions(), Pauses(),
                   CrashesAt(kAdds), FaultsOfKind(kHiccup)},
             Seconds(2));
  sim.Always("time runs forward", [&] { return sim.now() >= Instant(); });
  sim.AfterHealing("serves", Seconds(5), [&] { return sim.Find<Adder>(kServer) != nullptr; });
  sim.Finally("has a history", [&] { return std::string(history.empty() ? "it is empty" : ""); });
  sim.Run();
}

TEST(Api, TheOtherFaultFamiliesExist) {
  for (const FaultFamily& family : {CrashLoops({milestones::kCallsIo}),
                                    ZoneOutages(),
                                    SlowThreads(),
                                    Rings(),
                                    Flapping(),
                                    OneWayLinks(),
                                    BadLinks(),
                                    SlowLinks(),
                                    LowBandwidth(),
                                    Corruption(),
                                    ConnectionResets(),
                                    ClockErrors(),
                                    SlowDisks(),
                                    DiskStalls(),
                                    SyncErrors(),
                                    FullDisks(),
                                    ReadErrors(),
                                    Misreads(),
                                    BitRot(),
                                    LostWrites(),
                                    MisdirectedWrites(),
                                    LostTails(),
                                    LyingSyncs(),
                                    LostFiles(),
                                    Rollbacks(),
                                    Wipes()}) {
    EXPECT_NE(family.name, "");
  }
}

PAXSIM_TEST(Api, AWrongAnswerIsFound, {.seeds = 1, .expect_failure = "lineariz"}) {
  sim.Nodes(1, [](Node&) {});
  auto& history = sim.Linearizable<Register>();
  sim.Do(sim.AddClient(),
         [&](Client& client) { history.Record(client, {.write = 0}, [] { return 7; }); });
  sim.Run();
}

PAXSIM_TEST(Api, MessagesTimersAndStreams, {.seeds = 2}) {
  sim.Nodes(2, [&sim](Node& node) {
    int& received = node.Make<int>(0);
    node.On<int>([&received](NodeId, const int& number) { received = number; });
    if (node.id() == kOther) node.Every(Milliseconds(100), [&node] { node.Send(kServer, 5); });
    node.Cancel(node.After(Milliseconds(1), [&sim] { sim.Fail("timer", "was cancelled"); }));
    node.Spawn([&node, listener = *node.streams().Listen("0.0.0.0", 80)] {
      const auto stream = *Accept(*listener);
      node.Log("echoes");
      if (!Write(*stream, *Read(*stream, 1)).ok()) node.Exit("cannot write");
      node.Sleep(Seconds(1));
    });
  });
  sim.Latency({.share = {99, 100}, .within = Seconds(5)});
  Client& user = sim.AddClient();
  sim.RunFor(Seconds(2));
  sim.Do(user, [&](Client& client) {
    const Instant start = client.clock().Now();
    EXPECT_TRUE(client.WaitUntil([&] { return *sim.Find<int>(kServer) == 5; }, Seconds(5)));
    const auto stream = *Connect(kServer, 80);
    EXPECT_TRUE(Write(*stream, "x", Seconds(5)).ok());
    EXPECT_EQ(client.Record("echo", [&] { return *Read(*stream, 1, Seconds(5)); }), "x");
    EXPECT_EQ(client.Await<int>([](auto done) { done(3); }), 3);
    EXPECT_LT(client.Draw("die").Below(6), 6u);
    EXPECT_TRUE(client.clock().Now() > start);
  });
  sim.Run();
}

PAXSIM_TEST(Api, TheCLibraryReadsTheSimulatedDiskAfterACrash, {.seeds = 2}) {
  sim.Nodes(1, [](Node&) {});
  Client& user = sim.AddClient();
  Node& node = sim.node(kServer);
  const auto on_node = [&](auto work) {
    EXPECT_TRUE(sim.RunUntil([&] { return node.serves(); }, Seconds(5)));
    sim.Do(user, [&](Client& client) { EXPECT_TRUE(client.RunOn(node, work)); });
  };
  on_node([&] { node.WriteFile("file", "a"); });
  sim.Crash(kServer);
  sim.Start(kServer);
  char byte = 0;
  on_node([&] { EXPECT_EQ(read(open((PathOf(node) + "/file").c_str(), O_RDONLY), &byte, 1), 1); });
  EXPECT_EQ(byte, 'a');
  sim.Run();
}

RC_GTEST_PROP(Api, GeneratedScripts, ()) {
  const uint64_t seed = *AnySeed();
  const FaultPlan plan = *AnyFaultPlan({.kinds = {faults::kCrash, faults::kPause}, .nodes = 1});
  const auto script = *AnyScript(rc::gen::construct<Sum::Op>(AnyBetween(0, 4)), {.count_max = 8});
  CheckRun(seed, plan, [&](Sim& sim) {
    sim.Nodes<Adder>(1);
    auto& history = sim.Linearizable<Sum>();
    RunScript(sim, script, [&](Client& client, const Sum::Op& op) {
      history.Record(client, op, [&] { return client.Call<int>(kServer, op); });
    });
    sim.Run();
  });
}

struct ReadSum : ClientCommand<Sum> {
  void Perform(const Sum& model, Client& client) const override {
    std::optional<int> total;
    while (!total.has_value()) total = client.Call<int>(kServer, Sum::Op{});
    RC_ASSERT(*total == model.total);
  }
};

RC_GTEST_PROP(Api, GeneratedCommands, ()) {
  const auto commands = rc::state::gen::execOneOfWithArgs<ReadSum>();
  CheckCommands(Sum(), WithFaults(commands, {.kinds = {faults::kCrash}, .nodes = 1}),
                [](Sim& sim) { sim.Nodes<Adder>(1); });
}
