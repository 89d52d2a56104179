// The donor's side of a range copy (range_copy.h). It answers each query with one page, within the
// repair share, and remembers nothing between queries.
#ifndef PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_DONOR_H_
#define PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_DONOR_H_

#include <cstdint>
#include <functional>
#include <map>
#include <utility>

#include "core/replica/context/members.h"
#include "core/replica/elements/object_elements.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

class RangeDonor {
 public:
  RangeDonor(ShardCore* core, Members* members, Objects* objects, Copier* copier,
             std::function<bool()> is_forced)
      : core_(core),
        members_(members),
        objects_(objects),
        copier_(copier),
        is_forced_(std::move(is_forced)) {}

  // Drops the query if too many are waiting, or if the connection to `from` is full.
  void Receive(NodeId from, const RangeQuery& query);

 private:
  void Answer(NodeId to, const RangeQuery& query);

  ShardCore* const core_;
  Members* const members_;
  Objects* const objects_;
  Copier* const copier_;
  const std::function<bool()> is_forced_;
  // The number of each node's queries that wait for the repair share.
  std::map<NodeId, uint32_t> queued_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_DONOR_H_
