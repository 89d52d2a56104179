// Tells a cluster from an earlier one with the same name and nodes.
//
// Nodes that all start on empty folders found a new cluster, also if their disks are only not
// mounted. If one folder of the earlier cluster took part in it, its entries would pass for chosen
// ones and replace what clients have written since. So each founding of a shard has a random id.
//
// A node with an empty folder proposes an id. It takes a settled id from whoever has one. If it has
// met all founders and none has one, it settles on the proposal of the first founder. Nodes whose
// settled ids differ refuse each other. Older programs have no id, and are never refused.
#ifndef PAXOSSTORE_NET_TRANSPORT_FOUNDING_H_
#define PAXOSSTORE_NET_TRANSPORT_FOUNDING_H_

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/base/ids.h"
#include "core/wire/codec.h"

namespace paxosstore::net {

class Founding {
 public:
  // `own` is durable. `founders`: of the shard; none if this node never takes part in a founding.
  // `keep` makes the id durable when it is settled.
  Founding(NodeId self, FoundingId own, const std::vector<NodeId>& founders,
           absl::AnyInvocable<void(FoundingId)> keep);

  const FoundingId& id() const { return id_; }
  // A node has proved itself. Returns why it has to be refused; empty if it need not.
  std::string Meet(NodeId node, FoundingId its);

 private:
  void Settle(uint64_t number);

  FoundingId id_;
  std::map<NodeId, uint64_t> proposals_;  // by founder; 0: not heard
  absl::AnyInvocable<void(FoundingId)> keep_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_FOUNDING_H_
