#include "storage/log/slot_pool.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "storage/log/quarantine.h"

namespace paxosstore::storage {
namespace {

// Used slots come back several at a time. Each one that is kept saves writing a slot of zeros
// later.
constexpr uint64_t kKeptPerWanted = 2;

ListedSlot AsListed(const Slot& slot) { return {slot.number, slot.bytes}; }

bool Names(std::span<const ListedSlot> list, const Slot& slot) {
  return std::ranges::any_of(list, [&](const ListedSlot& l) { return l.slot == slot.number; });
}

}  // namespace

SlotPool::SlotPool(Disk* disk, const StoreOptions& options, LogMark mark, uint64_t next_slot,
                   absl::AnyInvocable<void()> changed)
    : disk_(disk),
      options_(options),
      maker_(disk, options, mark, next_slot,
             {[this] { return spares_.empty(); },
              [this](absl::StatusOr<Slot> slot) { OnMade(std::move(slot)); }}),
      changed_(std::move(changed)) {}

void SlotPool::ListIn(ListSlots list, std::vector<ListedSlot> listed) {
  list_ = std::move(list);
  listed_ = std::move(listed);
}

void SlotPool::Start(const Slot* last) {
  if (last != nullptr) last_ = AsListed(*last);
  // Best effort: what stays, or comes back after a crash, is found again at the next start.
  Found found = std::exchange(found_, {});
  found_.salvaged = std::move(found.salvaged);
  if (!found.unfinished.empty()) SOMETIMES(kSlotLeftUnfinished);
  for (const std::string& name : found.unfinished) (void)disk_->Remove(name);
  for (const std::string& name : found.damaged) {
    Remove({ParseSlotName(name).value_or(0), name, nullptr, 0, /*damaged=*/true});
  }
  for (Slot& spare : found.spares) Give(std::move(spare));
  Refill();
  List();
}

uint64_t SlotPool::Wanted() const {
  return short_of_room_ ? 1 : std::max(options_.spare_segments, 1u);
}

void SlotPool::SetShortOfRoom(bool is_short) {
  short_of_room_ = is_short;
  while (is_short && spares_.size() > Wanted()) {
    Remove(std::move(spares_.back()));
    spares_.pop_back();
  }
}

// --- Listing ---

bool SlotPool::HasSpare() const {
  return !spares_.empty() && (!list_ || (Names(listed_, spares_.front()) &&
                                         !Names(SalvagedAmong(listed_), spares_.front())));
}

// The log ends in the slot that was given out last, or in the next one.
void SlotPool::List() {
  if (!list_ || !listing_.empty() || (spares_.empty() && removed_.empty())) return;
  std::vector<ListedSlot> ends;
  if (last_.has_value()) ends.push_back(*last_);
  if (!spares_.empty()) ends.push_back(AsListed(spares_.front()));
  if (!found_.salvaged.empty() && !ends.empty()) {
    ends.resize(2, ListedSlot(ends.back()));
    ends.insert(ends.begin(), found_.salvaged.begin(), found_.salvaged.end());
  }
  if (ends == listed_) return;
  listing_ = ends;
  list_(std::move(ends), alive_.Guard([this](const absl::Status& durable) { OnListed(durable); }));
}

void SlotPool::OnListed(const absl::Status& durable) {
  if (durable.ok()) {
    listed_ = std::exchange(listing_, {});
    for (Slot& slot : std::exchange(removed_, {})) Remove(std::move(slot));
    List();
  } else {
    error_ = durable;
  }
  changed_();
}

// Best effort, as in Start.
void SlotPool::Remove(Slot slot) {
  if (Names(listed_, slot) || Names(listing_, slot)) return removed_.push_back(std::move(slot));
  SOMETIMES(kSlotRemoved);
  slot.damaged ? PutInQuarantine(disk_, slot.name) : static_cast<void>(disk_->Remove(slot.name));
  if (options_.hints) (void)disk_->Remove(HintName(slot.number));
}

// --- Giving and taking ---

Slot SlotPool::Take() {
  CHECK(HasSpare());
  Slot slot = std::move(spares_.front());
  spares_.pop_front();
  last_ = AsListed(slot);
  Refill();
  List();
  return slot;
}

void SlotPool::Give(Slot slot) {
  const bool too_many = spares_.size() >= (short_of_room_ ? Wanted() : kKeptPerWanted * Wanted());
  const bool too_small = slot.bytes < options_.segment_bytes;
  // The file of a salvaged segment must not be truncated while the file `memory` lists it, because
  // a restart would take that for new damage. So an oversized one is removed instead of reused.
  const bool was_salvaged = std::exchange(slot.salvaged_bytes, 0) > 0;
  std::erase_if(found_.salvaged,
                [&](const ListedSlot& listed) { return listed.slot == slot.number; });
  const bool too_large = was_salvaged && slot.bytes > options_.segment_bytes;
  if (slot.damaged || too_many || too_small || too_large || BUGGIFY(kSpareDropped)) {
    Remove(std::move(slot));
    if (was_salvaged) List();
    return;
  }
  // A record larger than a segment has made the file grow.
  if (slot.bytes > options_.segment_bytes && slot.file->Truncate(options_.segment_bytes).ok()) {
    slot.bytes = options_.segment_bytes;
  }
  SOMETIMES(kSlotRecycled);
  spares_.push_back(std::move(slot));
  List();
}

absl::Status SlotPool::AwaitSpare() {
  // Who hears of a full disk waits a while. Else the disk would be filled again and again.
  if (!std::exchange(has_just_failed_, false)) Refill();
  return error_;
}

void SlotPool::Refill() {
  if (maker_.making() || spares_.size() >= Wanted()) return;
  // A full disk may have space again by now.
  const bool was_full = absl::IsResourceExhausted(error_);
  if (!error_.ok() && !was_full) return;
  error_ = maker_.Begin();
  has_just_failed_ = false;
  SOMETIMES_IF(was_full && error_.ok(), kSpaceReturned);
}

void SlotPool::OnMade(absl::StatusOr<Slot> slot) {
  error_.Update(slot.status());  // the list may have failed meanwhile
  has_just_failed_ = !slot.ok();
  if (slot.ok()) {
    spares_.push_back(*std::move(slot));
    Refill();
    List();
  }
  changed_();
}

}  // namespace paxosstore::storage
