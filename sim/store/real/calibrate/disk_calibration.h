// Checks the disk model against reality: runs the same operations on a real file system and on the
// simulated disk, and checks that the model allows what a power cut leaves of the real files.
#ifndef PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_DISK_CALIBRATION_H_
#define PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_DISK_CALIBRATION_H_

#include <paxsim/disk_faults.h>

#include <string>

#include "absl/status/statusor.h"
#include "sim/store/library.h"
#include "sim/store/real/calibrate/play.h"

namespace paxosstore::sim::calibrate {

struct CalibrationOptions {
  std::string file_system = "ext4";
  std::string folder;  // an empty directory for mount points
  uint64_t seed = 1;   // the random seed that decides when the power is cut, and what survives
  // For tests: the device ignores flushes, which leaves files that the model must reject as
  // impossible.
  bool ignore_flushes = false;
};

struct CalibrationResult {
  uint64_t steps = 0;
  uint64_t cuts = 0;
  // How many unsynced pages (and, in `names`, directory operations) the power cuts kept or lost.
  sim::PageFates pages;
  sim::NameFates names;
  // Describes the first state of the files that the simulated disk could not have left, and the
  // steps that led to it. Empty if there is no such state.
  std::string impossible;
};

// Runs the operations of `play` on a real file system, cuts its power at many points, and checks
// each time that the simulated disk could have left the same files. Returns Unavailable if this
// machine does not allow the mounts. REQUIRES: LeaveMountsOfMachine was called.
[[nodiscard]] absl::StatusOr<CalibrationResult> CalibrateDisk(const Play& play,
                                                              const CalibrationOptions& options);

}  // namespace paxosstore::sim::calibrate

#endif  // PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_DISK_CALIBRATION_H_
