// Runs the commands of a stateful model (rc::state) in a Sim, one after the other.
#ifndef PAXOSSTORE_SIM_LIB_PROPERTIES_COMMANDS_H_
#define PAXOSSTORE_SIM_LIB_PROPERTIES_COMMANDS_H_

#include <rapidcheck.h>
#include <rapidcheck/state.h>

#include <cstdint>
#include <utility>

#include "sim/lib/properties/check_run.h"
#include "sim/lib/properties/fault_commands.h"

namespace paxsim {

// The system under test of the commands: a running simulation and one client.
struct Session {
  void Inject(const Fault& fault) { sim.Inject(fault); }
  void RunFor(Duration length) { sim.RunFor(length); }

  Sim& sim;
  Client& client;
};

// A command that runs outside the simulation, between its events. It may inspect the nodes, and
// advance the run with the functions of Sim.
template <typename Model>
using SimCommand = rc::state::Command<Model, Session>;

// A command that is one operation of the client. As usual, a subclass generates its arguments when
// it is constructed, and overrides apply, show and checkPreconditions.
template <typename Model>
class ClientCommand : public SimCommand<Model> {
 public:
  // Performs the operation on the client's fiber (Sim::Do), and checks its result with RC_ASSERT.
  // `model` is the state before the command. The model cannot learn that an outcome was unknown, so
  // under faults the operation must retry until it has an answer.
  virtual void Perform(const Model& model, Client& client) const = 0;

  void run(const Model& model, Session& session) const final {
    session.sim.Do(session.client, [&](Client& client) {
      CatchAssertions(session.sim, [&] { Perform(model, client); });
    });
  }
};

// Generates a seed, and a sequence of commands from the state `initial` with `generate`, which maps
// a model to a generator of SimCommands. Then, as in CheckRun, calls `describe` to add the nodes
// and oracles, runs the commands, and ends with Sim::Run. The first command begins while the nodes
// start.
template <typename Model, typename Generate>
void CheckCommands(const Model& initial, Generate generate, const SimBody& describe,
                   const Options& options = {}) {
  const uint64_t seed = *AnySeed().as("seed");
  const auto commands = *rc::state::gen::commands(initial, std::move(generate)).as("commands");
  const auto body = [&](Sim& sim) {
    describe(sim);
    Session session{sim, sim.AddClient()};
    rc::state::runAll(commands, initial, session);
    sim.Run();
  };
  CheckRun(seed, {}, body, options);
}

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_PROPERTIES_COMMANDS_H_
