// What the node's log says about one shard. Clients are told by each answer; whoever reads only the
// log is told once.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_NEWS_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_NEWS_H_

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "core/paxoslog/entry_store.h"
#include "core/replica/shard_stats.h"

namespace spdlog {
class logger;
}

namespace paxosstore {

class ShardNews {
 public:
  ShardNews(ShardId shard, std::string folder, std::shared_ptr<spdlog::logger> log)
      : shard_(shard.value()), folder_(std::move(folder)), log_(std::move(log)) {}

  const std::string& folder() const { return folder_; }

  void Warn(const std::string& line);
  void OnOpening(Instant now) { opening_since_ = now; }
  // `is_member`: as far as the node knows.
  void OnOpened(const EntryStore& store, bool is_member, Instant now);
  void OnMembers(const Configuration& now);
  void OnGivenAway();
  // Call it every second while the store is open.
  void Look(const ShardStats& now);

 private:
  const uint32_t shard_;
  const std::string folder_;
  const std::shared_ptr<spdlog::logger> log_;
  Instant opening_since_;
  ShardStats before_;
  uint64_t copies_told_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_NEWS_H_
