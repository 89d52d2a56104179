// The state that all RESP clients of a run share.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_SHARED_STATE_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_SHARED_STATE_H_

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/clients/job_ledger.h"
#include "sim/store/clients/key_ledger.h"
#include "sim/store/clients/resp_clients.h"
#include "sim/store/clients/workload/command_maker.h"

namespace paxosstore::sim::resp {

// The keys that the clients use beside the objects of the history. All contain "resp:".
inline constexpr char kLedgerPrefix[] = "resp:key:";  // begins each key of SharedState::keys
inline constexpr char kLedgerHash[] = "resp:hash";    // holds the fields of SharedState::fields
inline constexpr char kJobQueue[] = "resp:jobs";

struct SharedState {
  // The operations that make the history of one object expensive to check.
  struct Load {
    uint32_t open = 0;
    uint32_t unknown_writes = 0;
  };

  explicit SharedState(RespClients::Context from)
      : context(std::move(from)), commands(context.spec), loads(context.history->objects()) {}

  const ClusterFacts& cluster() const { return *context.cluster; }
  const WorkloadSpec& spec() const { return *context.spec; }
  Instant now() const { return cluster().Now(); }
  // Fails the run in the name of `oracle` if `violation` has a value.
  void Report(const char* oracle, const std::optional<std::string>& violation) const {
    if (violation.has_value()) context.judge->Fail(oracle, *violation);
  }

  const RespClients::Context context;
  const CommandMaker commands;
  // The load on each object of the workload, indexed by the object's number.
  std::vector<Load> loads;
  ClientCounters counters;
  KeyLedger keys, fields;
  JobLedger jobs;
  uint64_t names = 0;   // the last ClientId that any client has taken
  uint32_t bursts = 0;  // the number of bursts of messages so far
  bool answers_expected = false;
  bool paused = false;
  bool stopped = false;
};

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_SHARED_STATE_H_
