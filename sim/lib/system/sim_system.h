// The System of one simulated process. Computer creates one at each start.
#ifndef PAXOSSTORE_SIM_LIB_SYSTEM_SIM_SYSTEM_H_
#define PAXOSSTORE_SIM_LIB_SYSTEM_SIM_SYSTEM_H_

#include <paxsim/computer.h>
#include <paxsim/runtime/system.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/lib/streams/stream_stack.h"
#include "sim/lib/system/sim_file_system.h"

namespace paxsim {

// Collects the output of a process until the process ends. Only Read sees the standard input.
class SimConsole : public Console {
 public:
  // `on_log` may be null. It receives each complete line of the standard error stream.
  SimConsole(const ::paxsim::Process* process, std::function<void(std::string_view)> on_log)
      : process_(process), on_log_(std::move(on_log)) {}

  bool Print(std::string_view text) override;
  bool PrintError(std::string_view text) override;
  std::optional<std::string> ReadLine(bool) override { return std::nullopt; }
  absl::StatusOr<std::string> Read(size_t length) override;
  bool IsTerminal(Channel) const override { return false; }

  void set_input(std::string input) { input_ = std::move(input); }
  const std::string& output() const { return output_; }
  const std::string& errors() const { return errors_; }

 private:
  const ::paxsim::Process* const process_;
  const std::function<void(std::string_view)> on_log_;
  std::string input_, output_, errors_;
  size_t logged_ = 0;  // the number of bytes of errors_ that on_log_ has received
};

class SimSystem : public System {
 public:
  // Creates the System of the running process of `process`, whose sockets are in `stack`.
  SimSystem(::paxsim::Process* process, StreamStack* stack, uint32_t processors,
            std::map<std::string, std::string> environment,
            std::function<void(std::string_view)> on_log);
  ~SimSystem() override { scheduler_->process = nullptr; }

  Clock& clock() override { return process_->clock(); }
  FileSystem& files() override { return files_; }
  SimConsole& console() override { return console_; }
  std::optional<std::string> Environment(const std::string& name) const override;
  std::unique_ptr<Random> NewRandom() override;
  void FillSecurely(std::span<char> bytes) override;
  absl::StatusOr<std::unique_ptr<TlsContext>> NewTlsContext(const TlsFiles& from) override {
    return NewSimTlsContext(from, &process_->clock());
  }
  std::unique_ptr<EventLoop> NewLoop() override;
  std::unique_ptr<Thread> StartThread(Work work) override;
  void Sleep(Duration length) override;
  std::unique_ptr<Pending> WatchSignals(EventLoop& loop,
                                        absl::AnyInvocable<void(Signal)> handler) override;
  int process_id() const override;
  ProcessLimits limits() const override;
  ProcessUsage usage() const override;

  // Posts `signal` to all its handlers. Returns false if there is none.
  bool Deliver(Signal signal);
  // Destroys the work of all loops. Call this when the process has ended, before it is unwound.
  void CloseLoops();

 private:
  struct SignalHandler {
    EventLoop* loop;
    absl::AnyInvocable<void(Signal)> call;
  };
  // Returns a generator that differs from all others of the run. Shrinking does not affect it,
  // because programs rely on their random ids being distinct.
  RandomStream NewStream();

  ::paxsim::Process* const process_;
  StreamStack* const stack_;
  const uint32_t processors_;
  const std::map<std::string, std::string> environment_;
  const std::shared_ptr<Scheduler> scheduler_;
  SimFileSystem files_;
  SimConsole console_;
  uint64_t generators_ = 0;
  std::vector<std::weak_ptr<SignalHandler>> handlers_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SYSTEM_SIM_SYSTEM_H_
