#include "core/replica/elements/object_elements.h"

#include <algorithm>

#include "core/base/buggify.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/slices.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// One step of repair examines at most this many of the objects that wait for a copy.
constexpr auto kLookedAtOnce = THRESHOLD(kQueuedCopies, 32);
// FindMissing reads this many entries of the store's directory, which is in memory, at a time.
constexpr auto kSearchedAtOnce = THRESHOLD(kSearchedObjects, size_t{1024});

}  // namespace

void ObjectElements::OnChosen(Object& object) {
  const ValuePtr& value = object.log().chosen_value();
  if (!HasElements(value) && !object.engine.has_data && object.engine.unapplied.empty()) return;
  // An entry that does not depend on earlier elements supersedes all earlier entries.
  if (value->elements != Value::Elements::kChanged) object.engine.unapplied.clear();
  object.engine.unapplied.emplace_back(object.log().chosen(), value);
  if (CROSSES(kUnappliedEntries,
              object.engine.unapplied.size() >= core_->options.apply_entries_max) ||
      BUGGIFY(kApplyAtOnce)) {
    if (applier.BringUp(object) == Applier::Level::kBehind) object.engine.unapplied.clear();
    return;
  }
  if (!IsLinked<ApplyTag>(object)) unapplied_.push_back(object);
  if (armed_) return;
  armed_ = true;
  core_->seam.executor->After(core_->options.apply_after, core_->Guarded([this] { OnTimer(); }));
}

void ObjectElements::OnLoaded(Object& object) {
  applier.OnLoaded(object);
  // An outdated copy that the previous process has left is dropped only after a flush, because the
  // newer copy may still be only in the page cache.
  if (!core_->failed && core_->engine.HasOutdatedCopy(object.name)) copier.MakeDurable(object);
}

bool ObjectElements::LacksRoomFor(const Object& object, const PaxosMessage& message) const {
  if (!copies.Contains(object) || core_->seam.store->HasRoom()) return false;
  const auto is_change = [](const ValuePtr& value) {
    return value != nullptr && value->elements == Value::Elements::kChanged;
  };
  return is_change(message.state.value) ||
         (message.accept_request.has_value() && is_change(message.accept_request->value));
}

void ObjectElements::OnMovedAway(Object& object) {
  object.engine.applying = false;
  object.engine.unapplied.clear();
  Unlink<ApplyTag>(object);
}

void ObjectElements::OnTimer() {
  armed_ = false;
  const CostMeter meter;
  while (!unapplied_.empty() && !core_->failed) {
    if (FillsTask(meter.spent())) {
      armed_ = true;
      return core_->seam.executor->Post(core_->Guarded([this] { OnTimer(); }));
    }
    Object& object = unapplied_.front();
    unapplied_.pop_front();
    if (applier.BringUp(object) != Applier::Level::kBehind) continue;
    // HasRoom counts a rare branch, so it must be called whether or not decisions are recorded.
    const bool has_room = copies.HasRoom();
    DECISION(object.name, "lacks elements of entry {} (may start a copy now: {})",
             object.log().chosen(), has_room);
    // The entries in memory can go: the copy fetches their effects together with the missing ones.
    object.engine.unapplied.clear();
    if (has_room) copier.Start(object, /*wanted=*/false);
  }
}

void ObjectElements::CopyNextSoon() {
  if (std::exchange(copies_next_, true) || PLANTED_BUG(kBehindUntilAsked)) return;
  core_->repair.Run([this] {
    for (int i = 0; i < kLookedAtOnce && copies.HasNext() && !core_->failed; ++i) {
      if (Object* object = objects_->Get(copies.TakeNext()))
        copier.Prepare(*object, /*wanted=*/false);
    }
    copies_next_ = false;
    if (copies.HasNext()) CopyNextSoon();
  });
}

// Returns whether the object is behind, for an object that OnTimer has not examined yet.
bool ObjectElements::FollowsGap(const Object& object) const {
  if (object.IsCopying() || object.engine.unapplied.empty()) return false;
  const EntryId applied = core_->seam.engine->Applied(object.name);
  const auto& [first, value] = object.engine.unapplied.front();
  const bool rests_on_earlier = value->elements == Value::Elements::kChanged;
  const EntryId from = rests_on_earlier ? applied : first.Previous();
  return from.value() + object.engine.unapplied.size() < object.log().chosen().value();
}

uint64_t ObjectElements::CountLacking() const {
  if (PLANTED_BUG(kLackingElementsUncounted)) return 0;
  const auto follows_gap = [this](const Object& object) { return FollowsGap(object); };
  return copies.lacking() + copier.unflushed() +
         static_cast<uint64_t>(std::ranges::count_if(unapplied_, follows_gap));
}

void ObjectElements::FindMissing(std::string after) {
  size_t seen = 0;
  core_->seam.store->Visit(std::string(after), kSearchedAtOnce, [&](const EntryStore::Summary& s) {
    ++seen;
    after = s.object;
    // Any other kind of entry holds all elements itself.
    if (s.elements != Value::Elements::kChanged) return;
    if (core_->seam.engine->Applied(after) >= s.chosen || members_->groups.Of(after) == nullptr)
      return;
    const Object* held = objects_->Peek(after);
    if (held == nullptr || !held->IsCopying()) copies.Enqueue(after);
  });
  finds_missing_ = seen >= kSearchedAtOnce;
  if (finds_missing_) core_->repair.Run([this, after] { FindMissing(after); });
}

bool ObjectElements::IsRestoring() const {
  return finds_missing_ || copies.LacksWholeObject() || copier.IsRestoring() ||
         std::ranges::any_of(unapplied_, [this](const Object& object) {
           return !object.engine.has_data && FollowsGap(object);
         });
}

void ObjectElements::ApplyAll() {
  while (!unapplied_.empty() && !core_->failed) applier.BringUp(unapplied_.front());
}

void ObjectElements::OnDurable(std::string_view object, EntryId entry) {
  const uint64_t kept = core_->options.kept_entries;
  if (core_->failed || !CROSSES(kKeptEntries, entry.value() > kept)) return;
  DECISION(object, "releases entries up to {}: the engine has entry {} on disk",
           entry.value() - kept, entry);
  core_->seam.store->Release(object, EntryId(entry.value() - kept));
}

}  // namespace paxosstore
