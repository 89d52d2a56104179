// What the checks of one shard's stores need from their surroundings, and the names under which
// they report failures.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_SHADOW_CONTEXT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_SHADOW_CONTEXT_H_

#include <paxsim/counts.h>

#include <functional>
#include <string>

#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kEngineShadowName, "an engine returns what it was given",
               "Every read of a storage engine returns the elements that were applied, also after "
               "a restart. It fails only if the disk is damaged.");
ORACLE_PROMISE(kLogShadowName, "the log returns what it was given",
               "The log returns the states and entries that were written to it, also after a "
               "restart, and lists its objects correctly.");
ORACLE_PROMISE(kElementsKeptName, "log and engine keep the elements",
               "An engine is never ahead of the durable log, and neither of them discards data "
               "that the other still needs.");

ORACLE_PROMISE(kElementsAgreeName, "elements agree",
               "Replicas whose engines have applied the same entry of an object hold the same "
               "elements of it.");

// The reason for the cases that are exempt because of ShadowContext::harmed.
inline constexpr char kDiskIsHarmed[] = "the disk has lost, damaged or misread data";

struct ShadowContext {
  // Reports a failure of the oracle with this name.
  std::function<void(const char* oracle, const std::string& what)> fail;
  // Returns whether the disk has ever lost, damaged or misread data. A store on such a disk may
  // report errors, drop objects and restart in any earlier state. It still must not return data
  // that it was never given. Power cuts, failed syncs and a full disk do not count.
  std::function<bool()> harmed;
  // The tallies of the reads of the log and of the engine. Probes leave them null.
  paxsim::Tally* log_reads = nullptr;
  paxsim::Tally* engine_reads = nullptr;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_SHADOW_CONTEXT_H_
