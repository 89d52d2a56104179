// Keeps a command from running in another way than its client has asked for with SELECT or CLIENT
// ONCE. Many clients send the command without waiting for the replies to these, or ignore them.
#ifndef PAXOSSTORE_NET_SERVER_COMMAND_GUARDS_H_
#define PAXOSSTORE_NET_SERVER_COMMAND_GUARDS_H_

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/reply.h"
#include "net/server/session.h"

namespace paxosstore::net {

// If `argv` is SELECT or CLIENT ONCE, records in `session` that it has failed. Its handler undoes
// that when it succeeds. Call this before anything can refuse the command.
void PresumeFailure(Session& session, const std::vector<std::string>& argv);

// Returns an error if `argv` needs a database after a failed SELECT, or cannot be executed under
// the pending request id. Drops that id if it is meant for `argv` and will not reach the store.
std::optional<model::Reply> GuardCommand(Session& session, const std::vector<std::string>& argv);

// Returns an error if a retry of `transaction` could repeat an effect or end differently.
std::optional<model::Reply> CheckNamedTransaction(const Transaction& transaction,
                                                  const NodeFacts& node);

// Returns the error for a request with which CLIENT ONCE cannot be used. `what` describes it.
model::Reply CannotBeNamedError(std::string_view what);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_COMMAND_GUARDS_H_
