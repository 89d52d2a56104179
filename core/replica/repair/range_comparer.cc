#include "core/replica/repair/range_comparer.h"

#include <algorithm>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// The number of items that may be exchanged in one interval. Each missed entry that is found adds
// the same number to the budget.
constexpr auto kItemsPerInterval = THRESHOLD(kComparedItems, int64_t{512});
// A pass skips a neighbour after this many timeouts in a row.
constexpr int kTimeoutsPerNeighbour = 4;

SlotSet SlotsOfBoth(const Configuration& configuration, NodeId one, NodeId other) {
  SlotSet slots;
  for (const SlotGroup& group : configuration.AllGroups()) {
    if (group.Has(one) && group.Has(other)) slots = slots | group.slots;
  }
  return slots;
}

}  // namespace

bool FewDiffer(uint64_t differing, uint64_t objects) {
  return differing - std::min(differing, objects / 1000) <
         THRESHOLD(kDifferingObjects, uint32_t{16});
}

void RangeComparer::OnInterval(bool yields) {
  yields_ = yields || PLANTED_BUG(kAntiEntropyNeverHurries);
  budget_ = yields_ ? core_->options.anti_entropy_objects : kItemsPerInterval.value();
  if (pass_ == nullptr) return Begin();
  if (pass_->digest_round != 0 && core_->Now() >= pass_->digest_deadline) {
    pass_->digest_round = 0;
    pass_->differing += pass_->digest_items;
  }
  Continue();
}

// A neighbour that is silent or has lost its disk is asked only if its group has no better one.
void RangeComparer::Begin(uint64_t differed_before) {
  std::set<NodeId> peers;
  for (const Group* group : members_->groups.all()) {
    const ReplicaSet heard = group->Where([&](ReplicaIndex i) {
      return i != group->self && members_->health.ReceivesFrom(group->nodes[i]);
    });
    const ReplicaSet good = heard & ~members_->health.Silent(*group);
    for (const NodeId node : group->NodesIn(good.any() ? good : heard)) peers.insert(node);
    if (PLANTED_BUG(kOneGroupCompared)) break;
  }
  pass_ = std::make_unique<Pass>();
  pass_->differed_before = differed_before;
  pass_->unvisited.assign(peers.begin(), peers.end());
  // The first neighbour sends most of the entries, so it should be a near one.
  std::ranges::stable_sort(pass_->unvisited, std::greater(), [this](NodeId node) {
    return members_->health.detector.round_trips(node).estimate();
  });
  Continue();
}

void RangeComparer::Continue() {
  std::unique_ptr<RangeCopy>& copy = pass_->copy;
  if (pass_->digest_round != 0 || (copy != nullptr && copy->busy())) return;
  if (copy != nullptr && copy->finished()) pass_->compared.insert(copy->donor());
  if (copy == nullptr || copy->finished() || pass_->timeouts >= kTimeoutsPerNeighbour) {
    if (pass_->unvisited.empty()) return End();
    const NodeId peer = pass_->unvisited.back();
    pass_->unvisited.pop_back();
    pass_->timeouts = 0;
    copy = std::make_unique<RangeCopy>(copies_, peer,
                                       SlotsOfBoth(members_->configuration, core_->seam.self, peer),
                                       RangeCopy::Purpose::kCatchUp);
  }
  if (!IsHurrying() && CROSSES(kComparedItems, budget_ <= 0)) return;
  copy->Next(yields_ ? core_->options.anti_entropy_objects : UINT32_MAX,
             [this](const RangeCopy::Progress& progress) { OnProgress(progress); });
}

void RangeComparer::OnProgress(const RangeCopy::Progress& progress) {
  pass_->timeouts = progress.answered ? 0 : pass_->timeouts + 1;
  budget_ -= progress.items;
  CountFound(progress.copied);
  progress.exceptions.empty() ? Continue() : SendDigest(progress.exceptions);
}

void RangeComparer::SendDigest(const std::vector<std::string>& names) {
  const NodeId peer = pass_->copy->donor();
  VersionDigest digest;
  digest.kind = VersionDigest::Kind::kExceptions;
  digest.round = pass_->digest_round = core_->NextRound();
  for (const std::string& name : names)
    digest.items.push_back({name, objects_->rows.Version(name)});
  pass_->digest_items = names.size();
  // The neighbour may wait for half an interval until its connection has room.
  pass_->digest_deadline =
      core_->Now() + core_->options.anti_entropy_every / 2 + members_->health.ResendTimeout(peer);
  members_->Send(peer, std::make_shared<const Message>(std::move(digest)));
}

bool RangeComparer::Receive(const VersionDigestReply& reply) {
  if (pass_ == nullptr || reply.round == 0 || pass_->digest_round != reply.round) return false;
  pass_->digest_round = 0;
  CountFound(reply.differ);
  Continue();
  return true;
}

void RangeComparer::CountFound(uint64_t objects) {
  pass_->differing += objects;
  if (!yields_) budget_ += static_cast<int64_t>(objects) * kItemsPerInterval;
}

void RangeComparer::End() {
  const std::unique_ptr<Pass> pass = std::move(pass_);
  const bool has_gaps = std::ranges::any_of(members_->groups.all(), [&](const Group* group) {
    return std::ranges::none_of(pass->compared, [&](NodeId node) { return group->Contains(node); });
  });
  Conclude(pass->differing, has_gaps);
  // Only a further pass can show that the repair has succeeded. That pass begins at once if this
  // one has found fewer differences than the previous one.
  const bool has_shrunk = pass->differing < pass->differed_before;
  if (core_->stats.objects_behind > 0 && has_shrunk && !yields_) Begin(pass->differing);
}

void RangeComparer::Conclude(uint64_t differing, bool has_gaps) {
  const uint64_t objects = core_->seam.store->counts().objects;
  const bool few = FewDiffer(differing, objects);
  DECISION_IF(differing > 0, kWholeNode, "ends a round of anti-entropy: {} of {} objects differed",
              differing, objects);
  core_->stats.objects_behind = few ? 0 : differing;
  found_little_ = few && (found_little_ || !has_gaps);
}

}  // namespace paxosstore
