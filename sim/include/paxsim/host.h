// One event loop of a simulated machine, with its disk. The machine part (the disk, the random
// source, the clock) survives crashes. The process part exists from Start until the next crash.
//
// A subclass is the program that runs on the machine. A machine has one host for each of its
// threads.
#ifndef PAXSIM_HOST_H_
#define PAXSIM_HOST_H_

#include <paxsim/decisions.h>
#include <paxsim/sim_disk.h>
#include <paxsim/sim_executor.h>
#include <paxsim/sim_network.h>

#include <cstdint>
#include <memory>
#include <string>

namespace paxsim {

class Simulation;

class Host {
 public:
  // Adds a host to the machine `node` of `simulation`, which must outlive it. The hosts of a
  // machine get the shard ids 0, 1, ... in the order of their creation. `name` names the host's
  // actor.
  Host(Simulation* simulation, NodeId node, std::string name);
  virtual ~Host();
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  // --- Life cycle. Simulation calls these functions for all hosts of a machine together. ---

  // REQUIRES: !running().
  void Start();
  // Crash ends the process with a power cut, which may lose unsynced data. KillProcess ends it and
  // keeps the page cache. REQUIRES: not called from an event of this host.
  virtual void Crash();
  void KillProcess();
  void Pause();
  void Resume();

  bool running() const { return running_; }
  bool paused() const;
  // Returns true if the process has finished its start-up and accepts requests.
  virtual bool serves() const { return running(); }
  uint64_t starts() const { return starts_; }

  // --- Damage to the disk. A subclass overrides these functions if its oracles must know of the
  // damage. REQUIRES, except for RotDisk and Rot: !running(). ---

  // Flips `bits` random bits of the durable data of one file.
  virtual void RotDisk(uint32_t bits);
  // Flips `bits` random bits in one of `places`. `ordinal` distinguishes the random draws of calls
  // at the same time. Returns false if `places` is empty.
  bool Rot(const std::vector<DiskPlace>& places, uint32_t bits, uint64_t ordinal);
  // Replaces the disk with an empty one.
  virtual void WipeDisk() { disk_.Wipe(); }
  // Restores the disk to its last snapshot, if there is one.
  virtual void RollBackDisk() { disk_.RollBack(); }
  // Deletes file number `which` (modulo the number of files), or reverts it to the last snapshot if
  // `old` is true.
  virtual void LoseFile(uint32_t which, bool old);

  NodeId node() const { return node_; }
  ActorId actor() const { return actor_; }
  DiskModel& disk() { return disk_; }
  const DiskModel& disk() const { return disk_; }

 protected:
  // The interfaces of core/runtime that one process runs on. They are destroyed after StopProcess.
  struct Runtime {
    SimExecutor executor;
    std::unique_ptr<SimDisk> disk;
    std::unique_ptr<SimNetwork> network;
  };
  // Starts the program on runtime().
  virtual void StartProcess() = 0;
  // Discards the program. Its events have already been dropped, and its runtime has no effect any
  // more.
  virtual void StopProcess() = 0;
  // Called when the process continues after a pause of this length.
  virtual void OnResumed(Duration) {}
  // Returns the runtime of the current process, or null if there is none.
  Runtime* runtime() { return runtime_.get(); }

  Simulation* const simulation_;
  const NodeId node_;
  const ShardNumber shard_;
  SimClock* const clock_;
  const ActorId actor_;
  DiskModel disk_;
  SimRandom random_;
  // Whether a power cut loses the disk's unsynced data also while no process runs.
  bool loses_power_while_stopped_ = false;

 private:
  friend class Simulation;  // Simulation::Crash reads loses_power_while_stopped_.

  void EndProcess();

  bool running_ = false;
  uint64_t starts_ = 0;
  Instant paused_at_;
  std::unique_ptr<Runtime> runtime_;
};

}  // namespace paxsim

#endif  // PAXSIM_HOST_H_
