// Properties over simulated runs: single runs, scripts of operations, and command models.
#ifndef PAXSIM_PROPERTIES_H_
#define PAXSIM_PROPERTIES_H_

#include <paxsim/generators.h>
#include <paxsim/test_case.h>
#include <rapidcheck.h>
#include <rapidcheck/state.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <ostream>
#include <tuple>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"

namespace paxsim {

// --- Properties of a single run ---

// Runs `body` once with this seed and these faults, in a forked process (Options::fork). If the run
// fails, fails the current property with the failure and the story of the run. A failed RC_ASSERT
// or GoogleTest assertion in `body` fails the run. Generate all inputs before the call: using a
// generator in `body` is an error.
//
// `faults` replaces the random faults of Sim::Faults. The first phase lasts for 10 s, or until the
// last fault ends if that is later, unless `body` sets its length with Sim::Faults.
void CheckRun(uint64_t seed, const FaultPlan& faults, const SimBody& body,
              const Options& options = {});

// Calls `code`, and turns a failed RC_ASSERT in it into a failure of the run. RapidCheck's
// assertions throw, so code on a fiber needs this. Scripts and ClientCommands already use it.
void CatchAssertions(Sim& sim, absl::FunctionRef<void()> code);

// --- Generators for lists of timed events ---

// Generates a number in [least, bound) that shrinks towards `least`. Unlike rc::gen::inRange, it
// uses the whole range even in RapidCheck's first, small cases.
template <typename T>
rc::Gen<T> AnyBetween(T least, T bound) {
  return rc::gen::resize(rc::kNominalSize, rc::gen::inRange(least, bound));
}

// Generates up to `count_max` events, sorted by their field `at`. The count grows with RapidCheck's
// size. Shrinking removes halves, quarters and so on, as in delta debugging, and then shrinks
// single events. That is O(n) tries for a step, where rc::gen::container needs O(n^2).
template <typename Event>
rc::Gen<std::vector<Event>> AnyTimeline(rc::Gen<Event> any_event, uint32_t count_max) {
  using Events = std::vector<rc::Shrinkable<Event>>;
  const auto shrinks = [](const Events& events) {
    std::vector<std::pair<size_t, size_t>> ranges;
    for (size_t width = events.size(); width > 0; width /= 2) {
      for (size_t begin = 0; begin < events.size(); begin += width)
        ranges.emplace_back(begin, std::min(begin + width, events.size()));
    }
    const auto without = [events](const std::pair<size_t, size_t>& range) {
      Events rest = events;
      rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(range.first),
                 rest.begin() + static_cast<std::ptrdiff_t>(range.second));
      return rest;
    };
    return rc::seq::concat(rc::seq::map(rc::seq::fromContainer(std::move(ranges)), without),
                           rc::shrink::eachElement(
                               events, [](const rc::Shrinkable<Event>& e) { return e.shrinks(); }));
  };
  return [=](rc::Random random, int size) {
    const uint64_t most = uint64_t{count_max} *
                          static_cast<uint64_t>(std::min(size, rc::kNominalSize)) /
                          rc::kNominalSize;
    Events events;
    for (uint64_t left = random.split().next() % (most + 1); left > 0; --left)
      events.push_back(any_event(random.split(), size));
    // The causes of a failure are often close in time. Sorting lets shrinking keep them together.
    std::ranges::stable_sort(events, {}, [](const auto& event) { return event.value().at; });
    return rc::shrinkable::map(rc::shrinkable::shrinkRecur(std::move(events), shrinks),
                               [](const Events& kept) {
                                 std::vector<Event> values;
                                 for (const rc::Shrinkable<Event>& event : kept)
                                   values.push_back(event.value());
                                 std::ranges::stable_sort(values, {}, &Event::at);
                                 return values;
                               });
  };
}

// A script is a list of timed client operations of the user's own type. RapidCheck generates and
// shrinks it, and RunScript performs it.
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

// Commands for faults and for waiting, to be mixed into any stateful model (rc::state). They do not
// change the model. The system under test needs two functions:
//
//   void Inject(const Fault&);  // starts the fault, and ends it after Fault::lasts
//   void RunFor(Duration);

// Starts a fault and returns at once, so the following commands run during the fault.
template <typename Model, typename System>
struct FaultCommand final : rc::state::Command<Model, System> {
  explicit FaultCommand(Fault what) : fault(std::move(what)) {}
  void run(const Model&, System& system) const override { system.Inject(fault); }
  void show(std::ostream& out) const override { showValue(fault, out); }

  const Fault fault;
};

// Lets virtual time pass.
template <typename Model, typename System>
struct WaitCommand final : rc::state::Command<Model, System> {
  explicit WaitCommand(Duration time) : length(time) {}
  void run(const Model&, System& system) const override { system.RunFor(length); }
  void show(std::ostream& out) const override { out << "wait " << ToString(length); }

  const Duration length;
};

// `generate` maps a model to a generator of commands, as rc::state::gen::execOneOfWithArgs<...>()
// does. Returns a function of the same type, of whose commands a sixth are faults from
// AnyFault(space), and a sixth are waits shorter than twice FaultSpace::lasts_max.
template <typename Generate>
auto WithFaults(Generate generate, const FaultSpace& space) {
  return [generate, any_fault = AnyFault(space),
          any_wait = AnyDuration(Milliseconds(1), space.lasts_max * 2)](const auto& model) {
    using Pointer = typename decltype(generate(model))::ValueType;
    using Model = typename Pointer::element_type::Model;
    using Sut = typename Pointer::element_type::Sut;
    const auto inject = [](const Fault& fault) -> Pointer {
      return std::make_shared<FaultCommand<Model, Sut>>(fault);
    };
    const auto wait = [](Duration length) -> Pointer {
      return std::make_shared<WaitCommand<Model, Sut>>(length);
    };
    return rc::gen::weightedOneOf<Pointer>({{4, generate(model)},
                                            {1, rc::gen::map(any_fault, inject)},
                                            {1, rc::gen::map(any_wait, wait)}});
  };
}

// --- Running the commands of a stateful model (rc::state) in a Sim ---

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

#endif  // PAXSIM_PROPERTIES_H_
