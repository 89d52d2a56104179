// Compares the files and the statistics of an engine with its options and its README, once it has
// finished its background work. An engine that never merges, or leaks files, still answers every
// read correctly, so no other oracle notices it.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_LIMITS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_LIMITS_H_

#include <string>

#include "sim/store/oracles/probe/engine_host.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kEngineLimitsName, "an engine keeps its limits",
               "When a storage engine has finished its background work, its files, its garbage and "
               "its memory are within the limits of its options, and its statistics are true.");

// REQUIRES: the engine of this kind is idle, has no damaged table, and has flushed a batch since
// its last snapshot ended. No call other than a read has failed since its start, except for lack of
// space.
void CheckEngineLimits(EngineHost& host, storage::EngineKind kind, bool was_full);

// Checks that the engine has resumed its merges after a fault or a restart, without the help of a
// further batch or flush. REQUIRES: it is idle, and has not failed.
void CheckNoMergeIsDue(EngineHost& host, storage::EngineKind kind);

// Tells the engines for a while that the disk is nearly full. They must then free space without
// further writes, but begin no merge that does not fit.
// REQUIRES: the conditions of CheckEngineLimits hold, and the disk has not been full.
void CheckMergingWithLittleSpace(EngineHost& host, storage::EngineKind kind);

// Checks that a repeated get reads the disk at most once, and not at all in an LSM-tree with a
// large cache. REQUIRES: `host` is stopped, and its data is flushed and undamaged.
void CheckCostOfGets(EngineHost& host, storage::EngineKind kind, const std::string& object);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_LIMITS_H_
