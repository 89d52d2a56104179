// The oracles that watch how replicas evaluate commands, and what they need to know of a world.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_COMMAND_WATCH_H_
#define PAXOSSTORE_SIM_STORE_WORLD_COMMAND_WATCH_H_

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
  // Only the options and the judge of `world` need to be constructed at this point.
  explicit CommandWatch(World* world);

  // With correct clocks, the store removes expired keys although no client asks for them. Returns a
  // text if a replica still has a key of the object whose deadline is before `now`.
  std::optional<std::string> FindExpiredKey(const std::string& object,
                                            const std::vector<ReplicaState>& replicas,
                                            Instant now) const;

  RequestLog requests;
  StoreTime store_time;
  SizeLimit size_limit;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_COMMAND_WATCH_H_
