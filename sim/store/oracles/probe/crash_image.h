// Builds the images that a power cut at this moment could leave of a simulated disk, one for each
// outcome of the choices: which names survive, how long each file is, and which of its pages were
// lost, kept or torn.
//
// The rules are those of SimDiskFile::Crash and SimDirectory::Crash, but here every choice can have
// each outcome. Pages are torn only between sectors.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_CRASH_IMAGE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_CRASH_IMAGE_H_

#include <paxsim/sim_disk_file.h>

#include <string>

#include "sim/store/library.h"
#include "sim/store/oracles/probe/choices.h"
#include "sim/store/oracles/probe/image_disk.h"

namespace paxosstore::sim {

struct CrashImage {
  DiskImage files;
  std::string story;  // A readable description of what was lost. Empty if nothing was lost.
};

// Returns one state in which a power cut at this moment could leave `directory`. `choices` selects
// which unsynced changes survive. `directory` must not change while the image exists.
CrashImage BuildCrashImage(const SimDirectory& directory, Choices& choices);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_CRASH_IMAGE_H_
