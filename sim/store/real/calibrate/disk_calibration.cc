#include "sim/store/real/calibrate/disk_calibration.h"

#include <paxsim/sim_random.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <memory>
#include <utility>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "net/asio/asio_executor.h"
#include "sim/store/real/calibrate/recorded_device.h"
#include "sim/store/real/calibrate/volume.h"
#include "storage/posix/posix_disk.h"

namespace paxosstore::sim::calibrate {
namespace {

namespace fs = std::filesystem;
using Files = std::map<std::string, std::string>;

// The simulated disk, with a process that never ends.
class SimulatedWorld {
 public:
  void Begin(const DiskStep& step) {
    done_ = false;
    player_.Do(step, [this](const absl::Status& status) {
      CHECK_MSG(status.ok(), status.ToString());
      done_ = true;
    });
  }
  void Finish() {
    while (!done_) CHECK(queue_.RunOne());
  }
  const sim::DiskModel& model() const { return model_; }

 private:
  sim::DeterminismHash hash_;
  sim::EventQueue queue_{&hash_};
  sim::ActorId actor_ = queue_.AddActor("disk");
  sim::Decisions decisions_{1, &hash_};
  sim::DiskModel model_{&queue_, actor_, &decisions_};
  std::unique_ptr<sim::SimDisk> disk_ = model_.Mount();
  Player player_{disk_.get()};
  bool done_ = true;
};

// A file system on a device whose power can be cut.
class RealWorld {
 public:
  explicit RealWorld(const CalibrationOptions& options)
      : options_(options), random_(sim::SubSeed(options.seed, "power cuts"), nullptr) {}

  absl::Status Start() {
    for (const char* name : {"device", "played", "found"}) {
      fs::create_directories(Path(name));
    }
    constexpr uint64_t kBytesOfExt4 = uint64_t{16} << 20;
    constexpr uint64_t kBytesOfOthers = uint64_t{320} << 20;  // xfs and btrfs need more space
    const uint64_t bytes = options_.file_system == "ext4" ? kBytesOfExt4 : kBytesOfOthers;
    ASSIGN_OR_RETURN(device_, RecordedDevice::Mount(Path("device"), bytes));
    RETURN_IF_ERROR(MakeFileSystem(options_.file_system, device_->path()));
    ASSIGN_OR_RETURN(volume_, Volume::Mount(options_.file_system, device_->path(), Path("played")));
    ASSIGN_OR_RETURN(disk_, storage::PosixDisk::Open(Path("played") + kStore, &executor_));
    player_ = std::make_unique<Player>(disk_.get());
    volume_->SyncAll();
    device_->Begin();
    if (options_.ignore_flushes) device_->IgnoreFlushes();
    return absl::OkStatus();
  }

  absl::Status Do(const DiskStep& step) {
    absl::Status result;
    player_->Do(step, [&](absl::Status status) {
      result = std::move(status);
      executor_.Stop();
    });
    executor_.Run();
    return result;
  }
  uint64_t position() const { return device_->position(); }

  // Returns the files that the file system recovers after a power cut at `position`.
  absl::StatusOr<Files> AfterPowerCut(uint64_t position) {
    const std::string image = Path("image");
    std::ofstream(image, std::ios::binary) << device_->AfterPowerCut(position, random_);
    ASSIGN_OR_RETURN(const std::unique_ptr<Volume> found,
                     Volume::Mount(options_.file_system, image, Path("found")));
    Files files;
    for (const fs::directory_entry& entry : fs::directory_iterator(Path("found") + kStore)) {
      const std::string name = entry.path().filename().string();
      if (name == storage::PosixDisk::kLockName) continue;
      std::ifstream file(entry.path(), std::ios::binary);
      files[name].assign(std::istreambuf_iterator<char>(file), {});
    }
    return files;
  }

 private:
  static constexpr char kStore[] = "/store";

  std::string Path(const char* name) const { return options_.folder + "/" + name; }

  const CalibrationOptions options_;
  sim::RandomStream random_;
  net::AsioExecutor executor_;
  std::unique_ptr<RecordedDevice> device_;
  std::unique_ptr<Volume> volume_;
  std::unique_ptr<storage::PosixDisk> disk_;
  std::unique_ptr<Player> player_;
};

std::string Story(const Play& play, size_t last) {
  constexpr size_t kShown = 40;
  std::string story;
  for (size_t i = last < kShown ? 0 : last - kShown; i <= last; ++i) {
    story += "  " + std::to_string(i + 1) + ". " + ToString(play[i]) + "\n";
  }
  return story;
}

// Returns the positions at which to cut the power: `begun`, `ended`, and some in between.
std::vector<uint64_t> Cuts(uint64_t begun, uint64_t ended, sim::RandomStream& random) {
  if (begun == ended) {
    return random.Chance({1, 8}) ? std::vector<uint64_t>{begun} : std::vector<uint64_t>{};
  }
  return {begun, begun + 1 + random.Below(ended - begun), begun + 1 + random.Below(ended - begun),
          ended};
}

}  // namespace

absl::StatusOr<CalibrationResult> CalibrateDisk(const Play& play,
                                                const CalibrationOptions& options) {
  CalibrationResult result;
  RealWorld real(options);
  RETURN_IF_ERROR(real.Start());
  SimulatedWorld simulated;
  sim::RandomStream random(sim::SubSeed(options.seed, "moments"), nullptr);
  for (size_t i = 0; i < play.size(); ++i) {
    const uint64_t begun = real.position();
    RETURN_IF_ERROR(real.Do(play[i]));
    simulated.Begin(play[i]);
    ++result.steps;
    // If the step is a sync, the simulated disk has started it but not yet completed it.
    for (const uint64_t cut : Cuts(begun, real.position(), random)) {
      ASSIGN_OR_RETURN(const Files found, real.AfterPowerCut(cut));
      const sim::RemainsVerdict verdict = sim::JudgeRemains(simulated.model(), found);
      ++result.cuts;
      if (!verdict.impossible.empty()) {
        result.impossible = verdict.impossible + "\n" + Story(play, i);
        return result;
      }
      result.pages.kept += verdict.pages.kept;
      result.pages.lost += verdict.pages.lost;
      result.pages.torn += verdict.pages.torn;
      result.names.kept += verdict.names.kept;
      result.names.lost += verdict.names.lost;
    }
    simulated.Finish();
  }
  return result;
}

}  // namespace paxosstore::sim::calibrate
