#include "core/replica/ranges/range_confirmation.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {
namespace {

// One step examines about this many records of this replica.
constexpr auto kConfirmedAtOnce = THRESHOLD(kExaminedRecords, size_t{256});
// At most this many exceptions are resolved together, because clients of the other replicas wait
// behind their queries.
constexpr auto kResolvedAtOnce = THRESHOLD(kResolvedExceptions, size_t{32});

}  // namespace

RangeConfirmation::RangeConfirmation(ShardCore* core, const Members* members, RangeCopies* copies,
                                     ConfirmationRule rule, SlotSet slots, Handler* handler)
    : core_(core),
      members_(members),
      copies_(copies),
      rule_(rule),
      handler_(handler),
      left_(std::move(slots)) {
  CHECK(!left_.empty());
  for (const Slots range : left_.ranges()) {
    const RangeSummary own = core_->seam.store->SummaryOfRange(PlacesOf(range));
    due_at_start_ += rule_ == ConfirmationRule::kLostVotes ? own.recovering : own.objects;
  }
  BeginRange();
}

Work RangeConfirmation::Bind(Step step) {
  return [this, alive = alive_, step] {
    if (*alive) (this->*step)();
  };
}

// The wait keeps the confirmation from outrunning the disk.
void RangeConfirmation::RunWhenDurable(Step step) {
  core_->seam.store->Barrier(core_->IfDurable(
      [core = core_, work = Bind(step)]() mutable { core->repair.Run(std::move(work)); }));
}

// Returns a number that grows whenever a replica of the current range begins a new generation.
uint64_t RangeConfirmation::CountLosses() const {
  const Generations& generations = *members_->generations;
  uint64_t losses = generations.own.value();
  for (const NodeId node : members_->groups.OfSlot(range_.slots.first)->Nodes())
    losses += generations.Of(node).value();
  return losses;
}

// Returns true while other replicas may still rely on the votes that are to be recovered.
bool RangeConfirmation::AwaitsFencing() const {
  return rule_ == ConfirmationRule::kLostVotes && members_->generations.rejoining();
}

void RangeConfirmation::BeginRange() {
  // In a state transfer this replica counts towards the quorum, so it has to know all its objects.
  const bool may_transfer = members_->generations->knows_all && core_->seam.store->HasRoom();
  if (rule_ == ConfirmationRule::kNewMembers ? !may_transfer : AwaitsFencing()) {
    core_->seam.executor->After(core_->options.resend_after,
                                core_->Guarded(Bind(&RangeConfirmation::BeginRange)));
    return;
  }
  Slots& slots = range_.slots = left_.ranges().front();
  if (const SlotGroup* group = FindGroup(members_->configuration.groups, slots.first))
    slots.last = std::min(slots.last, group->slots.last);
  losses_ = CountLosses();
  has_polled_again_ = false;
  Poll();
}

void RangeConfirmation::Poll() {
  poll_.emplace(core_, members_, copies_, rule_, range_.slots, polls_++,
                [this](RangePoll::Result result) { OnPolled(std::move(result)); });
}

void RangeConfirmation::OnPolled(RangePoll::Result result) {
  poll_.reset();
  range_ = std::move(result);
  fetched_ += range_.copied;
  if (rule_ == ConfirmationRule::kNewMembers) ExceptVotedDefaults();
  defaults_.clear();
  std::ranges::copy_if(range_.exceptions, std::back_inserter(defaults_), IsDefaultObject);
  ResolveAll(defaults_, &RangeConfirmation::AfterDefaults);
}

// Makes an exception of each default object on which this replica has an undecided vote. Such a
// vote has the same fingerprint as the donor's chosen value, so the poll does not report it. But
// another object may inherit the vote until it is decided, even after that object's place has been
// examined.
void RangeConfirmation::ExceptVotedDefaults() {
  const EntryStore& store = *core_->seam.store;
  if (store.counts().defaults == 0) return;
  // A default object with a promise or vote counts as a tombstone.
  for (auto slot = store.NextSlotWithTombstone(range_.slots.first);
       slot.has_value() && *slot <= range_.slots.last;
       slot = store.NextSlotWithTombstone(*slot + 1)) {
    const auto record = store.SummaryOf(DefaultObjectOf(*slot));
    if (record.has_value() && record->voted) range_.exceptions.emplace(record->object);
  }
}

void RangeConfirmation::AfterDefaults() {
  if (!defaults_.empty() && range_.is_confirmed && !std::exchange(has_polled_again_, true))
    return Poll();
  const EntryStore& store = *core_->seam.store;
  for (const std::string& name : defaults_) {
    SOMETIMES_IF(range_.is_confirmed, kSlotOfDefaultExcepted);
    VisitSlot(store, SlotOfObject(name),
              [this](const EntryStore::Summary& s) { range_.exceptions.emplace(s.object); });
  }
  unexamined_ = PlacesOf(range_.slots);
  examines_all_ = rule_ == ConfirmationRule::kNewMembers &&
                  (!range_.is_confirmed || store.SummaryOfRange(unexamined_).with_elements > 0);
  ExamineSome();
}

