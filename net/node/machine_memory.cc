#include "net/node/machine_memory.h"

#include <unistd.h>

#include <algorithm>
#include <fstream>

namespace paxosstore {

uint64_t MachineMemory() {
  const auto pages = static_cast<uint64_t>(sysconf(_SC_PHYS_PAGES));
  const uint64_t machine = pages * static_cast<uint64_t>(sysconf(_SC_PAGESIZE));
  uint64_t container = 0;  // stays 0 if the file is not there, or says "max"
  std::ifstream("/sys/fs/cgroup/memory.max") >> container;
  return container == 0 ? machine : std::min(machine, container);
}

}  // namespace paxosstore
