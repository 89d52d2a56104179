// The part of Shard that filters the messages of other nodes, and passes each to the right part.
#include <memory>
#include <utility>
#include <variant>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/replica/shard_impl.h"

namespace paxosstore {

void Shard::Impl::ReceiveFrame(NodeId from, const Frame& frame) {
  if (core.failed || from == core.seam.self) return;
  const auto& message = static_cast<const Message&>(*frame);
  Turn turn(&core);
  // A node that forwards a client's request need not be a member.
  if (const auto* query = std::get_if<ForwardQuery>(&message.body)) return Receive(from, *query);
  if (!reconfiguration.Admits(from, frame)) return;
  const auto* listing = std::get_if<ListQuery>(&message.body);
  if (listing != nullptr && listing->with_keys) return inventory_.Receive(from, *listing);
  if (!members.spoken_as.contains(from)) return;
  rejoining_.Follow(from, message.generation);
  if (const auto* beat = std::get_if<Heartbeat>(&message.body)) {
    return heartbeats_.Receive(from, message.generation, *beat);
  }
  if (rejoining_.Disregards(from, message)) return;
  members.health.detector.OnMessage(from, core.TimeOfTurn());
  const std::string* const object = ObjectOf(message);
  if (object != nullptr && !members.groups.Share(from, *object)) return;
  // Messages for an object with a proposal of this replica in flight are never dropped. That is
  // bounded, because no new proposals begin while the backlog is full.
  if (core.backlog.IsFull() && (object == nullptr || !IsProposing(*object)) &&
      core.backlog.Ignores(message))
    return;
  if (rejoining_.ComesBeforeBootstrap(message)) return;
  objects.inheritance.Exclude(message.excluded);
  if (core.failed) return;
  struct Dispatch {
    Shard::Impl* shard;
    NodeId from;
    const Message& whole;
    void operator()(const RowMessage& m) const { shard->Receive(from, m, whole); }
    void operator()(const PaxosMessage& m) const { shard->Receive(from, m); }
    void operator()(const ReadQuery& m) const { shard->answers.Receive(from, m); }
    void operator()(const ReadReply& m) const { shard->Receive(from, m); }
    void operator()(const ReadBundle& m) const { shard->answers.Receive(from, m); }
    void operator()(const UnchangedBundle& m) const { shard->Receive(from, m); }
    void operator()(const VersionDigest& m) const { shard->anti_entropy_.Receive(from, m); }
    void operator()(const VersionDigestReply& m) const { shard->anti_entropy_.Receive(m); }
    void operator()(const ListQuery& m) const { shard->inventory_.Receive(from, m); }
    void operator()(const ListReply& m) const {
      if (!shard->inventory_.Receive(m)) shard->requests.listing.Receive(from, m);
    }
    void operator()(const ElementsQuery& m) const { shard->elements.donor.Receive(from, m); }
    void operator()(const ElementsReply& m) const { shard->elements.copier.Receive(from, m); }
    void operator()(const CompareQuery& m) const { shard->elements.comparer.Receive(from, m); }
    void operator()(const CompareReply& m) const { shard->elements.comparer.Receive(from, m); }
    void operator()(const RejoinQuery& m) const { shard->rejoining_.Receive(from, m); }
    void operator()(const RejoinReply& m) const { shard->rejoining_.Receive(from, m); }
    void operator()(const ForwardReply&) const {}  // only a Forwarder handles these
    void operator()(const WaiterNotice&) const {}  // only a Router handles these
    // These messages were handled above.
    void operator()(const MembersNotice&) const {}
    void operator()(const ForwardQuery&) const {}
    void operator()(const Heartbeat&) const {}
  };
  std::visit(Dispatch{this, from, message}, message.body);
}

bool Shard::Impl::IsProposing(std::string_view name) const {
  const Object* const object = objects.Peek(name);
  return object != nullptr ? object->HasBatch() : !rows.ProposalOf(name).value.empty();
}

void Shard::Impl::Receive(NodeId from, const RowMessage& body, const Message& message) {
  rows.Receive(from, body, [&](Message single) {
    single.generation = message.generation;
    single.configuration = message.configuration;
    ReceiveFrame(from, std::make_shared<const Message>(std::move(single)));
  });
}

void Shard::Impl::Receive(NodeId from, const PaxosMessage& message) {
  if (message.claim.has_value())
    return requests.fairness.Receive(from, message.object, *message.claim);
  if (message.entry == EntryId(0) && BUGGIFY(kNoticeIgnored)) return;
  Object* object = objects.Get(message.object);
  if (object == nullptr) return;
  if (members.health.LeftToOthers(object->log(), message)) return SOMETIMES(kGrowthLeftToOthers);
  if (elements.LacksRoomFor(*object, message))
    return DECISION(object->name, "does not vote: its elements are behind, and its disk is full");
  const EntryId entry_before = object->log().pending_entry();
  const bool held_before = object->log().HoldsPendingValue();
  const DecisionScope scope(object->name);
  ProtocolStep step;
  object->protocol.Receive(from, message, step);
  objects.CarryOut(*object, std::move(step));
  if (!core.failed) recovery.CheckAgain(*object);
  if (core.failed || !object->log().HoldsPendingValue() || object->log().attempting()) return;
  if (!held_before || entry_before != object->log().pending_entry()) objects.pending.Watch(*object);
}

void Shard::Impl::Receive(NodeId from, const UnchangedBundle& bundle) {
  for (const ReadQuery& query : bundle.queries) {
    if (!core.failed && members.groups.Share(from, query.object)) Receive(from, Unchanged(query));
  }
}

void Shard::Impl::Receive(NodeId from, const ReadReply& reply) {
  members.health.detector.OnAnswer(from, reply.round, core.TimeOfTurn());
  Object* object = rows.IsInBundle(reply.object, reply.round) ? objects.Get(reply.object)
                                                              : objects.Find(reply.object);
  if (object == nullptr) return;
  objects.Receive(*object, from, reply);
  if (core.failed) return;
  if (object->protocol.reading()) requests.Advance(*object);
  recovery.Receive(*object, from, reply);
}

// Handles a client's request that a node without a replica of the object has forwarded.
void Shard::Impl::Receive(NodeId from, const ForwardQuery& query) {
  if (requests.answers.Receive(from, query) || requests.IsReading(from, query)) return;
  const auto answer = [this, alive = core.alive, from, round = query.round,
                       number = query.request.forward_id](Result result) {
    if (*alive) requests.answers.Answer(from, round, number, std::move(result));
  };
  const auto refuse = [&](const char* why) { answer({Outcome::kRefused, {}, EntryId(), why}); };
  if (stopped()) return refuse(WhyStopped());
  const Group* const group = members.groups.Of(query.request.object);
  if (group == nullptr) return refuse(kGivenAway);
  if (!group->IsQuorum(members.health.Voters(*group))) {
    return refuse("the replicas of the key cannot reach a quorum");
  }
  objects.OnForwarded(query);
  if (!query.newer_than.has_value()) return requests.Submit(Request(query.request), answer);
  requests.changes.Await(query.request.object, *query.newer_than,
                         [this, request = query.request, answer] {
                           if (!stopped()) requests.Submit(Request(request), answer);
                         });
}

}  // namespace paxosstore
