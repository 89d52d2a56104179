// Describes what a power cut does to the files of a disk.
#ifndef PAXOSSTORE_SIM_LIB_MACHINES_POWER_CUT_H_
#define PAXOSSTORE_SIM_LIB_MACHINES_POWER_CUT_H_

#include <paxsim/sim_disk.h>

#include <string>
#include <vector>

#include "absl/functional/function_ref.h"

namespace paxsim {

// Calls `cut`, which cuts the power of `disk`. Returns a line for each file that differs
// afterwards, such as "loses the file a in the power cut: its name was not synced".
std::vector<std::string> DescribePowerCut(const DiskModel& disk, absl::FunctionRef<void()> cut);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_MACHINES_POWER_CUT_H_
