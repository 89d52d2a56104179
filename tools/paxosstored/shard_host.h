// One shard of the node: its loop and thread, its disk and store, its network, and the Shard that
// uses them.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_HOST_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_HOST_H_

#include <atomic>
#include <memory>
#include <thread>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/replica/group/placement.h"
#include "core/replica/shard.h"
#include "net/asio_executor.h"
#include "net/system_clock.h"
#include "net/system_random.h"
#include "net/transport/tcp_network.h"
#include "storage/posix/posix_disk.h"
#include "storage/stores.h"
#include "tools/paxosstored/config.h"

namespace paxosstore {

class ShardHost {
 public:
  // `config` and `placement` must outlive the host.
  ShardHost(const NodeConfig* config, const Placement* placement, ShardId shard,
            std::shared_ptr<spdlog::logger> log);
  // REQUIRES: the thread has been joined.
  ~ShardHost();
  ShardHost(const ShardHost&) = delete;
  ShardHost& operator=(const ShardHost&) = delete;

  // Locks the data folder, checks that its formats are known, and takes the port. Call this before
  // the thread starts.
  [[nodiscard]] absl::Status Prepare();

  // Either `opened` or `failed` runs, on this shard's thread. `failed` may also run later, when the
  // store fails.
  struct Events {
    absl::AnyInvocable<void() &&> opened;
    absl::AnyInvocable<void(absl::Status)> failed;
    absl::AnyInvocable<void(const Configuration&)> members;  // Shard::Context::on_members
  };
  // Starts the thread, which recovers the store and then serves.
  void Start(Events events);
  // May be called from any thread. `drained` runs on the shard's thread when no request is in
  // progress any more.
  void Drain(absl::AnyInvocable<void() &&> drained);
  // May be called from any thread.
  void Stop() { loop_.Stop(); }
  void Join();

  net::AsioExecutor& loop() { return loop_; }
  net::TcpNetwork& network() { return *network_; }
  // REQUIRES: `opened` has run.
  Shard& shard() { return *shard_; }
  ShardId id() const { return id_; }
  const storage::EngineSet& engines() const { return *stores_.engine; }
  Incarnation incarnation() const { return stores_.entries->incarnation(); }
  // A recent value of ShardStats::voters. May be read from any thread.
  const std::atomic<uint32_t>& voters() const { return count_.voters; }
  const std::atomic<uint32_t>& members() const { return count_.members; }

 private:
  void OpenStore();
  void OnStoreOpen(absl::Status status);
  void Serve();
  void OnMembers(const Configuration& now);
  void AwaitOthers(Instant deadline);
  void WatchRoom(bool had_room);
  void WatchQuarantine(uint64_t files_before);
  void WatchCopies(uint64_t told, uint64_t before);
  void WatchVoters(uint32_t before);
  std::string folder() const;

  const NodeConfig* config_;
  const Placement* placement_;
  const ShardId id_;
  std::shared_ptr<spdlog::logger> log_;
  Events events_;
  Instant opening_since_;

  // In the order of their dependencies.
  net::AsioExecutor loop_;
  net::SystemClock clock_;
  net::SystemRandom random_;
  std::unique_ptr<storage::PosixDisk> disk_;
  std::unique_ptr<net::TcpNetwork> network_;
  storage::Stores stores_;
  std::unique_ptr<Shard> shard_;
  struct {
    std::atomic<uint32_t> voters{UINT32_MAX};  // until the others have had time to answer
    std::atomic<uint32_t> members{0};
  } count_;
  std::thread thread_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_HOST_H_
