// A disk that holds given files, and the engine on it: for tests of what it makes of damage.
#ifndef PAXOSSTORE_TESTS_STORAGE_MAIN_DELTA_DAMAGED_DISK_H_
#define PAXOSSTORE_TESTS_STORAGE_MAIN_DELTA_DAMAGED_DISK_H_

#include <paxsim/sim_executor.h>

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "sim/store/library.h"
#include "sim/store/oracles/probe/image_disk.h"
#include "storage/main_delta/main_delta_engine.h"

namespace paxosstore::storage {

using Files = std::map<std::string, std::string>;

class DamagedDisk {
 public:
  explicit DamagedDisk(const Files& files) : disk_(ImageOf(files), &executor_) {}

  // Not started; `engine` of before is gone.
  absl::Status Open(const MainDeltaOptions& options) {
    engine_ = nullptr;
    auto engine = MainDeltaEngine::Open(&disk_, &executor_, options, {});
    if (engine.ok()) engine_ = *std::move(engine);
    return engine.status();
  }
  // Runs until nothing is left to do. False if there always is.
  bool Settle() {
    int events = 0;
    while (events < 20'000 && queue_.RunOne()) ++events;
    return events < 20'000;
  }
  MainDeltaEngine& engine() { return *engine_; }

  Files Contents() {
    Files files;
    const std::vector<std::string> names = *disk_.List();
    for (const std::string& name : names) {
      const std::unique_ptr<File> file = *disk_.Open(name, OpenMode::kExisting);
      CHECK(file->ReadAt(0, *file->Size(), &files[name]).ok());
    }
    return files;
  }

 private:
  static sim::DiskImage ImageOf(const Files& files) {
    sim::DiskImage image;
    for (const auto& [name, bytes] : files) {
      image[name] = std::make_shared<sim::ImageFile>();
      image[name]->Write(0, bytes);
    }
    return image;
  }

  sim::DeterminismHash hash_;
  sim::EventQueue queue_{&hash_};
  sim::SimExecutor executor_{&queue_, queue_.AddActor("n1/s0"), nullptr};
  sim::ImageDisk disk_;
  std::unique_ptr<MainDeltaEngine> engine_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_TESTS_STORAGE_MAIN_DELTA_DAMAGED_DISK_H_
