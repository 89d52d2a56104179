#include "core/replica/ranges/range_poll.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// A range ends once a donor has sent or named about this many objects.
constexpr auto kPolledObjectsMax = THRESHOLD(kConfirmedObjects, uint32_t{4096});
// ShardOptions::inventory_rate is applied between ranges, about this many times a second.
constexpr uint32_t kRangesPerSecond = 10;

}  // namespace

RangePoll::RangePoll(ShardCore* core, const Members* members, RangeCopies* copies,
                     ConfirmationRule rule, Slots slots, uint64_t turn, ResultFn done)
    : core_(core),
      members_(members),
      copies_(copies),
      rule_(rule),
      group_(*members->groups.OfSlot(slots.first)),
      has_fingerprints_(core->seam.store->data_format() >= kDataFormatOfRangeCopies),
      first_(ChooseFirst(turn)),
      slots_(slots),
      done_(std::move(done)) {
  Begin(first_);
}

ReplicaIndex RangePoll::ChooseFirst(uint64_t turn) const {
  ReplicaSet candidates = members_->health.Voters(group_).reset(group_.self);
  if (candidates.none()) candidates.set().reset(group_.self);
  const std::vector<NodeId> nodes = group_.NodesIn(candidates);
  return group_.IndexOf(nodes[turn % nodes.size()]);
}

uint32_t RangePoll::ObjectsMax() const {
  return std::clamp(core_->options.inventory_rate / kRangesPerSecond, 1u,
                    kPolledObjectsMax.value());
}

void RangePoll::Begin(ReplicaIndex index) {
  donors_[index] = Donor();
  donors_[index].copy = std::make_unique<RangeCopy>(copies_, group_.nodes[index], slots_,
                                                    RangeCopy::Purpose::kConfirm);
  Ask(index);
}

void RangePoll::Ask(ReplicaIndex index) {
  donors_[index].copy->Next(ObjectsMax(), [this, index](RangeCopy::Progress progress) {
    OnProgress(index, std::move(progress));
  });
}

void RangePoll::OnProgress(ReplicaIndex index, RangeCopy::Progress progress) {
  copied_ += progress.copied;
  // Another donor may have shortened the range while this exchange was under way.
  if (!HasReported(index)) Record(index, std::move(progress));
  if (EndIfEnough()) return;
  const Donor& donor = donors_[index];
  const bool is_useless = rule_ == ConfirmationRule::kNewMembers && !donor.is_witness;
  if (!HasReported(index) && !is_useless) Ask(index);
  if (!donor.is_witness) AskDoubtedLater();
  if (!HasReported(index) && !donor.is_late && donor.is_witness) return;
  for (ReplicaIndex i = 0; i < group_.size; ++i) {
    if (i != group_.self && donors_[i].copy == nullptr) Begin(i);
  }
}

void RangePoll::Record(ReplicaIndex index, RangeCopy::Progress progress) {
  Donor& donor = donors_[index];
  donor.is_late = !progress.answered;
  if (donor.is_late) return;
  donor.is_witness &= RULE(progress.knows_all, kRecoveringDonorConfirms);
  donor.lists_all &= progress.knows_all || progress.forced;
  donor.copied += progress.copied;
  donor.items += progress.items;
  std::ranges::move(progress.exceptions, std::back_inserter(donor.exceptions));
  if (progress.done.empty()) return;
  donor.end = progress.done.ranges().back().last + 1;
  const bool is_full =
      CROSSES(kConfirmedObjects, donor.copied + donor.exceptions.size() >= ObjectsMax());
  // A comparison may be expensive although the donor sends nothing, and it is wasted if another
  // donor shortens the range. So the range ends early, and the next one begins with another donor.
  const bool is_expensive = index == first_ && donor.items >= kPolledObjectsMax.usual();
  if (is_full || is_expensive || !core_->seam.store->HasRoom())
    slots_.last = std::min(slots_.last, donor.end - 1);
}

// Returns true if the poll has ended. It may have been destroyed then.
bool RangePoll::EndIfEnough() {
  const auto where = [this](bool Donor::*property) {
    return group_.Where([&](ReplicaIndex i) { return donors_[i].*property; });
  };
  const ReplicaSet reported = group_.Where([this](ReplicaIndex i) { return HasReported(i); });
  const ReplicaSet witnesses = reported & where(&Donor::is_witness);
  if (rule_ == ConfirmationRule::kNewMembers) {
    if (!group_.IsQuorum(ReplicaSet(witnesses).set(group_.self))) return false;
    End(witnesses, has_fingerprints_);
    return true;
  }
  const auto are_all_others = [this](ReplicaSet set) { return set.count() + 1 == group_.size; };
  if (MUTATE(kInventoryOfOne, are_all_others(reported) && group_.IsQuorum(witnesses),
             witnesses.any())) {
    End(reported, has_fingerprints_);
    return true;
  }
  // Single objects may be recoverable although the range is not: a replica of an older version does
  // not list its objects while it lacks some, and the operator may force the recovery.
  const ReplicaSet listed = reported & where(&Donor::lists_all);
  // A donor that is only slow is awaited, because each single object would have to wait for it too.
  const ReplicaSet given_up = group_.Where([this](ReplicaIndex i) {
    return donors_[i].is_late &&
           !(has_fingerprints_ && members_->health.ReceivesFrom(group_.nodes[i]));
  });
  if (!are_all_others(reported | given_up) || !group_.IsQuorum(listed)) return false;
  SOMETIMES(kRangeOnlyListed);
  End(listed, /*is_confirmed=*/false);
  return true;
}

void RangePoll::End(ReplicaSet counted, bool is_confirmed) {
  // Each object of an unconfirmed range costs a round of messages, so such a range is kept short.
  while (!is_confirmed && slots_.size() > 1 &&
         core_->seam.store->SummaryOfRange(PlacesOf(slots_)).objects > kPolledObjectsMax.usual())
    slots_.last -= slots_.size() / 2;
  Result result{slots_, is_confirmed, {}, copied_};
  for (ReplicaIndex i = 0; i < group_.size; ++i) {
    donors_[i].copy.reset();
    if (!counted[i]) continue;
    for (std::string& name : donors_[i].exceptions) {
      if (SlotOfObject(name) <= slots_.last) result.exceptions.insert(std::move(name));
    }
  }
  DECISION(kWholeNode,
           "has the reports of nodes {} on slots {}, with {} objects copied and {} exceptions "
           "(confirmed: {})",
           group_.NodesIn(counted), SlotSet(slots_), copied_, result.exceptions.size(),
           is_confirmed);
  std::exchange(done_, nullptr)(std::move(result));
}

// Asks the donors that did not know all objects again after a while, because they may have finished
// their own repair by then.
void RangePoll::AskDoubtedLater() {
  if (std::exchange(has_timer_, true)) return;
  auto ask = [this, alive = alive_] {
    if (!*alive || done_ == nullptr) return;
    has_timer_ = false;
    for (ReplicaIndex i = 0; i < group_.size; ++i) {
      const Donor& donor = donors_[i];
      const bool is_doubted = rule_ == ConfirmationRule::kNewMembers
                                  ? !donor.is_witness
                                  : !donor.lists_all && HasReported(i);
      if (is_doubted) Begin(i);
    }
  };
  core_->seam.executor->After(core_->options.heartbeat_every, core_->Guarded(std::move(ask)));
}

}  // namespace paxosstore
