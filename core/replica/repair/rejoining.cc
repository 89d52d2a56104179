#include "core/replica/repair/rejoining.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/cluster/members_object.h"
#include "core/runtime/runtime.h"

namespace paxosstore {
namespace {

// Returns the lowest generation that a disk without votes may take after `known`.
Generation FirstUnreserved(Generation known) { return known.Next().Next(); }

bool HasLostAllVotes(const EntryStore& store) {
  return !store.generations().announced && !store.generations().knows_all &&
         store.counts().recovering == store.counts().objects;
}

// Returns true if a peer knows a later state of this node than a disk with `generations` has had.
bool WasReplaced(const Generations& generations, const ShardContext& seam,
                 const RejoinReply& reply) {
  if (reply.known == generations.own) return reply.known_upto > seam.store->durable_upto();
  return reply.known >
         std::clamp(generations.Of(seam.self), generations.own, generations.own.Next());
}

}  // namespace

Rejoining::Rejoining(ShardCore* core, Members* members, Objects* objects, Heartbeats* heartbeats,
                     std::function<void()> on_rejoined)
    : core_(core),
      members_(members),
      objects_(objects),
      heartbeats_(heartbeats),
      on_rejoined_(std::move(on_rejoined)),
      lost_all_votes_(HasLostAllVotes(*core->seam.store)) {}

bool Rejoining::HasVotes() const {
  return members_->generations->knows_all ||
         (!lost_all_votes_ && !PLANTED_BUG(kRefillingDiskNotFenced));
}

void Rejoining::Begin() {
  if (attempt_ != nullptr) {
    attempt_->again = true;
    return;
  }
  if (members_->groups.alone()) {
    return core_->Fail(absl::DataLossError(
        "the log has lost data, and there is no other replica to restore it from"));
  }
  SOMETIMES_IF(members_->generations->blank == 0, kMemoryLost);
  members_->generations.BeginRejoining();
  DECISION(kWholeNode, "begins to rejoin after generation {} (empty disk: {}), and needs nodes {}",
           members_->generations->own, members_->generations->blank != 0, Others());
  attempt_ = std::make_unique<Attempt>();
  attempt_->timeout = core_->options.resend_after;
  if (!HasVotes()) process_ = core_->seam.random->Next(Draw::kPeerChoice) | 1;
  // If a restart has interrupted an announcement, this replica may have lost votes that it had cast
  // under the announced generation.
  attempt_->again =
      HasVotes() && members_->generations->Of(core_->seam.self) > members_->generations->own;
  // Rejoining must resume after a restart, because some replicas may know the new generation by
  // then.
  members_->generations.Write([this] {
    attempt_->is_durable = true;
    AskAll();
  });
}

std::set<NodeId> Rejoining::Others() const {
  const ShardContext& seam = core_->seam;
  std::set<NodeId> others(members_->groups.neighbours().begin(),
                          members_->groups.neighbours().end());
  for (const NodeId keeper : KeepersOf(*seam.placement, seam.shard, members_->configuration)) {
    if (keeper != seam.self && !PLANTED_BUG(kRejoinsWithoutKeepers)) others.insert(keeper);
  }
  return others;
}

// Each timeout starts a new round and asks all replicas again, because a reply counts only for the
// round of its query.
void Rejoining::AskAll() {
  CHECK(attempt_ != nullptr);
  attempt_->round = core_->seam.random->Next(Draw::kPeerChoice);
  attempt_->replies.clear();
  for (const NodeId node : Others()) Ask(node);
  core_->seam.executor->After(attempt_->timeout, core_->Guarded([this, round = attempt_->round] {
    if (attempt_ == nullptr || attempt_->round != round) return;
    DECISION(kWholeNode, "still waits for nodes {} to rejoin", Awaited());
    attempt_->timeout =
        ExponentialBackoff{core_->options.resend_after, core_->options.request_timeout}.After(
            attempt_->timeout);
    AskAll();
  }));
}

void Rejoining::Ask(NodeId node) {
  CHECK(attempt_ != nullptr);
  const Generations& generations = *members_->generations;
  members_->Send(node,
                 std::make_shared<const Message>(RejoinQuery{
                     attempt_->round, attempt_->generation, generations.blank, generations.Of(node),
                     generations.LogOf(node), HasVotes() ? 0 : process_}));
}

void Rejoining::Receive(NodeId from, const RejoinReply& reply) {
  if (attempt_ == nullptr || attempt_->round != reply.round || attempt_->finished) return;
  const Generations& generations = *members_->generations;
  DECISION(kWholeNode,
           "hears that node {} (generation {}, stale: {}) knows it as generation {} (may be new: "
           "{}); it has announced {}",
           from, reply.own, reply.outdated, reply.known, reply.may_be_new,
           generations.Of(core_->seam.self));
  if (HasVotes() && WasReplaced(generations, core_->seam, reply) &&
      !PLANTED_BUG(kStaleDiskRejoinsAsIs))
    return heartbeats_->StopAsOutdated(from);
  // An empty disk must not bootstrap once another disk of its node has begun a generation.
  const bool may_be_new = reply.may_be_new && reply.known == Generation();
  if (!may_be_new && std::ranges::count(members_->groups.neighbours(), from) > 0)
    attempt_->is_known_as_old = true;
  attempt_->replies[from] = {reply.known, may_be_new, reply.own, reply.outdated};
  // A peer that has lost its disk since this replica chose its generation may have been the one
  // that would refuse it.
  const bool has_forgotten =
      std::exchange(attempt_->processes[from], reply.process) != reply.process &&
      reply.process != 0;
  attempt_->contested |= !HasVotes() && (reply.refused || has_forgotten);
  members_->generations.MeetEmptyDisk(from, reply.blank);
  members_->spoken_as.at(from) = HasVotes() ? std::max(reply.known, generations.own) : reply.known;
  LearnOfOthers(from, reply);
  CheckReplies();
}

// Adopts what `reply` says about the other members. Finish makes it durable before this replica
// votes again.
void Rejoining::LearnOfOthers(NodeId from, const RejoinReply& reply) {
  const Generations& generations = *members_->generations;
  if (reply.own > generations.Of(from)) PutAside(from, reply.own);
  for (const auto& [node, generation, log_upto] : reply.others) {
    DECISION_IF(generation > generations.Of(node), kWholeNode,
                "hears from node {} that node {} is in generation {}; it knew {}", from, node,
                generation, generations.Of(node));
    if (!members_->spoken_as.contains(node) || PLANTED_BUG(kFencesForgotten)) continue;
    if (generation > generations.Of(node)) PutAside(node, generation);
    if (generation == generations.Of(node)) members_->generations.LearnLogLength(node, log_upto);
  }
  // An empty data directory has the oldest format. If the format cannot be raised now, the host
  // tries again later.
  EntryStore& store = *core_->seam.store;
  if (reply.data_format > store.data_format())
    store.RaiseDataFormat(reply.data_format).IgnoreError();
}

bool Rejoining::MayBootstrap() const {
  const Generations& generations = *members_->generations;
  return core_->seam.may_bootstrap && generations.blank != 0 &&
         !generations.configuration.changed();
}

void Rejoining::CheckReplies() {
  const auto& replies = attempt_->replies;
  const auto may_be_new = [&](NodeId node) {
    return replies.contains(node) &&
           (replies.at(node).may_be_new || PLANTED_BUG(kEmptyDiskTakenForNew));
  };
  if (MayBootstrap() && std::ranges::all_of(members_->groups.neighbours(), may_be_new))
    return FinishAsNew();
  if (!std::ranges::all_of(Others(), [&](NodeId node) { return replies.contains(node); })) return;
  const Generation own = members_->generations->own;
  Generation newest = own;
  bool agreed = !attempt_->contested;
  for (const NodeId node : Others()) {
    newest = std::max(newest, replies.at(node).known);
    agreed = agreed && replies.at(node).known == attempt_->generation;
  }
  if (!agreed || attempt_->generation == Generation())
    return Announce(HasVotes() ? own.Next() : FirstUnreserved(newest));
  const bool was_confirmed = std::exchange(attempt_->confirmed, true);
  if (Awaited().empty()) return Finish();
  // A replica that rejoins at the same time will soon be confirmed too.
  if (was_confirmed) return;
  attempt_->timeout = core_->options.resend_after;
  AskAll();
}

void Rejoining::Announce(Generation generation) {
  DECISION(kWholeNode, "announces generation {}", generation);
  attempt_->confirmed = attempt_->contested = false;
  const auto ask = [this, generation] {
    attempt_->generation = generation;
    AskAll();
  };
  if (!HasVotes()) return ask();
  // After a restart the replica must be able to distinguish this generation from that of a
  // replacement. Until the generation is durable, the new round number disables the timer and the
  // replies of the previous round.
  ++attempt_->round;
  members_->generations.Announce(generation);
  members_->generations.Write(ask);
}

bool Rejoining::HasCurrentReply(NodeId node) const {
  const auto reply = attempt_->replies.find(node);
  if (reply == attempt_->replies.end()) return false;
  const bool is_stale =
      reply->second.outdated || reply->second.own < members_->generations->Of(node);
  return !is_stale || PLANTED_BUG(kStaleAnswerCounts);
}

void Rejoining::Finish() {
  DECISION(kWholeNode, "rejoins as generation {}, confirmed by nodes {}", attempt_->generation,
           Others());
  attempt_->finished = true;
  lost_all_votes_ = false;
  members_->generations.Rejoin(attempt_->generation, attempt_->again);
  members_->generations.Write([this] {
    SOMETIMES(kRejoined);
    const bool again = End();
    members_->BeginGeneration();
    // Members that were not asked adopt the new generation when they become neighbours (Follow).
    for (auto& [node, known] : members_->spoken_as) known = members_->generations->own;
    if (again) return Begin();
    heartbeats_->SendAll();  // From now on this replica's vote counts.
    if (core_->seam.observer != nullptr) core_->seam.observer->OnAnnounced();
    core_->scheduler->RescheduleAll();
    if (!core_->failed) on_rejoined_();
  });
}

// Bootstraps this replica as a member of a new cluster. Objects that were loaded in the meantime
// are marked as recovering, and would stay so unless they were trusted here.
void Rejoining::FinishAsNew() {
  DECISION(kWholeNode, "bootstraps as a member of a new cluster with nodes {}",
           members_->groups.neighbours());
  attempt_->finished = true;
  for (auto& [node, known] : members_->spoken_as) known = members_->generations->own;
  members_->generations.Bootstrap(attempt_->again);
  members_->generations.Write([this] {
    SOMETIMES(kBeganAsNew);
    // The replica may have voted on data that it lost in the meantime, and then has to rejoin.
    if (End()) return Begin();
    heartbeats_->SendAll();
    objects_->ForEach([this](Object& object) {
      if (!object.log().recovering()) return;
      const DecisionScope scope(object.name);
      ProtocolStep step;
      object.protocol.Trust(step);
      objects_->CarryOut(object, std::move(step));
    });
    core_->scheduler->RescheduleAll();
  });
}

// Ends the attempt. Returns true if rejoining has to begin again.
bool Rejoining::End() {
  members_->generations.EndRejoining();
  return std::exchange(attempt_, nullptr)->again;
}

std::vector<NodeId> Rejoining::Awaited() const {
  if (attempt_ == nullptr) return {};
  std::vector<NodeId> awaited;
  for (const NodeId node : Others()) {
    if (!HasCurrentReply(node)) awaited.push_back(node);
  }
  return awaited;
}

// The query is answered even while this replica is rejoining itself, because it asks only to
// discard an earlier generation, and not for a vote.
void Rejoining::Receive(NodeId from, const RejoinQuery& query) {
  const Generations& generations = *members_->generations;
  if (attempt_ == nullptr &&
      heartbeats_->IsOutdated(generations.own, query.known, query.known_upto))
    return heartbeats_->StopAsOutdated(from);
  // Others must not learn the id of an empty disk before it is durable. After a power cut the disk
  // would get another id, and they would take it for the replacement of a lost one.
  if (generations.blank != 0 && !attempt_->is_durable && !PLANTED_BUG(kDiskIdShownEarly)) return;
  members_->generations.MeetEmptyDisk(from, query.blank);
  // A restart must not make this replica accept a second disk of the sender as new.
  if (generations.MayBeNew(from, query.blank) && !met_durably_.contains(from) &&
      !PLANTED_BUG(kDiskIdShownEarly)) {
    return members_->generations.Write([this, from, query] {
      met_durably_.insert(from);
      // An announcement waits for its next round, because a change of members may have begun.
      if (query.generation == Generation() && members_->spoken_as.contains(from))
        Receive(from, query);
    });
  }
  // The sender may be the last node of a new cluster to start, so ask it without waiting for the
  // next timeout.
  if (generations.blank != 0 && !attempt_->replies.contains(from)) Ask(from);
  auto reply = std::make_shared<const Message>(MakeReply(from, query));
  if (query.generation == Generation() || Refuses(from, query)) return members_->Send(from, reply);
  if (query.generation > generations.Of(from)) PutAside(from, query.generation);
  granted_[from] = {query.generation, query.process};
  members_->generations.Write([this, from, reply] { members_->Send(from, reply); });
}

bool Rejoining::Refuses(NodeId from, const RejoinQuery& query) const {
  const Generation known = members_->generations->Of(from);
  if (query.generation < known) return true;
  if (query.process == 0 || query.generation >= FirstUnreserved(known)) return false;
  const auto granted = granted_.find(from);
  return granted == granted_.end() || granted->second != std::pair(query.generation, query.process);
}

RejoinReply Rejoining::MakeReply(NodeId to, const RejoinQuery& query) const {
  const Generations& generations = *members_->generations;
  RejoinReply reply{query.round, generations.Of(to), members_->spoken_as.at(to), generations.blank,
                    generations.MayBeNew(to, query.blank)};
  reply.known_upto = generations.LogOf(to);
  reply.process = process_;
  if (query.generation != Generation()) {
    reply.refused = Refuses(to, query);
    if (!reply.refused) reply.known = query.generation;
  }
  const bool is_confirmed = attempt_ != nullptr && attempt_->confirmed;
  reply.outdated = heartbeats_->IsOutdated(is_confirmed ? attempt_->generation : generations.own,
                                           query.known, query.known_upto);
  // The asker must wait until a disk without votes has a generation, because the node's previous
  // disk may still vote. Also, a replica that rejoins forgets which empty disks it has met, so a
  // single lost disk during the bootstrap would look like two, and the cluster would never serve.
  reply.outdated |= !HasVotes() && !is_confirmed && !PLANTED_BUG(kRejoinsDuringBootstrap);
  for (const NodeId node : members_->configuration.Nodes()) {
    if (node != to && node != core_->seam.self)
      reply.others.push_back({node, generations.Of(node), generations.LogOf(node)});
  }
  reply.data_format = core_->seam.store->data_format();
  DECISION(
      kWholeNode,
      "tells node {} that it knows it as generation {} (may be new: {}; may itself bootstrap: {})",
      to, reply.known, reply.may_be_new, MayBootstrap());
  return reply;
}

void Rejoining::PutAside(NodeId other, Generation generation) {
  SOMETIMES(kGenerationBegun);
  DECISION(kWholeNode, "learns that node {} has lost its votes, and is in generation {}", other,
           generation);
  members_->generations.LearnGeneration(other, generation);
  if (PLANTED_BUG(kEarlierGenerationBelieved)) return;
  if (core_->row_path != nullptr && !PLANTED_BUG(kBitsKeptAfterLoss))
    core_->row_path->PromoteBundled();
  objects_->ForEach([other](Object& object) {
    const DecisionScope scope(object.name);
    const Group& group = object.log().group();
    if (group.Contains(other)) object.protocol.Disregard(group.IndexOf(other));
  });
}

void Rejoining::Regroup() {
  if (attempt_ != nullptr) attempt_->replies.clear();
}

void Rejoining::Follow(NodeId from, Generation generation) {
  if (!members_->configuration.changed() || PLANTED_BUG(kGenerationsNotHandedOn)) return;
  if (generation <= members_->generations->Of(from)) return;
  PutAside(from, generation);
  members_->generations.Write([] {});
}

bool Rejoining::ComesBeforeBootstrap(const Message& message) const {
  const bool bootstrapping = members_->generations.bootstrapping();
  if (members_->generations->blank == 0 && !bootstrapping) return false;
  SOMETIMES_IF(!message.excluded.empty(), kExclusionIgnoredBeforeBootstrap);
  if (!message.excluded.empty()) return true;
  const bool may_be_new =
      bootstrapping || (attempt_ != nullptr && MayBootstrap() && !attempt_->is_known_as_old);
  const bool may_carry_entry = std::holds_alternative<PaxosMessage>(message.body) ||
                               std::holds_alternative<ReadReply>(message.body);
  // A replica that ignores log entries cannot be repaired, so it also ignores the anti-entropy
  // messages that would start a repair. Otherwise its peers would resend the same values in a loop.
  const auto* const digest = std::get_if<VersionDigest>(&message.body);
  const auto* const reply = std::get_if<VersionDigestReply>(&message.body);
  const auto* const page = std::get_if<RangeReply>(&message.body);
  const bool calls_for_repair = (page != nullptr && !page->entries.empty()) ||
                                (digest != nullptr && !digest->items.empty()) ||
                                (reply != nullptr && reply->differ > 0);
  SOMETIMES_IF(may_be_new && calls_for_repair, kDifferencesIgnoredBeforeBootstrap);
  return may_be_new && (may_carry_entry || calls_for_repair) &&
         !PLANTED_BUG(kLearnsBeforeBootstrap);
}

bool Rejoining::Disregards(NodeId from, const Message& message) const {
  if (std::holds_alternative<RejoinQuery>(message.body)) return false;
  if (std::holds_alternative<RejoinReply>(message.body)) return false;
  if (message.generation == members_->generations->Of(from)) return false;
  SOMETIMES(kEarlierGenerationHeard);
  DECISION(kWholeNode, "gets a message of generation {} from node {}, which is in generation {}",
           message.generation, from, members_->generations->Of(from));
  return !PLANTED_BUG(kEarlierGenerationBelieved);
}

}  // namespace paxosstore
