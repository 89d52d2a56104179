// Oracle "changes of members are safe". It works out by itself which slots a change concerns. A
// replica has "taken over" when it has finished its state transfer after a change.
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

  // Checks that it is safe for `node` to propose `next` as the successor of its configuration.
  void OnProposed(NodeId node, const Configuration& next);
  // Checks the claim of `node` that it has finished the state transfer for its current
  // configuration. `before` is the last configuration for which it had finished one.
  void OnTakenOver(NodeId node, ConfigurationId before);
  // Checks that `node` may delete data that it has given away: a quorum must have finished its
  // state transfer since. `members` is the data's membership history, and `what` names the data.
  void OnDeletes(NodeId node, const MembersTrack& members, const std::string& what);

 private:
  // Returns the nodes that have announced the end of their state transfer in `configuration` or
  // later.
  NodeMask TakenOverSince(ConfigurationId configuration);
  // Describes what the disk of `node` lacks of the object's state from before configuration
  // `changed_in`. Returns an empty string if it lacks nothing.
  std::string FindMissing(NodeId node, ObjectClaims& object, ConfigurationId changed_in);

  ClaimBook* const book_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SAFE_CHANGES_H_
