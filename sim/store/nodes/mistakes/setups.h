// Random setups of a node: its configuration file, its secret and its certificates. A setup is
// either valid or has one known flaw.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_SETUPS_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_SETUPS_H_

#include <map>
#include <string>
#include <vector>

#include "sim/store/nodes/node_cluster.h"

namespace paxosstore::sim {

// A host name that the caller must map to a loopback address.
inline constexpr char kLoopbackHost[] = "own-name";
// In a setup with a secret file, node 3 has this host name and port.
inline constexpr char kThirdHost[] = "third-node";
inline constexpr uint16_t kThirdPeerPort = kPeerPort + 6;

// The setup of node 1 of the cluster "spare".
struct NodeSetup {
  // Returns the contents of kConfigDirectory.
  FileTree Files() const;
  // Returns the number of the last line that the part `name` has in the configuration file.
  size_t LastLineOf(const std::string& name) const;

  // A name with a dot is that of a file. Any other name is that of a field of the configuration,
  // and has the text that follows it there. A part with an empty text is left out.
  std::map<std::string, std::string> parts;
  std::string public_file;  // the name of a file that all users can read, or empty
  std::string cause;  // The error message must contain this text, which is empty for a valid setup.

  // The other members describe the result of DrawSetup.
  std::vector<uint32_t> members;  // the initial members, zone by zone
  uint32_t shards = 1;
  std::vector<std::string> keys;
  bool accepts_unproven = false;
  std::string client_tls = "off", peer_tls = "off";
};

// Returns a valid setup in which the node listens at the usual ports.
NodeSetup DrawSetup(RandomStream& random);
// Replaces a few parts of a result of DrawSetup by wrong or unusual ones.
void VarySetup(RandomStream& random, NodeSetup* setup);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_SETUPS_H_
