// The memory that this process can use. Some defaults depend on it.
#ifndef PAXOSSTORE_NET_NODE_MACHINE_MEMORY_H_
#define PAXOSSTORE_NET_NODE_MACHINE_MEMORY_H_

#include <cstdint>

namespace paxosstore {

// Returns the physical memory in bytes, or the container's limit if that is lower.
uint64_t MachineMemory();

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_MACHINE_MEMORY_H_
