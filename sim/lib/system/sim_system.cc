#include "sim/lib/system/sim_system.h"

#include <utility>

#include "sim/lib/system/sim_loop.h"

namespace paxsim {
namespace {

class SeededRandom : public Random {
 public:
  explicit SeededRandom(RandomStream stream) : stream_(stream) {}
  uint64_t Next(Draw) override { return stream_.Next(); }

 private:
  RandomStream stream_;
};

// The result of System::WatchSignals. The process calls the signal handler while this object
// exists.
struct SignalWatch : Pending {
  std::shared_ptr<void> handler;
};

int ProcessIdOf(const ::paxsim::Process& process) {
  constexpr int kFirstId = 1000;
  return kFirstId + static_cast<int>(process.starts());
}

}  // namespace

bool SimConsole::Print(std::string_view text) {
  if (process_->ended()) return false;
  output_ += text;
  return true;
}

bool SimConsole::PrintError(std::string_view text) {
  if (process_->ended()) return false;
  errors_ += text;
  if (on_log_ == nullptr) return true;
  for (size_t end; (end = errors_.find('\n', logged_)) != std::string::npos;) {
    const size_t begin = std::exchange(logged_, end + 1);
    on_log_(std::string_view(errors_).substr(begin, end - begin));
  }
  return true;
}

SimSystem::SimSystem(::paxsim::Process* process, StreamStack* stack, uint32_t processors,
                     std::map<std::string, std::string> environment,
                     std::function<void(std::string_view)> on_log)
    : process_(process),
      stack_(stack),
      processors_(processors),
      environment_(std::move(environment)),
      scheduler_(std::make_shared<Scheduler>(Scheduler{process})),
      files_(process, ProcessIdOf(*process)),
      console_(process, std::move(on_log)) {}

std::optional<std::string> SimSystem::Environment(const std::string& name) const {
  const auto found = environment_.find(name);
  if (found == environment_.end()) return std::nullopt;
  return found->second;
}

RandomStream SimSystem::NewStream() {
  const uint64_t machine =
      SubSeed(process_->simulation().seed(), "machine", process_->id().value());
  const uint64_t process = SubSeed(machine, "process", process_->starts());
  return RandomStream(SubSeed(process, "generator", generators_++), nullptr);
}

std::unique_ptr<Random> SimSystem::NewRandom() {
  return std::make_unique<SeededRandom>(NewStream());
}

void SimSystem::FillSecurely(std::span<char> bytes) {
  RandomStream stream = NewStream();
  for (char& byte : bytes) byte = static_cast<char>(stream.Next());
}

std::unique_ptr<EventLoop> SimSystem::NewLoop() {
  return std::make_unique<SimLoop>(scheduler_, stack_);
}

std::unique_ptr<Thread> SimSystem::StartThread(Work work) {
  return StartSimThread(scheduler_, std::move(work));
}

void SimSystem::Sleep(Duration length) { process_->Sleep(length); }

std::unique_ptr<Pending> SimSystem::WatchSignals(EventLoop& loop,
                                                 absl::AnyInvocable<void(Signal)> handler) {
  const auto entry = std::make_shared<SignalHandler>(SignalHandler{&loop, std::move(handler)});
  handlers_.push_back(entry);
  auto watch = std::make_unique<SignalWatch>();
  watch->handler = entry;
  return watch;
}

bool SimSystem::Deliver(Signal signal) {
  std::erase_if(handlers_, [](const auto& handler) { return handler.expired(); });
  for (const std::weak_ptr<SignalHandler>& weak : handlers_) {
    weak.lock()->loop->Post([weak, signal] {
      if (const std::shared_ptr<SignalHandler> handler = weak.lock()) handler->call(signal);
    });
  }
  return !handlers_.empty();
}

void SimSystem::CloseLoops() {
  while (!scheduler_->loops.empty()) scheduler_->loops.back()->Close();
}

int SimSystem::process_id() const { return ProcessIdOf(*process_); }

ProcessLimits SimSystem::limits() const {
  return {.processors = processors_, .memory_bytes = uint64_t{64} << 30, .open_files = 1 << 20};
}

ProcessUsage SimSystem::usage() const {
  constexpr uint64_t kResidentBytes = 32 << 20;
  return {kResidentBytes, kResidentBytes, {}, {}};
}

}  // namespace paxsim
