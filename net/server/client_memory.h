// The memory budget that all clients of a node share. It covers the commands that have not started,
// including those queued by MULTI, and the replies and messages that are not sent yet.
//
// While the budget is used up, connections stop reading ahead and start fewer reads at a time, and
// the largest one that makes no progress is disconnected. Commands in flight and published messages
// can still add to the total. At kHardLimitFactor times the budget, the largest connection is
// therefore disconnected even if it makes progress.
//
// Any thread may use this class.
#ifndef PAXOSSTORE_NET_SERVER_CLIENT_MEMORY_H_
#define PAXOSSTORE_NET_SERVER_CLIENT_MEMORY_H_

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

#include "core/runtime/runtime.h"
#include "net/server/locked.h"

namespace paxosstore::net {

class ClientMemory {
 public:
  static constexpr Duration kStalledAfter = Seconds(5);
  static constexpr size_t kHardLimitFactor = 4;

  struct Usage {
    uint64_t client = 0;  // Session::id
    size_t loop = 0;      // the index of the event loop that serves the client
    size_t bytes = 0;
    Instant progress_at;
  };

  explicit ClientMemory(size_t budget) : budget_(budget) {}

  // Replaces what is known about a client. A client with 0 bytes is forgotten.
  void Update(const Usage& usage);
  bool IsUsedUp() const;
  bool IsAboveHardLimit() const { return total_ > kHardLimitFactor * budget_; }
  // Returns the next client that the caller must disconnect, if any, and stops counting its bytes.
  std::optional<Usage> Evict(Instant now);

 private:
  const size_t budget_;
  std::atomic<size_t> total_ = 0;
  // The clients by id. One that is evicted stays here with 0 bytes until it is closed.
  Locked<std::map<uint64_t, Usage>> clients_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_CLIENT_MEMORY_H_
