// A machine for engine tests: a simulated disk that survives, and a process on it that opens the
// engine, crashes and comes back. Virtual time; equal seeds give equal runs.
#ifndef PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_ENGINE_MACHINE_H_
#define PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_ENGINE_MACHINE_H_

#include <paxsim/sim_disk.h>
#include <paxsim/sim_executor.h>

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "sim/store/library.h"
#include "tests/conformance/engine/engine_fixture.h"

namespace paxosstore {

class EngineMachine {
 public:
  EngineMachine(const EngineFixture& fixture, uint64_t seed, uint64_t knobs = 0);
  ~EngineMachine();
  EngineMachine(const EngineMachine&) = delete;
  EngineMachine& operator=(const EngineMachine&) = delete;

  // What the engine tells; set them before Open. Without `barrier` the engine has none to ask.
  std::function<void(std::string_view object, EntryId entry)> on_durable;
  std::function<void(absl::Status)> on_failure;
  std::function<void(Done ready)> barrier;

  absl::Status Open();
  // Power loss: any subset of what is unsynced is lost.
  void Crash();
  // The process dies, the page cache stays.
  void KillProcess();
  // The engine is destroyed, and the process goes on.
  void Close();

  // Runs what is going to happen within some virtual seconds. False if it never ends.
  bool Settle();
  void RunSome(uint64_t events);
  // Flushes and waits.
  absl::Status Flush();

  StorageEngine& engine() { return *engine_; }
  bool running() const { return engine_ != nullptr; }
  sim::DiskModel& disk() { return model_; }
  Disk* mounted() { return disk_.get(); }
  Executor* executor() { return executor_.get(); }
  // A hook ran inside a call of one of the engine's methods.
  bool reentered() const { return reentered_; }

 private:
  EngineHooks Hooks();
  bool RunOne();
  void EndProcess();

  const EngineFixture fixture_;
  const uint64_t knobs_;
  sim::DeterminismHash hash_;
  sim::EventQueue queue_{&hash_};
  sim::ActorId actor_ = queue_.AddActor("n1/s0");
  sim::Decisions decisions_;
  sim::DiskModel model_;
  std::unique_ptr<sim::SimExecutor> executor_;
  std::unique_ptr<sim::SimDisk> disk_;
  std::unique_ptr<StorageEngine> engine_;
  bool in_event_ = false;
  bool reentered_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_ENGINE_MACHINE_H_
