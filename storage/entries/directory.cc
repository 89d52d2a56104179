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
#include "core/base/prefetch.h"
#include "core/base/threshold.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore::storage {
namespace {

bool HasPendingEntry(const ObjectLogState& state) {
  return state.pending() || !state.accepted.IsNone() || state.accepted_value.present();
}

// See Directory::Object::SimpleVote.
bool HasSimpleVote(const ObjectLogState& state) {
  const ValueRef& value = state.accepted_value;
  return state.accepted.replica != NodeId() && state.promised == state.accepted &&
         value.at == state.newest && value.elements == Value::Elements::kNone &&
         value.expiry == Value::Expiry();
}

bool IsTombstone(std::string_view name, const ObjectLogState& state) {
  if (IsDefaultObject(name)) return HasPendingEntry(state);
  if (state.newest_value().live_keys > 0) return false;
  const bool has_state = state.chosen != EntryId() || HasPendingEntry(state) || state.recovering;
  return has_state && ObjectOfKey(name) == name;  // Internal and declared objects stay.
}

// Returns an element of Directory::by_place_.
uint64_t PlaceKey(std::string_view name, uint64_t index) {
  return uint64_t{PlaceOfObject(name)} << 32 | index;
}

}  // namespace

Directory::Object::Object(std::string_view name, uint32_t index)
    : name_(new char[name.size()]), index_(index), name_size_(name.size() & 0x3FF'FFFF) {
  CHECK(name_size_ == name.size());
  name.copy(name_.get(), name.size());
}

