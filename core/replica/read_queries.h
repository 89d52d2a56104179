// The questions of reads to other replicas. Those that one turn has for the same replica leave as
// one message. No question waits for a later turn.
#ifndef PAXOSSTORE_CORE_REPLICA_READ_QUERIES_H_
#define PAXOSSTORE_CORE_REPLICA_READ_QUERIES_H_

#include <vector>

#include "boost/container/flat_map.hpp"
#include "core/replica/group/members.h"
#include "core/replica/message.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

class ReadQueries {
 public:
  // A longer bundle would keep its receiver from other work.
  static constexpr size_t kBundledMax = 64;

  ReadQueries(ShardCore* core, Members* members) : core_(core), members_(members) {}

  void Ask(NodeId whom, ReadQuery query);
  // At the end of each turn.
  void Send();

 private:
  void Send(NodeId to, std::vector<ReadQuery>& queries);

  ShardCore* core_;
  Members* members_;
  boost::container::flat_map<NodeId, std::vector<ReadQuery>> unsent_;
  bool any_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_READ_QUERIES_H_
