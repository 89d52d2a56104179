// Batches read queries to other replicas. The queries for the same replica that arise in one turn
// (one task of the shard's executor) are sent as one message at the end of that turn.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_READ_QUERIES_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_READ_QUERIES_H_

#include <vector>

#include "boost/container/flat_map.hpp"
#include "core/base/threshold.h"
#include "core/messages/message.h"
#include "core/replica/context/members.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {

class ReadQueries {
 public:
  // The most queries in one message. More would keep the receiver from other work.
  static constexpr auto kBundledMax = THRESHOLD(kBundledQueries, size_t{64});

  ReadQueries(ShardCore* core, Members* members) : core_(core), members_(members) {}

  // Queues `query` for the replica `whom`. It is sent by the end of the current executor task.
  void Ask(NodeId whom, ReadQuery query);
  // Sends all collected queries. Call it at the end of each task of the shard's executor.
  void Send();

  // Checks that no query is left unsent between two tasks of the shard's executor.
  void CheckInvariants() const;

 private:
  void Send(NodeId to, std::vector<ReadQuery>& queries);

  ShardCore* core_;
  Members* members_;
  boost::container::flat_map<NodeId, std::vector<ReadQuery>> unsent_;
  bool any_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_READ_QUERIES_H_
