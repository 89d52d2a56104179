// All clients of a run, and the history that they record.
#ifndef PAXOSSTORE_SIM_STORE_REAL_LOAD_H_
#define PAXOSSTORE_SIM_STORE_REAL_LOAD_H_

#include <cstdint>
#include <memory>
#include <thread>
#include <vector>

#include "sim/store/real/real_client.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::paxsim::real {

// Returns the actor id that the simulator gives its first client. Real clients use the same ids,
// because their random choices are derived from them.
uint32_t FirstClientActor(const sim::WorldOptions& world);

class Load {
 public:
  // Starts the clients and the clock of the run. `scenario` must outlive this.
  Load(const sim::Scenario& scenario, uint64_t seed, const std::vector<Address>& nodes);
  ~Load() { Stop(); }

  // Stops the clients, and blocks until each has finished its current operation.
  void Stop();

  Instant now() const { return history_.clock().now(); }
  SharedHistory& history() { return history_; }
  const sim::CommandMaker& commands() const { return commands_; }
  // Returns the sum of all clients' counters. REQUIRES: Stop has returned.
  sim::ClientCounters counters() const;
  // Returns the periods in which clients waited for an answer. REQUIRES: Stop has returned.
  std::vector<Wait> waits() const;

 private:
  sim::Decisions decisions_;
  const sim::CommandMaker commands_;
  SharedHistory history_;
  StopSignal stop_;
  std::vector<std::unique_ptr<RealClient>> clients_;
  std::vector<std::thread> threads_;
};

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_LOAD_H_
