// Separate machines for nodes and clients, as far as the host allows. Each is a network namespace
// with one interface, whose packets this program carries (links.h). Mounts are visible only to this
// program and its nodes. All of it is gone when the program ends.
#ifndef PAXOSSTORE_SIM_STORE_REAL_MACHINES_H_
#define PAXOSSTORE_SIM_STORE_REAL_MACHINES_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxosstore::paxsim::real {

// The last byte of an address is the number of the node; the clients use this value.
inline constexpr uint8_t kClientsHost = 100;

struct Machines {
  Machines() = default;
  Machines(Machines&&) = default;
  ~Machines();  // closes the file descriptors below

  std::vector<std::string> hosts;  // addresses of the nodes
  std::vector<int> networks;       // their namespaces; empty: they share one network
  std::vector<int> interfaces;  // the clients' interface, then the nodes'; empty if `networks` is
};

// Creates the namespaces. Does not need root if the user may create a user namespace. An error says
// what is not allowed. REQUIRES: this process has only one thread. Afterwards that thread is on the
// clients' machine.
absl::StatusOr<Machines> MakeMachines(uint32_t nodes);

// Returns machines that share the host's network. Each node gets its own loopback address.
Machines OneMachine(uint32_t nodes);

// Mounts a disk of this size, in memory, at `folder`. REQUIRES: MakeMachines has succeeded.
[[nodiscard]] absl::Status MountSmallDisk(const std::string& folder, uint64_t bytes);

// Unmounts the small disks of the nodes in `folder`. With `keep`, their files are then in the
// folder itself.
void ReleaseSmallDisks(const std::string& folder, bool keep);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_MACHINES_H_
