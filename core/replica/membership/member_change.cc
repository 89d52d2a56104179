#include "core/replica/membership/member_change.h"

#include <algorithm>
#include <string>

#include "core/paxos/group.h"

namespace paxosstore {

absl::StatusOr<Configuration> AfterChange(const Configuration& now, const MemberChange& change) {
  const NodeId node = change.member.id;
  const auto refuse = [node](const std::string& why) {
    return absl::FailedPreconditionError("node " + ToString(node) + " " + why);
  };
  const Member* const known = now.Find(node);
  Configuration next = now;
  next.id = now.id.Next();
  next.data_format = kDataFormatOfMoves;
  if (next.id > kLastConfiguration)
    return refuse("cannot come or go: the members have changed too often");
  if (change.kind != MemberChange::Kind::kAdd) {
    const bool for_good = change.kind == MemberChange::Kind::kRemove;
    if (for_good ? now.WasRemoved(node) : known == nullptr) return now;
    if (known == nullptr) return refuse("is no member");
    if (now.members.size() <= kMembersMin) {
      return refuse("cannot go: fewer than three members would be left; add another one first");
    }
    // Founders that have lost a disk may lack elements, and nobody has asked them. So they take
    // over from each other first.
    if (!now.changed()) return next;
    std::erase(next.members, *known);
    if (for_good) next.former.push_back(node);
    return next;
  }
  if (known != nullptr) return now;
  if (now.WasRemoved(node)) return refuse("was removed, and an id is never used again");
  if (now.members.size() < kMembersMin) return refuse("cannot join a single node");
  if (now.members.size() == kReplicasMax) {
    return refuse("cannot join: there are five members; remove one first");
  }
  const auto added = next.members.insert(
      std::ranges::upper_bound(next.members, node, {}, &Member::id), change.member);
  added->generation = FirstGeneration(next.id);
  return next;
}

}  // namespace paxosstore
