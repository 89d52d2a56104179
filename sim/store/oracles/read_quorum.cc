#include "sim/store/oracles/read_quorum.h"

#include <algorithm>
#include <string>

namespace paxosstore::sim {

void ReadQuorum::OnBegun(NodeId node, ObjectClaims& object, uint64_t round) {
  std::optional<ReplicaClaims::Read>& read = object.replicas[node].read;
  const bool is_repeated = read.has_value() && read->round == round;
  read = ReplicaClaims::Read{round, object.learnt};
  const bool joins_bundle = !unsent_[IndexOf(node)].insert(round).second;
  if (joins_bundle && !is_repeated) return;
  const ConfigurationId configuration = book_->Of(node).counts_by;
  auto& last = last_read_[IndexOf(node)];
  if (configuration == last.first && round <= last.second) {
    book_->Fail(kName, node,
                "gives a read the number " + std::to_string(round) + ", but has already reached " +
                    std::to_string(last.second));
  }
  last = {configuration, round};
}

void ReadQuorum::OnAnswer(NodeId from, NodeId reader, ObjectClaims& object, const ShownVote& state,
                          uint64_t round) {
  std::optional<ReplicaClaims::Read>& read = object.replicas[reader].read;
  if (!read.has_value() || state.shown_in < book_->Of(reader).counts_by) return;
  if (round == read->round && state.shown_in > book_->Of(reader).newest_known) {
    book_->Fail(kName, from,
                "answers in configuration " + ToString(state.shown_in) + " a query of node " +
                    ToString(reader) + ", which does not know that configuration");
  }
  const EntryId last = state.accepted.IsNone() ? state.entry.Previous() : state.entry;
  EntryId& lowest = read->answers.try_emplace(from, last).first->second;
  lowest = std::min(lowest, last);
}

void ReadQuorum::OnEnded(NodeId node, ObjectClaims& object, EntryId version) {
  const std::optional<ReplicaClaims::Read> read = std::exchange(object.replicas[node].read, {});
  CHECK(read.has_value());
  unsent_[IndexOf(node)].erase(read->round);
  const ObjectTrack& track = book_->TrackOf(object);
  const auto fail = [&](const std::string& why) {
    book_->Fail(kName, node,
                "reads " + track.name + " at version " + ToString(version) + ", but " + why);
  };
  if (version < read->learnt)
    return fail("entry " + ToString(read->learnt) + " was known before the read began");
  NodeMask confirmed = NodeMask().set(IndexOf(node));
  for (const auto& [from, last] : read->answers) confirmed[IndexOf(from)] = last <= version;
  if (!HasQuorum(track.members, book_->Of(node).counts_by, confirmed))
    fail("only " + std::to_string(confirmed.count()) + " replicas have confirmed that version");
}

}  // namespace paxosstore::sim
