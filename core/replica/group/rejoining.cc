#include "core/replica/group/rejoining.h"

#include <algorithm>
#include <utility>

#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"

namespace paxosstore {

void Rejoining::Begin() {
  if (attempt_ != nullptr) {
    attempt_->again = true;
    return;
  }
  if (members_->group.size == 1) {
    return core_->Fail(
        absl::DataLossError("the log has lost something, and no other replica has it"));
  }
  Generations& generations = members_->generations;
  SOMETIMES_IF(generations.blank == 0, kMemoryLost);
  generations.NumberBlank(*core_->seam.random);
  generations.announced = false;
  members_->rejoining = true;
  attempt_ = std::make_unique<Attempt>();
  attempt_->patience = core_->options.resend_after;
  // A restart has to go on with it: some of the others may know the new generation by then.
  members_->WriteGenerations([this] { AskAll(); });
}

// Anew with each time-out, since a reply counts only for its own question.
void Rejoining::AskAll() {
  attempt_->round = core_->seam.random->Next(Draw::kPeerChoice);
  attempt_->replies.fill(std::nullopt);
  members_->SendToOthers(std::make_shared<const Message>(
      RejoinQuery{attempt_->round, attempt_->generation, members_->generations.blank}));
  core_->seam.executor->After(attempt_->patience, core_->Guarded([this, round = attempt_->round] {
    if (attempt_ == nullptr || attempt_->round != round) return;
    attempt_->patience = std::min(attempt_->patience * 2, core_->options.request_timeout);
    AskAll();
  }));
}

void Rejoining::Receive(NodeId from, const RejoinReply& reply) {
  if (attempt_ == nullptr || attempt_->round != reply.round || attempt_->finished) return;
  const ReplicaIndex index = members_->group.IndexOf(from);
  attempt_->replies[index] = {reply.known, reply.may_be_new};
  Generations& generations = members_->generations;
  generations.Meet(from, reply.blank);
  members_->spoken_as[index] = reply.known;
  // What was known of the others' own losses may be lost as well.
  if (reply.own > generations.Of(from)) generations.Begin(from, reply.own);
  CheckReplies();
}

void Rejoining::CheckReplies() {
  Generation newest;
  const bool may_found = core_->seam.may_found && !members_->generations.configuration.changed();
  bool agreed = true, is_new = may_found && members_->generations.blank != 0;
  for (ReplicaIndex i = 0; i < members_->group.size; ++i) {
    if (i == members_->group.self) continue;
    const std::optional<Attempt::Reply>& reply = attempt_->replies[i];
    if (!reply.has_value()) return;
    newest = std::max(newest, reply->known);
    agreed = agreed && reply->known == attempt_->generation;
    is_new = is_new && (reply->may_be_new || PLANTED_BUG(kEmptyDiskTakenForNew));
  }
  if (is_new) return FinishAsNew();
  if (agreed && attempt_->generation != Generation()) return Finish();
  attempt_->generation = std::max(newest, members_->generations.own).Next();
  AskAll();
}

void Rejoining::Finish() {
  attempt_->finished = true;
  Generations& generations = members_->generations;
  generations.own = attempt_->generation;
  generations.announced = !attempt_->again;
  generations.blank = 0;
  generations.met_blank.clear();
  members_->WriteGenerations([this] {
    SOMETIMES(kRejoined);
    const bool again = End();
    members_->BeginGeneration();
    if (again) return Begin();
    heartbeats_->SendAll();  // from now on its vote counts
    if (core_->seam.observer != nullptr) core_->seam.observer->OnAnnounced();
    core_->events->OnVoting();
  });
}

// What was asked for meanwhile is to be recovered with all replicas, and would stay so.
void Rejoining::FinishAsNew() {
  attempt_->finished = members_->beginning = true;
  Generations& generations = members_->generations;
  generations.announced = !attempt_->again;
  generations.knows_all = true;
  generations.blank = 0;
  members_->WriteGenerations([this] {
    SOMETIMES(kBeganAsNew);
    if (End()) return Begin();  // what was lost meanwhile may have been voted on
    heartbeats_->SendAll();
    objects_->ForEach([this](Object& object) {
      if (!object.log().recovering()) return;
      ProtocolStep step;
      object.protocol.Trust(step);
      objects_->CarryOut(object, std::move(step));
    });
    core_->events->OnVoting();
  });
}

// True if it has to begin again.
bool Rejoining::End() {
  members_->rejoining = members_->beginning = false;
  return std::exchange(attempt_, nullptr)->again;
}

std::vector<NodeId> Rejoining::Awaited() const {
  const Group& group = members_->group;
  std::vector<NodeId> awaited;
  for (ReplicaIndex i = 0; attempt_ != nullptr && i < group.size; ++i) {
    if (i != group.self && !attempt_->replies[i].has_value()) awaited.push_back(group.nodes[i]);
  }
  return awaited;
}

// Also answered while this replica has something to announce itself: it is asked to put something
// aside, not for a vote.
void Rejoining::Receive(NodeId from, const RejoinQuery& query) {
  Generations& generations = members_->generations;
  const Generation known = std::max(generations.Of(from), query.generation);
  const ReplicaIndex index = members_->group.IndexOf(from);
  generations.Meet(from, query.blank);
  // The last one of a new cluster may have come: no need to wait for the next time-out.
  if (generations.blank != 0 && !attempt_->replies[index].has_value()) {
    members_->Send(from, std::make_shared<const Message>(RejoinQuery{
                             attempt_->round, attempt_->generation, generations.blank}));
  }
  auto reply = std::make_shared<const Message>(
      RejoinReply{query.round, known, members_->spoken_as[index], generations.blank,
                  generations.MayBeNew(from, query.blank)});
  if (query.generation < known || known == Generation()) return members_->Send(from, reply);
  if (known > generations.Of(from)) PutAside(from, known);
  members_->WriteGenerations([this, from, reply] { members_->Send(from, reply); });
}

void Rejoining::PutAside(NodeId other, Generation generation) {
  SOMETIMES(kGenerationBegun);
  members_->generations.Begin(other, generation);
  if (PLANTED_BUG(kEarlierGenerationBelieved)) return;
  const ReplicaIndex index = members_->group.IndexOf(other);
  objects_->ForEach([index](Object& object) { object.protocol.Disregard(index); });
}

void Rejoining::Regroup() {
  if (attempt_ != nullptr) attempt_->replies.fill(std::nullopt);
}

void Rejoining::Follow(NodeId from, Generation generation) {
  if (!members_->configuration.changed() || PLANTED_BUG(kGenerationsNotHandedOn)) return;
  if (generation <= members_->generations.Of(from)) return;
  PutAside(from, generation);
  members_->WriteGenerations([] {});
}

bool Rejoining::Disregards(NodeId from, const Message& message) const {
  if (std::holds_alternative<RejoinQuery>(message.body)) return false;
  if (std::holds_alternative<RejoinReply>(message.body)) return false;
  if (message.generation == members_->generations.Of(from)) return false;
  SOMETIMES(kEarlierGenerationHeard);
  return !PLANTED_BUG(kEarlierGenerationBelieved);
}

}  // namespace paxosstore
