// A script is a list of timed client operations of the user's own type. RapidCheck generates and
// shrinks it, and RunScript performs it.
#ifndef PAXOSSTORE_SIM_LIB_PROPERTIES_SCRIPT_H_
#define PAXOSSTORE_SIM_LIB_PROPERTIES_SCRIPT_H_

#include <rapidcheck.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <ostream>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/lib/properties/check_run.h"
#include "sim/lib/properties/timeline.h"

namespace paxsim {

template <typename Operation>
struct ScriptStep {
  Instant at;           // the operation begins then, or when the client's previous one has ended
  uint32_t client = 1;  // from 1
  Operation operation;
};

// The steps are in order of time.
template <typename Operation>
using Script = std::vector<ScriptStep<Operation>>;

// The scripts that AnyScript may produce.
struct ScriptSpace {
  uint32_t clients = 3;
  // The operations start in [from, until), measured from the start of the run.
  Duration from = Milliseconds(100);
  Duration until = Seconds(3);
  uint32_t count_max = 50;  // the most operations in a script
};

// Generates a script that shrinks towards fewer, earlier and smaller operations of client 1.
template <typename Operation>
rc::Gen<Script<Operation>> AnyScript(rc::Gen<Operation> any_operation,
                                     const ScriptSpace& space = {}) {
  return AnyTimeline(
      rc::gen::map(
          rc::gen::tuple(std::move(any_operation), AnyBetween<uint32_t>(1, space.clients + 1),
                         AnyDuration(space.from, space.until)),
          [](const std::tuple<Operation, uint32_t, Duration>& drawn) {
            const auto& [operation, client, start] = drawn;
            return ScriptStep<Operation>{Instant() + start, client, operation};
          }),
      space.count_max);
}

// Adds the clients of `script` to `sim`, and runs until each has called
// `perform(Client&, const Operation&)` on its fiber for each of its steps. Fails the run if the
// operations make no progress for a minute after the start time of the last. This begins the run,
// so describe the system before the call, and call Sim::Run after it.
template <typename Operation, typename Perform>
void RunScript(Sim& sim, const Script<Operation>& script, Perform perform) {
  std::vector<Client*> clients;
  for (const ScriptStep<Operation>& step : script) {
    while (clients.size() < step.client) clients.push_back(&sim.AddClient());
  }
  sim.RunFor({});  // A client accepts work only after it has started.
  size_t done = 0;
  for (uint32_t i = 0; i < clients.size(); ++i) {
    clients[i]->Spawn([&, i, &client = *clients[i]] {
      uint64_t number = 0;
      for (const ScriptStep<Operation>& step : script) {
        if (step.client != i + 1) continue;
        client.Sleep(step.at - sim.now());
        client.Perform(++number, [&](Client&) {
          CatchAssertions(sim, [&] { perform(client, step.operation); });
        });
        ++done;
      }
    });
  }
  if (!script.empty()) sim.RunFor(std::max(script.back().at - sim.now(), Duration()));
  // If the run fails, RunUntil throws, and the fibers that use this frame never continue.
  while (done < script.size()) {
    if (!sim.RunUntil([&done, before = done] { return done > before; }, Seconds(60)))
      sim.Fail("operations end", "no operation of the script has ended for a minute");
  }
}

// RapidCheck finds this function by name, and prints counterexamples with it.
template <typename Operation>
void showValue(const Script<Operation>& script, std::ostream& out) {
  if (script.empty()) out << "no operations\n";
  for (const ScriptStep<Operation>& step : script)
    out << ToString(step.at) << " c" << step.client << " " << Show(step.operation) << "\n";
}

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_PROPERTIES_SCRIPT_H_
