#include "storage/entries/directory.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "absl/strings/string_view.h"
#include "boost/endian/conversion.hpp"
#include "boost/sort/pdqsort/pdqsort.hpp"
#include "core/base/decision.h"
#include "core/base/object_of_key.h"
#include "core/base/place.h"
#include "core/base/planted_bug.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore::storage {
namespace {

// Returns an element of Directory::by_place_.
uint64_t PlaceKey(std::string_view name, uint64_t index) {
  return uint64_t{PlaceOfObject(name)} << 32 | index;
}

}  // namespace

Directory::Object::Object(std::string_view name)
    : name_(new char[name.size()]), name_size_(name.size() & 0xFFF'FFFF) {
  CHECK(name_size_ == name.size());
  name.copy(name_.get(), name.size());
}

bool Directory::Object::IsTombstone() const {
  if (IsDefaultObject(name())) return pending_ != nullptr;
  const bool has_accepted = pending_ != nullptr && pending_->value.present();
  if ((has_accepted ? pending_->value : chosen_value_).live_keys > 0) return false;
  const bool has_state = chosen_ != EntryId() || pending_ != nullptr || recovering_;
  return has_state && ObjectOfKey(name()) == name();  // Internal objects have a {tag}.
}

ObjectLogState Directory::Object::state() const {
  if (pending_ == nullptr) return {chosen_, chosen_value_, {}, {}, {}, newest_, recovering_};
  return {chosen_,         chosen_value_, pending_->promised, pending_->accepted,
          pending_->value, newest_,       recovering_};
}

void Directory::Object::Set(const ObjectLogState& state) {
  chosen_ = state.chosen;
  chosen_value_ = state.chosen_value;
  newest_ = state.newest;
  recovering_ = state.recovering;
  if (!state.pending() && state.accepted.IsNone() && !state.accepted_value.present())
    return pending_.reset();
  if (pending_ == nullptr) pending_ = std::make_unique<Pending>();
  *pending_ = {state.promised, state.accepted, state.accepted_value};
}

Directory::Wanted::Wanted(std::string_view its_name, const Objects* among)
    : name(its_name),
      hash(static_cast<uint32_t>(absl::Hash<absl::string_view>()({name.data(), name.size()}))),
      objects(among) {}

void Directory::Expect(std::string_view name) const {
  const Wanted wanted(name, &objects_);
  by_name_[wanted.hash % kTables].prefetch(wanted);
}

Directory::Object* Directory::Find(std::string_view name) {
  return const_cast<Object*>(std::as_const(*this).Find(name));
}

const Directory::Object* Directory::Find(std::string_view name) const {
  const Wanted wanted(name, &objects_);
  const auto& table = by_name_[wanted.hash % kTables];
  const auto at = table.find(wanted);
  return at == table.end() ? nullptr : &objects_[at->index];
}

Directory::Object& Directory::FindOrAdd(std::string_view name) {
  const Wanted wanted(name, &objects_);
  Object* added = nullptr;
  const auto at = by_name_[wanted.hash % kTables].lazy_emplace(wanted, [&](const auto& insert) {
    CHECK_LT(objects_.size(), size_t{UINT32_MAX});
    insert(Cell{wanted.hash, static_cast<uint32_t>(objects_.size())});
    added = &objects_.emplace_back(name);
    some_.defaults += IsDefaultObject(name) ? 1 : 0;
    if (loading_) return;
    in_order_.insert(Ordered(added));
    by_place_.insert(PlaceKey(name, objects_.size() - 1));
  });
  return added != nullptr ? *added : objects_[at->index];
}

Directory::Ordered::Ordered(const Object* its_object) : object(its_object) {
  object->name().copy(reinterpret_cast<char*>(head), sizeof(head));
  for (uint64_t& word : head) boost::endian::big_to_native_inplace(word);
}

