// The threads of one simulated process. Each is a fiber, and they interleave by seed.
#ifndef PAXOSSTORE_SIM_LIB_SYSTEM_THREADS_H_
#define PAXOSSTORE_SIM_LIB_SYSTEM_THREADS_H_

#include <memory>
#include <vector>

#include "core/runtime/system.h"
#include "sim/lib/kernel/decisions.h"
#include "sim/lib/process/process.h"

namespace paxosstore::sim {

namespace purposes {
// Decides how long a thread takes to react to another one: to start, to run posted work, or to
// return from a stopped loop. Occasion::stream is the actor id of the process.
inline constexpr Purpose kThreadDelay("thread delay");
}  // namespace purposes

class SimLoop;

// The state that the threads and event loops of one process share. It may outlive the process.
struct Scheduler {
  // Returns true until the process ends.
  bool alive() const { return process != nullptr && !process->ended(); }
  // Draws a kThreadDelay: mostly a few microseconds, and rarely milliseconds. REQUIRES: alive().
  Duration DrawDelay();

  ::paxsim::Process* process;        // null once all threads have been unwound
  SimLoop* current = nullptr;        // the loop whose callback is running
  std::vector<SimLoop*> loops = {};  // the loops that still accept work
  Moments delays = {};
};

// Implements System::StartThread. If the process ends, the destructor of the result unwinds the
// thread and returns. Otherwise it may wait only on a thread, not in a callback of a loop.
std::unique_ptr<Thread> StartSimThread(std::shared_ptr<Scheduler> scheduler, Work work);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_SYSTEM_THREADS_H_
