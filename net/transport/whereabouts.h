// Where another node is dialled: where the configuration says, or where the node itself says it is.
// It may be on a new machine, whose address nobody else has configured. But the configured place
// may be the right one for this node alone, so it stays the first one to try.
#ifndef PAXOSSTORE_NET_TRANSPORT_WHEREABOUTS_H_
#define PAXOSSTORE_NET_TRANSPORT_WHEREABOUTS_H_

#include <string>
#include <utility>

#include "core/wire/codec.h"

namespace paxosstore::net {

// Both are known, and they differ.
inline bool AreApart(const Place& a, const Place& b) {
  return a.peer_port != 0 && b.peer_port != 0 && (a.host != b.host || a.peer_port != b.peer_port);
}

class Whereabouts {
 public:
  Whereabouts(std::string host, uint32_t port) : configured_{std::move(host), port, 0} {}

  const Place& now() const { return moved_ ? told_ : configured_; }
  // Whether it was reached where it says it is. Otherwise `told` may be of no use from here.
  bool IsAt(const Place& told) const { return moved_ || IsSame(told, configured_); }
  // The node says where it is. True if that is news.
  bool Hear(const Place& told) {
    const bool is_known = told.peer_port == 0 || IsSame(told, configured_) || IsSame(told, told_);
    if (is_known) return false;
    told_ = told;
    moved_ = false;
    return true;
  }
  // It was not there. True if there is another place to try.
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
  Place told_;  // without port: nothing yet
  bool moved_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_WHEREABOUTS_H_
