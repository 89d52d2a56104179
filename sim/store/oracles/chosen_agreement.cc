#include "sim/store/oracles/chosen_agreement.h"

#include <algorithm>
#include <optional>
#include <string>

namespace paxosstore::sim {
namespace {

std::string Place(const ObjectTrack& object, EntryId entry) {
  return object.name + " entry " + ToString(entry) + ": ";
}

bool HasVoted(const AcceptTrack& accept, NodeId node) {
  return ((accept.durable_nodes | accept.replaced_nodes) >> IndexOf(node) & 1) != 0;
}

// Returns the first configuration in which the votes for `accept` form a quorum, if any. A vote
// counts in the configuration in which it was given, and in later ones. After the configuration in
// which a value was chosen, a vote counts only while it is still on disk, because the outvoted
// replicas may be a majority in a later configuration.
std::optional<uint16_t> FirstWithQuorum(const ObjectTrack& object, EntryId entry,
                                        const EntryTrack& track, const AcceptTrack& accept) {
  for (uint16_t id = 0; id < object.members.configurations.size(); ++id) {
    const auto has_voted = [&](NodeId node) {
      const size_t i = IndexOf(node);
      if (!HasVoted(accept, node) || accept.since[i] > id) return false;
      if (!track.chosen || id <= track.chosen_in) return true;
      return object.nodes[i].held_chosen + 1 == entry.value() &&
             object.nodes[i].held_accept == accept.ballot;
    };
    if (object.members.IsQuorum(id, has_voted)) return id;
  }
  return std::nullopt;
}

// A unanimous ballot needs every member of the configuration that it names.
std::optional<uint16_t> WithAllVotes(const ObjectTrack& object, const AcceptTrack& accept) {
  const size_t id = ConfigurationOf(accept.ballot).value();
  if (id >= object.members.configurations.size()) return std::nullopt;
  const bool all = std::ranges::all_of(object.members.configurations[id],
                                       [&](NodeId node) { return HasVoted(accept, node); });
  return all ? std::optional(static_cast<uint16_t>(id)) : std::nullopt;
}

}  // namespace

void ChosenAgreement::OnDurableAccept(const ObjectTrack& object, EntryId entry, EntryTrack& track,
                                      NodeId node, AcceptTrack& accept) {
  const size_t index = IndexOf(node);
  if ((accept.durable_nodes >> index & 1) == 0)
    accept.since[index] = object.members.counts_by[index];
  accept.durable_nodes |= static_cast<uint16_t>(1u << index);
  Count(object, entry, track, accept);
}

void ChosenAgreement::OnNewMembers(ObjectTrack& object) {
  for (size_t i = 0; i < object.entries.size(); ++i) {
    EntryTrack& track = object.entries[i];
    for (const AcceptTrack& accept : track.accepts) Count(object, EntryId(i + 1), track, accept);
  }
}

void ChosenAgreement::Count(const ObjectTrack& object, EntryId entry, EntryTrack& track,
                            const AcceptTrack& accept) {
  if (track.chosen && track.chosen_id == accept.id) return;
  const std::optional<uint16_t> configuration = accept.ballot.IsUnanimous()
                                                    ? WithAllVotes(object, accept)
                                                    : FirstWithQuorum(object, entry, track, accept);
  if (!configuration.has_value()) return;
  if (!track.chosen) {
    track.chosen = true;
    track.chosen_in = *configuration;
    track.chosen_id = accept.id;
    track.chosen_at = accept.ballot;
    if (on_chosen_) on_chosen_(object, entry, track);
  } else {
    judge_->Fail(kName, Place(object, entry) + "value " + ToString(track.chosen_id) +
                            " was chosen, and now a majority of platters hold value " +
                            ToString(accept.id) + " at ballot " + ToString(accept.ballot));
  }
}

void ChosenAgreement::OnClaimId(const ObjectTrack& object, EntryId entry, const EntryTrack& track,
                                NodeId node, ProposalId id, std::string_view how) {
  if (track.chosen && track.chosen_id == id) return;
  const std::string who = "node " + ToString(node) + " " + std::string(how) + " value " +
                          ToString(id) + " as chosen, but ";
  judge_->Fail(kName, Place(object, entry) + who +
                          (track.chosen ? "value " + ToString(track.chosen_id) + " is"
                                        : "no majority of platters holds any value"));
}

void ChosenAgreement::OnClaim(const ObjectTrack& object, EntryId entry, EntryTrack& track,
                              NodeId node, const ValueStamp& stamp, std::string_view how) {
  OnClaimId(object, entry, track, node, stamp.id, how);
  if (!track.content_seen) {
    track.content_seen = true;
    track.digest = stamp.digest;
  } else if (track.digest != stamp.digest) {
    judge_->Fail(kName, Place(object, entry) + "node " + ToString(node) + " " + std::string(how) +
                            " value " + ToString(stamp.id) + " with different contents" +
                            ExpectedAndSeen("digest " + std::to_string(track.digest),
                                            "digest " + std::to_string(stamp.digest)));
  }
}

}  // namespace paxosstore::sim
