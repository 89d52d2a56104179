// The parts of a shard. Only shard.cc and shard_messages.cc include this file.
#ifndef PAXOSSTORE_CORE_REPLICA_SHARD_IMPL_H_
#define PAXOSSTORE_CORE_REPLICA_SHARD_IMPL_H_

#include <string_view>

#include "core/replica/context/heartbeats.h"
#include "core/replica/context/members.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/elements/object_elements.h"
#include "core/replica/membership/reconfiguration.h"
#include "core/replica/objects/objects.h"
#include "core/replica/objects/read_answers.h"
#include "core/replica/repair/anti_entropy.h"
#include "core/replica/repair/collector.h"
#include "core/replica/repair/damaged_files.h"
#include "core/replica/repair/inventory.h"
#include "core/replica/repair/recovery.h"
#include "core/replica/repair/rejoining.h"
#include "core/replica/requests/requests.h"
#include "core/replica/rows/row_requests.h"
#include "core/replica/shard.h"

namespace paxosstore {

// Owns the parts of the shard, dispatches incoming messages to them, and routes events between
// them.
class Shard::Impl final : private ShardEvents {
 public:
  Impl(ShardContext context, const ShardOptions& options);
  ~Impl() { *core.alive = false; }

  bool stopped() const { return core.failed || draining_ || members.groups.all().empty(); }
  const char* WhyStopped() const;
  void Drain(absl::AnyInvocable<void() &&> drained);
  ShardStats stats() const;
  void CheckInvariants();

  ShardCore core;
  Members members;
  Objects objects;
  ObjectElements elements;
  Requests requests;
  ReadAnswers answers;
  RowRequests rows;
  Recovery recovery;
  Reconfiguration reconfiguration;

 private:
  void OnTurnEnd() override;
  void OnFailure() override {
    rows.RefuseAll("the store has failed");
    requests.RefuseAll("the store has failed");
  }
  void OnForgotten() override;
  void OnRecovered(Object& object) override { inventory_.OnRecovered(object); }

  void OnMembers();
  void TakePart();
  EntryStoreHooks StoreHooks();
  void ReceiveFrame(NodeId from, const Frame& frame);
  void Receive(NodeId from, const PaxosMessage& message);
  void Receive(NodeId from, const ReadReply& reply);
  void Receive(NodeId from, const UnchangedBundle& bundle);
  void Receive(NodeId from, const ForwardQuery& query);
  bool IsProposing(std::string_view name) const;
  void Receive(NodeId from, const RowMessage& body, const Message& message);
  void CheckDrained();

  Heartbeats heartbeats_;
  Rejoining rejoining_;
  Inventory inventory_;
  DamagedFiles damaged_;
  AntiEntropy anti_entropy_;
  Collector collector_;
  bool takes_part_ = false;
  bool draining_ = false;
  absl::AnyInvocable<void() &&> drained_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_SHARD_IMPL_H_
