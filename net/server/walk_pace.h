// How many objects KEYS and FLUSHALL take at a time. Few, so that others have their turn. But
// clients may add keys ahead of the walk faster than that, and it would never end. So once it has
// passed as many as the shard had at first, it takes more than they can have under way.
#ifndef PAXOSSTORE_NET_SERVER_WALK_PACE_H_
#define PAXOSSTORE_NET_SERVER_WALK_PACE_H_

#include <cstdint>
#include <optional>

namespace paxosstore::net {

// For one shard.
class WalkPace {
 public:
  uint32_t objects() const { return passed_ > at_first_.value_or(0) ? kHurried : kUsual; }
  // `live_keys`: of the whole shard.
  void OnPage(uint64_t keys, uint64_t live_keys) {
    at_first_ = at_first_.value_or(live_keys);
    passed_ += keys;
  }

 private:
  static constexpr uint32_t kUsual = 512, kHurried = 8192;

  std::optional<uint64_t> at_first_;
  uint64_t passed_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_WALK_PACE_H_
