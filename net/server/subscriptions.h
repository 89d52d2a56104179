// The subscriptions of the clients of one loop. Published messages are not stored in any log, so a
// client that is not subscribed at that moment never receives them.
#ifndef PAXOSSTORE_NET_SERVER_SUBSCRIPTIONS_H_
#define PAXOSSTORE_NET_SERVER_SUBSCRIPTIONS_H_

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/container/btree_set.h"
#include "core/wire/relay_message.h"

namespace paxosstore::net {

class Subscriptions {
 public:
  using Kind = SubscriptionKind;

  // Subscribes the connection with the id `client` to the channel or pattern `name`.
  // Add and Remove return whether they have changed anything.
  bool Add(Kind kind, const std::string& name, uint64_t client);
  bool Remove(Kind kind, const std::string& name, uint64_t client);

  // Returns the channels or the patterns, according to `kind`, to which `client` subscribes.
  std::vector<std::string> Of(Kind kind, uint64_t client) const;
  // Returns the number of the client's subscriptions that a confirmation for `kind` reports. As in
  // Redis, channels and patterns are counted together, and shard channels separately.
  int64_t ConfirmedCount(Kind kind, uint64_t client) const;

  struct Listener {
    uint64_t client;
    // The pattern that matched, or nullopt if the client subscribes to the channel itself.
    std::optional<std::string> pattern;
  };
  // Returns the receivers of a message. Patterns do not match shard channels.
  std::vector<Listener> ListenersTo(Kind kind, std::string_view channel) const;

  using Clients = absl::btree_set<uint64_t>;
  using ByName = absl::btree_map<std::string, Clients, std::less<>>;
  const ByName& clients(Kind kind) const { return clients_[static_cast<size_t>(kind)]; }

 private:
  // The ids of the subscribers of each channel and of each pattern, indexed by Kind.
  std::array<ByName, kSubscriptionKinds> clients_;
  // The channels and the patterns to which each client subscribes, indexed by Kind.
  std::array<absl::btree_map<uint64_t, absl::btree_set<std::string>>, kSubscriptionKinds> names_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SUBSCRIPTIONS_H_
