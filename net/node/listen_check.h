// Detects a node that would listen only on loopback by accident. Debian's installer maps the name
// of a machine to 127.0.1.1 in /etc/hosts, and by default a node listens at the address of its
// name.
#ifndef PAXOSSTORE_NET_NODE_LISTEN_CHECK_H_
#define PAXOSSTORE_NET_NODE_LISTEN_CHECK_H_

#include "absl/status/status.h"
#include "net/node/config.h"

namespace paxosstore {

// Returns FailedPrecondition, with the remedy, if the node listens at its host name, that name
// resolves to loopback, and the host of another node does not. Blocks while it looks the names up,
// and ignores those that do not resolve.
[[nodiscard]] absl::Status CheckListensForOthers(System& system, const NodeConfig& config);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_LISTEN_CHECK_H_
