#include "tools/bench/disk/restart.h"

#include <malloc.h>

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

#include "core/base/status_macros.h"
#include "net/asio/asio_executor.h"
#include "storage/open.h"
#include "storage/posix/posix_disk.h"

namespace paxosstore::bench {
namespace {

constexpr uint32_t kFlying = 256;

// An open store with its disk and event loop. The destructor closes the store.
class Life {
 public:
  absl::Status Open(const std::string& folder, bool hints) {
    ASSIGN_OR_RETURN(disk_, storage::PosixDisk::Open(folder, &executor_));
    storage::StoreOptions options;
    options.hints = hints;
    absl::Status result;
    ASSIGN_OR_RETURN(store_, storage::Open(disk_.get(), &executor_, options, [&](absl::Status s) {
                       result = std::move(s);
                       executor_.Stop();
                     }));
    executor_.Run();
    return result;
  }

  absl::Status Write(uint32_t objects, size_t value_bytes) {
    const std::string payload(value_bytes, 'v');
    absl::Status result;
    uint32_t written = 0, durable = 0;
    std::function<void()> write = [&] {
      auto value = std::make_shared<Value>();
      value->id = {NodeId(1), store_->incarnation(), written + 1};
      value->payload = payload;
      EntryRecord record{EntryRecord::Kind::kChosen,
                         "key:" + std::to_string(written++),
                         EntryId(1),
                         false,
                         {},
                         {},
                         std::move(value)};
      store_->Write(record, [&](const absl::Status& status) {
        if (!status.ok()) result = status;
        if (++durable == objects || !status.ok()) return executor_.Stop();
        if (written < objects) write();
      });
    };
    for (uint32_t i = 0; i < std::min(kFlying, objects); ++i) write();
    executor_.Run();
    return result;
  }

  uint64_t objects() const { return store_->counts().objects; }

 private:
  net::AsioExecutor executor_;
  std::unique_ptr<storage::PosixDisk> disk_;
  std::unique_ptr<EntryStore> store_;
};

uint64_t HeapBytes() {
  const struct mallinfo2 heap = mallinfo2();
  return heap.uordblks + heap.hblkhd;
}

absl::StatusOr<Nanos> TimeOpen(const std::string& folder, uint32_t objects, bool hints,
                               uint64_t* heap_bytes) {
  Nanos best = INT64_MAX;
  for (int i = 0; i < 2; ++i) {
    Life life;
    const Nanos begin = Now();
    RETURN_IF_ERROR(life.Open(folder, hints));
    best = std::min(best, Now() - begin);
    *heap_bytes = HeapBytes();
    if (life.objects() != objects) return absl::InternalError("objects are missing");
  }
  return best;
}

}  // namespace

absl::StatusOr<RestartTimes> MeasureRestart(const std::string& folder, uint32_t objects,
                                            size_t value_bytes) {
  {
    Life life;
    RETURN_IF_ERROR(life.Open(folder, true));
    RETURN_IF_ERROR(life.Write(objects, value_bytes));
  }
  RestartTimes times;
  ASSIGN_OR_RETURN(times.from_hints, TimeOpen(folder, objects, true, &times.heap_bytes));
  ASSIGN_OR_RETURN(times.from_segments, TimeOpen(folder, objects, false, &times.heap_bytes));
  return times;
}

}  // namespace paxosstore::bench
