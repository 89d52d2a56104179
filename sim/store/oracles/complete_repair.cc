#include "sim/store/oracles/complete_repair.h"

#include <algorithm>
#include <set>
#include <string>

#include "core/cluster/members_object.h"

namespace paxosstore::sim {

void CompleteRepair::OnOpened(NodeId node, const Generations& stored) {
  const size_t at = IndexOf(node);
  confirmations_[at].clear();
  replaced_[at] = stored.knows_all && std::max(stored.own, stored.Of(node)) < last_rejoined_[at];
}

void CompleteRepair::OnRejoinReply(NodeId from, NodeId to, const RejoinReply& reply) {
  if (reply.outdated || reply.refused || reply.known == Generation()) return;
  const std::optional<Generations> stored = book_->Of(from).facts->StoredGenerations();
  if (stored.has_value() && stored->Of(to) < reply.known) return;
  Fences told;
  for (const auto& [node, generation, log_upto] : reply.others) told[node] = {generation, log_upto};
  Fences& common = confirmations_[IndexOf(to)].try_emplace({from, reply.known}, told).first->second;
  for (auto& [node, fence] : common) fence = std::min(fence, told[node]);
}

void CompleteRepair::OnRejoined(NodeId node, const Generations& now) {
  last_rejoined_[IndexOf(node)] = now.own;
  if (replaced_[IndexOf(node)])
    book_->FailAlways(kName, node, "rejoins with the votes of a disk that has been replaced");
  const Configuration& configuration = book_->ConfigurationOf(node);
  const std::vector<NodeId> keepers =
      configuration.HoldersOf(MembersObjectOf(book_->placement(), book_->shard()));
  // If another keeper has lost data too, the rest may never have learnt the newer configuration.
  const auto remembers = [&](NodeId keeper) {
    return keeper == node || book_->Of(keeper).facts->DiskIsSound();
  };
  if (configuration.id < book_->Of(node).newest_known && std::ranges::all_of(keepers, remembers)) {
    book_->Fail(kName, node,
                "rejoins in configuration " + ToString(configuration.id) + ", but has known " +
                    ToString(book_->Of(node).newest_known));
  }
  std::set<NodeId> others(keepers.begin(), keepers.end());
  for (const SlotGroup& group : configuration.AllGroups()) {
    if (group.Has(node)) others.insert(group.nodes.begin(), group.nodes.end());
  }
  others.erase(node);
  for (const NodeId other : others) CheckConfirmedBy(other, node, now);
}

void CompleteRepair::CheckConfirmedBy(NodeId other, NodeId node, const Generations& now) {
  const auto fail = [&](const std::string& why) {
    book_->FailAlways(
        kName, node,
        "rejoins as generation " + ToString(now.own) + ", but node " + ToString(other) + " " + why);
  };
  const Confirmations& confirmations = confirmations_[IndexOf(node)];
  const auto confirmation = confirmations.find({other, now.own});
  if (confirmation == confirmations.end()) return fail("has not durably confirmed that");
  for (const auto& [fenced, fence] : confirmation->second) {
    const bool is_member = book_->ConfigurationOf(node).Find(fenced) != nullptr;
    if (is_member && std::pair(now.Of(fenced), now.LogOf(fenced)) < fence)
      fail("has reported a newer generation of node " + ToString(fenced) + " than it remembers");
  }
}

void CompleteRepair::OnKnowsAll(NodeId node) {
  const NodeClaims& claims = book_->Of(node);
  for (const MembersTrack& members : book_->HistoriesUpTo(claims.counts_by)) {
    if (!IsHolder(members, claims.counts_by, node)) continue;
    if (HasQuorum(members, claims.counts_by, claims.listed_by)) continue;
    book_->Fail(kName, node, "claims to know all objects, but no quorum has listed them");
  }
}

void CompleteRepair::OnAsksForElements(NodeId node, const ElementsQuery& query) {
  if (book_->Of(node).facts->ReportsMissingData()) return;
  book_->Fail(kName, node,
              "reports that it lacks nothing, but asks for the elements of " + query.object);
}

}  // namespace paxosstore::sim
