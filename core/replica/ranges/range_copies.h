// What all range copies of a shard share (range_copy.h): the donor's side, the writer of pages, and
// the delivery of each reply to the copy that waits for it.
#ifndef PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_COPIES_H_
#define PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_COPIES_H_

#include <cstdint>
#include <functional>
#include <map>
#include <utility>

#include "core/replica/ranges/page_writer.h"
#include "core/replica/ranges/range_donor.h"

namespace paxosstore {

class RangeCopy;

class RangeCopies {
 public:
  // `is_forced` tells whether the operator has accepted a loss of data at this replica. This object
  // must outlive its copies.
  RangeCopies(
      ShardCore* core, Members* members, Objects* objects, ObjectElements* elements,
      std::function<bool()> is_forced = [] { return false; })
      : donor(core, members, objects, &elements->copier, std::move(is_forced)),
        writer(core, objects),
        core_(core),
        members_(members),
        objects_(objects) {}

  void Receive(NodeId from, const RangeReply& reply);
  // Returns false if no copy waits for `reply`.
  bool Receive(NodeId from, const ListReply& reply);

  // Checks that each waiting copy has a timer, and that its open ranges lie in its remaining slots.
  void CheckInvariants() const;

  RangeDonor donor;
  PageWriter writer;

 private:
  friend class RangeCopy;

  ShardCore* const core_;
  Members* const members_;
  Objects* const objects_;
  // The copies that wait for a reply, by their donor and the id of their query.
  std::map<std::pair<NodeId, uint64_t>, RangeCopy*> waiting_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_RANGES_RANGE_COPIES_H_
