// The smallest program for a simulated machine: it counts the ticks of a timer.
#ifndef PAXOSSTORE_TESTS_SIM_MACHINES_TICKER_H_
#define PAXOSSTORE_TESTS_SIM_MACHINES_TICKER_H_

#include <paxsim/simulation.h>

#include <deque>
#include <vector>

namespace paxsim {

inline constexpr Milestone kTicks("ticks");

// Reaches kTicks every 10 ms after its start.
class Ticker final : public Host {
 public:
  Ticker(Simulation* simulation, NodeId node) : Host(simulation, node, "n" + ToString(node)) {}

  void Crash() override {
    ++power_cuts;
    Host::Crash();
  }

  bool refuses = false;  // whether the process exits during its start-up
  int ticks = 0;         // the ticks of the current process
  int power_cuts = 0;
  std::vector<Instant> started_at;
  Duration last_pause;

 private:
  void StartProcess() override {
    started_at.push_back(simulation_->now());
    if (refuses) return simulation_->Exit(node_, "bad configuration", /*refused=*/true);
    TickLater();
  }
  void StopProcess() override { ticks = 0; }
  void OnResumed(Duration length) override { last_pause = length; }
  void TickLater() {
    runtime()->executor.After(Milliseconds(10), [this] {
      ++ticks;
      simulation_->Reach(node_, kTicks);
      TickLater();
    });
  }
};

// Three nodes, and a client machine with the id 4. None of them is started.
class Tickers : public Simulation {
 public:
  Tickers() : Simulation(1, {}, {}) {
    for (int i = 0; i < 3; ++i) tickers_.emplace_back(this, AddNode());
    tickers_.emplace_back(this, AddClientMachine());
  }
  Ticker& operator[](NodeId node) { return tickers_.at(node.value() - 1); }

 private:
  std::deque<Ticker> tickers_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_TESTS_SIM_MACHINES_TICKER_H_
