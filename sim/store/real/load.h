// All clients of a run, and the history that they record.
#ifndef PAXOSSTORE_SIM_STORE_REAL_LOAD_H_
#define PAXOSSTORE_SIM_STORE_REAL_LOAD_H_

#include <cstdint>
#include <memory>
#include <thread>
#include <vector>

#include "sim/run/scenario.h"
#include "sim/store/real/real_client.h"

namespace paxosstore::paxsim::real {

// Returns the simulator's actor number of the first client; the world and the shards of all nodes
// come before it. The clients' random draws depend on this number.
uint32_t FirstClientActor(const sim::WorldOptions& world);

class Load {
 public:
  // Starts the clients and the clock of the run. `scenario` must outlive this.
  Load(const sim::Scenario& scenario, uint64_t seed, const std::vector<Address>& nodes);
  ~Load() { Stop(); }

  // Returns when each client has ended its last operation.
  void Stop();

  Instant now() const { return history_.clock().now(); }
  SharedHistory& history() { return history_; }
  const sim::CommandMaker& commands() const { return commands_; }
  // REQUIRES for both accessors: Stop has returned.
  sim::ClientCounters counters() const;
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
