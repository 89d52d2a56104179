// Gives each node, and the clients, a separate "machine" as far as the host allows. Such a machine
// is a network namespace with one interface, whose packets paxsim forwards (links.h). Mounts are
// visible only to paxsim and its nodes. Everything disappears when paxsim exits.
#ifndef PAXOSSTORE_SIM_STORE_REAL_MACHINES_H_
#define PAXOSSTORE_SIM_STORE_REAL_MACHINES_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxosstore::sim::real {

// The last byte of the clients' IP address. The address of a node ends with the node's number.
inline constexpr uint8_t kClientsHost = 100;

struct Machines {
  Machines() = default;
  Machines(Machines&&) = default;
  ~Machines();  // closes the file descriptors below

  std::vector<std::string> hosts;  // the IP address of each node
  // The file descriptor of each node's network namespace. Empty if the nodes share one network.
  std::vector<int> networks;
  // The file descriptors of the TUN interfaces: first the clients', then those of the nodes. Empty
  // if the nodes share one network.
  std::vector<int> interfaces;
};

// Creates a network namespace for each node and one for the clients, and moves the calling thread
// into the latter. Does not need root if the user may create a user namespace. An error says what
// is not permitted. REQUIRES: this process has only one thread.
absl::StatusOr<Machines> MakeMachines(uint32_t nodes);

// Returns machines that share the host's network. Each node gets its own loopback address.
Machines OneMachine(uint32_t nodes);

// Mounts an in-memory file system of `bytes` bytes at `folder`. REQUIRES: MakeMachines has
// succeeded.
[[nodiscard]] absl::Status MountSmallDisk(const std::string& folder, uint64_t bytes);

// Unmounts the in-memory disks of the nodes under the directory `folder`. If `keep` is true, their
// files are preserved at the same paths.
void ReleaseSmallDisks(const std::string& folder, bool keep);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_MACHINES_H_
