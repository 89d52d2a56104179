// The data that a campaign keeps about one run.
#ifndef PAXOSSTORE_SIM_CAMPAIGN_RUN_RECORD_H_
#define PAXOSSTORE_SIM_CAMPAIGN_RUN_RECORD_H_

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "core/base/sometimes.h"
#include "sim/faults/injector.h"
#include "sim/store/oracles/judge.h"
#include "sim/store/oracles/node_fault.h"

namespace paxosstore::sim {

struct RunRecord {
  uint64_t seed = 0;
  std::string scenario;  // its path, as the campaign knows it
  std::string canary;    // the planted bug of this run; empty: an ordinary run
  std::optional<sim::Failure> failure;
  std::string allowed_failure;  // the oracle of a failure that the scenario allows, or empty
  std::string replay;           // if the run failed: the command that repeats it
  uint64_t trace_hash = 0;
  uint64_t events = 0;
  Duration virtual_time = {};
  uint64_t cpu_us = 0;
  uint64_t answered = 0;  // operations
  uint64_t unknown = 0;
  uint64_t not_done = 0;
  uint64_t entries = 0;        // chosen
  uint64_t probed_images = 0;  // of disks after possible power cuts
  sim::LatenciesByFault latencies = {};
  bool rerun = false;     // the run was repeated in another process with the same result
  uint64_t ended_ms = 0;  // its end, in the running time of its shard
  sim::FaultCounts faults = {};
  SometimesCounts sometimes;
  std::map<std::string, bool> conditions = {};  // See sim::RunReport::conditions.
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_CAMPAIGN_RUN_RECORD_H_
