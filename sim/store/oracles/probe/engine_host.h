// Runs the engines of a shard on a simulated disk of their own, in place of the shard. It compares
// their answers with a shadow, and checks their callbacks.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_HOST_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_HOST_H_

#include <paxsim/sim_disk.h>
#include <paxsim/sim_executor.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/oracles/probe/probed_engines.h"
#include "sim/store/oracles/shadow/checked_engine.h"
#include "sim/store/oracles/shadow/engine_reader.h"
#include "storage/lsm/version.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kEngineReportsName, "an engine reports to its shard",
               "A storage engine answers every flush, and reports each durable object and each "
               "failed sync. It stops only after an I/O error.");

class EngineHost {
 public:
  // Copies the durable engine files among `files`, whose content `shadow` describes.
  EngineHost(const SimDirectory::Names& files, storage::EngineOptions options, EngineShadow shadow,
             ShadowContext context, uint64_t seed);

  // Opens and starts the engines. It tries again if an injected error prevents that.
  void Start();
  void Stop(bool cuts_power);
  void RunEvents(uint64_t count);
  void RunFor(Duration time);
  // Runs the background work to its end, and checks that no callback is missing.
  // REQUIRES: the disk is not full.
  void RunUntilIdle();
  void Flush();
  // Flushes, runs until idle, and checks that the changes were reported as durable.
  void Settle();
  void SetShortOfRoom(bool is_short);
  // Records the result of a change or a flush. After an error, the engine must report a failure.
  void OnResult(const absl::Status& status) { process_->has_refused |= !status.ok(); }
  // Makes the next barrier fail, as it does after an error of the shard's log.
  void FailNextBarrier() { process_->fails_barrier = true; }
  // Makes the next `count` attempts of the engines to open `file` fail with an I/O error. It
  // replaces the previous call.
  void FailOpens(std::string file, uint64_t count) { failing_opens_ = {std::move(file), count}; }
  // Cancels the faults that have not happened yet, and gives the disk its space back.
  void ClearFaults();
  void Fail(const char* oracle, const std::string& what) const { context_.fail(oracle, what); }

  // Returns the content of a file in the page cache.
  std::string Read(const std::string& file) const;
  // Returns the tables that the manifest of the LSM-tree lists.
  storage::lsm::TableSet Tables();
  // Returns the table with this file name, if the manifest lists it.
  std::optional<storage::lsm::TableInfo> FindTable(const std::string& file);
  // Returns the names that begin with `prefix`, in ascending order.
  std::vector<std::string> Files(std::string_view prefix) const;

  StorageEngine& engine() { return *process_->checked; }
  storage::EngineSet& unchecked() { return *process_->set; }
  EngineReader& reader() { return *process_->reader; }
  bool has_failed() const { return process_->has_failed; }
  bool is_short_of_room() const { return process_->is_short_of_room; }
  // Returns the sizes that the files had at the last start.
  const std::map<std::string, uint64_t>& found_files() const { return process_->found_files; }
  DiskModel& disk() { return disk_; }
  IoErrors& io_errors() { return io_errors_; }
  const EngineShadow& shadow() const { return shadow_; }
  const storage::EngineOptions& options() const { return options_; }

  // Opens the engines as a tool does: it passes them to `use`, and never starts them.
  // REQUIRES: the host is stopped.
  absl::Status Inspect(const storage::EngineOptions& options,
                       absl::FunctionRef<void(const StorageEngine&)> use);

 private:
  class MountedDisk;
  struct FailingOpens {
    std::string file;
    uint64_t count = 0;
  };
  // The state between a start and a stop.
  struct Process {
    std::unique_ptr<SimExecutor> executor;
    std::unique_ptr<Disk> disk;
    std::unique_ptr<storage::EngineSet> set;
    std::unique_ptr<CheckedEngine> checked;
    std::unique_ptr<EngineReader> reader;
    DiskCounters at_start;
    std::map<std::string, uint64_t> found_files;
    std::map<std::string, EntryId, std::less<>> reported;
    uint64_t open_flushes = 0;
    bool fails_barrier = false;
    bool has_failed_barrier = false;
    bool has_refused = false;
    bool has_failed = false;
    bool is_short_of_room = false;
  };

  EngineHooks MakeHooks();
  // Returns true if the engine must report a failure, because a sync or a write barrier has failed.
  bool MustFail() const;

  storage::EngineOptions options_;
  EngineShadow shadow_;
  const ShadowContext context_;
  RandomStream random_;
  DeterminismHash hash_;
  EventQueue queue_{&hash_};
  const ActorId actor_ = queue_.AddActor("engines");
  Decisions decisions_;
  IoErrors io_errors_;
  FailingOpens failing_opens_;
  DiskModel disk_{&queue_, actor_, &decisions_};
  std::unique_ptr<Process> process_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_HOST_H_
