#include "sim/store/oracles/probe/image_recovery.h"

#include <utility>

#include "core/base/status_macros.h"
#include "storage/entries/log_entry_store.h"
#include "storage/open.h"

namespace paxosstore::sim {

ImageRecovery::ImageRecovery(DiskImage image, const storage::StoreOptions& options,
                             ImageFaults faults)
    : queue_(&hash_),
      executor_(&queue_, queue_.AddActor("recovery"), nullptr),
      disk_(std::move(image), &executor_),
      status_(absl::UnavailableError("the store does not open")) {
  disk_.set_faults(std::move(faults));
  bool open = false;
  absl::StatusOr<std::unique_ptr<EntryStore>> store =
      storage::Open(&disk_, &executor_, options, [this, &open](const absl::Status& status) {
        open = true;
        status_ = status;
      });
  if (!store.ok()) {
    status_ = store.status();
    return;
  }
  store_ = *std::move(store);
  while (!open && queue_.RunOne()) {
  }
}

void ImageRecovery::RunFor(Duration time) {
  constexpr uint64_t kEventsMax = 100'000;
  const Instant end = queue_.now() + time;
  for (uint64_t events = 0; queue_.RunOneBefore(end); ++events)
    CHECK_MSG(events < kEventsMax, "the background work of a log does not end");
  queue_.RunUntil(end);
}

absl::StatusOr<uint64_t> FindEndOfLog(DiskImage image, bool hints) {
  ImageDisk disk(std::move(image), nullptr);
  ASSIGN_OR_RETURN(const auto store,
                   storage::LogEntryStore::Recover(&disk, nullptr, {.hints = hints}));
  return store->durable_upto();
}

uint64_t LogBytesOf(const DiskImage& image) {
  uint64_t bytes = 0;
  for (const auto& [name, file] : image) {
    if (storage::ParseSlotName(name).has_value()) bytes += file->size();
  }
  return bytes;
}

}  // namespace paxosstore::sim
