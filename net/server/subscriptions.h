// Who listens to which channels on one loop. What is published is in no log: whoever does not
// listen at that moment never gets it.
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

  // `client` is the number of a connection.
  void Add(Kind kind, const std::string& name, uint64_t client);
  void Remove(Kind kind, const std::string& name, uint64_t client);
  void RemoveAll(uint64_t client);

  std::vector<std::string> Of(Kind kind, uint64_t client) const;
  // Channels and patterns together.
  size_t CountOf(uint64_t client) const;

  struct Listener {
    uint64_t client;
    std::optional<std::string> pattern;  // through which it listens; none: to the channel itself
  };
  std::vector<Listener> ListenersTo(std::string_view channel) const;

  using Clients = absl::btree_set<uint64_t>;
  using ByName = absl::btree_map<std::string, Clients, std::less<>>;
  const ByName& clients(Kind kind) const { return clients_[static_cast<size_t>(kind)]; }

 private:
  std::array<ByName, 2> clients_;                                                 // by kind
  std::array<absl::btree_map<uint64_t, absl::btree_set<std::string>>, 2> names_;  // and the reverse
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SUBSCRIPTIONS_H_
