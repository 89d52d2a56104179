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

  const Place& now() const { return moved_ ? told_ : configured_; }
  // Returns whether the node was reached at the address that it announces. If not, `told` may be
  // unreachable from here.
  bool IsAt(const Place& told) const { return moved_ || IsSame(told, configured_); }
  // Records the address that the node announces. Returns true if the address is new.
  bool Receive(const Place& told) {
    const bool is_known = told.peer_port == 0 || IsSame(told, configured_) || IsSame(told, told_);
    if (is_known) return false;
    told_ = told;
    moved_ = false;
    return true;
  }
  // Switches to the other address after a failed attempt. Returns false if there is no other.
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
  Place told_;  // the announced address; its port is 0 until there is one
  bool moved_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_WHEREABOUTS_H_
