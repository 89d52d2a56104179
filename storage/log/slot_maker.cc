#include "storage/log/slot_maker.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"

namespace paxosstore::storage {
namespace {

constexpr uint64_t kHurry = 16;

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

}  // namespace paxosstore::storage
