// The address of a Redis server: redis[s]://[[user]:password@]host[:port][/database].
#ifndef PAXOSSTORE_NET_ADMIN_REDIS_URL_H_
#define PAXOSSTORE_NET_ADMIN_REDIS_URL_H_

#include <cstdint>
#include <optional>
#include <string_view>

#include "net/client/store_client.h"

namespace paxosstore::admin {

struct RedisUrl {
  StoreClientOptions client;  // Its node, user and password are set.
  bool uses_tls = false;
  std::optional<uint32_t> database;
};

// Returns nullopt if `text` is malformed. The user and the password may have escapes such as %40.
std::optional<RedisUrl> ParseRedisUrl(std::string_view text);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_REDIS_URL_H_
