// Keeps a replica from serving an object that is not the home of its keys under the cluster's
// declarations. Every request ends at a replica, so it does no harm if the node that has chosen the
// request's object knows outdated declarations. Only the shard's thread may use its gate.
#ifndef PAXOSSTORE_CORE_CLUSTER_OBJECT_GATE_H_
#define PAXOSSTORE_CORE_CLUSTER_OBJECT_GATE_H_

#include <cstdint>
#include <optional>

#include "core/cluster/declaration_record.h"
#include "core/messages/request.h"

namespace paxosstore {

class ObjectGate {
 public:
  // The state that the gates of all shards of a node share.
  class NodeState {
   public:
    virtual ~NodeState() = default;
    // Returns whether a replica must know the record of declarations in order to serve any key.
    virtual bool NeedsRecord() const = 0;
    // Returns the data format of the node.
    virtual uint32_t DataFormat() const = 0;
    // Records that the node has become a member of a shard, and returns how often it has done so.
    virtual uint64_t CountJoin() = 0;
  };

  // `node` must outlive the gate.
  explicit ObjectGate(NodeState* node) : node_(node) {}

  // Returns why `request` must be refused, or null if it may begin.
  const char* Refusal(const Request& request) const {
    return node_->NeedsRecord() || request.object[0] == '{' ? FindRefusal(request) : nullptr;
  }
  // Returns whether Refusal must be asked again each time that `request` is evaluated. That holds
  // for the writes that would destroy moved keys if they ran late.
  bool MustRecheck(const Request& request) const {
    return has_followed_ && MayHarmMovedKeys(request);
  }
  // Returns the lowest token that a named write to `object` may have, which is 0 unless a change of
  // the declarations has affected the object. It is in the future if clocks were ahead at that
  // time.
  uint64_t LowestToken(const std::string& object) const;
  // Returns the result for a named write that may have taken effect while its keys belonged to
  // another object, or else nullopt.
  std::optional<Result> Expiration(const Request& request) const;
  // Replaces a successful `result` that must not be shown, because the declarations have changed or
  // become known since its request began.
  void Review(const Request& request, Result& result) const {
    if (node_->NeedsRecord() && result.outcome == Outcome::kOk) Correct(request, result);
  }

  // Makes the gate enforce the declarations in `record`. `joins` is how often the node had joined a
  // shard before it read the record. A record that was read before the node joined this shard may
  // be outdated, and is ignored.
  void Follow(const DeclarationRecord& record, uint64_t joins);
  // Records whether this node is a member of the shard. Call this at the start, and before the
  // shard serves under a new membership.
  void SetMember(bool is_member);

 private:
  static bool MayHarmMovedKeys(const Request& request);
  const char* FindRefusal(const Request& request) const;
  void Correct(const Request& request, Result& result) const;

  NodeState* node_;
  std::optional<DeclarationRecord> record_;
  bool has_followed_ = false;  // whether Follow has ever been called
  bool is_member_ = true;
  uint64_t joined_at_ = 0;  // the node's count of joins after it has last joined this shard
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_OBJECT_GATE_H_
