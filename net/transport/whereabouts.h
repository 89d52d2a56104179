// Chooses the address at which another node is dialled: the configured one, or the one that the
// node announces. The node may be on a new machine whose address nobody else has configured. But
// the configured address may be the only one that works from this node, so it is tried first.
#ifndef PAXOSSTORE_NET_TRANSPORT_WHEREABOUTS_H_
#define PAXOSSTORE_NET_TRANSPORT_WHEREABOUTS_H_

#include <string>
#include <utility>

#include "core/wire/codec.h"

namespace paxosstore::net {

// Returns whether both addresses are known and differ.
inline bool AreApart(const Place& a, const Place& b) {
  return a.peer_port != 0 && b.peer_port != 0 && (a.host != b.host || a.peer_port != b.peer_port);
}

class Whereabouts {
 public:
  Whereabouts(std::string host, uint32_t port) : configured_{std::move(host), port, 0} {}

  // Returns the address to dial now: either the configured one or the announced one.
  const Place& now() const { return moved_ ? told_ : configured_; }
  // Returns whether the address that is being dialled is the one that the node announces, `told`.
  // If not, `told` may be unreachable from here.
  bool IsAt(const Place& told) const { return moved_ || IsSame(told, configured_); }
  // Records the address that the node announces. Returns true if the address is new.
  bool Receive(const Place& told) {
    const bool is_known = told.peer_port == 0 || IsSame(told, configured_) || IsSame(told, told_);
    if (is_known) return false;
    told_ = told;
    moved_ = false;
    return true;
  }
  // Switches between the node's configured and announced address after a failed connection attempt.
  // Returns false if the node has announced no other address.
  bool TryOther() {
    if (told_.peer_port == 0) return false;
    moved_ = !moved_;
    return true;
  }

 private:
  static bool IsSame(const Place& a, const Place& b) {
    return a.host == b.host && a.peer_port == b.peer_port;
  }

  Place configured_;
  // The address that the node has announced; its port is 0 until there is one.
  Place told_;
  bool moved_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_WHEREABOUTS_H_
