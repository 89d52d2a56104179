// Executes commands on one string key as a client of etcd does: the client reads the key, computes
// the new value, and writes that in a transaction, unless the key has changed meanwhile.
#ifndef PAXOSSTORE_SIM_STORE_REAL_ETCD_REQUESTS_H_
#define PAXOSSTORE_SIM_STORE_REAL_ETCD_REQUESTS_H_

#include <cstdint>
#include <optional>
#include <string>

#include "core/model/command.h"
#include "net/client/etcd.pb.h"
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
// Returns the request that reads the command's key.
etcd::RangeRequest RangeRequest(const model::Command& command);
// Returns the state of the key from the answer to a RangeRequest.
EtcdKey KeyIn(const etcd::RangeResponse& answer);

struct EtcdStep {
  model::Reply reply;  // valid if the transaction succeeds, or if there is none
  std::optional<etcd::TxnRequest> transaction;  // nullopt: the command changes nothing
};
// REQUIRES: `key` has a value if ReadsFirst(command).
EtcdStep StepOf(const model::Command& command, const std::optional<EtcdKey>& key);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_ETCD_REQUESTS_H_
