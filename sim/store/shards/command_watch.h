// The oracles that watch how replicas evaluate commands, and what they need to know of a world.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_COMMAND_WATCH_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_COMMAND_WATCH_H_

#include <optional>
#include <string>
#include <vector>

#include "sim/store/oracles/convergence.h"
#include "sim/store/oracles/request_log.h"
#include "sim/store/oracles/size_limit.h"
#include "sim/store/oracles/store_time.h"

namespace paxosstore::sim {

class World;

struct CommandWatch {
  // Creates the oracles that check how the replicas of `world` evaluate commands. Only the options
  // and the judge of `world` need to be constructed at this point.
  explicit CommandWatch(World* world);

  // Describes a key of `object` that the replicas still store although it expired before `now`. The
  // store must remove such keys by itself. Returns nullopt if there is none, or if a clock has ever
  // been wrong.
  std::optional<std::string> FindExpiredKey(const std::string& object,
                                            const std::vector<ReplicaState>& replicas,
                                            Instant now) const;

  RequestLog requests;
  StoreTime store_time;
  SizeLimit size_limit;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_COMMAND_WATCH_H_
