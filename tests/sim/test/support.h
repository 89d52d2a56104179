// Helpers for the tests of the library.
#ifndef PAXOSSTORE_TESTS_SIM_TEST_SUPPORT_H_
#define PAXOSSTORE_TESTS_SIM_TEST_SUPPORT_H_

#include <paxsim/test_case.h>

#include <mutex>
#include <string>

namespace paxsim {

inline constexpr NodeId n1(1), n2(2);

// Returns "oracle: what" of the failure of one forked run of `body`, or "" if it passes.
inline std::string FailureOf(SimBody body, Options options = {}, uint64_t seed = 1) {
  const RunResult result = TestCase("test", std::move(body), std::move(options)).Run(seed, {});
  return result.failure.has_value() ? result.failure->oracle + ": " + result.failure->what : "";
}

// Returns how many of the seeds 1 to 40 fail `body`.
inline int FailingSeeds(const SimBody& body, const Options& options) {
  int count = 0;
  for (uint64_t seed = 1; seed <= 40; ++seed) count += !FailureOf(body, options, seed).empty();
  return count;
}

// Two fibers take the last item, and hold a Lock only for the check and again for the change.
template <typename Lock>
void CheckThenAct(Sim& sim) {
  int items = 1;
  sim.Nodes(1, [&items](Node& node) {
    const auto take = [&items, &lock = node.Make<Lock>()] {
      if (const std::lock_guard held(lock); items == 0) return;
      const std::lock_guard held(lock);
      --items;
    };
    node.Spawn(take);
    node.After(Microseconds(50), take);
  });
  sim.Finally("no item is taken twice", [&] { return items == 0; });
  sim.Run();
}

// Returns a body with one node that runs `main`.
template <typename Main>
SimBody OneNode(Main main) {
  return [main](Sim& sim) {
    sim.Nodes(1, main);
    sim.Run();
  };
}

// Describes a register on one node, with three clients. If `durable` is false, the node answers a
// write before its disk holds it.
inline void DescribeRegister(Sim& sim, bool durable) {
  sim.Nodes(1, [durable](Node& node) {
    Register& state = node.Make<Register>(std::stoi(node.ReadFile("value").value_or("0")));
    node.Serve<Register::Op>(
        [&node, &state, durable, &mutex = node.Make<Mutex>()](const Register::Op& op) {
          const std::lock_guard lock(mutex);
          const auto store = [&node, op] { node.WriteFile("value", std::to_string(op.write)); };
          if (!op.IsRead()) durable ? store() : node.Spawn(store);
          return state.Apply(op);
        });
  });
  sim.Clients(3, [&history = sim.Linearizable<Register>()](Client& client) {
    const Register::Op op{client.Chance(1, 2) ? client.Unique() : 0};
    history.Record(client, op, [&] { return client.Call<int>(n1, op); });
  });
  sim.Faults({Crashes(), BadLinks(), SlowDisks()}, Seconds(6), {.crash_keeps_cache = {}});
}

}  // namespace paxsim

#endif  // PAXOSSTORE_TESTS_SIM_TEST_SUPPORT_H_
