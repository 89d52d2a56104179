// Executes commands on one string key as a client of etcd does: the client reads the key, computes
// the new value, and writes that in a transaction, unless the key has changed meanwhile. Requests
// and answers are those of the JSON gateway of etcd 3.4 and later.
#ifndef PAXOSSTORE_SIM_STORE_REAL_ETCD_REQUESTS_H_
#define PAXOSSTORE_SIM_STORE_REAL_ETCD_REQUESTS_H_

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "core/model/command.h"
#include "sim/store/workload/workload_spec.h"

namespace paxosstore::paxsim::real {

// Returns why etcd cannot serve this workload, or "" if it can.
std::string WhyNotEtcd(const sim::WorkloadSpec& workload);

// The state of a key.
struct EtcdKey {
  int64_t revision = 0;  // of its last change; 0: there is no such key
  std::string value = {};
};

// Returns false if the command does not depend on the current value (a plain SET).
bool ReadsFirst(const model::Command& command);
// Returns the body of the /v3/kv/range request that reads the command's key.
std::string RangeRequest(const model::Command& command);
// Returns the state of the key from the answer to a RangeRequest.
EtcdKey KeyIn(const nlohmann::json& answer);

struct EtcdStep {
  model::Reply reply;       // valid if the transaction succeeds or is empty
  std::string transaction;  // the body of /v3/kv/txn; "": the command changes nothing
};
// REQUIRES: `key` has a value if ReadsFirst(command).
EtcdStep StepOf(const model::Command& command, const std::optional<EtcdKey>& key);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_ETCD_REQUESTS_H_
