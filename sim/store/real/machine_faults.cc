#include "sim/store/real/machine_faults.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <new>

#include "core/base/check.h"

namespace paxosstore::sim::real {
namespace {

// Reads the clock against which the preloaded library compares times.
int64_t MonotonicNow() {
  timespec time{};
  ::clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1'000'000'000 + time.tv_nsec;
}

MachineState* MakeState(const std::string& path) {
  const int fd = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644);
  CHECK(fd >= 0 && ::ftruncate(fd, sizeof(MachineState)) == 0);
  void* mapped = ::mmap(nullptr, sizeof(MachineState), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  ::close(fd);
  CHECK(mapped != MAP_FAILED);
  return new (mapped) MachineState();
}

}  // namespace

MachineFaults::MachineFaults(const std::string& library, std::vector<NodePlan>* nodes) {
  for (NodePlan& node : *nodes) {
    const std::string path = node.folder + "/machine";
    states_.push_back(MakeState(path));
    if (library.empty()) continue;
    node.environment.push_back("LD_PRELOAD=" + library);
    node.environment.push_back(std::string(kMachineStateVariable) + "=" + path);
  }
}

MachineFaults::~MachineFaults() {
  for (MachineState* state : states_) ::munmap(state, sizeof(MachineState));
}

uint64_t MachineFaults::CountSyncs() const {
  uint64_t syncs = 0;
  for (const MachineState* state : states_) syncs += state->syncs;
  return syncs;
}

void MachineFaults::SetDrift(NodeId node, int64_t parts_per_million) {
  MachineState& state = At(node);
  const int64_t now = MonotonicNow();
  const int64_t gained = AheadAt(state, now);
  ++state.changes;
  state.gained = gained;
  state.drift = parts_per_million;
  state.drifts_since = now;
  ++state.changes;
}

void MachineFaults::StallDisk(NodeId node, Duration length) {
  At(node).syncs_stall_until = MonotonicNow() + length.ns;
}

void MachineFaults::Heal() {
  for (uint32_t i = 1; i <= states_.size(); ++i) {
    const NodeId node(i);
    SetDrift(node, 0);
    SlowDisk(node, {});
    StallDisk(node, {});
    SetReadErrors(node, 0);
    SetMisreads(node, 0);
    At(node).syncs_to_fail = 0;
  }
}

}  // namespace paxosstore::sim::real
