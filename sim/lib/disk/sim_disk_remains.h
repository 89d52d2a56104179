// Checks the disk model against reality: given the files that a real file system has after a power
// cut, could the simulated disk (sim_disk.h) have left them? `paxsim calibrate` asks this, to show
// that the model is at least as bad as reality.
#ifndef PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_REMAINS_H_
#define PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_REMAINS_H_

#include <map>
#include <string>

#include "sim/lib/disk/sim_disk.h"

namespace paxosstore::sim {

struct RemainsVerdict {
  std::string impossible;  // why no simulated crash can leave the files; empty if one can
  // How many unsynced pages (and, in `names`, directory operations) the crash kept or lost. Set
  // only if `impossible` is empty.
  PageFates pages;
  NameFates names;
};

// Decides whether Crash() could leave exactly the files `found` (name to content) of `disk` as it
// is now. Pages torn inside a sector are not considered, since block devices write whole sectors.
// Meant for small files, and a dozen unsynced operations on names: it tries every subset of these.
RemainsVerdict JudgeRemains(const DiskModel& disk, const std::map<std::string, std::string>& found);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_REMAINS_H_
