// Runs code that calls the C library on a simulated machine. Link paxsim::posix, and give the code
// a path below PathOf(node):
//
//   sim.Nodes(1, [](Node& node) { return OpenMyDatabase(PathOf(node) + "/db"); });
//   sim.Faults({Crashes(), CrashesAt(milestones::kCallsIo)});
//
// sim/lib/posix/README.md lists the calls that are simulated.
#ifndef PAXSIM_POSIX_H_
#define PAXSIM_POSIX_H_

#include <paxsim/process.h>

#include <string>

namespace paxsim {

// Returns the absolute path, without a final slash, of the directory that is the disk of the
// machine. Only the running process may use it. After a restart the same files have another path,
// because C code keeps paths in global variables, which a simulated crash does not reset.
std::string PathOf(const Process& process);

}  // namespace paxsim

#endif  // PAXSIM_POSIX_H_
