#include "sim/store/oracles/oracles.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/paxoslog/default_object.h"
#include "sim/store/oracles/observed_cluster.h"
#include "sim/store/oracles/state_book.h"

namespace paxosstore::sim {

namespace {

std::vector<OracleClass>& OracleClasses() {
  static auto& classes = *new std::vector<OracleClass>;
  return classes;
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

void Advance(NodeTrack& node, uint64_t chosen) {
  if (chosen <= node.held_chosen) return;
  node.held_chosen = chosen;
  node.held_accept = {};
}

// If the value chosen at `entry` skips to a later entry, marks that entry as chosen too.
void FollowSkip(ObjectTrack& object, EntryId entry) {
  EntryTrack& from = object.At(entry);
  if (!from.chosen || from.skipped_from != 0) return;
  const EntryId skip_to = from.Find(from.chosen_at)->skip_to;
  if (skip_to <= entry) return;
  const EntryTrack chosen = from;
  EntryTrack& to = object.At(skip_to);
  if (to.chosen) return;
  to.chosen = true;
  to.chosen_id = chosen.chosen_id;
  to.chosen_at = chosen.chosen_at;
  to.chosen_in = chosen.chosen_in;
  to.skipped_from = entry.value();
}

// Resets the record of `node` to version `chosen` without votes.
void ResetVotes(ObjectTrack& object, NodeId node, EntryId chosen) {
  NodeTrack& track = object.nodes[IndexOf(node)];
  track.durable_chosen = track.known_chosen = chosen.value();
  track.memory_entry = chosen.value() + 1;
  track.memory_promised = track.memory_accepted = {};
}

}  // namespace

bool AddOracleClass(const OracleClass& added) {
  std::vector<OracleClass>& all = OracleClasses();
  const auto rank = [](const OracleClass& one) {
    return std::tuple(one.needs, one.file, one.line);
  };
  all.insert(std::ranges::upper_bound(all, rank(added), {}, rank), added);
  return true;
}

bool JudgesVotes(std::string_view name) {
  return std::ranges::any_of(OracleClasses(), [name](const OracleClass& one) {
    return one.needs == Needs::kVotes && one.name == name;
  });
}

Instant Oracle::Now() const { return cluster().Now(); }

void Oracle::Fail(std::string what) const {
  if (!is_exempt_) context_.judge->Fail(context_.name, std::move(what));
}

void Oracle::Fail(const ObservedReplica& replica, const std::string& what) const {
  Fail(replica.name() + " " + what);
}

void Oracle::FailSend(const Hop& hop, const std::string& what, const Message& message) const {
  Fail("n" + ToString(hop.from) + " " + what + ", to n" + ToString(hop.to) + ": " +
       ToString(message));
}

bool Oracle::JudgesClaimOf(const ObservedReplica& replica) const {
  return tally().JudgedUnless(replica.is_guest(), "the replica is a guest");
}

Oracles::Oracles(Judge* judge, History* history, size_t nodes, Ledger::ReplicasOf replicas_of,
                 ObservedCluster* cluster)
    : context_{"", judge, history, cluster}, ledger_(nodes, std::move(replicas_of)) {}

void Oracles::Enable(Needs offered, const std::vector<std::string_view>& only) {
  const std::vector<OracleClass>& classes = OracleClasses();
  std::vector<Oracle*> added;
  for (; next_class_ < classes.size() && classes[next_class_].needs <= offered; ++next_class_) {
    Oracle::Context context = context_;
    context.name = classes[next_class_].name;
    if (only.empty() || std::ranges::count(only, context.name) > 0)
      added.push_back(all_.emplace_back(classes[next_class_].make(context)).get());
  }
  for (auto& listeners : listeners_) listeners.insert(listeners.end(), added.begin(), added.end());
}

void Oracles::ExemptObject(ObjectTrack& object, const char* reason) {
  object.exemption = reason;
  if (!IsDefaultObject(object.name)) return;
  for (ObjectTrack& other : ledger_.objects()) {
    if (other.slot == object.slot) other.exemption = reason;
  }
}

void Oracles::ExemptInterval(const char* reason) {
  interval_exemption_ = reason;
  for (const auto& oracle : all_) oracle->is_exempt_ = reason != nullptr;
}

void Oracles::NotifyExempt(const std::vector<Oracle*>& listeners, const char* reason,
                           absl::FunctionRef<void(Oracle*)> notify) {
  const Tallies& all = judge().tallies();
  for (Oracle* const oracle : listeners) {
    // The tallies of an oracle's rules follow its own.
    const std::string_view name = oracle->context_.name;
    boost::container::small_vector<std::pair<const Tallies::value_type*, uint64_t>, 8> before;
    for (auto at = all.find(name); at != all.end() && at->first.starts_with(name); ++at)
      before.emplace_back(&*at, at->second.judged);
    const bool was_exempt = std::exchange(oracle->is_exempt_, true);
    notify(oracle);
    oracle->is_exempt_ = was_exempt;
    oracle->has_ignored_ = false;
    for (const auto& [named, judged] : before) {
      if (named->second.judged == judged) continue;
      Tally& tally = judge().tally(named->first);
      tally.Exempt(reason, std::exchange(tally.judged, judged) - judged);
    }
  }
}

void Oracles::Unsubscribe(std::vector<Oracle*>* listeners, Oracle* oracle) {
  oracle->has_ignored_ = false;
  std::erase(*listeners, oracle);
}

void Oracles::TakeAsChosen(NodeId node, ObjectTrack& object, EntryId entry, const Value& value,
                           std::string_view how) {
  EntryTrack& track = object.At(entry);
  const ValueStamp stamp = StampOf(value);
  Notify<&Oracle::OnTakenAsChosen>(node, object, entry, stamp, how);
  if (!std::exchange(track.content_seen, true)) track.digest = stamp.digest;
}

AcceptTrack& Oracles::SeeValue(ObjectTrack& object, EntryId entry, Ballot ballot, ProposalId id) {
  EntryTrack& track = object.At(entry);
  Notify<&Oracle::OnValueOfBallot>(object, entry, ballot, id);
  AcceptTrack* const known = track.Find(ballot);
  return known != nullptr ? *known : track.accepts.emplace_back(AcceptTrack{ballot, id, 0});
}

void Oracles::CountVotes(ObjectTrack& object, EntryId entry, const AcceptTrack& accept) {
  EntryTrack& track = object.At(entry);
  if (track.chosen && track.chosen_id == accept.id) return;
  const std::optional<uint16_t> configuration = accept.ballot.IsUnanimous()
                                                    ? WithAllVotes(object, accept)
                                                    : FirstWithQuorum(object, entry, track, accept);
  if (!configuration.has_value()) return;
  Notify<&Oracle::OnQuorum>(object, entry, accept);
  if (track.chosen) return;
  track.chosen = true;
  track.chosen_in = *configuration;
  track.chosen_id = accept.id;
  track.chosen_at = accept.ballot;
  if (on_chosen_) on_chosen_(object, entry, track);
}

void Oracles::UpdateHeld(NodeId id, ObjectTrack& object, const EntryRecord& record) {
  NodeTrack& node = object.nodes[IndexOf(id)];
  if (record.kind == EntryRecord::Kind::kRemoved) {
    node.held_chosen = 0;
    node.held_accept = {};
    node.recovering = false;
    return Notify<&Oracle::OnVotersChange>(id, object, "removes the object");
  }
  if (record.kind == EntryRecord::Kind::kChosen) return Advance(node, record.entry.value());
  Advance(node, record.entry.value() - 1);
  const bool current = node.held_chosen + 1 == record.entry.value();
  if (current && record.kind == EntryRecord::Kind::kAccept) node.held_accept = record.accepted;
  if (std::exchange(node.recovering, false)) Notify<&Oracle::OnVotersChange>(id, object, "is back");
}

void Oracles::OnState(NodeId node, std::string_view name, EntryId entry,
                      const AcceptorState& state) {
  if (tap_) tap_(StateReport{node, std::string(name), entry, state});
  ObjectTrack& object = ledger_.Of(name);
  // This state is not reported to "one value per ballot", because a vote in memory is not binding.
  // The owner of entry 1 sends nothing before its disk holds the accept, so a crash may lose the
  // accept, and the ballot may then be used again.
  Notify<&Oracle::OnState>(node, object, entry, state);
  NodeTrack& own = object.nodes[IndexOf(node)];
  own.memory_entry = entry.value();
  own.memory_promised = state.promised;
  own.memory_accepted = state.accepted;
  if (book_ == nullptr) return;
  std::vector<ObjectTrack>& all = ledger_.objects();
  if (!IsDefaultObject(name)) return book_->Add(object.index, object, node, entry, state);
  for (size_t i = 0; i < all.size(); ++i) {
    if (all[i].slot == object.slot) book_->Add(i, all[i], node, entry, state);
  }
}

void Oracles::OnChosen(NodeId node, std::string_view name, EntryId entry, const Value& value) {
  if (tap_) tap_(ChosenReport{node, std::string(name), entry, value});
  ObjectTrack& object = ledger_.Of(name);
  EntryTrack& track = object.At(entry);
  Notify<&Oracle::OnChosen>(node, object, entry, value);
  object.nodes[IndexOf(node)].known_chosen = entry.value();
  const bool first = !track.content_seen;
  TakeAsChosen(node, object, entry, value, "learnt");
  track.live_keys = value.live_keys;
  if (first) Notify<&Oracle::OnFirstLearnt>(object, entry, value);
}

void Oracles::OnMembers(NodeId node, ObjectTrack& object, const Configuration& configuration) {
  if (!object.members.Note(node, configuration, object.name)) return;
  // Votes that were no quorum before may be one in the newest configuration.
  for (EntryId entry(1); entry.value() <= object.entries.size(); entry = entry.Next()) {
    for (const AcceptTrack& accept : object.At(entry).accepts) CountVotes(object, entry, accept);
  }
  for (uint64_t entry = 1; entry <= object.entries.size(); ++entry)
    FollowSkip(object, EntryId(entry));
  Notify<&Oracle::OnVotersChange>(node, object, "changes the members");
}

void Oracles::OnDurableState(NodeId node, ObjectTrack& object, EntryId entry, Ballot promised,
                             Ballot accepted, const ValuePtr& value) {
  EntryTrack& track = object.At(entry);
  const size_t at = IndexOf(node);
  if (value == nullptr) accepted = {};
  Notify<&Oracle::OnDurableVote>(node, object, entry, promised, accepted);
  track.durable_promise[at] = std::max(track.durable_promise[at], promised);
  if (accepted.IsNone()) return;
  AcceptTrack& accept = SeeValue(object, entry, accepted, value->id);
  accept.skip_to = value->skip_to;
  if ((accept.durable_nodes >> at & 1) == 0) accept.since[at] = object.members.counts_by[at];
  accept.durable_nodes |= static_cast<uint16_t>(1u << at);
  CountVotes(object, entry, accept);
  FollowSkip(object, entry);
}

void Oracles::OnDurable(NodeId node, const EntryRecord& record) {
  if (tap_) tap_(DurableReport{node, record});
  ObjectTrack& object = ledger_.Of(record.object);
  const size_t at = IndexOf(node);
  const bool removes = record.kind == EntryRecord::Kind::kRemoved;
  const ObjectTrack* const default_object = ledger_.DefaultOf(object.slot);
  object.nodes[at].recorded = !removes;
  if (removes && default_object != nullptr && default_object->nodes[at].recorded)
    return Notify<&Oracle::OnInherits>(node, object, *default_object);
  OnDurableRecord(node, object, record);
  if (&object != default_object) return;
  for (ObjectTrack& other : ledger_.objects()) {
    if (other.slot == object.slot && &other != &object && !other.nodes[at].recorded)
      OnDurableRecord(node, other, record);
  }
}

void Oracles::OnDurableEmpty(NodeId node, std::string_view object) {
  ledger_.Of(object).nodes[IndexOf(node)].recorded = true;
}

void Oracles::OnDurableRecord(NodeId node, ObjectTrack& object, const EntryRecord& record) {
  UpdateHeld(node, object, record);
  if (record.kind != EntryRecord::Kind::kRemoved) object.At(record.entry);
  Notify<&Oracle::OnDurable>(node, object, record);
  if (record.kind == EntryRecord::Kind::kRemoved) return OnDeleted(node, object);
  uint64_t& chosen = object.nodes[IndexOf(node)].durable_chosen;
  if (record.kind == EntryRecord::Kind::kChosen) {
    TakeAsChosen(node, object, record.entry, *record.value, "stores");
    chosen = std::max(chosen, record.entry.value());
    return;
  }
  if (record.previous_is_chosen) chosen = std::max(chosen, record.entry.value() - 1);
  const bool accept = record.kind == EntryRecord::Kind::kAccept;
  OnDurableState(node, object, record.entry, record.promised, accept ? record.accepted : Ballot{},
                 accept ? record.value : nullptr);
}

void Oracles::OnRecovered(NodeId node, ObjectTrack& object, const LogState& state) {
  if (tap_) tap_(RecoveredReport{node, object.name, state});
  NodeTrack& own = object.nodes[IndexOf(node)];
  own.recorded = !state.unrecorded;
  if (state.chosen_value != nullptr)
    TakeAsChosen(node, object, state.chosen, *state.chosen_value, "recovered");
  own.held_chosen = state.chosen.value();
  own.held_accept = state.pending.accepted;
  own.recovering = state.recovering;
  Notify<&Oracle::OnVotersChange>(node, object, "is back");
  if (state.recovering) return ResetVotes(object, node, state.chosen);
  Ballot& promise = object.At(state.chosen.Next()).durable_promise[IndexOf(node)];
  Notify<&Oracle::OnRecovered>(node, object, state);
  promise = std::max(promise, state.pending.promised);
  ResetVotes(object, node, state.chosen);
  own.memory_promised = state.pending.promised;
  own.memory_accepted = state.pending.accepted;
}

void Oracles::OnRecovering(NodeId node, std::string_view object, EntryId chosen) {
  ResetVotes(ledger_.Of(object), node, chosen);
}

// Updates the ledger as if the platter had never held any vote on the object. A value that a
// majority has held remains chosen.
void Oracles::OnForgotten(NodeId node, ObjectTrack& object) {
  const auto bit = static_cast<uint16_t>(1u << IndexOf(node));
  Notify<&Oracle::OnVotesLost>(node, object, VoteLoss::kAnnounced);
  for (EntryTrack& entry : object.entries) {
    entry.durable_promise[IndexOf(node)] = {};
    for (AcceptTrack& accept : entry.accepts) {
      if (object.nodes[IndexOf(node)].fenced) {
        accept.replaced_nodes |= accept.durable_nodes & bit;
      } else {
        accept.replaced_nodes &= static_cast<uint16_t>(~bit);
      }
      accept.durable_nodes &= static_cast<uint16_t>(~bit);
    }
  }
}

void Oracles::OnDeleted(NodeId node, ObjectTrack& object) {
  object.nodes[IndexOf(node)].recorded = false;
  Notify<&Oracle::OnVotesLost>(node, object, VoteLoss::kDeleted);
  OnForgotten(node, object);
  ResetVotes(object, node, EntryId());
}

void Oracles::OnOldDisk(NodeId node, ObjectTrack& object, const LogState* state) {
  Notify<&Oracle::OnVotesLost>(node, object, VoteLoss::kOldDisk);
  // A node that knows that it has lost votes is checked later, when it has notified the other
  // replicas of the loss.
  if (state == nullptr || state->recovering) return;
  OnForgotten(node, object);
  ResetVotes(object, node, state->chosen);
  const AcceptorState& pending = state->pending;
  OnDurableState(node, object, state->chosen.Next(), pending.promised, pending.accepted,
                 pending.value);
}

void Oracles::OnSend(NodeId from, NodeId to, const Message& message) {
  if (tap_) tap_(SendReport{from, to, message});
  if (const auto* paxos = std::get_if<PaxosMessage>(&message.body)) {
    OnPaxosMessage(from, to, *paxos);
  } else if (const auto* reply = std::get_if<ReadReply>(&message.body)) {
    OnReadReply(from, *reply);
  } else if (const auto* bundle = std::get_if<UnchangedBundle>(&message.body)) {
    for (const ReadQuery& query : bundle->queries) OnReadReply(from, Unchanged(query));
  }
}

void Oracles::OnPaxosMessage(NodeId from, NodeId to, const PaxosMessage& message) {
  ObjectTrack& object = ledger_.Of(message.object);
  if (message.chosen.has_value() && message.chosen->entry != EntryId())
    object.At(message.chosen->entry);
  if (message.entry != EntryId()) object.At(message.entry);
  Notify<&Oracle::OnPaxosMessage>(from, to, object, message);
  const auto& proposal = message.accept_request;
  if (message.entry != EntryId() && proposal.has_value() && proposal->value != nullptr)
    SeeValue(object, message.entry, proposal->accepted, proposal->value->id);
}

void Oracles::OnReadReply(NodeId from, const ReadReply& reply) {
  ObjectTrack& object = ledger_.Of(reply.object);
  Notify<&Oracle::OnAnswer>(from, object, reply.chosen);
  object.At(
      std::max(reply.chosen.Next(), reply.newer.has_value() ? reply.newer->entry : EntryId()));
  Notify<&Oracle::OnReadReply>(from, object, reply);
}

void Oracles::OnAnswer(NodeId node, std::string_view object, EntryId version) {
  if (tap_) tap_(AnswerReport{node, std::string(object), version});
  Notify<&Oracle::OnAnswer>(node, ledger_.Of(object), version);
}

}  // namespace paxosstore::sim
