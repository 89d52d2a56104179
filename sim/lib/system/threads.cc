#include <paxsim/computer.h>

#include <utility>

namespace paxsim {
namespace {

class SimThread : public Thread {
 public:
  SimThread(std::shared_ptr<Scheduler> scheduler, Work work) : scheduler_(std::move(scheduler)) {
    if (!scheduler_->alive()) return;
    ::paxsim::Process* const process = scheduler_->process;
    process->After(scheduler_->DrawDelay(),
                   [process, state = state_, work = std::move(work)]() mutable {
                     state->fiber = process->fiber_id();
                     std::exchange(work, nullptr)();
                     state->done = true;
                     if (state->joiner != nullptr) process->Wake(state->joiner);
                   });
  }

  ~SimThread() override {
    ::paxsim::Process* const process = scheduler_->process;
    if (state_->done || process == nullptr) return;
    state_->joiner = process->fiber_id();
    process->Suspend();
    // The thread may use objects that its owner destroys next.
    if (!state_->done && process->ended()) process->Unwind(state_->fiber);
  }

 private:
  struct State {
    const void* fiber = nullptr;   // null until the thread has started
    const void* joiner = nullptr;  // the fiber that waits for the end of the thread
    bool done = false;
  };

  const std::shared_ptr<Scheduler> scheduler_;
  const std::shared_ptr<State> state_ = std::make_shared<State>();
};

}  // namespace

Duration Scheduler::DrawDelay() {
  constexpr LatencyModel kDelay{{}, Microseconds(10), {1, 500}, Milliseconds(4)};
  Simulation& simulation = process->simulation();
  const Occasion occasion = delays.Next(process->actor().value(), simulation.now());
  RandomStream random =
      simulation.decisions().At(purposes::kThreadDelay, occasion, process->actor());
  return Sample(kDelay, random);
}

std::unique_ptr<Thread> StartSimThread(std::shared_ptr<Scheduler> scheduler, Work work) {
  return std::make_unique<SimThread>(std::move(scheduler), std::move(work));
}

}  // namespace paxsim
