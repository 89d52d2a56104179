// Writes the events of one shard to the node's log. Clients learn of a problem from every reply;
// the log reports it only once.
#ifndef PAXOSSTORE_NET_NODE_SHARD_LOG_H_
#define PAXOSSTORE_NET_NODE_SHARD_LOG_H_

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "core/paxoslog/entry_store.h"
#include "core/replica/context/shard_stats.h"

namespace spdlog {
class logger;
}

namespace paxosstore {

class ShardLog {
 public:
  ShardLog(ShardId shard, std::string folder, std::shared_ptr<spdlog::logger> log)
      : shard_(shard.value()), folder_(std::move(folder)), log_(std::move(log)) {}

  const std::string& folder() const { return folder_; }

  void Warn(const std::string& line);
  void OnOpening(Instant now) { opening_since_ = now; }
  // Logs what was recovered from the shard's newly opened `store`. `is_member` says whether this
  // node is a member of the shard, as far as it knows.
  void OnOpened(const EntryStore& store, bool is_member, Instant now);
  void OnMembers(const Configuration& now);
  // Logs that the shard has moved to other nodes and that the local replica is being deleted.
  void OnGivenAway();
  // Logs notable changes in the shard's statistics since the last call, such as a full or slow
  // disk. Call this every second while the store is open.
  void Poll(const ShardStats& now);

 private:
  const uint32_t shard_;
  const std::string folder_;
  const std::shared_ptr<spdlog::logger> log_;
  Instant opening_since_;
  ShardStats before_;
  uint64_t copies_told_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_SHARD_LOG_H_
