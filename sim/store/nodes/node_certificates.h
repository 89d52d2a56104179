// The certificates of simulated nodes (paxsim/computer.h), and the line of their
// configuration files that names them.
#ifndef PAXOSSTORE_SIM_STORE_NODES_NODE_CERTIFICATES_H_
#define PAXOSSTORE_SIM_STORE_NODES_NODE_CERTIFICATES_H_

#include <paxsim/computer.h>

#include <memory>
#include <string>

#include "sim/store/library.h"
#include "sim/store/nodes/node_options.h"

namespace paxosstore::sim {

inline constexpr char kCertificateFile[] = "node.crt", kKeyFile[] = "node.key",
                      kCaFile[] = "ca.crt";
// A cluster starts with the first authority, and may change to the second. Clients trust both.
inline constexpr char kFirstCa[] = "first-ca", kSecondCa[] = "second-ca",
                      kBothCas[] = "first-ca\nsecond-ca";

// The certificates that the operator currently gives to nodes.
struct NodeCertificates {
  SimCertificate Of(NodeId node) const;
  // Returns the certificate, the key and the authorities, for the node's configuration directory.
  FileTree FilesOf(NodeId node) const;

  std::string issuer = kFirstCa;
  std::string trusted = kFirstCa;
  // Whether some nodes may still run with an earlier mode than the one in their files.
  bool is_switching = false;
};

bool UsesTls(const NodeOptions& options);
// Returns the configuration file `text` with the TLS settings of `options`.
std::string WithTlsSettings(const std::string& text, const NodeOptions& options);
// Returns the context of a client of the cluster.
std::unique_ptr<TlsContext> NewClientTls(System& system);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_NODE_CERTIFICATES_H_
