#include "sim/store/oracles/probe/engine_probe.h"

#include <paxsim/determinism_hash.h>
#include <paxsim/event_queue.h>
#include <paxsim/sim_executor.h>

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "sim/store/oracles/probe/probed_engines.h"
#include "sim/store/oracles/shadow/checked_engine.h"
#include "sim/store/oracles/shadow/engine_reader.h"

namespace paxosstore::sim {
namespace {

// A probe reads at most this many objects.
constexpr size_t kProbedObjectsMax = 4;

// The three engines on an image, with an event queue of their own.
class ImageEngines {
 public:
  explicit ImageEngines(DiskImage image)
      : queue_(&hash_),
        executor_(&queue_, queue_.AddActor("engines"), nullptr),
        disk_(std::move(image), &executor_) {}

  absl::Status Open(const storage::EngineOptions& options) {
    ASSIGN_OR_RETURN(set_, OpenEngines(&disk_, &executor_, options));
    return absl::OkStatus();
  }

  // REQUIRES, for all functions below: Open has succeeded.
  storage::EngineSet* engine() { return set_.get(); }
  void StartShortOfRoom() {
    ForEachEngine(*set_, [](auto& engine) {
      engine.Start();
      engine.SetShortOfRoom(true);
    });
  }
  // Runs the engines' background work to its end. Returns false if it does not end.
  bool RunUntilIdle() {
    for (uint64_t events = 0; events < kEventsUntilIdleMax; ++events) {
      if (!queue_.RunOne()) return true;
    }
    return false;
  }
  // Returns the size of the files with this prefix, without the largest one. That may be the file
  // that an engine appends to, which it cannot give back.
  uint64_t BytesBesideLargest(std::string_view prefix) const {
    uint64_t bytes = 0, largest = 0;
    for (const auto& [name, file] : disk_.image()) {
      if (!name.starts_with(prefix)) continue;
      bytes += file->size();
      largest = std::max(largest, file->size());
    }
    return bytes - largest;
  }

 private:
  DeterminismHash hash_;
  EventQueue queue_;
  SimExecutor executor_;
  ImageDisk disk_;
  std::unique_ptr<storage::EngineSet> set_;
};

}  // namespace

void ProbeEngines(DiskImage image, const storage::EngineOptions& options, EngineShadow shadow,
                  const ShadowContext& context, RandomStream& random) {
  ImageEngines engines(std::move(image));
  if (const absl::Status opened = engines.Open(options); !opened.ok()) {
    return context.fail(kEngineShadowName, "the engines do not open: " + opened.ToString());
  }
  const CheckedEngine checked(engines.engine(), &shadow, &context);
  const std::vector<std::string> objects = shadow.Objects();
  for (const std::string& object : objects) {
    if (random.Below(objects.size()) < kProbedObjectsMax) ReadObject(checked, object, random);
  }
}

void ProbeEngineSpace(DiskImage image, const storage::EngineOptions& options, EngineShadow shadow,
                      const ShadowContext& context) {
  ImageEngines engines(std::move(image));
  if (!engines.Open(options).ok()) return;  // ProbeEngines reports this.
  engines.StartShortOfRoom();
  const std::vector<std::string> objects = shadow.Objects();
  uint64_t record_bytes = 0;
  for (const std::string& object : objects) {
    CHECK(engines.engine()->Drop(object).ok());
    record_bytes += 128 + 4 * object.size();
  }
  engines.engine()->Flush([](const absl::Status& status) { CHECK(status.ok()); });
  if (!engines.RunUntilIdle()) {
    return context.fail(kSpaceGivenBackName,
                        "engines without objects do not finish their background work");
  }
  // An LSM-tree may keep its manifests and the records of dropped objects, but no elements.
  const EngineStats lsm = engines.engine()->engine(storage::EngineKind::kLsm).stats();
  const std::pair<std::string_view, uint64_t> limits[] = {
      {options.bitcask.prefix, 2 * options.bitcask.segment_bytes + record_bytes},
      {"lsm-", lsm.elements == 0 ? lsm.file_bytes : 0},
      {"md-main-", 0},
      {"md-log-", options.main_delta.log_bytes_min + record_bytes},
  };
  for (const auto& [prefix, limit] : limits) {
    const uint64_t bytes = engines.BytesBesideLargest(prefix);
    if (bytes <= limit) continue;
    context.fail(kSpaceGivenBackName, "after all objects were dropped, the files " +
                                          std::string(prefix) + "* still have over " +
                                          std::to_string(bytes) + " bytes");
  }
}

}  // namespace paxosstore::sim