// Sorting once is several times faster than a million insertions in the log's order.
void Directory::FinishLoading(SegmentNumber oldest) {
  for (uint64_t index = objects_.size(); index-- > 0;) {
    if (objects_[index].state().removed()) Erase(objects_[index]);
  }
  std::vector<Ordered> sorted;
  sorted.reserve(objects_.size());
  std::vector<uint64_t> places;
  places.reserve(objects_.size());
  for (Object& object : objects_) {
    const EntryId chosen = object.chosen_;
    Drop(object,
         [&](const KeptEntry& kept) { return kept.at.segment < oldest || kept.entry >= chosen; });
    sorted.emplace_back(&object);
    places.push_back(PlaceKey(object.name(), places.size()));
  }
  boost::sort::pdqsort_branchless(sorted.begin(), sorted.end());
  for (const Ordered& object : sorted) in_order_.insert(in_order_.end(), object);
  boost::sort::pdqsort_branchless(places.begin(), places.end());
  for (const uint64_t place : places) by_place_.insert(by_place_.end(), place);
  loading_ = false;
}

void Directory::Visit(std::string_view after, size_t limit,
                      absl::FunctionRef<void(const Object&)> visit) const {
  const Object bound(after);
  auto at = after.empty() ? in_order_.begin() : in_order_.upper_bound(Ordered(&bound));
  // The object without a name comes first, beyond the limit: behind it a visitor could not go on.
  if (at != in_order_.end() && at->object->name().empty()) visit(*at++->object);
  for (; at != in_order_.end() && limit > 0; ++at, --limit) visit(*at->object);
}

void Directory::VisitByPlace(uint32_t from, absl::FunctionRef<bool(const Object&)> visit) const {
  auto at = by_place_.lower_bound(uint64_t{from} << 32);
  while (at != by_place_.end() && visit(objects_[*at & UINT32_MAX])) ++at;
}

namespace {

const Value::Expiry& NewestExpiry(const ObjectLogState& state) {
  return state.accepted_value.present() ? state.accepted_value.expiry : state.chosen_value.expiry;
}

// 0: never.
uint32_t FirstExpiry(const ObjectLogState& state) {
  const uint32_t chosen = state.chosen_value.expiry.first_s;
  const uint32_t accepted = state.accepted_value.expiry.first_s;
  return chosen == 0 || accepted == 0 ? std::max(chosen, accepted) : std::min(chosen, accepted);
}

}  // namespace

void Directory::VisitExpired(uint32_t by_s, size_t limit,
                             absl::FunctionRef<void(std::string_view, uint32_t)> visit) const {
  for (auto at = by_expiry_.begin(); at != by_expiry_.end() && at->first_s <= by_s && limit > 0;
       ++at, --limit) {
    visit(at->object->name(), at->first_s);
  }
}

bool Directory::GoesOn(const ObjectLogState& from, const ObjectLogState& to) {
  if (from.recovering || to.recovering) return true;  // something was lost
  if (to.removed()) return true;
  if (to.chosen != from.chosen) return to.chosen > from.chosen;
  return to.promised >= from.promised && to.accepted >= from.accepted;
}

void Directory::Update(Object& object, const ObjectLogState& state) {
  const ObjectLogState before = object.state();
  CHECK(GoesOn(before, state));
  KeepOrDrop(object, state);
  const uint32_t expired = FirstExpiry(before), expires = FirstExpiry(state);
  if (expired != expires && expired != 0) by_expiry_.erase({expired, &object});
  if (expired != expires && expires != 0) by_expiry_.insert({expires, &object});
  some_.recovering += uint64_t{state.recovering} - before.recovering;
  expiring_keys_ += NewestExpiry(state).keys;
  expiring_keys_ -= NewestExpiry(before).keys;
  usage_.Remove(before);
  const int64_t more = int64_t{state.chosen_value.live_keys} - before.chosen_value.live_keys;
  if (more != 0) live_keys_.Add(SlotOfObject(object.name()), more);
  const bool was_tombstone = object.IsTombstone();
  object.Set(state);
  if (was_tombstone != object.IsTombstone()) {
    const auto in_slot = tombstones_.try_emplace(SlotOfObject(object.name())).first;
    was_tombstone ? --some_.tombstones : ++some_.tombstones;
    if ((was_tombstone ? --in_slot->second : ++in_slot->second) == 0) tombstones_.erase(in_slot);
  }
  usage_.Add(state);
  CHECK(!object.keeps_ || state.chosen_value.elements == Value::Elements::kChanged);
}

std::optional<uint32_t> Directory::NextSlotWithTombstone(uint32_t from) const {
  const auto at = tombstones_.lower_bound(from);
  return at == tombstones_.end() ? std::nullopt : std::optional(at->first);
}

// --- Earlier entries