void Directory::Object::Set(const ObjectLogState& state) {
  chosen_ = state.chosen;
  chosen_value_ = state.chosen_value;
  newest_ = state.newest;
  recovering_ = state.recovering;
  fingerprint_ = state.fingerprint;
  const ValueRef& value = state.accepted_value;
  const bool is_simple = HasSimpleVote(state);
  vote_ = is_simple ? SimpleVote{state.accepted.round, state.accepted.replica, value.live_keys}
                    : SimpleVote();
  if (is_simple || !HasPendingEntry(state)) return pending_.reset();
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

[[gnu::flatten]] const Directory::Object* Directory::Find(std::string_view name) const {
  const Wanted wanted(name, &objects_);
  const auto& table = by_name_[wanted.hash % kTables];
  const auto at = table.find(wanted);
  return at == table.end() ? nullptr : &objects_[at->index];
}

// Inlining lets the compiler drop most of the assertions in Abseil's containers.
[[gnu::flatten]] Directory::Object& Directory::FindOrAdd(std::string_view name) {
  const Wanted wanted(name, &objects_);
  Object* added = nullptr;
  const auto at = by_name_[wanted.hash % kTables].lazy_emplace(wanted, [&](const auto& insert) {
    CHECK_LT(objects_.size(), size_t{UINT32_MAX});
    insert(Cell{wanted.hash, static_cast<uint32_t>(objects_.size())});
    added = &objects_.emplace_back(name, static_cast<uint32_t>(objects_.size()));
    some_.defaults += IsDefaultObject(name) ? 1 : 0;
    if (loading_) return;
    summaries_.AddIndex();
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
  for (uint64_t index = 0; index < objects_.size(); ++index) {
    Object& object = objects_[index];
    const EntryId chosen = object.chosen_;
    Drop(object,
         [&](const KeptEntry& kept) { return kept.at.segment < oldest || kept.entry >= chosen; });
    sorted.emplace_back(&object);
    places.push_back(PlaceKey(object.name(), places.size()));
    summaries_.AddIndex();
    const auto slot = static_cast<uint32_t>(places.back() >> 32) / kPlacesOfSlot;
    summaries_.Replace({slot, object.index_}, {}, SummaryOfState(object.state()));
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
  VisitRange({from, kObjectPlaces}, visit);
}

bool Directory::VisitRange(Places range, absl::FunctionRef<bool(const Object&)> visit) const {
  if (range.empty()) return true;
  // Neighbouring places are scattered in memory, so a few objects are prefetched together.
  std::array<const Object*, 16> batch;
  auto at = by_place_.lower_bound(uint64_t{range.begin} << 32);
  for (size_t count = batch.size(); count == batch.size();) {
    for (count = 0; count < batch.size() && at != by_place_.end() && *at >> 32 < range.end; ++at)
      Prefetch(batch[count++] = &objects_[*at & UINT32_MAX]);
    for (size_t i = 0; i < count; ++i) Prefetch(batch[i]->name().data());
    for (size_t i = 0; i < count; ++i) {
      if (!visit(*batch[i])) return false;
    }
  }
  return true;
}

RangeSummary Directory::SummaryOfRange(Places range) const {
  RangeSummary sum;
  const auto add = [&sum](const Object& object) {
    sum += SummaryOfState(object.state());
    return true;
  };
  const uint32_t first = range.begin / kPlacesOfSlot + (range.begin % kPlacesOfSlot > 0 ? 1 : 0);
  const uint32_t end = std::min(range.end / kPlacesOfSlot, kSlots);
  if (first >= end) {
    VisitRange(range, add);
    return sum;
  }
  VisitRange({range.begin, first * kPlacesOfSlot}, add);
  VisitRange({end * kPlacesOfSlot, range.end}, add);
  return sum += summaries_.Sum({first, end - 1});
}

void Directory::VisitUnsettled(Places range, absl::FunctionRef<bool(const Object&)> visit) const {
  range.end = std::min(range.end, kObjectPlaces);
  while (!range.empty()) {
    const uint32_t slot =
        summaries_.FirstUnsettled({range.begin / kPlacesOfSlot, (range.end - 1) / kPlacesOfSlot});
    if (slot == kSlots) return;
    const Places whole = PlacesOf({slot, slot});
    const Places part = {std::max(range.begin, whole.begin), std::min(range.end, whole.end)};
    if (!VisitUnsettledOfSlot(part, visit)) return;
    range.begin = part.end;
  }
}

// `range` lies within one slot. Where many objects are unsettled, passing over the others is
// cheaper than sorting the slot's list, above all for a caller that stops early.
bool Directory::VisitUnsettledOfSlot(Places range,
                                     absl::FunctionRef<bool(const Object&)> visit) const {
  constexpr auto kSortedMax = THRESHOLD(kSortedUnsettled, uint32_t{64});
  const uint32_t slot = range.begin / kPlacesOfSlot;
  const RangeSummary sum = summaries_.Sum({slot, slot});
  const uint32_t unsettled = sum.votes + sum.promises + sum.recovering;
  if (unsettled > sum.objects / 8 && unsettled > kSortedMax) {
    return VisitRange(range, [visit](const Object& object) {
      return SummaryOfState(object.state()).settled() || visit(object);
    });
  }
  std::vector<uint64_t> keys;
  for (const uint32_t index : summaries_.UnsettledIn(slot))
    keys.push_back(PlaceKey(objects_[index].name(), index));
  std::ranges::sort(keys);
  return std::ranges::all_of(keys, [&](uint64_t key) {
    return !range.Contains(static_cast<uint32_t>(key >> 32)) || visit(objects_[key & UINT32_MAX]);
  });
}

namespace {

bool HasExpiry(const ObjectLogState& state) {
  const Value::Expiry &chosen = state.chosen_value.expiry, &accepted = state.accepted_value.expiry;
  return (chosen.keys | chosen.first_s | accepted.keys | accepted.first_s) != 0;
}

// 0: never.
uint32_t FirstExpiry(const ObjectLogState& state) {
  const uint32_t chosen = state.chosen_value.expiry.first_s;
  const uint32_t accepted = state.accepted_value.expiry.first_s;
  return chosen == 0 || accepted == 0 ? std::max(chosen, accepted) : std::min(chosen, accepted);
}

[[gnu::noinline]] void UpdateExpiry(const Directory::Object& object, const ObjectLogState& next,
                                    auto& by_expiry, uint64_t& expiring_keys) {
  const ObjectLogState before = object.state();
  const uint32_t expired = FirstExpiry(before), expires = FirstExpiry(next);
  if (expired != expires && expired != 0) by_expiry.erase({expired, &object});
  if (expired != expires && expires != 0) by_expiry.insert({expires, &object});
  expiring_keys += next.newest_value().expiry.keys;
  expiring_keys -= before.newest_value().expiry.keys;
}

// Updates the counts for an object that has become a tombstone, or has ceased to be one. A new key
// that is written with a prepare does both.
[[gnu::noinline]] void CountTombstone(const Directory::Object& object, uint32_t slot,
                                      std::vector<uint32_t>& by_slot, uint64_t& total) {
  if (by_slot.empty()) by_slot.resize(kSlots);
  uint32_t& in_slot = by_slot[slot];
  object.IsTombstone() ? ++total : --total;
  object.IsTombstone() ? ++in_slot : --in_slot;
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

// Does the work of Update for the usual records of a known string: a simple vote is cast, or
// becomes the chosen entry, or both. Returns false, and changes nothing, in any other case.
bool Directory::AdvanceSimpleVote(Object& object, const ObjectLogState& next) {
  const ValueRef& chosen = object.chosen_value_;
  const bool was_simple = object.fingerprint_ != 0 && object.pending_ == nullptr &&
                          !object.tombstone_ && !object.recovering_ && !object.keeps_ &&
                          chosen.elements == Value::Elements::kNone &&
                          chosen.expiry == Value::Expiry();
  if (!was_simple || loading_ || next.recovering) return false;
  const bool had_vote = object.vote_.replica != NodeId();
  const bool has_vote = HasSimpleVote(next) && next.accepted_value.live_keys > 0;
  if (!has_vote && (!had_vote || HasPendingEntry(next))) return false;
  // Of the object's two records, only the one that holds its newest value stays live.
  const Location& stays = had_vote ? object.newest_ : chosen.at;
  const Location& goes = had_vote ? chosen.at : object.newest_;
  if (next.chosen.value() != object.chosen_.value() + had_vote || next.chosen_value.at != stays)
    return false;
  if (had_vote != has_vote && PLANTED_BUG(kPromiseNotLive)) return false;
  CHECK(next.fingerprint != 0);

  const uint32_t slot = SlotOfObject(object.name());
  if (had_vote == has_vote) {
    summaries_.AddToFingerprint(slot, next.fingerprint - object.fingerprint_);
  } else {
    summaries_.Replace({slot, object.index_},
                       {.fingerprint = object.fingerprint_, .objects = 1, .votes = had_vote},
                       {.fingerprint = next.fingerprint, .objects = 1, .votes = has_vote});
  }
  const int64_t more = int64_t{next.chosen_value.live_keys} - chosen.live_keys;
  if (more != 0) live_keys_.Add(slot, more);
  if (chosen.present() && goes != stays) usage_.Remove(goes);
  usage_.Add(next.newest);
  if (had_vote) object.newest_released_ = false;
  object.dropped_earlier_ = true;
  object.Set(next);
  return true;
}

// Every record passes through here, so all but the rare steps are inlined.
[[gnu::flatten]] void Directory::Update(Object& object, const ObjectLogState& state) {
  if (AdvanceSimpleVote(object, state)) return;
  const ObjectLogState before = object.state();
  CHECK(GoesOn(before, state));
  usage_.Remove(before);
  some_.recovering += uint64_t{state.recovering} - before.recovering;
  const int64_t more = int64_t{state.chosen_value.live_keys} - before.chosen_value.live_keys;
  if (HasExpiry(before) || HasExpiry(state))
    UpdateExpiry(object, state, by_expiry_, expiring_keys_);
  const uint32_t slot = SlotOfObject(object.name());
  if (more != 0) live_keys_.Add(slot, more);
  if (!loading_)
    summaries_.Replace({slot, object.index_}, SummaryOfState(before), SummaryOfState(state));
  KeepOrDrop(object, state);
  object.Set(state);
  if (object.tombstone_ != IsTombstone(object.name(), state)) {
    object.tombstone_ = !object.tombstone_;
    CountTombstone(object, slot, tombstones_, some_.tombstones);
  }
  usage_.Add(state);
  CHECK(!object.keeps_ || state.chosen_value.elements == Value::Elements::kChanged);
}

std::optional<uint32_t> Directory::NextSlotWithTombstone(uint32_t from) const {
  if (some_.tombstones == 0 || from >= kSlots) return std::nullopt;
  const auto at = std::find_if(tombstones_.begin() + from, tombstones_.end(),
                               [](uint32_t count) { return count > 0; });
  if (at == tombstones_.end()) return std::nullopt;
  return static_cast<uint32_t>(at - tombstones_.begin());
}

// --- Earlier entries

template <typename Gone>
[[gnu::noinline]] void Directory::Drop(Object& object, Gone gone) {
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
    if (object.keeps_) Drop(object, [](const KeptEntry&) { return true; });
    return;
  }
  if (object.chosen_ == EntryId() || next.chosen <= object.chosen_ || released) return;
  // Recovery may have read the cleaner's copy already: the records that came before it are free,
  // and only some of them are left.
  if (kept(object).Find(object.chosen_) != nullptr) return;
  const ValueRef& newest = MUTATE(kKeptIsTheNext, object.chosen_value_, next.chosen_value);
  if (newest.present()) Keep(object, {object.chosen_, newest.at});
}

[[gnu::noinline]] void Directory::Keep(Object& object, const KeptEntry& kept) {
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

[[gnu::noinline]] const KeptEntries& Directory::kept(const Object& object) const {
  static const KeptEntries& none = *new KeptEntries();
  return object.keeps_ ? kept_.at(&object) : none;
}

// --- Erasing

void Directory::Erase(Object& object) {
  CHECK(object.state().removed());
  // Each table and tree misses the cache here, so the tables are prefetched and searched last.
  Object& last = objects_.back();
  const uint32_t index = object.index_;
  const Cell cell{Wanted(object.name(), &objects_).hash, index};
  const Cell last_cell{Wanted(last.name(), &objects_).hash, last.index_};
  auto &table = by_name_[cell.hash % kTables], &last_table = by_name_[last_cell.hash % kTables];
  table.prefetch(cell);
  last_table.prefetch(last_cell);
  const auto unlist = [this](const Object& listed) {
    by_expiry_.erase({FirstExpiry(listed.state()), &listed});
    if (!loading_) by_place_.erase(by_place_.find(PlaceKey(listed.name(), listed.index_)));
  };
  if (!loading_) in_order_.erase(in_order_.find(Ordered(&object)));
  Drop(object, [](const KeptEntry&) { return true; });
  ++some_.erased;
  some_.defaults -= IsDefaultObject(object.name()) ? 1 : 0;
  unlist(object);
  table.erase(table.find(cell));
  if (table.size() < table.capacity() / 8) table.rehash(0);
  if (&last != &object) {
    unlist(last);
    if (last.keeps_) {
      KeptEntries kept = std::move(kept_.extract(&last).mapped());
      kept_.emplace(&object, std::move(kept));
    }
    if (const RangeSummary moved = SummaryOfState(last.state()); !loading_ && !moved.settled()) {
      const uint32_t slot = SlotOfObject(last.name());
      summaries_.Replace({slot, last.index_}, moved, {});
      summaries_.Replace({slot, index}, {}, moved);
    }
    if (!loading_) in_order_.find(Ordered(&last))->object = &object;
    object = std::move(last);
    object.index_ = index;
    last_table.find(last_cell)->index = index;
    if (const uint32_t expires = FirstExpiry(object.state())) by_expiry_.insert({expires, &object});
    if (!loading_) by_place_.insert(PlaceKey(object.name(), index));
  }
  objects_.pop_back();
  if (!loading_) summaries_.RemoveIndex();
}

}  // namespace paxosstore::storage
