// Which nodes this one names to its clients, and where they are.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_ADDRESS_BOOK_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_ADDRESS_BOOK_H_

#include <map>
#include <vector>

#include "core/paxoslog/configuration.h"
#include "core/replica/group/placement.h"
#include "net/server/options.h"
#include "tools/paxosstored/config.h"

namespace paxosstore {

class AddressBook {
 public:
  using Peer = net::NodeFacts::Peer;

  explicit AddressBook(const NodeConfig& config);

  // The node itself says that it is there. False: that was known.
  bool Move(const Peer& peer);
  void SetMembers(const Configuration& now);

  // This node, and the members of which it knows where they are; ascending.
  const std::vector<Peer>& peers() const { return peers_; }
  // How clients are to spread over them.
  const Placement& routes() const { return routes_; }

 private:
  void Update();

  const NodeId self_;
  Placement routes_;
  std::vector<NodeId> members_;
  std::map<NodeId, Peer> known_;
  std::vector<Peer> peers_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_ADDRESS_BOOK_H_
