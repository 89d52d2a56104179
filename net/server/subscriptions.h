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

namespace paxosstore::net {

class Subscriptions {
 public:
  enum class Kind : uint8_t { kChannel, kPattern };

  // Subscribes the connection with the id `client` to the channel or pattern `name`.
  void Add(Kind kind, const std::string& name, uint64_t client);
  void Remove(Kind kind, const std::string& name, uint64_t client);
  void RemoveAll(uint64_t client);

  // Returns the channels or the patterns, according to `kind`, to which `client` subscribes.
  std::vector<std::string> Of(Kind kind, uint64_t client) const;
  // Returns the number of channels and patterns to which the client subscribes.
  size_t CountOf(uint64_t client) const;

  struct Listener {
    uint64_t client;
    // The pattern that matched, or nullopt if the client subscribes to the channel itself.
    std::optional<std::string> pattern;
  };
  std::vector<Listener> ListenersTo(std::string_view channel) const;

  using Clients = absl::btree_set<uint64_t>;
  using ByName = absl::btree_map<std::string, Clients, std::less<>>;
  const ByName& clients(Kind kind) const { return clients_[static_cast<size_t>(kind)]; }

 private:
  // The ids of the subscribers of each channel and of each pattern, indexed by Kind.
  std::array<ByName, 2> clients_;
  // The channels and the patterns to which each client subscribes, indexed by Kind.
  std::array<absl::btree_map<uint64_t, absl::btree_set<std::string>>, 2> names_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SUBSCRIPTIONS_H_
