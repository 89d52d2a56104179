// The file with the cluster's secret: cluster.secret beside the configuration file, unless the
// configuration names another file. The secret is not part of the configuration, because people
// share configurations, and older versions have to be able to read them.
//
// Each line is a key, the word "unproven" (ClusterSecret::accepts_unproven), empty, or a # comment.
#ifndef PAXOSSTORE_NET_NODE_SECRET_FILE_H_
#define PAXOSSTORE_NET_NODE_SECRET_FILE_H_

#include <string>

#include "absl/status/statusor.h"
#include "net/node/config.h"
#include "net/transport/cluster_secret.h"

namespace paxosstore {

inline constexpr char kSecretFileName[] = "cluster.secret";

// Reads the secret with which the cluster's nodes authenticate each other. Errors name the file and
// the line, never a key. The file may be missing if the configuration names none and all other
// nodes have loopback addresses.
absl::StatusOr<net::ClusterSecret> LoadSecret(System& system, const NodeConfig& config);
// Creates a file that only its owner can read. The file is durable on return. Returns Unavailable
// if the file exists or cannot be written.
absl::Status WriteNewPrivateFile(System& system, const std::string& path, const std::string& text);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_SECRET_FILE_H_
