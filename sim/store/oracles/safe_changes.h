// Oracle "changes of members are safe". It works out by itself which slots a change concerns.
//
// - A change is proposed only if all quorums before and after it overlap, a quorum has taken over
//   since the previous change of these slots, and a quorum of the new holders has said that it
//   votes.
// - A replica has taken over only when a quorum has listed the objects, and its disk holds what the
//   earlier members decided: the entries, their elements, and the promises of a quorum.
// - A replica deletes what it has given away only when a quorum has taken over since.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SAFE_CHANGES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SAFE_CHANGES_H_

#include <string>

#include "sim/store/oracles/claim_book.h"

namespace paxosstore::sim {

class SafeChanges {
 public:
  static constexpr char kName[] = "changes of members are safe";

  explicit SafeChanges(ClaimBook* book) : book_(book) {}

  void OnProposed(NodeId node, const Configuration& next);
  // `node` claims to have taken over in its current configuration. It last did so in `before`.
  void OnTakenOver(NodeId node, ConfigurationId before);
  // `node` deletes `what`, whose holders are `members`.
  void OnDeletes(NodeId node, const MembersTrack& members, const std::string& what);

 private:
  // Returns the nodes that have announced a completed takeover in `configuration` or later.
  NodeMask TakenOverSince(ConfigurationId configuration);
  // Returns what `node` lacks of the decisions before configuration `changed_in`, or "".
  std::string FindMissing(NodeId node, ObjectClaims& object, ConfigurationId changed_in);

  ClaimBook* const book_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SAFE_CHANGES_H_
