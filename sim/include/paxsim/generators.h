// RapidCheck generators for seeds and faults. They work with any Simulation, not only with a Sim.
#ifndef PAXSIM_GENERATORS_H_
#define PAXSIM_GENERATORS_H_

#include <paxsim/fault.h>
#include <rapidcheck.h>

#include <cstdint>
#include <ostream>
#include <vector>

namespace paxsim {

// The faults that a generator may produce.
struct FaultSpace {
  // A fault shrinks towards the first kind, so list the simplest first. A kind may be repeated to
  // make it more frequent. For a kind that the test defines, Fault::amount is in [1, 100].
  std::vector<FaultKind> kinds = {faults::kCrash, faults::kPause, faults::kPartition};
  uint32_t nodes = 3;  // the faults hit nodes 1 to `nodes`
  // The faults of a plan start in [from, until), measured from the start of the run.
  Duration from = Milliseconds(100);
  Duration until = Seconds(2);
  Duration lasts_max = Milliseconds(500);
  uint32_t count_max = 20;  // the most faults in a plan
  // If this is not empty, half of the faults of a plan wait until their node reaches one of these.
  std::vector<Milestone> milestones = {};
  // The number of clients whose links the faults may hit. It needs Options::thorough.
  uint32_t clients = 0;
};

// Generates a seed. Similar seeds give unrelated runs, so shrinking tries only the seeds 1 to 3.
rc::Gen<uint64_t> AnySeed();

// Generates a whole number of milliseconds in [least, bound), which shrinks towards `least`.
// Throws std::invalid_argument if there is none.
rc::Gen<Duration> AnyDuration(Duration least, Duration bound);

// Generates a fault without a start time or a trigger. A fault that continues has its own end
// (Fault::lasts). It shrinks towards the first kind, node 1, a short time and a mild effect.
// Throws std::invalid_argument if `space` has no kinds, too few or too many nodes, or a kind that
// needs a second event, such as kRestart or kCrashAfterSend.
rc::Gen<Fault> AnyFault(const FaultSpace& space);

// Generates a plan of such faults in order of time. It shrinks towards fewer and earlier faults
// without triggers.
rc::Gen<FaultPlan> AnyFaultPlan(const FaultSpace& space);

// RapidCheck finds these functions by name, and prints counterexamples with them.
void showValue(const Fault& fault, std::ostream& out);
void showValue(const FaultPlan& plan, std::ostream& out);

}  // namespace paxsim

#endif  // PAXSIM_GENERATORS_H_
