// Describes what a power cut does to the files of a disk.
#ifndef PAXOSSTORE_SIM_LIB_MACHINES_POWER_CUT_H_
#define PAXOSSTORE_SIM_LIB_MACHINES_POWER_CUT_H_

#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "sim/lib/disk/sim_disk.h"

namespace paxosstore::sim {

// Calls `cut`, which cuts the power of `disk`. Returns a line for each file that differs
// afterwards, such as "loses the file a in the power cut: its name was not synced".
std::vector<std::string> DescribePowerCut(const DiskModel& disk, absl::FunctionRef<void()> cut);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_MACHINES_POWER_CUT_H_
