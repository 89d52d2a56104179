// Sends bundles and bitmaps to the other replicas. A commit notice waits a little, so that it can
// leave in the next such message. The answers to bundles that were synced together share a message.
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

  // These send at once, together with the bitmaps that wait for the same replica.
  void Send(NodeId to, const Bundle& bundle);
  void Answer(NodeId to, Bitmap::Kind kind, const Bundle& bundle, ItemSet items);

  // Queues the notice for the other replicas of `group` that these items are chosen.
  void OweNotice(const Group& group, const Bundle& bundle, ItemSet items);
  // Queues an answer, and calls SendSoon.
  void AnswerSoon(NodeId to, Bitmap::Kind kind, const Bundle& bundle, ItemSet items);
  // These send all queued bitmaps: now, or after the tasks that are ready to run.
  void SendQueued();
  void SendSoon();

  // Checks that a timer or a task will send each queued bitmap.
  void CheckInvariants() const;

 private:
  void DropOutdatedAnswers();
  void Flush(NodeId to, std::optional<Bundle> bundle);

  ShardCore* core_;
  Members* members_;
  boost::container::flat_map<NodeId, std::vector<Bitmap>> unsent_;
  TimerId timer_;          // It runs while any notice is queued.
  bool posted_ = false;    // True while the task of SendSoon is pending.
  Generation generation_;  // This replica's generation when the queued answers were made.
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ROWS_BUNDLE_SENDER_H_
