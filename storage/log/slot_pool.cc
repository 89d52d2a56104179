#include "storage/log/slot_pool.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"
#include "storage/log/quarantine.h"

namespace paxosstore::storage {
namespace {

constexpr uint64_t kHurry = 16;

// Used slots come back several at a time. Each one that is kept saves writing a slot of zeros
// later.
constexpr uint64_t kKeptPerWanted = 2;

ListedSlot AsListed(const Slot& slot) { return {slot.number, slot.bytes}; }

bool Names(std::span<const ListedSlot> list, const Slot& slot) {
  return std::ranges::any_of(list, [&](const ListedSlot& l) { return l.slot == slot.number; });
}

}  // namespace

absl::Status SlotMaker::Begin() {
  making_ = true;
  absl::Status begun = OpenFile();
  if (begun.ok()) begun = WriteZeros();
  return begun.ok() ? begun : Fail(begun);
}

absl::Status SlotMaker::OpenFile() {
  slot_ = Slot{next_slot_, UnfinishedSlotName(next_slot_), nullptr, 0};
  ++next_slot_;
  ASSIGN_OR_RETURN(slot_.file, disk_->Open(slot_.name, OpenMode::kCreate));
  return absl::OkStatus();
}

// One chunk, synced before the next: the log's own syncs wait for at most one of them.
absl::Status SlotMaker::WriteZeros() {
  const uint64_t left = options_.segment_bytes - slot_.bytes;
  const uint64_t wanted = options_.zero_chunk_bytes * (events_.is_awaited() ? kHurry : 1);
  const uint64_t chunk = std::min(left, std::max<uint64_t>(wanted, 4096));
  if (zeros_.size() < chunk) zeros_.resize(chunk);
  const bool first = slot_.bytes == 0;
  if (first) {
    CHECK_GE(chunk, uint64_t{kFirstGroupAt});
    EncodeSlotHeader({mark_, slot_.number}, zeros_.data());
  }
  const absl::Status written =
      slot_.file->WriteAt(slot_.bytes, std::string_view(zeros_).substr(0, chunk));
  if (first) std::fill_n(zeros_.begin(), kFirstGroupAt, '\0');
  RETURN_IF_ERROR(written);
  slot_.bytes += chunk;
  if (PLANTED_BUG(kSlotNamedUnsynced) && slot_.bytes >= options_.segment_bytes) {
    return NameSlot();
  }
  slot_.file->Sync(alive_.Guard([this](const absl::Status& synced) { OnZeroed(synced); }));
  return absl::OkStatus();
}

void SlotMaker::OnZeroed(const absl::Status& synced) {
  synced_bytes_ = slot_.bytes;
  absl::Status next = synced;
  if (next.ok()) next = slot_.bytes < options_.segment_bytes ? WriteZeros() : NameSlot();
  if (!next.ok()) events_.made(Fail(next));
}

absl::Status SlotMaker::NameSlot() {
  const std::string name = SlotName(slot_.number);
  DECISION(kWholeNode, "names the new log file {}, with {} of {} bytes synced", name, synced_bytes_,
           slot_.bytes);
  CHECK_EQ(synced_bytes_, slot_.bytes);
  RETURN_IF_ERROR(disk_->Rename(slot_.name, name));
  slot_.name = name;
  if (PLANTED_BUG(kNameNotSynced)) {
    OnNamed(absl::OkStatus());
    return absl::OkStatus();
  }
  disk_->SyncDirectory(alive_.Guard([this](const absl::Status& named) { OnNamed(named); }));
  return absl::OkStatus();
}

void SlotMaker::OnNamed(const absl::Status& named) {
  if (!named.ok()) return events_.made(Fail(named));
  SOMETIMES(kSlotMade);
  DECISION(kWholeNode, "takes the new log file {} for durable", slot_.name);
  making_ = false;
  zeros_ = std::string();
  events_.made(std::exchange(slot_, Slot()));
}

absl::Status SlotMaker::Fail(const absl::Status& status) {
  making_ = false;
  const absl::Status error = WithFile(slot_.name, status);
  (void)disk_->Remove(slot_.name);  // on a full disk, even what there is of it is missed
  slot_ = Slot();
  zeros_ = std::string();
  return error;
}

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
