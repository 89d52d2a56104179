// Enforces the role and the key prefixes of a user who has logged in (docs/SECURITY.md).
#ifndef PAXOSSTORE_NET_SERVER_USER_LIMITS_H_
#define PAXOSSTORE_NET_SERVER_USER_LIMITS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/model/reply.h"
#include "net/server/session.h"

namespace paxosstore::net {

// Returns whether the session has logged in as a user who is not an administrator.
inline bool IsLimited(const Session& session) {
  return session.account != nullptr && session.account->role != UserRole::kAdmin;
}

// Returns a NOPERM error if the session's user may not run `argv`. A refusal makes the current
// transaction fail. A script is not refused, but rewritten so that it runs within the same limits.
// REQUIRES: IsLimited(session), and an EVALSHA of a known script has been replaced by EVAL.
std::optional<model::Reply> ApplyUserLimits(Session& session, std::vector<std::string>& argv);

// Returns the id under which the store remembers the requests of the client `number` of CLIENT
// ONCE. Each limited user has separate ids, so it can neither read the remembered replies of other
// users nor suppress their requests.
ClientId ClientIdOf(const Session& session, uint64_t number);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_USER_LIMITS_H_
