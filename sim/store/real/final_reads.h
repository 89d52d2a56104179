// Reads everything back from each node once the clients have stopped. All nodes must agree.
#ifndef PAXOSSTORE_SIM_STORE_REAL_FINAL_READS_H_
#define PAXOSSTORE_SIM_STORE_REAL_FINAL_READS_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/real/node_connection.h"
#include "sim/store/real/shared_history.h"

namespace paxosstore::sim::real {

class FinalReads {
 public:
  struct Difference {
    std::string text;      // a human-readable description
    bool silence = false;  // true if a node did not answer, false if two answers differ
  };

  // Creates a reader for the nodes at the addresses `nodes`. Its reads are added to `history`, so
  // the linearizability check covers them. The pointers must outlive this object.
  FinalReads(const std::vector<Address>& nodes, const sim::CommandMaker* commands,
             SharedHistory* history);

  // Reads the keys of `object` from all nodes, and returns a difference between the answers, or
  // nullopt if they agree. A write of unknown outcome may still take effect, so a difference counts
  // only if it lasts until `deadline`.
  std::optional<Difference> FindDifference(uint32_t object, Instant deadline);
  uint64_t reads() const { return reads_; }

 private:
  // Sends the read `command` to the node with index `node`, with retries, and records it in the
  // history. Returns nullopt if the node does not answer before `deadline`.
  std::optional<model::Reply> Read(size_t node, uint32_t object, const model::Command& command,
                                   Instant deadline);
  std::optional<Difference> Compare(uint32_t object, const model::Command& command,
                                    Instant deadline);

  std::vector<std::unique_ptr<NodeConnection>> connections_;
  const sim::CommandMaker* const commands_;
  SharedHistory* const history_;
  const ClientId name_;
  uint64_t reads_ = 0;
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_FINAL_READS_H_
