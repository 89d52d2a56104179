// Decides when a write tries the unanimous path (core/paxos/README.md). That saves the prepare, but
// needs the slowest replica. So it is tried only while all three are expected to vote in time.
// Apart from the data format, nothing but speed depends on this.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_UNANIMITY_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_UNANIMITY_H_

#include <optional>

#include "boost/container/flat_map.hpp"
#include "core/paxoslog/object_log.h"
#include "core/replica/group/members.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

class Unanimity {
 public:
  // A replica whose vote was late is not counted on for a while. That grows fourfold until it is in
  // time.
  static constexpr Duration kPauseLeast = Milliseconds(20), kPauseMost = Seconds(30);
  // For a larger value a prepare costs little, and sending it again after a late vote costs much.
  static constexpr size_t kValueBytesMax = 64 << 10;

  Unanimity(ShardCore* core, const Members* members) : core_(core), members_(members) {}

  // Whether the proposal of `value` should take this path.
  bool Suits(const ObjectLog& log, const Value& value) const;
  // How long to wait for the third vote, if two `took` so long: twice as long as third votes have
  // lagged lately, but not as long as an ordinary round.
  Duration Patience(Duration took) const;
  // The third vote has not come, `took` after the proposal.
  void OnLate(const ObjectLog& log, Duration took);
  // Another node has found this replica silent or slow.
  void OnPassedBy(NodeId node);
  // An attempt has no majority and is sent again.
  void OnUnanswered(const ObjectLog& log);
  // The newest entry has just been found chosen. `two_voted_at`: zero if it did not wait for a
  // third.
  void OnChosen(const ObjectLog& log, Instant two_voted_at);

 private:
  struct Pause {
    Duration length;
    Instant until;
  };
  bool IsPaused(NodeId node) const;
  void NoteLag(Duration lag);

  ShardCore* core_;
  const Members* members_;
  boost::container::flat_map<NodeId, Pause> late_;  // whose last vote was late
  std::optional<Duration> lag_;  // the longest of a third vote behind the second; it fades
  Instant lag_fades_at_;
  // Until an own value is chosen again. A replica that is heard but does not hear would leave its
  // values pending everywhere, and the others would have to finish them.
  bool unanswered_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_UNANIMITY_H_
