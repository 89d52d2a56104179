// Connects the settings of shards (shard.proto) with the options that they set, for real and
// simulated nodes.
#ifndef PAXOSSTORE_NET_NODE_SETTINGS_SHARD_SETTINGS_H_
#define PAXOSSTORE_NET_NODE_SETTINGS_SHARD_SETTINGS_H_

#include <cstdint>

#include "core/replica/context/shard_options.h"
#include "net/node/settings/fields.h"
#include "storage/engines/engine_options.h"
#include "storage/options.h"

namespace paxosstore::settings {

// Describes the node whose shard settings are being checked. A real node refuses values that make
// no sense on a machine. A simulated node accepts all values that work, so that a short run covers
// many events.
struct Host {
  uint32_t shards = 1;
  bool simulated = false;

  // Returns the limit that applies to this node: `of_simulated` if it is simulated, else `of_node`.
  template <typename T>
  T Bound(T of_node, T of_simulated) const {
    return simulated ? of_simulated : of_node;
  }
};

struct ShardParts {
  ShardOptions* shard;
  storage::StoreOptions* store;
  storage::EngineOptions* engines;
};

// Reads the settings `consensus`, `store` and `engines` into `parts` if `io` is a FieldReader, or
// writes them from `parts` if `io` is a FieldWriter.
template <typename Io>
void BindShard(const Io& io, const Host& host, const ShardParts& parts);

}  // namespace paxosstore::settings

#endif  // PAXOSSTORE_NET_NODE_SETTINGS_SHARD_SETTINGS_H_
