// Oracle "reads have a quorum". A consistent read may end at version v only if
//
// - no replica had learnt a later entry when the read began, and
// - after it began, enough replicas for a quorum have reported to the reader that they have
//   accepted nothing after v.
//
// An answer is matched to its read by a number, so a replica must not use that number again, not
// even after a restart. Only the reads of one bundle share a number: they are of different objects,
// and all begin before the first query with that number is sent. A replica answers only queries of
// its own configuration.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_READ_QUORUM_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_READ_QUORUM_H_

#include <array>
#include <cstdint>
#include <set>
#include <utility>

#include "sim/store/oracles/claim_book.h"

namespace paxosstore::sim {

class ReadQuorum {
 public:
  static constexpr char kName[] = "reads have a quorum";

  explicit ReadQuorum(ClaimBook* book) : book_(book) {}

  // Reports that `node` begins a consistent read with the number `round`, which must be new.
  void OnBegun(NodeId node, ObjectClaims& object, uint64_t round);
  // Checks that the read of `node` may end at `version`.
  void OnEnded(NodeId node, ObjectClaims& object, EntryId version);
  // Records that `from` sends `reader` its state of the object, which may confirm an open read.
  // `round` is the number of that read, or 0 if the message answers a prepare.
  void OnAnswer(NodeId from, NodeId reader, ObjectClaims& object, const ShownVote& state,
                uint64_t round);
  // Forgets the read numbers that `node` has used, because it starts with an empty disk as a new
  // replica.
  void OnNewReplica(NodeId node) { last_read_[IndexOf(node)] = {}; }
  // Reports that `node` sends a query with the number `round`.
  void OnQuery(NodeId node, uint64_t round) { unsent_[IndexOf(node)].erase(round); }
  void OnRestart(NodeId node) { unsent_[IndexOf(node)].clear(); }

 private:
  ClaimBook* const book_;
  std::array<std::pair<ConfigurationId, uint64_t>, kNodesMax> last_read_{};
  // For each node, the numbers of its open reads for which it has not sent a query yet.
  std::array<std::set<uint64_t>, kNodesMax> unsent_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_READ_QUORUM_H_