void RangeConfirmation::ExamineSome() {
  if (AwaitsFencing() || CountLosses() != losses_) {
    SOMETIMES(kRangeStartedOver);
    DECISION(kWholeNode, "discards the reports on slots {}: a replica has lost data",
             SlotSet(range_.slots));
    return BeginRange();
  }
  for (std::string& name : TakeRecords()) {
    if (range_.exceptions.contains(name)) continue;
    // A report on a default object must name the other records of its slot. Only the rule for
    // single objects gets such reports.
    if (!range_.is_confirmed || IsDefaultObject(name) || !handler_->Confirm(name))
      range_.exceptions.insert(std::move(name));
    if (core_->failed) return;
  }
  if (!unexamined_.empty()) return core_->repair.Run(Bind(&RangeConfirmation::ExamineSome));
  for (const std::string& name : defaults_) range_.exceptions.erase(name);
  ResolveAll({range_.exceptions.begin(), range_.exceptions.end()}, &RangeConfirmation::EndRange);
}

// Advances over the next records of this replica, and returns those that need work. It never stops
// between two records of one place, because it could not resume there.
std::vector<std::string> RangeConfirmation::TakeRecords() {
  const Places places = unexamined_;
  unexamined_.begin = places.end;
  std::vector<std::string> names;
  size_t seen = 0;
  uint32_t last_place = 0;
  const auto visit = [&](const EntryStore::Summary& record) {
    const uint32_t place = PlaceOfObject(record.object);
    if (place >= places.end || (place != last_place && seen >= kConfirmedAtOnce)) {
      unexamined_.begin = place;
      return false;
    }
    last_place = place;
    ++seen;
    if (!range_.is_confirmed || handler_->NeedsWork(record)) names.emplace_back(record.object);
    return true;
  };
  const EntryStore& store = *core_->seam.store;
  examines_all_ ? store.VisitByPlace(places.begin, visit) : store.VisitUnsettled(places, visit);
  Spend(kElementCopyCost, seen);
  return names;
}

void RangeConfirmation::ResolveAll(std::vector<std::string> names, Step then) {
  queued_ = std::move(names);
  after_resolving_ = then;
  core_->repair.Run(Bind(queued_.empty() ? then : &RangeConfirmation::ResolveSome));
}

void RangeConfirmation::ResolveSome() {
  const auto first = queued_.end() - static_cast<ptrdiff_t>(kResolvedAtOnce.Cap(queued_.size()));
  const std::vector<std::string> batch(first, queued_.end());
  queued_.erase(first, queued_.end());
  resolving_.insert(batch.begin(), batch.end());
  for (const std::string& name : batch) {
    if (!core_->seam.store->SummaryOf(name).has_value()) ++fetched_;
    DECISION(name, "treats the object as an exception in slots {}", SlotSet(range_.slots));
    handler_->Resolve(name);
    if (core_->failed) return;
  }
}

void RangeConfirmation::OnResolved(const std::string& name) {
  if (resolving_.erase(name) == 0 || !resolving_.empty()) return;
  if (queued_.empty()) return core_->repair.Run(Bind(after_resolving_));
  RunWhenDurable(&RangeConfirmation::ResolveSome);
}

void RangeConfirmation::EndRange() {
  objects_ += core_->seam.store->SummaryOfRange(PlacesOf(range_.slots)).objects;
  confirmed_ = confirmed_ | range_.slots;
  left_ = left_ - range_.slots;
  DECISION(kWholeNode, "has confirmed slots {}, and has slots {} left", confirmed_, left_);
  if (rule_ == ConfirmationRule::kNewMembers && PLANTED_BUG(kTakeoverEndsEarly)) left_ = {};
  // The rate limit does not count the objects that clients create meanwhile, or they could keep the
  // confirmation from ending. It does count those that anti-entropy has fetched first.
  const uint64_t missed = std::max(fetched_, core_->stats.catch_ups - catch_ups_at_start_);
  const uint64_t counted = std::max(fetched_, std::min(objects_, due_at_start_ + missed));
  core_->repair.RunAfterObjects(counted - std::exchange(paced_, counted),
                                Bind(&RangeConfirmation::AfterRange));
}

void RangeConfirmation::AfterRange() {
  left_.empty() ? handler_->OnConfirmed() : RunWhenDurable(&RangeConfirmation::BeginRange);
}

void RangeConfirmation::CheckInvariants() const {
  CHECK(!poll_.has_value() || (queued_.empty() && resolving_.empty()));
}

}  // namespace paxosstore
