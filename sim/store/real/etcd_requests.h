// Executes commands on one string key as a client of etcd does: the client reads the key, computes
// the new value, and writes that in a transaction, unless the key has changed meanwhile.
#ifndef PAXOSSTORE_SIM_STORE_REAL_ETCD_REQUESTS_H_
#define PAXOSSTORE_SIM_STORE_REAL_ETCD_REQUESTS_H_

#include <cstdint>
#include <optional>
#include <string>

#include "core/model/command.h"
#include "net/client/etcd.pb.h"
#include "sim/store/clients/workload/workload_spec.h"

namespace paxosstore::sim::real {

// Returns why etcd cannot serve this workload, or "" if it can.
std::string WhyNotEtcd(const sim::WorkloadSpec& workload);

// The value and revision of a key, as read from etcd.
struct EtcdKey {
  int64_t revision = 0;  // the etcd revision of the key's last change; 0 if the key is absent
  std::string value = {};
};

// Returns true if the key must be read from etcd before `command` can be executed. This holds for
// all commands except a plain SET.
bool ReadsFirst(const model::Command& command);
// Returns the request that reads the command's key.
etcd::RangeRequest RangeRequest(const model::Command& command);
// Returns the state of the key from the answer to a RangeRequest.
EtcdKey KeyIn(const etcd::RangeResponse& answer);

// The translation of one Redis command for etcd.
struct EtcdStep {
  // The Redis reply to the command. It is valid if `transaction` succeeds or is nullopt.
  model::Reply reply;
  // The etcd transaction that applies the command, or nullopt if the command changes nothing.
  std::optional<etcd::TxnRequest> transaction;
};
// Evaluates `command` on the state `key`. Returns the reply, and a transaction that writes the
// result unless the key has changed. REQUIRES: `key` has a value if ReadsFirst(command).
EtcdStep StepOf(const model::Command& command, const std::optional<EtcdKey>& key);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_ETCD_REQUESTS_H_
