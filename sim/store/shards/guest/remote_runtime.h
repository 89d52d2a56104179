// Implements the interfaces of core/runtime inside a guest process. Each call becomes a one-way
// action (an act) or a query (a question) to the simulator.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_GUEST_REMOTE_RUNTIME_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_GUEST_REMOTE_RUNTIME_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/runtime/runtime.h"
#include "core/wire/message_bytes.h"
#include "sim/store/shards/guest/simulator_link.h"

namespace paxosstore::sim {

class RemoteClock final : public Clock {
 public:
  explicit RemoteClock(SimulatorLink* link) : link_(link) {}
  Instant Now() const override { return link_->now(); }
  WallTime WallNow() const override { return link_->wall(); }

 private:
  SimulatorLink* const link_;
};

class RemoteExecutor final : public Executor {
 public:
  explicit RemoteExecutor(SimulatorLink* link) : link_(link) {}
  void Post(Work work) override;
  TimerId After(Duration delay, Work work) override;
  void Cancel(TimerId timer) override;

 private:
  SimulatorLink* const link_;
};

class RemoteDisk final : public Disk {
 public:
  explicit RemoteDisk(SimulatorLink* link) : link_(link) {}
  absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name, OpenMode mode) override;
  absl::Status Rename(std::string_view from, std::string_view to) override;
  absl::Status Remove(std::string_view name) override;
  absl::StatusOr<std::vector<std::string>> List() const override;
  void SyncDirectory(Done done) override;
  uint64_t FreeBytes() const override { return link_->free_bytes(); }

 private:
  SimulatorLink* const link_;
};

class RemoteNetwork final : public Network {
 public:
  explicit RemoteNetwork(SimulatorLink* link) : link_(link) {}
  void Send(NodeId to, Frame frame) override;
  uint64_t Underway(NodeId to) const override;
  void SetHandler(Handler handler) override;
  void SetBreakHandler(BreakHandler handler) override;
  // Decodes `frames`, an encoded message from node `from`, and passes it to the registered handler.
  void Deliver(NodeId from, std::string_view frames);
  void OnBroken(NodeId node) { on_break_(node); }

 private:
  SimulatorLink* const link_;
  MessageBytes bytes_;
  Handler handler_;
  BreakHandler on_break_;
};

class RemoteRandom final : public Random {
 public:
  explicit RemoteRandom(SimulatorLink* link) : link_(link) {}
  uint64_t Next(Draw purpose) override;

 private:
  SimulatorLink* const link_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_GUEST_REMOTE_RUNTIME_H_
