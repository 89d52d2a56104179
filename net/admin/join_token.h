// What a new node needs to join a cluster, in one line: a member's settings and the secret.
#ifndef PAXOSSTORE_NET_ADMIN_JOIN_TOKEN_H_
#define PAXOSSTORE_NET_ADMIN_JOIN_TOKEN_H_

#include <string>
#include <string_view>

#include "absl/status/statusor.h"

namespace paxosstore::admin {

// The text with which every join token begins.
inline constexpr std::string_view kTokenBegins = "paxosstore-join-1.";

struct JoinToken {
  std::string config;  // the text of a configuration file
  // The contents of the file cluster.secret; empty if the cluster has no secret.
  std::string secret;
};

// Encodes the token as one line. The line is not encrypted.
std::string ToLine(const JoinToken& token);
// Decodes a line that ToLine produced, ignoring white space. Returns InvalidArgument if `line` is
// not a token, or is truncated or damaged.
absl::StatusOr<JoinToken> ParseJoinToken(std::string line);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_JOIN_TOKEN_H_