template <typename Gone>
void Directory::Drop(Object& object, Gone gone) {
  if (!object.keeps_) return;
  const auto at = kept_.find(&object);
  at->second.RemoveIf(gone, [this](const KeptEntry& kept) {
    if (!PLANTED_BUG(kKeptNotLive)) usage_.Remove(kept.at);
  });
  if (!at->second.empty()) return;
  kept_.erase(at);
  object.keeps_ = false;
}

void Directory::KeepOrDrop(Object& object, const ObjectLogState& next) {
  const bool released = object.newest_released_;
  if (next.chosen != object.chosen_) object.newest_released_ = false;
  if (next.chosen_value.elements != Value::Elements::kChanged) {
    if (PLANTED_BUG(kDroppedEntriesStay)) return;
    object.dropped_earlier_ = true;
    return Drop(object, [](const KeptEntry&) { return true; });
  }
  if (object.chosen_ == EntryId() || next.chosen <= object.chosen_ || released) return;
  // Recovery may have read the cleaner's copy already: the records that came before it are free,
  // and only some of them are left.
  if (kept(object).Find(object.chosen_) != nullptr) return;
  const ValueRef& newest = MUTATE(kKeptIsTheNext, object.chosen_value_, next.chosen_value);
  if (newest.present()) Keep(object, {object.chosen_, newest.at});
}

void Directory::Keep(Object& object, const KeptEntry& kept) {
  DECISION(object.name(), "keeps entry {} for the engine, at offset {} of log segment {}",
           kept.entry, kept.at.offset, kept.at.segment);
  const std::optional<Location> before = kept_[&object].Put(kept);
  object.keeps_ = true;
  if (PLANTED_BUG(kKeptNotLive)) return;
  if (before.has_value()) usage_.Remove(*before);
  usage_.Add(kept.at);
}

void Directory::Release(Object& object, EntryId upto) {
  if (PLANTED_BUG(kNewestReleased) && upto >= object.chosen_) {
    ObjectLogState state = object.state();
    state.chosen_value = ValueRef();
    Update(object, state);
  }
  DECISION(object.name(),
           "lets the log drop entries up to {}; the newest is {} (still has its value: {})", upto,
           object.chosen_, object.chosen_value_.present());
  CHECK(object.chosen_value_.present() == (object.chosen_ > EntryId()));
  if (upto >= object.chosen_) object.newest_released_ = true;
  Drop(object, [upto](const KeptEntry& kept) { return kept.entry <= upto; });
}

void Directory::ReleaseIn(Object& object, SegmentNumber segment) {
  Drop(object, [segment](const KeptEntry& kept) { return kept.at.segment == segment; });
}

const KeptEntries& Directory::kept(const Object& object) const {
  static const KeptEntries& none = *new KeptEntries();
  return object.keeps_ ? kept_.at(&object) : none;
}

// --- Erasing

void Directory::Erase(Object& object) {
  CHECK(object.state().removed());
  // Takes an object out of all tables and trees, and returns its cell.
  const auto unlist = [this](const Object& listed) {
    const Wanted wanted(listed.name(), &objects_);
    auto& table = by_name_[wanted.hash % kTables];
    const Cell cell = table.extract(table.find(wanted)).value();
    if (table.size() < table.capacity() / 8) table.rehash(0);
    by_expiry_.erase({FirstExpiry(listed.state()), &listed});
    in_order_.erase(Ordered(&listed));
    by_place_.erase(PlaceKey(listed.name(), cell.index));
    return cell;
  };
  Drop(object, [](const KeptEntry&) { return true; });
  ++some_.erased;
  some_.defaults -= IsDefaultObject(object.name()) ? 1 : 0;
  const uint32_t index = unlist(object).index;
  if (Object& last = objects_.back(); &last != &object) {
    const uint32_t hash = unlist(last).hash;
    if (last.keeps_) {
      KeptEntries kept = std::move(kept_.extract(&last).mapped());
      kept_.emplace(&object, std::move(kept));
    }
    object = std::move(last);
    by_name_[hash % kTables].insert(Cell{hash, index});
    if (const uint32_t expires = FirstExpiry(object.state())) by_expiry_.insert({expires, &object});
    if (!loading_) in_order_.insert(Ordered(&object));
    if (!loading_) by_place_.insert(PlaceKey(object.name(), index));
  }
  objects_.pop_back();
}

}  // namespace paxosstore::storage
