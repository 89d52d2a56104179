// The file with the cluster's secret: cluster.secret beside the configuration, unless that names
// another one. It is not part of the configuration, which people show to each other, and which
// older programs have to be able to read.
//
// Each line is a key, the word "unproven" (ClusterSecret::accepts_unproven), empty, or a # comment.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_SECRET_FILE_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_SECRET_FILE_H_

#include <string>

#include "absl/status/statusor.h"
#include "net/transport/cluster_secret.h"
#include "tools/paxosstored/config.h"

namespace paxosstore {

inline constexpr char kSecretFileName[] = "cluster.secret";

// Errors name the file and the line, never a key. No file is no error if the configuration names
// none, and no other node has an address beyond loopback.
absl::StatusOr<net::ClusterSecret> LoadSecret(const NodeConfig& config);
// Makes a file which only its owner can read. An error if it exists.
absl::Status WriteNewPrivateFile(const std::string& path, const std::string& text);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_SECRET_FILE_H_
