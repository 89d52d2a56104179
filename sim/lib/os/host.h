// The standard streams and the clock of the simulator's own process, for its progress displays.
// net::RealSystem() has them too, but the simulator library must not depend on the node's adapters.
#ifndef PAXOSSTORE_SIM_LIB_OS_HOST_H_
#define PAXOSSTORE_SIM_LIB_OS_HOST_H_

namespace paxosstore {

class Clock;
class Console;

namespace sim {

// Returns the standard streams of this process. The simulator takes no input from people, so
// ReadLine returns nullopt.
Console& HostConsole();
// Returns the clock of this machine.
const Clock& HostClock();

}  // namespace sim
}  // namespace paxosstore

#endif  // PAXOSSTORE_SIM_LIB_OS_HOST_H_
