// paxosstore-bench-engines: benchmarks our storage engines against LevelDB and RocksDB. Exit codes:
// 0 measured, 1 the measurement failed, 2 bad usage.
#include <stdlib.h>  // mkdtemp
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "core/runtime/console.h"
#include "tools/bench/engines/measure.h"

namespace paxosstore::bench {
namespace {

struct Figure {
  const char* name;
  double Measured::*member;
  bool more_is_better;
};
constexpr Figure kFigures[] = {
    {"put/s", &Measured::put, true},
    {"overwrite/s", &Measured::overwrite, true},
    {"get/s", &Measured::get, true},
    {"absent/s", &Measured::absent, true},
    {"scan keys/s", &Measured::scan, true},
    {"whole scan/s", &Measured::whole_scan, true},
    {"reopen s", &Measured::reopen, false},
    {"space", &Measured::space, false},
    {"write ampl.", &Measured::write_amplification, false},
};

struct EngineBenchOptions {
  std::string folder = ".";
  std::vector<std::string> systems;
  int rounds = 3;
  std::string json;
  Load load;
};

// Measures a system in a child process, so that it leaves no state for the next system and the
// kernel's counters cover only this one.
absl::Status MeasureApart(const SystemKind& kind, const EngineBenchOptions& options,
                          Measured* measured) {
  std::string folder = options.folder + "/bench-engines-XXXXXX";
  if (mkdtemp(folder.data()) == nullptr) return absl::InternalError("cannot make " + folder);
  int ends[2];
  if (pipe(ends) != 0) return absl::InternalError("pipe");
  const pid_t child = fork();
  if (child == 0) {
    const absl::StatusOr<Measured> result = Measure(kind, folder, options.load);
    if (!result.ok()) {
      std::fprintf(stderr, "%s: %s\n", kind.name, std::string(result.status().message()).c_str());
      _exit(1);
    }
    _exit(write(ends[1], &*result, sizeof *result) == sizeof *result ? 0 : 1);
  }
  close(ends[1]);
  const bool told = child > 0 && read(ends[0], measured, sizeof *measured) == sizeof *measured;
  close(ends[0]);
  int status = 0;
  if (child > 0) waitpid(child, &status, 0);
  std::filesystem::remove_all(folder);
  if (told && status == 0) return absl::OkStatus();
  return absl::InternalError(std::string(kind.name) + " could not be measured");
}

double Median(std::vector<double> values) {
  std::sort(values.begin(), values.end());
  return values[values.size() / 2];
}

using Medians = std::map<std::string, std::map<std::string, double>>;

void Print(const std::vector<SystemKind>& systems, const Medians& medians) {
  std::printf("%-12s", "");
  for (const Figure& figure : kFigures) std::printf(" %13s", figure.name);
  std::printf("\n");
  for (const SystemKind& system : systems) {
    std::printf("%-12s", system.name);
    for (const Figure& figure : kFigures) {
      const double value = medians.at(system.name).at(figure.name);
      std::printf(value >= 1000 ? " %13.0f" : " %13.2f", value);
    }
    std::printf("\n");
  }
  for (const char* rival : {"leveldb", "rocksdb"}) {
    if (medians.count(rival) == 0) continue;
    std::printf("\ntimes as good as %s\n", rival);
    for (const SystemKind& system : systems) {
      if (system.name == std::string(rival)) continue;
      std::printf("%-12s", system.name);
      for (const Figure& figure : kFigures) {
        const double ours = medians.at(system.name).at(figure.name);
        const double theirs = medians.at(rival).at(figure.name);
        const double ratio = figure.more_is_better ? ours / theirs : theirs / ours;
        ours == 0 ? std::printf(" %13s", "-") : std::printf(" %13.2f", ratio);
      }
      std::printf("\n");
    }
  }
}

int Run(const EngineBenchOptions& options) {
  std::vector<SystemKind> systems;
  for (const SystemKind& kind : AllSystems()) {
    const bool wanted = options.systems.empty() ||
                        std::count(options.systems.begin(), options.systems.end(), kind.name) > 0;
    if (wanted) systems.push_back(kind);
  }
  std::map<std::string, std::vector<Measured>> rounds;
  for (int round = 0; round < options.rounds; ++round) {
    for (const SystemKind& kind : systems) {
      std::fprintf(stderr, "round %d of %d: %s\n", round + 1, options.rounds, kind.name);
      Measured measured;
      const absl::Status status = MeasureApart(kind, options, &measured);
      if (!status.ok()) {
        std::fprintf(stderr, "paxosstore-bench-engines: %s\n",
                     std::string(status.message()).c_str());
        return 1;
      }
      rounds[kind.name].push_back(measured);
    }
  }
  Medians medians;
  for (const auto& [name, all] : rounds) {
    for (const Figure& figure : kFigures) {
      std::vector<double> values;
      for (const Measured& measured : all) values.push_back(measured.*figure.member);
      medians[name][figure.name] = Median(std::move(values));
    }
  }
  Print(systems, medians);
  if (!options.json.empty()) std::ofstream(options.json) << nlohmann::json(medians).dump(2) << "\n";
  return 0;
}

int Main(int argc, char** argv) {
  EngineBenchOptions options;
  CommandLine line(
      "Measures our engines, each behind its log as a shard uses it, beside LevelDB and RocksDB: "
      "the\n"
      "same keys and values in the same order on the same disk, every batch synced, rounds in "
      "turn,\n"
      "medians. The last tables are ratios: 2.00 is twice as fast, or half as large.",
      "paxosstore-bench-engines");
  std::vector<std::string> names;
  for (const SystemKind& kind : AllSystems()) names.emplace_back(kind.name);
  line.Text("--dir", &options.folder, "where a temporary folder is made: on the disk to measure")
      .ExistingFolder();
  line.Texts("--systems", &options.systems, "which, with commas (all)").OneOf(names);
  line.Number("--rounds", &options.rounds, "of each system, in turn", 1);
  line.Number("--keys", &options.load.keys, "of 16 bytes, put and then overwritten at random", 1);
  line.Number("--value-bytes", &options.load.value_bytes, "random, not compressible");
  line.Number("--batch", &options.load.batch, "keys synced together", 1);
  line.Number("--gets", &options.load.gets, "of random keys, and as many of absent ones");
  line.Number("--scans", &options.load.scans, "of --scan-keys each, from random places");
  line.Number("--scan-keys", &options.load.scan_keys, "a scan");
  line.Number("--seed", &options.load.seed, "of all random choices");
  line.Text("--json", &options.json, "write the medians to this file");
  if (const std::optional<int> code = line.Parse(argc, argv)) return *code;
  return Run(options);
}

}  // namespace
}  // namespace paxosstore::bench

int main(int argc, char** argv) { return paxosstore::bench::Main(argc, argv); }
