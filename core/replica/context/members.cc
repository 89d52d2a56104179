#include "core/replica/context/members.h"

#include <memory>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {
namespace {

std::vector<std::string> RecordedBeside(const StoredObjects& store, std::string_view object) {
  std::vector<std::string> names;
  VisitSlot(store, SlotOfObject(object), [&](const StoredObjects::Summary& summary) {
    if (summary.object != object) names.emplace_back(summary.object);
  });
  return names;
}

}  // namespace

Members::Members(ShardCore* core)
    : generations(core),
      health(core, &groups, &generations),
      wall_clock(core->seam.clock, &groups),
      core_(core) {
  const ShardContext& seam = core->seam;
  Configuration initial_members = seam.placement->InitialMembersOf(seam.shard);
  if (seam.waits_to_be_added && generations->blank != 0)
    std::erase(initial_members.members, Member{seam.self});
  Regroup(generations->configuration.changed() ? generations->configuration : initial_members);
  BeginGeneration();
}

void Members::Regroup(Configuration next) {
  CHECK_GE(next.id, configuration.id);
  configuration = std::move(next);
  if (configuration.Find(core_->seam.self) == nullptr) return;
  health.Regroup(configuration);
  const auto spoken_before = std::exchange(spoken_as, {});
  for (const NodeId node : configuration.Nodes()) {
    if (node == core_->seam.self) continue;

    spoken_as[node] = spoken_before.contains(node) ? spoken_before.at(node) : generations->own;
  }
  groups.Regroup(configuration, core_->seam.self);
}

NodeId Members::Preferred(std::string_view object) const {
  return core_->seam.placement->PreferredReplica(object, configuration);
}

void Members::BeginGeneration() {
  const uint64_t generation = generations->own.value();
  const uint64_t opening = core_->seam.store->incarnation().value();
  groups.SetIncarnation(MakeIncarnation(generation, opening));
  // A reply to a query of an earlier incarnation must not be mistaken for a reply to a new query.
  if (!PLANTED_BUG(kReadRoundReused)) {
    core_->last_round = generation << 56 | (opening & 0xFFFFFF) << 32;
  }
  DECISION(kWholeNode,
           "begins generation {}, start {}, of shard {}, and numbers its queries from {}",
           generation, opening, core_->seam.shard, core_->last_round);
}

bool Members::Receive(NodeId from, Generation generation, const Heartbeat& beat) {
  wall_clock.Receive(from, beat);
  return health.Receive(from, generation, beat);
}

void Members::Send(NodeId to, Frame frame) {
  const auto member = spoken_as.find(to);
  if (member == spoken_as.end()) return;
  ++core_->stats.messages_sent;
  const Generation known = member->second;
  const auto& message = static_cast<const Message&>(*frame);
  const std::string* const object = ObjectOf(message);
  const bool excludes = object != nullptr && IsDefaultObject(*object) &&
                        !std::holds_alternative<ReadQuery>(message.body);
  if (known != Generation() || configuration.changed() || excludes) {
    auto marked = std::make_shared<Message>(message);
    if (excludes) marked->excluded = RecordedBeside(*core_->seam.store, *object);
    marked->generation = known;
    marked->configuration = configuration.id;
    frame = std::move(marked);
  }
  core_->seam.network->Send(to, std::move(frame));
}

void Members::SendToOthers(const Group& group, const Frame& frame) {
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i != group.self) Send(group.nodes[i], frame);
  }
}

}  // namespace paxosstore
