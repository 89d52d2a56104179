// The replies to INFO and CLUSTER MEMBERS, which consist of "name:value" lines.
#ifndef PAXOSSTORE_NET_SERVER_STATUS_TEXT_H_
#define PAXOSSTORE_NET_SERVER_STATUS_TEXT_H_

#include <string>
#include <vector>

#include "net/server/figures.h"

namespace paxosstore::net {

// Returns the sections `asked` of INFO, or the default sections if `asked` is empty.
std::string InfoText(const ServerCore& core, const ServerFigures& server,
                     const BackendSnapshot& snapshot, const std::vector<std::string>& asked);

// Returns the reply to CLUSTER MEMBERS.
std::string MembersText(const NodeFacts& node, const std::vector<Membership>& shards);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_STATUS_TEXT_H_
