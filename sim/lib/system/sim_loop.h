// An event loop of a simulated process. Its callbacks are ordinary events of the process, and do
// not run on fibers. Run only blocks its thread until Stop.
//
// All posted work waits in one queue, as in a real loop. Work from another thread of the process is
// delayed by purposes::kThreadDelay, and later work waits behind it.
#ifndef PAXOSSTORE_SIM_LIB_SYSTEM_SIM_LOOP_H_
#define PAXOSSTORE_SIM_LIB_SYSTEM_SIM_LOOP_H_

#include <paxsim/computer.h>
#include <paxsim/runtime/system.h>

#include <cstdint>
#include <deque>
#include <memory>
#include <vector>

#include "sim/lib/streams/stream_stack.h"

namespace paxsim {

class SimLoop : public EventLoop {
 public:
  // Creates a loop of the latest process of `stack`. The loop may outlive the process and its
  // machine, and does nothing then. The simulator may call all functions except Run.
  SimLoop(std::shared_ptr<Scheduler> scheduler, StreamStack* stack);
  ~SimLoop() override { Close(); }

  void Post(Work work) override;
  TimerId After(Duration delay, Work work) override;
  void Cancel(TimerId timer) override;
  void Run() override;
  void Stop() override;
  Streams& streams() override { return *streams_; }

  // Destroys all waiting and later work and completions without running them.
  void Close();

 private:
  // One piece of work. Its id is a sequence number, followed by kSlotBits bits of the slot's index.
  struct Slot {
    Work work;
    uint64_t id = 0;  // 0 if the slot is free
    TimerId event;
  };
  // The state of Run, which may still return after the loop has been destroyed.
  struct Runner {
    const void* fiber = nullptr;  // the thread that is in Run
    bool stopped = false;
  };
  static constexpr int kSlotBits = 24;

  bool open() const { return !closed_ && scheduler_->alive(); }
  bool running() const { return runner_->fiber != nullptr && !runner_->stopped; }
  // Returns how long the loop takes to react to the caller.
  Duration DelayFromCaller();
  Slot& Add(Work work);
  // Returns the slot of `id`, or null if that work has run or has been dropped.
  Slot* Find(uint64_t id);
  Work Release(Slot& slot);
  void OnDue(uint64_t id);
  // Schedules the oldest work that became due while the loop was not running, if there is any.
  void CatchUp();
  void Execute(uint64_t id);

  const std::shared_ptr<Scheduler> scheduler_;
  const std::shared_ptr<Runner> runner_ = std::make_shared<Runner>();
  const std::unique_ptr<ProcessStreams> streams_;
  std::vector<Slot> slots_;
  std::vector<uint32_t> free_slots_;
  uint64_t sequence_ = 0;
  std::deque<uint64_t> overdue_;  // the ids of the work whose time has passed, in order
  TimerId catch_up_;              // the event that runs the first of overdue_
  Instant last_post_;             // the virtual time at which the newest posted work is due
  bool closed_ = false;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SYSTEM_SIM_LOOP_H_
