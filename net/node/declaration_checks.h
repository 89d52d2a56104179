// The checks that precede a change of the cluster's declared objects. Each function calls `done`
// once, possibly inside the call. `backend` must stay alive until then.
#ifndef PAXOSSTORE_NET_NODE_DECLARATION_CHECKS_H_
#define PAXOSSTORE_NET_NODE_DECLARATION_CHECKS_H_

#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "core/cluster/declared_objects.h"
#include "net/server/backend.h"

namespace paxosstore {

// Returns a request for the valid command `words` on an internal object.
Request InternalRequest(std::string_view object, std::vector<std::string> words);

// Searches for a key whose object under the declarations `from` does not exist under `to`. The
// search covers all writes that were acknowledged before it began. Its result is OK if there is no
// such key, FailedPrecondition with the name of one, or Unavailable.
void CheckNoKeyMoves(net::Backend& backend, const DeclaredObjects& from, const DeclaredObjects& to,
                     uint32_t data_format, absl::AnyInvocable<void(absl::Status) &&> done);

// Confirms by a linearizable read that this node knows the newest members of each shard, and that
// all of them are among `nodes`.
void ConfirmMembersAmong(net::Backend& backend, const Placement& placement, std::set<NodeId> nodes,
                         absl::AnyInvocable<void(bool confirmed) &&> done);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_DECLARATION_CHECKS_H_
