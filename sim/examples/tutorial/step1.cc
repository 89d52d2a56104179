// A first test: a register with a primary and two backups. It has a bug; README.md finds it.
#include <paxsim/test.h>

using namespace paxsim;

constexpr NodeId kPrimary(1), kBackups[] = {NodeId(2), NodeId(3)};

// Runs each time a node starts, also after a crash.
static void Replica(Node& node) {
  Register& state = node.Make<Register>(std::stoi(node.ReadFile("value").value_or("0")));
  node.Serve<Register::Op>([&](const Register::Op& op) -> std::optional<int> {
    const int result = state.Apply(op);
    if (op.IsRead()) return result;
    node.WriteFile("value", std::to_string(op.write));  // This blocks until the file is durable.
    for (const NodeId backup : kBackups) {
      if (node.id() == kPrimary && !node.Call<int>(backup, op)) return std::nullopt;
    }
    return result;
  });
}

PAXSIM_TEST(Tutorial, Step1, {.seeds = 1000, .thorough = true}) {
  sim.Nodes(3, Replica);
  auto& history = sim.Linearizable<Register>();
  sim.Clients(3, [&](Client& client) {  // This is one operation of a client.
    const Register::Op op{.write = client.Chance(1, 2) ? client.Unique() : 0};
    history.Record(client, op, [&] { return client.Call<int>(kPrimary, op); });
  });
  sim.Faults(Swarm{Crashes(), Partitions(), BadLinks(), SlowDisks()}, Seconds(10));
  sim.Run();
}
