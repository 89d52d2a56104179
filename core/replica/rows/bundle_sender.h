// Sends bundles and bitmaps to the other replicas. A commit notice waits a little, so that it can
// leave in the next such message.
#ifndef PAXOSSTORE_CORE_REPLICA_ROWS_BUNDLE_SENDER_H_
#define PAXOSSTORE_CORE_REPLICA_ROWS_BUNDLE_SENDER_H_

#include <boost/container/flat_map.hpp>
#include <optional>
#include <vector>

#include "core/messages/bundle.h"
#include "core/replica/context/members.h"

namespace paxosstore {

class BundleSender {
 public:
  BundleSender(ShardCore* core, Members* members) : core_(core), members_(members) {}

  // These send at once, together with the commit notices that wait for the same replica.
  void Send(NodeId to, const Bundle& bundle);
  void Answer(NodeId to, Bitmap::Kind kind, const Bundle& bundle, ItemSet items);

  // Queues the notice for the other replicas of `group` that these items are chosen.
  void OweNotice(const Group& group, const Bundle& bundle, ItemSet items);
  // Sends all queued notices now.
  void SendNotices();

 private:
  void Flush(NodeId to, std::optional<Bundle> bundle);

  ShardCore* core_;
  Members* members_;
  boost::container::flat_map<NodeId, std::vector<Bitmap>> unsent_;
  TimerId timer_;  // It runs while any notice is queued.
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ROWS_BUNDLE_SENDER_H_
