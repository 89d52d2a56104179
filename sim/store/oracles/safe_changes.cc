#include "sim/store/oracles/safe_changes.h"

#include <algorithm>

namespace paxosstore::sim {
namespace {

// Returns the last configuration up to `id` that changed the holders or the handover; 0 if none
// did.
ConfigurationId LastChange(const MembersTrack& members, ConfigurationId id) {
  for (; id != ConfigurationId(); id = id.Previous()) {
    const size_t at = id.value();
    if (members.configurations[at] != members.configurations[at - 1]) break;
    if (members.handovers[at] != members.handovers[at - 1]) break;
  }
  return id;
}

// Returns true if every quorum of configuration `id` overlaps every quorum of the next one. It
// tries each subset of the replicas against the nodes outside that subset.
bool OverlapsWithNext(const MembersTrack& members, ConfigurationId id) {
  const std::vector<NodeId>& holders = members.configurations[id.value()];
  for (uint32_t subset = 0; subset < 1u << holders.size(); ++subset) {
    NodeMask nodes;
    for (size_t i = 0; i < holders.size(); ++i) nodes[IndexOf(holders[i])] = (subset >> i & 1) != 0;
    if (HasQuorum(members, id, nodes) && HasQuorum(members, id.Next(), ~nodes)) return false;
  }
  return true;
}

}  // namespace

NodeMask SafeChanges::TakenOverSince(ConfigurationId configuration) {
  NodeMask nodes;
  for (uint32_t i = 0; i < book_->ledger().nodes(); ++i)
    nodes[i] = book_->Of(NodeId(i + 1)).taken_over >= configuration;
  return nodes;
}

void SafeChanges::OnProposed(NodeId node, const Configuration& next) {
  const auto fail = [&](const char* why) {
    book_->Fail(kName, node,
                std::string("proposes a configuration, but ") + why + ": " + ToString(next));
  };
  const ConfigurationId now = book_->Of(node).counts_by;
  if (next.id != now.Next()) return fail("that does not follow its own configuration");
  const NodeMask voters = NodeMask(book_->Of(node).told_voting_by).set(IndexOf(node));
  for (const MembersTrack& members : book_->HistoriesUpTo(now, &next)) {
    if (LastChange(members, next.id) != next.id) continue;
    if (!OverlapsWithNext(members, now)) fail("an old and a new quorum have no node in common");
    if (!HasQuorum(members, now, TakenOverSince(LastChange(members, now))))
      fail("no quorum has taken over since the previous change");
    if (!HasQuorum(members, next.id, voters)) fail("no new quorum has told it that it votes");
  }
}

void SafeChanges::OnTakenOver(NodeId node, ConfigurationId before) {
  const ConfigurationId now = book_->Of(node).counts_by;
  const auto is_due = [&](const MembersTrack& members) {
    return IsHolder(members, now, node) && LastChange(members, now) > before;
  };
  const auto fail = [&](const std::string& why) {
    book_->Fail(kName, node, "has taken over in configuration " + ToString(now) + ", but " + why);
  };
  for (ObjectClaims& object : book_->objects()) {
    const ObjectTrack& track = book_->TrackOf(object);
    if (!is_due(track.members)) continue;
    const std::string missing = FindMissing(node, object, LastChange(track.members, now));
    if (!missing.empty()) fail("its disk lacks " + missing + " of " + track.name);
  }
  const NodeMask listed = NodeMask(book_->Of(node).listed_by).set(IndexOf(node));
  for (const MembersTrack& members : book_->HistoriesUpTo(now)) {
    if (is_due(members) && !HasQuorum(members, now, listed))
      fail("no quorum has listed its objects");
  }
}

std::string SafeChanges::FindMissing(NodeId node, ObjectClaims& object,
                                     ConfigurationId changed_in) {
  const ObjectTrack& track = book_->TrackOf(object);
  const EntryId held(track.nodes[IndexOf(node)].held_chosen);
  EntryId decided;
  for (const auto& [configuration, entry] : object.learnt_in) {
    if (configuration < changed_in) decided = std::max(decided, entry);
  }
  if (held < decided) return "entry " + ToString(decided);
  // The remaining checks allow for disk damage that has destroyed the data again, and for a later
  // entry that has replaced the elements.
  if (!book_->Of(node).facts->DiskIsSound()) return "";
  if (object.has_elements && object.learnt == decided &&
      object.replicas[node].durable_elements < decided &&
      book_->Of(node).facts->FlushedElements(track.name) < decided) {
    return "the elements at entry " + ToString(decided);
  }
  const Ballot own = held.value() < track.entries.size()
                         ? track.entries[held.value()].durable_promise[IndexOf(node)]
                         : Ballot();
  NodeMask promised_more;
  for (const auto& [other, replica] : object.replicas) {
    const ShownVote& vote = replica.shown;
    promised_more[IndexOf(other)] =
        vote.shown_in < changed_in && vote.entry == held.Next() && vote.promised > own;
  }
  if (!HasQuorum(track.members, changed_in.Previous(), promised_more)) return "";
  return "the promise of a quorum at entry " + ToString(held.Next());
}

void SafeChanges::OnDeletes(NodeId node, const MembersTrack& members, const std::string& what) {
  ConfigurationId left_in = book_->Of(node).counts_by;
  if (IsHolder(members, left_in, node))
    return book_->Fail(kName, node, "deletes " + what + ", which it still holds");
  while (left_in != ConfigurationId() && !IsHolder(members, left_in.Previous(), node))
    left_in = left_in.Previous();
  const NodeMask taken_over = TakenOverSince(left_in);
  for (ConfigurationId id = left_in; id.value() < members.configurations.size(); id = id.Next()) {
    if (HasQuorum(members, id, taken_over)) return;
  }
  book_->Fail(kName, node,
              "deletes " + what + ", but no quorum has taken over since configuration " +
                  ToString(left_in));
}

}  // namespace paxosstore::sim
