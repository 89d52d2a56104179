#include "core/replica/membership/moved_slot_cleaner.h"

#include <optional>
#include <set>
#include <string_view>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {
namespace {

constexpr auto kSweptAtOnce = THRESHOLD(kSweptObjects, size_t{512});

struct Listing {
  std::vector<std::string> names;   // ascending
  std::optional<std::string> upto;  // the listing continues after this name; nullopt at the end
};

// Lists the next objects that have data in the log or in the engine. The log alone is not enough,
// because it may have lost a file.
Listing ListAfter(const std::string& after, EntryStore& store, const StorageEngine& engine,
                  size_t limit) {
  std::set<std::string> names;
  std::optional<std::string> upto;
  const auto count = [&](size_t& seen, std::string_view name) {
    if (++seen == limit && (!upto.has_value() || name < *upto)) upto = name;
  };
  size_t in_log = 0, in_engine = 0;
  store.Visit(after, limit, [&](const EntryStore::Summary& s) {
    count(in_log, s.object);
    names.emplace(s.object);
  });
  engine.Visit(after, limit, [&](std::string_view object, EntryId) {
    count(in_engine, object);
    names.emplace(object);
  });
  return {{names.begin(), upto.has_value() ? names.upper_bound(*upto) : names.end()}, upto};
}

}  // namespace

void MovedSlotCleaner::Remove() {
  if (sweeping_ || done_in_ == epoch() || PLANTED_BUG(kLeftoversStay)) return;
  if (!members_->configuration.changed() || members_->configuration.groups.empty()) return;
  DECISION(kWholeNode, "begins to remove the objects that it does not hold in configuration {}",
           members_->configuration.id);
  begun_in_ = epoch();
  cursor_.clear();
  some_were_busy_ = false;
  DropElements();
}

// A replica that has lost data may be using an old configuration. Its forgotten votes could belong
// to a later one, and a removal would wrongly imply that there were none.
bool MovedSlotCleaner::MayGoOn() {
  const Generations& generations = *members_->generations;
  return sweeping_ = begun_in_ == epoch() && generations.configuration.id == begun_in_.first &&
                     generations.announced && generations.knows_all;
}

// Elements are dropped before the log records, because an engine that is ahead of the log is
// assumed to know what was chosen.
void MovedSlotCleaner::DropElements() {
  if (!MayGoOn()) return;
  StorageEngine& engine = *core_->seam.engine;
  Listing listing = ListAfter(cursor_, *core_->seam.store, engine, kSweptAtOnce);
  std::vector<std::string>& names = listing.names;
  std::erase_if(names,
                [this](const std::string& name) { return members_->groups.Of(name) != nullptr; });
  const bool last = !listing.upto.has_value();
  if (CROSSES(kSweptObjects, !last)) cursor_ = *listing.upto;
  some_were_busy_ |=
      std::erase_if(names, [this](const std::string& name) {
        return !objects_->Evict(name) || !objects_->Evict(DefaultObjectOf(SlotOfObject(name)));
      }) > 0;
  bool dropped = false;
  for (const std::string& name : names) {
    if (core_->seam.observer != nullptr) core_->seam.observer->OnLeftoverRemoved(name);
    if (engine.Applied(name) == EntryId() && engine.ImportProgress(name).empty()) continue;
    SOMETIMES_IF(!core_->seam.store->SummaryOf(name).has_value(), kElementsWithoutRecordDropped);
    if (core_->seam.observer != nullptr) core_->seam.observer->OnElementsDropped(name);
    if (absl::Status status = engine.Drop(name); !status.ok())
      return core_->Fail(std::move(status));
    dropped = true;
  }
  if (!dropped) return RemoveFromLog(names, last);
  engine.Flush(
      core_->IfDurable([this, last, names = std::move(names)] { RemoveFromLog(names, last); }));
}

void MovedSlotCleaner::RemoveRecord(const std::string& name) {
  CHECK(members_->groups.Of(name) == nullptr);
  if (!core_->seam.store->SummaryOf(name).has_value()) return;
  SOMETIMES(kObjectRemoved);
  DECISION(name, "removes its record: slot {} has moved away", SlotOfObject(name));
  if (IsDefaultObject(name)) objects_->inheritance.Detach(SlotOfObject(name));
  core_->seam.store->Write(RemovalOf(name), Done());
}

void MovedSlotCleaner::RemoveFromLog(const std::vector<std::string>& names, bool last) {
  if (!MayGoOn()) return;
  for (const std::string& name : names) {
    // The default object is removed first. It would otherwise claim that the removed object has no
    // keys.
    const uint32_t slot = SlotOfObject(name);
    if (!PLANTED_BUG(kDefaultOutlivesLeftovers)) RemoveRecord(DefaultObjectOf(slot));
    RemoveRecord(name);
  }
  in_flight_ = !names.empty();
  core_->seam.store->Barrier(core_->IfDurable([this, last] {
    in_flight_ = false;
    sweeping_ = CROSSES(kSweptObjects, !last);
    if (last && !some_were_busy_) done_in_ = begun_in_;
    if (!last) core_->repair.Run([this] { DropElements(); });
  }));
}

}  // namespace paxosstore
