// Damages a file of an engine that has flushed everything, and says what that may cost according to
// the table "What can go wrong" in the engine's README.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_DAMAGE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_DAMAGE_H_

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/store/oracles/probe/engine_host.h"

namespace paxosstore::sim {

struct EngineDamage {
  std::string file;
  std::string description;
  // Whether the next start may give up objects, or find them at earlier entries.
  bool costs_at_start = false;
  // Whether reads may fail, and merges may give up objects.
  bool costs_later = false;
  // Whether the file must go to quarantine. If the damage may cost objects, this applies only once
  // it has.
  bool is_kept = false;
  // Whether the file cannot be opened at the next start.
  bool fails_to_open = false;
  // The files that the next start must put in quarantine.
  std::vector<std::string> quarantined = {};
  // The number of objects that the first engine to run on the damage may give up.
  uint64_t objects_max = UINT64_MAX;
  // If this is set, only the reads of these objects may fail.
  std::optional<std::set<std::string, std::less<>>> affected = std::nullopt;

  bool may_cost() const { return costs_at_start || costs_later; }
};

// Flips a bit in a file of a running engine that is idle.
EngineDamage DamageRunningEngine(EngineHost& host, storage::EngineKind kind, RandomStream& random);

// Flips a bit in a file, truncates it, removes it or makes it fail to open. It may also damage all
// files of one kind. REQUIRES: `host` is stopped.
EngineDamage DamageStoppedEngine(EngineHost& host, storage::EngineKind kind, RandomStream& random);

// Checks that the option `keep_damaged`, which `paxosctl recover` uses, passes off no damaged
// object as complete, and lets scans reach every readable element. REQUIRES: `host` is stopped.
void CheckSalvage(EngineHost& host);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_DAMAGE_H_
