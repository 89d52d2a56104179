// Damages a file of an engine that has flushed everything, and says what that may cost according to
// the table "What can go wrong" in the engine's README.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_DAMAGE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_DAMAGE_H_

#include <cstdint>
#include <string>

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

  bool may_cost() const { return costs_at_start || costs_later; }
};

// Flips a bit in a file of a running engine that is idle.
EngineDamage DamageRunningEngine(EngineHost& host, storage::EngineKind kind, RandomStream& random);

// Flips a bit in a file, truncates it or removes it. REQUIRES: `host` is stopped.
EngineDamage DamageStoppedEngine(EngineHost& host, storage::EngineKind kind, RandomStream& random);

// Checks that the option `keep_damaged`, which `paxosctl recover` uses, passes off no damaged
// object as complete, and lets scans reach every readable element. REQUIRES: `host` is stopped.
void CheckSalvage(EngineHost& host);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_DAMAGE_H_
