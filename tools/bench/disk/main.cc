// paxosstore-bench-disk: benchmarks the store of one shard against the raw device. Exit codes: 0
// measured, 1 the measurement failed, 2 bad usage.
#include <stdlib.h>  // mkdtemp

#include <cstdio>
#include <filesystem>
#include <string>
#include <vector>

#include "core/base/status_macros.h"
#include "core/runtime/console.h"
#include "tools/bench/disk/raw_sync.h"
#include "tools/bench/disk/restart.h"
#include "tools/bench/disk/store_writes.h"

namespace paxosstore::bench {
namespace {

constexpr size_t kBlock = 4096;

struct DiskBenchOptions {
  std::string folder = ".";
  double seconds = 2;
  uint32_t objects = 10'000;
  size_t value_bytes = 100;
  uint32_t restart_objects = 0;
  std::vector<uint32_t> depths = {1, 16, 64, 256, 1024};
};

void Print(const std::string& what, const LatencyRecorder& r) {
  const double seconds = static_cast<double>(r.elapsed()) / 1e9;
  const auto micros = [&r](uint64_t permille_of_ten) {
    return static_cast<double>(r.latency().Percentile(permille_of_ten)) / 1e3;
  };
  std::printf("%-34s %9.0f/s  p50 %6.0f us  p99 %6.0f us\n", what.c_str(),
              static_cast<double>(r.completed()) / seconds, micros(5000), micros(9900));
}

absl::Status MeasureStart(const DiskBenchOptions& options, const std::string& folder) {
  ASSIGN_OR_RETURN(const RestartTimes times,
                   MeasureRestart(folder, options.restart_objects, options.value_bytes));
  const auto seconds = [](Nanos time) { return static_cast<double>(time) / 1e9; };
  std::printf("start with %u objects of %zu bytes: %.2f s from hints, %.2f s from segments\n",
              options.restart_objects, options.value_bytes, seconds(times.from_hints),
              seconds(times.from_segments));
  std::printf("memory: %s bytes an object, with its name\n",
              std::to_string(times.heap_bytes / options.restart_objects).c_str());
  return absl::OkStatus();
}

absl::Status Measure(const DiskBenchOptions& options, const std::string& folder) {
  const Nanos length = static_cast<Nanos>(options.seconds * 1e9);
  ASSIGN_OR_RETURN(const LatencyRecorder raw, MeasureRawSync(folder, kBlock, length));
  Print("device: write 4 KiB and fdatasync", raw);
  StoreWrites store(folder, options.objects, options.value_bytes);
  ASSIGN_OR_RETURN(const auto runs, store.Measure(options.depths, length));
  for (const StoreWrites::Run& run : runs) {
    Print("store: " + std::to_string(run.depth) + " writers", run.recorder);
  }
  return absl::OkStatus();
}

int Main(int argc, char** argv) {
  DiskBenchOptions options;
  CommandLine line(
      "Measures synced writes of one shard's store, beside the bare device's: what group commit\n"
      "makes of it. Nobody else writes to the disk meanwhile, or the figures say so.",
      "paxosstore-bench-disk");
  line.Text("--dir", &options.folder, "where a temporary folder is made: on the disk to measure")
      .ExistingFolder();
  line.Real("--seconds", &options.seconds, "of each measurement", 0.1, 3600.0);
  line.Number("--objects", &options.objects, "written in turn", 1);
  line.Number("--value-bytes", &options.value_bytes, "size of a value");
  line.Numbers("--depths", &options.depths, "writers at one time, with commas");
  line.Number("--restart-objects", &options.restart_objects,
              "instead, write so many objects once and time starts that find them");
  if (const std::optional<int> code = line.Parse(argc, argv)) return *code;
  std::string folder = options.folder + "/bench-disk-XXXXXX";
  if (mkdtemp(folder.data()) == nullptr) {
    std::perror(folder.c_str());
    return 1;
  }
  const absl::Status status =
      options.restart_objects > 0 ? MeasureStart(options, folder) : Measure(options, folder);
  std::filesystem::remove_all(folder);
  if (status.ok()) return 0;
  std::fprintf(stderr, "paxosstore-bench-disk: %s\n", std::string(status.message()).c_str());
  return 1;
}

}  // namespace
}  // namespace paxosstore::bench

int main(int argc, char** argv) { return paxosstore::bench::Main(argc, argv); }
