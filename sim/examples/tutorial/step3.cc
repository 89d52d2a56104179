// The register of step 2 without its bugs.
#include <paxsim/test.h>

using namespace paxsim;

constexpr NodeId kPrimary(1), kBackups[] = {NodeId(2), NodeId(3)};

// Runs each time a node starts, also after a crash.
static void Replica(Node& node) {
  Register& state = node.Make<Register>(std::stoi(node.ReadFile("value").value_or("0")));
  // A killed process may have left the file in the page cache only.
  node.WriteFile("value", std::to_string(state.value));
  Mutex& writing = node.Make<Mutex>();
  node.Serve<Register::Op>([&](const Register::Op& op) -> std::optional<int> {
    if (op.IsRead()) return state.value;
    const std::lock_guard lock(writing);  // The backups must see the writes in one order.
    node.WriteFile("value", std::to_string(op.write));  // This blocks until the file is durable.
    state.value = op.write;
    for (const NodeId backup : kBackups) {
      if (node.id() == kPrimary && !node.Call<int>(backup, op)) return std::nullopt;
    }
    return op.write;
  });
}

PAXSIM_TEST(Tutorial, Step3, {.seeds = 1000, .thorough = true}) {
  sim.Nodes(3, Replica);
  auto& history = sim.Linearizable<Register>();
  sim.Clients(3, [&](Client& client) {  // This is one operation of a client.
    const Register::Op op{.write = client.Chance(1, 2) ? client.Unique() : 0};
    history.Record(client, op, [&] { return client.Call<int>(kPrimary, op); });
  });
  sim.AfterHealing("the backups agree", Seconds(1), [&] {
    return std::ranges::all_of(kBackups, [&](NodeId backup) {
      return sim.Find<Register>(backup)->value == sim.Find<Register>(kPrimary)->value;
    });
  });
  sim.Faults(Swarm{Crashes(), Partitions(), BadLinks(), SlowDisks()}, Seconds(10));
  sim.Run();
}
