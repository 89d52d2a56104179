// Runs the Lua program of a scenario for its clients; scenarios/PROPERTIES.md describes what the
// program can call. One call of the program's function `step` is one operation of a client, so
// shrinking removes whole steps. A step is a coroutine that yields at each request and each pause.
// The clients of both levels carry these out, and then resume the step.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_LUA_CLIENTS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_LUA_CLIENTS_H_

#include <paxsim/judge.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "sim/store/clients/workload/workload_spec.h"
#include "sim/store/library.h"
#include "sim/store/model/history/history.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kLuaRunsName, "Lua runs",
               "The scenario's Lua program raises no error and stays within its limits.");

class LuaClients {
 public:
  // What a step waits for. If neither field is set, the step has ended.
  struct Wait {
    std::optional<ScriptedOperation> request;
    std::optional<Duration> pause;
  };
  struct State;

  // Runs the top level of WorkloadSpec::lua, for a cluster of `nodes` nodes. All errors of the
  // program go to `judge`, which must outlive this object.
  LuaClients(const WorkloadSpec& spec, uint32_t nodes, Judge* judge);
  ~LuaClients();

  // Returns true if the client with this number, from 1, runs the program.
  bool Drives(uint32_t client) const;
  bool IsInStep(uint32_t client) const;
  // Prepares the step of `operation`, whose random numbers come from `random`. Resume starts it.
  void Begin(const ScriptedOperation& operation, RandomStream random);
  // Runs the client's step until it waits or ends. `ended` is the request that it has waited for,
  // or null. REQUIRES: IsInStep(client).
  Wait Resume(uint32_t client, const Operation* ended, Instant now);
  // Maps the description of each `sometimes` that was called to whether it was ever true.
  const std::map<std::string, bool>& conditions() const;

 private:
  const std::unique_ptr<State> state_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_LUA_CLIENTS_H_
