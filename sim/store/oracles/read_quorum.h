// Oracle "reads have a quorum". A consistent read may end at version v only if
//
// - no replica had learnt a later entry when the read began, and
// - after it began, enough replicas for a quorum have reported to the reader that they have
//   accepted nothing after v.
//
// An answer is matched to its read by a number, so a replica must not use that number again, not
// even after a restart. A replica answers only queries of its own configuration.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_READ_QUORUM_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_READ_QUORUM_H_

#include <array>
#include <cstdint>
#include <utility>

#include "sim/store/oracles/claim_book.h"

namespace paxosstore::sim {

class ReadQuorum {
 public:
  static constexpr char kName[] = "reads have a quorum";

  explicit ReadQuorum(ClaimBook* book) : book_(book) {}

  void OnBegun(NodeId node, ObjectClaims& object, uint64_t round);
  void OnEnded(NodeId node, ObjectClaims& object, EntryId version);
  // `from` sends `reader` its state of the object. `round` is that of the query, or 0 if this is
  // the answer to a prepare.
  void OnAnswer(NodeId from, NodeId reader, ObjectClaims& object, const ShownVote& state,
                uint64_t round);
  // `node` begins with an empty disk as a replica that has never taken part.
  void OnNewReplica(NodeId node) { last_read_[IndexOf(node)] = {}; }

 private:
  ClaimBook* const book_;
  std::array<std::pair<ConfigurationId, uint64_t>, kNodesMax> last_read_{};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_READ_QUORUM_H_
