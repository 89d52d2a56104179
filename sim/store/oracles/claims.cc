#include "sim/store/oracles/claims.h"

#include <string>
#include <utility>
#include <variant>

#include "core/paxoslog/default_object.h"
#include "sim/store/oracles/durable_before_visible.h"

namespace paxosstore::sim {

// --- Starts and disks

void Claims::OnOpened(NodeId node, const Generations& generations) {
  reads_.OnRestart(node);
  NodeClaims& claims = book_.Of(node);
  ++claims.life;
  claims.counts_by = {};  // OnMembers follows if the members have changed.
  claims.generations = generations;
  claims.has_rejoined = generations.announced;
  claims.has_learnt_while_empty = false;
  claims.listed_by.reset();
  repair_.OnOpened(node, generations);
  for (ObjectClaims& object : book_.objects()) {
    ReplicaClaims& replica = object.replicas[node];
    replica.read.reset();
    replica.attempted = replica.unanimous_vote = replica.durable_elements = {};
  }
}

void Claims::OnRecovered(NodeId node, std::string_view name, const LogState& state,
                         EntryId elements) {
  ObjectClaims& object = book_.Of(name);
  if (state.recovering) votes_.OnStartedWithout(node, object);
  ReplicaClaims& replica = object.replicas[node];
  if (!state.recovering) replica.to_recover.reset();
  if (state.pending.accepted.IsUnanimous()) replica.unanimous_vote = state.chosen.Next();
  replica.durable_elements = elements;
}

void Claims::OnElements(NodeId node, std::string_view object, EntryId entry) {
  book_.Of(object).replicas[node].durable_elements = entry;
}

void Claims::CheckStored(NodeId node, const char* what,
                         absl::FunctionRef<bool(const Generations&)> holds) {
  const std::optional<Generations> stored = book_.Of(node).facts->StoredGenerations();
  if (!stored.has_value() || holds(*stored)) return;
  book_.Fail(DurableBeforeVisible::kName, node,
             std::string("acts on ") + what + " that its platter does not hold");
}

// --- Objects

void Claims::OnChosen(NodeId node, std::string_view name, EntryId entry, const Value& value) {
  ObjectClaims& object = book_.Of(name);
  book_.Of(node).has_learnt_while_empty |= book_.Of(node).generations.blank != 0;
  if (entry <= object.learnt) return;
  object.learnt = object.learnt_in[book_.Of(node).counts_by] = entry;
  object.has_elements = value.elements != Value::Elements::kNone;
}

void Claims::OnState(NodeId node, std::string_view name, EntryId entry,
                     const AcceptorState& state) {
  ObjectClaims& object = book_.Of(name);
  votes_.OnVotes(node, object, {entry, state.promised, state.accepted});
  ballots_.OnState(node, object, entry, state);
}

void Claims::OnRecovering(NodeId node, std::string_view name) {
  ObjectClaims& object = book_.Of(name);
  if (!IsDefaultObject(name)) return votes_.OnForgotten(node, object);
  // The other objects of the slot may have inherited the forgotten votes.
  for (ObjectClaims* other : book_.SlotOf(object)) votes_.OnForgotten(node, *other);
}

void Claims::OnBallot(NodeId node, std::string_view object, EntryId entry, Ballot ballot,
                      const Value* previous) {
  ballots_.OnAttempt(node, book_.Of(object), entry, ballot, previous);
}

void Claims::OnReadBegun(NodeId node, std::string_view object, uint64_t round) {
  reads_.OnBegun(node, book_.Of(object), round);
}

void Claims::OnReadEnded(NodeId node, std::string_view object, EntryId version) {
  reads_.OnEnded(node, book_.Of(object), version);
}

// --- Generations and members

void Claims::OnGenerations(NodeId node, const Generations& now) {
  NodeClaims& claims = book_.Of(node);
  const Generations before = std::exchange(claims.generations, now);
  const bool knows_all_now = now.knows_all && !before.knows_all;
  if (knows_all_now && before.blank != 0) return OnNewReplica(node);
  if (now.own > before.own) {
    claims.has_rejoined = true;
    repair_.OnRejoined(node, now);
  }
  if (knows_all_now) {
    votes_.OnKnowsAll(node);
    repair_.OnKnowsAll(node);
  }
  if (now.taken_over > before.taken_over) changes_.OnTakenOver(node, before.taken_over);
}

// The oracle "promises monotone" reports a replica that considers itself new although it has voted.
void Claims::OnNewReplica(NodeId node) {
  if (book_.Of(node).has_learnt_while_empty) {
    book_.Fail(
        "storage recovers", node,
        "begins as a new replica, although it has stored objects as having lost their votes");
  }
  book_.Of(node).has_rejoined = true;
  for (ObjectClaims& object : book_.objects()) object.replicas[node].to_recover.reset();
  reads_.OnNewReplica(node);
  ballots_.OnNewReplica(node);
}

void Claims::OnAnnounced(NodeId node) {
  const Generation own = book_.Of(node).generations.own;
  CheckStored(node, "a generation", [own](const Generations& stored) { return stored.own >= own; });
}

void Claims::OnMembers(NodeId node, const Configuration& configuration) {
  book_.CountBy(node, configuration);
  CheckStored(node, "a configuration", [&](const Generations& stored) {
    return stored.configuration.id >= configuration.id;
  });
}

void Claims::OnLeftoverRemoved(NodeId node, std::string_view name) {
  ObjectClaims& object = book_.Of(name);
  changes_.OnDeletes(node, book_.TrackOf(object).members, std::string(name));
  object.replicas[node].attempted = {};
  // The default object of the slot is removed too, and with it the state that the other objects
  // inherit.
  for (ObjectClaims* other : book_.SlotOf(object)) {
    votes_.OnForgotten(node, *other);
    other->replicas[node].to_recover.reset();
  }
}

void Claims::OnClosed(NodeId node) {
  for (const MembersTrack& members : book_.HistoriesUpTo(book_.newest()))
    changes_.OnDeletes(node, members, "its replica");
}

// --- Messages

void Claims::OnSend(NodeId from, NodeId to, const Message& message) {
  const auto& body = message.body;
  if (const auto* paxos = std::get_if<PaxosMessage>(&body)) {
    OnPaxosMessage(from, to, *paxos, message.configuration);
  } else if (const auto* read = std::get_if<ReadQuery>(&body)) {
    reads_.OnQuery(from, read->round);
  } else if (const auto* reads = std::get_if<ReadBundle>(&body)) {
    for (const ReadQuery& query : reads->queries) reads_.OnQuery(from, query.round);
  } else if (const auto* reply = std::get_if<ReadReply>(&body)) {
    OnReadReply(from, to, *reply, message.configuration);
  } else if (const auto* bundle = std::get_if<UnchangedBundle>(&body)) {
    for (const ReadQuery& query : bundle->queries)
      OnReadReply(from, to, Unchanged(query), message.configuration);
  } else if (const auto* beat = std::get_if<Heartbeat>(&body)) {
    OnHeartbeat(from, to, *beat);
  } else if (const auto* notice = std::get_if<MembersNotice>(&body)) {
    OnNotice(from, *notice);
  } else if (const auto* list = std::get_if<ListReply>(&body)) {
    if (list->finished) book_.Of(to).listed_by.set(IndexOf(from));
  } else if (const auto* rejoin = std::get_if<RejoinReply>(&body)) {
    repair_.OnRejoinReply(from, to, *rejoin);
    if (rejoin->blank != 0) {
      CheckStored(from, "the id of its empty disk",
                  [&](const Generations& stored) { return stored.blank == rejoin->blank; });
    }
  } else if (const auto* query = std::get_if<ElementsQuery>(&body)) {
    repair_.OnAsksForElements(from, *query);
  }
}

void Claims::OnPaxosMessage(NodeId from, NodeId to, const PaxosMessage& message,
                            ConfigurationId in) {
  // An empty state asserts nothing about votes, because a recovering replica sends one too.
  if (message.entry == EntryId() || message.state.promised.IsNone()) return;
  ObjectClaims& object = book_.Of(message.object);
  const ShownVote state{message.entry, message.state.promised, message.state.accepted, in};
  votes_.OnShown(from, object, state);
  if (state.promised.replica == to) reads_.OnAnswer(from, to, object, state, /*round=*/0);
}

void Claims::OnReadReply(NodeId from, NodeId to, const ReadReply& reply, ConfigurationId in) {
  if (reply.recovering) return;
  ObjectClaims& object = book_.Of(reply.object);
  const ShownVote state{reply.chosen.Next(), reply.pending.promised, reply.pending.accepted, in};
  votes_.OnShown(from, object, state);
  reads_.OnAnswer(from, to, object, state, reply.round);
}

void Claims::OnHeartbeat(NodeId from, NodeId to, const Heartbeat& beat) {
  if (beat.votes) book_.Of(to).told_voting_by.set(IndexOf(from));
  const ReplicaFacts& facts = *book_.Of(from).facts;
  if (beat.log_upto <= facts.StoredLogEnd() || !facts.DiskIsSound()) return;
  book_.Fail(DurableBeforeVisible::kName, from,
             "says that its log is durable up to record " + std::to_string(beat.log_upto) +
                 ", but its platter ends at " + std::to_string(facts.StoredLogEnd()));
}

void Claims::OnNotice(NodeId from, const MembersNotice& notice) {
  const ConfigurationId id = notice.configuration.id;
  if (!notice.taken_over || id <= book_.Of(from).taken_over) return;
  book_.Of(from).taken_over = id;
  CheckStored(from, "a takeover",
              [id](const Generations& stored) { return stored.taken_over >= id; });
}

}  // namespace paxosstore::sim
