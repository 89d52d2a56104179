#include "core/replica/ranges/range_copies.h"

#include "core/base/check.h"
#include "core/replica/ranges/range_copy.h"

namespace paxosstore {

void RangeCopies::Receive(NodeId from, const RangeReply& reply) {
  const RepairShare::Meter meter(&core_->repair);
  const auto found = waiting_.find({from, reply.round});
  if (found != waiting_.end()) found->second->Receive(reply);
}

bool RangeCopies::Receive(NodeId from, const ListReply& reply) {
  const auto found = waiting_.find({from, reply.round});
  if (found == waiting_.end()) return false;
  const RepairShare::Meter meter(&core_->repair);
  found->second->Receive(reply);
  return true;
}

void RangeCopies::CheckInvariants() const {
  for (const auto& [query, copy] : waiting_) {
    CHECK(copy->busy() && copy->timer_ != TimerId());
    CHECK(!copy->finished() && !copy->open_.empty());
    CHECK_EQ(copy->open_.front().places.begin / kPlacesOfSlot, copy->left_.ranges().front().first);
    CHECK_LE(copy->open_.back().places.end, PlacesOf(copy->left_.ranges().back()).end);
  }
}

}  // namespace paxosstore
