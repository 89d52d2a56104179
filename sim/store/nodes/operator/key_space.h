// All keys of all databases, as a client reads them. The operator compares two such readings around
// `restore` and `recover`. All functions block, retry as Insist does, and require that the faults
// and the clients have ended.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_KEY_SPACE_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_KEY_SPACE_H_

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "core/model/reply.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

class KeySpace {
 public:
  // Writes keys that are hard to copy, and that the clients rarely leave behind.
  static void AddUnusualKeys(OperatorDesk& desk);
  // Reads all keys. If a collection has not as many elements as it claims, fails the run with a
  // text that begins with `occasion`.
  static KeySpace Read(OperatorDesk& desk, const std::string& occasion);

  // Deletes these keys from the cluster.
  void Destroy(OperatorDesk& desk) const;
  // Fails the run unless the cluster has exactly these keys, with the same values and expiry times.
  // Keys may have expired, and those that begin with a non-empty `added_prefix` may have been
  // added.
  void Verify(OperatorDesk& desk, const std::string& occasion,
              const std::string& added_prefix = "") const;

 private:
  struct Content {
    model::Reply value;         // an array of the type and of the replies to the type's reads
    int64_t expires_at_ms = 0;  // the reply to PEXPIRETIME
  };

  void ReadDatabase(OperatorDesk& desk, uint32_t database, const std::string& occasion);

  Instant read_at_;
  std::map<std::pair<uint32_t, std::string>, Content> keys_;  // by database and name
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_KEY_SPACE_H_
