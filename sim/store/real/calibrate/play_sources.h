// Generates the sequences of disk operations with which the simulated disk is compared to a real
// one.
#ifndef PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_PLAY_SOURCES_H_
#define PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_PLAY_SOURCES_H_

#include "sim/store/real/calibrate/play.h"

namespace paxosstore::sim::calibrate {

// Returns random operations on a few files, with few syncs between them.
Play DrawPlay(uint64_t seed);

// Returns the disk operations of our store while it starts, writes a few dozen records, and creates
// and frees segments.
Play RecordStore(uint64_t seed);

}  // namespace paxosstore::sim::calibrate

#endif  // PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_PLAY_SOURCES_H_
