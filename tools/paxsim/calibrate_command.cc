// paxsim calibrate: checks whether the simulated disk and links behave as badly as real ones.
#include <paxsim/os.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <memory>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/runtime/console.h"
#include "sim/store/real/calibrate/disk_calibration.h"
#include "sim/store/real/calibrate/link_trial.h"
#include "sim/store/real/calibrate/play_sources.h"
#include "sim/store/real/calibrate/possible_fates.h"
#include "sim/store/real/calibrate/volume.h"
#include "tools/paxsim/commands.h"

namespace paxosstore::sim {
namespace {

namespace fs = std::filesystem;

struct CalibrateFlags {
  uint64_t seed = 1;
  uint64_t plays = 20;
  std::string file_system = "ext4";
  bool links = false;
};

constexpr char kAboutCalibrate[] =
    R"(A file system is made on a disk that records everything written to it. Its power is cut at many
moments. Some unflushed writes survive, some are lost, and some are torn. The files
that the file system then finds must be among those that the simulated disk may leave. Otherwise
the simulator misses real faults.

Three of four sequences of operations are random; every fourth is recorded from our own log.
This needs root, FUSE and loop devices, and mkfs for the type of file system.

With --links, nodes send each other messages over TCP, while their links are cut, slowed down or
reset, or while one node is paused or loses power. Each message that is lost or late must
have an outcome that the simulated network can produce. This needs network namespaces.

Exit codes: 0 all files found are possible, 1 some are not, 2 not possible on this machine.)";

void Add(const calibrate::CalibrationResult& from, calibrate::CalibrationResult* to) {
  to->steps += from.steps;
  to->cuts += from.cuts;
  to->pages.kept += from.pages.kept;
  to->pages.lost += from.pages.lost;
  to->pages.torn += from.pages.torn;
  to->names.kept += from.names.kept;
  to->names.lost += from.names.lost;
}

void Print(const CalibrateFlags& flags, const calibrate::CalibrationResult& sum) {
  absl::PrintF(
      "%s: %u operations, %u power cuts; the simulated disk could have left all files found\n"
      "  of pages not synced: %u kept, %u lost, %u torn\n"
      "  of names not synced: %u kept, %u lost\n",
      flags.file_system, sum.steps, sum.cuts, sum.pages.kept, sum.pages.lost, sum.pages.torn,
      sum.names.kept, sum.names.lost);
}

int PlayAll(const CalibrateFlags& flags, const std::string& folder) {
  ProgressLine progress(sim::HostConsole(), sim::HostClock());
  calibrate::CalibrationResult sum;
  for (uint64_t seed = flags.seed; seed < flags.seed + flags.plays; ++seed) {
    const calibrate::Play play =
        seed % 4 == 0 ? calibrate::RecordStore(seed) : calibrate::DrawPlay(seed);
    const absl::StatusOr<calibrate::CalibrationResult> result = calibrate::CalibrateDisk(
        play, {.file_system = flags.file_system, .folder = folder, .seed = seed});
    if (!result.ok()) return Refuse(result.status());
    if (!result->impossible.empty()) {
      progress.Clear();
      absl::PrintF("%s, seed %u: the simulated disk cannot produce the files that were found: %s",
                   flags.file_system, seed, result->impossible);
      return kFailureFound;
    }
    Add(*result, &sum);
    if (!progress.IsDue()) continue;
    const double done =
        static_cast<double>(seed + 1 - flags.seed) / static_cast<double>(flags.plays);
    progress.Show(std::to_string(sum.cuts) + " power cuts", done);
  }
  progress.Clear();
  Print(flags, sum);
  return kPassed;
}

std::vector<calibrate::LinkFault> FaultsOfLinks() {
  using Kind = calibrate::LinkFault::Kind;
  std::vector<calibrate::LinkFault> faults = {{Kind::kReset, {}}};
  for (const Duration lasts : {Milliseconds(300), Seconds(2), Seconds(5)}) {
    for (const Kind kind :
         {Kind::kCut, Kind::kCutOneWay, Kind::kSlow, Kind::kPause, Kind::kPowerLoss}) {
      faults.push_back({kind, lasts});
    }
  }
  return faults;
}

void Print(const calibrate::LinkFault& fault, const calibrate::Exchange& exchange) {
  std::printf("%-38s", calibrate::ToString(fault).c_str());
  for (const std::vector<calibrate::SentMessage>& sent : exchange) {
    size_t lost = 0;
    Duration latest;
    for (const calibrate::SentMessage& message : sent) {
      if (message.at < calibrate::kConnectedAt) continue;
      if (!message.arrived.has_value()) {
        ++lost;
      } else {
        latest = std::max(latest, *message.arrived - message.at);
      }
    }
    absl::PrintF(" %6u %6u %5d ms", sent.size(), lost, latest.ns / 1'000'000);
  }
  std::printf("\n");
}

int CalibrateLinks(const CalibrateFlags& flags) {
  constexpr uint64_t kSeeds = 200;
  const std::vector<calibrate::LinkFault> faults = FaultsOfLinks();
  const auto real = calibrate::RealExchanges(faults);
  if (!real.ok()) return Refuse(real.status());
  std::printf("%38s %26s %26s\n%38s %6s %6s %8s %6s %6s %8s\n", "", "from the faulty node",
              "to the faulty node", "", "sent", "lost", "latest", "sent", "lost", "latest");
  const Duration slack = calibrate::SlackOf(*real);
  int code = kPassed;
  for (size_t i = 0; i < faults.size(); ++i) {
    Print(faults[i], (*real)[i]);
    calibrate::PossibleFates fates;
    for (uint64_t seed = flags.seed; seed < flags.seed + kSeeds; ++seed) {
      fates.Learn(calibrate::SimulateExchange(faults[i], seed));
    }
    const std::string impossible = fates.FindImpossible((*real)[i], slack);
    if (impossible.empty()) continue;
    std::printf("  %s\n", impossible.c_str());
    code = kFailureFound;
  }
  if (code == kPassed) std::printf("the simulated network can produce all of these outcomes\n");
  return code;
}

int Calibrate(const CalibrateFlags& flags) {
  if (flags.links) return CalibrateLinks(flags);
  std::error_code error;
  std::string folder = (fs::temp_directory_path(error) / "paxsim-calibrate-XXXXXX").string();
  if (::mkdtemp(folder.data()) == nullptr) return Refuse("cannot create a temporary directory");
  const absl::Status left = calibrate::LeaveMountsOfMachine();
  const int code = left.ok() ? PlayAll(flags, folder) : Refuse(left);
  fs::remove_all(folder, error);
  return code;
}

}  // namespace

void AddCalibrate(const CliCommand& app) {
  const auto flags = std::make_shared<CalibrateFlags>();
  const CliCommand calibrate = app.Add(
      "calibrate",
      "Simulate power cuts under a real file system, and check that the simulated disk could have\n"
      "left the same files.");
  calibrate.Number("--seed", &flags->seed,
                   "The seed decides the operations, and which writes survive");
  calibrate.Number("--plays", &flags->plays, "Number of sequences of operations", 1);
  calibrate.Text("--file-system", &flags->file_system, "ext4, xfs or btrfs");
  calibrate.Flag("--links", &flags->links, "Calibrate the links between nodes instead of a disk");
  calibrate.Footer(kAboutCalibrate);
  calibrate.Runs([flags] { return Calibrate(*flags); });
}

}  // namespace paxosstore::sim
