// What a new node needs of its cluster, in one line: a member's settings, and the secret.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_JOIN_TOKEN_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_JOIN_TOKEN_H_

#include <string>

#include "absl/status/statusor.h"

namespace paxosstore::paxosctl {

struct JoinToken {
  std::string config;  // the text of a configuration file
  std::string secret;  // the text of cluster.secret; empty: there is none
};

// Not encrypted.
std::string ToLine(const JoinToken& token);
// White space is ignored. InvalidArgument if it is no token, or not a whole one.
absl::StatusOr<JoinToken> ParseJoinToken(std::string line);

}  // namespace paxosstore::paxosctl

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_JOIN_TOKEN_H_
