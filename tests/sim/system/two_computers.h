// A simulation with two computers, and a helper that runs a program to its end.
#ifndef PAXOSSTORE_TESTS_SIM_SYSTEM_TWO_COMPUTERS_H_
#define PAXOSSTORE_TESTS_SIM_SYSTEM_TWO_COMPUTERS_H_

#include <paxsim/computer.h>

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/library.h"

namespace paxosstore::sim {

struct TwoComputers {
  explicit TwoComputers(uint64_t seed = 1, const StreamOptions& options = {})
      : simulation(seed, {}, {}),
        server(&simulation, simulation.AddNode(), "n1", 2, options),
        client(&simulation, simulation.AddClientMachine(), "c1", 1, options) {}

  // Starts `main` on `computer`. Its end is appended to `ends`.
  void Start(Computer& computer, std::function<int(System&)> main) {
    computer.set_command({.name = "test",
                          .program = [main](System& system, auto&) { return main(system); },
                          .on_log = [this](std::string_view line) { log.emplace_back(line); },
                          .on_end = [this](const ProcessEnd& end) { ends.push_back(end); }});
    simulation.Start(computer.id());
  }
  void Settle() { simulation.RunFor(Seconds(1)); }

  std::vector<ProcessEnd> ends;
  std::vector<std::string> log;
  Simulation simulation;
  Computer server, client;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_SIM_SYSTEM_TWO_COMPUTERS_H_
