// Measures durable writes to the store of one shard. Concurrent writers each write a record and
// wait until it is durable before they write the next. The measurement uses the production disk and
// event loop, without consensus, network and clients.
#ifndef PAXOSSTORE_TOOLS_BENCH_DISK_STORE_WRITES_H_
#define PAXOSSTORE_TOOLS_BENCH_DISK_STORE_WRITES_H_

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/paxoslog/entry_store.h"
#include "net/asio/asio_executor.h"
#include "storage/posix/posix_disk.h"
#include "tools/bench/load/latency_recorder.h"

namespace paxosstore::bench {

class StoreWrites {
 public:
  // The latencies of one measurement with `depth` concurrent writers.
  struct Run {
    uint32_t depth = 1;
    LatencyRecorder recorder;
  };

  // Prepares to write values of `value_bytes` bytes to `objects` objects in turn. Measure creates
  // the store in `folder`, which must exist and be empty.
  StoreWrites(const std::string& folder, uint32_t objects, size_t value_bytes);

  // Opens the store and measures for the duration `length` with each number of concurrent writers
  // in `depths`.
  absl::StatusOr<std::vector<Run>> Measure(const std::vector<uint32_t>& depths, Nanos length);

 private:
  void Begin();
  void WriteOne();
  void OnDurable(const absl::Status& status, Nanos start);

  const std::string folder_;
  const uint32_t objects_;
  const size_t value_bytes_;
  absl::Status status_;

  net::AsioExecutor executor_;
  std::unique_ptr<storage::PosixDisk> disk_;
  std::unique_ptr<EntryStore> store_;
  uint64_t written_ = 0;
  uint32_t flying_ = 0;

  std::vector<Run> runs_;
  size_t now_ = 0;  // The index in runs_ of the run in progress.
  Nanos length_ = 0;
  Nanos end_ = 0;
};

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_DISK_STORE_WRITES_H_
