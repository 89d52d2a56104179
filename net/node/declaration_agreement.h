// Agrees with the other nodes on the cluster's declared objects. A node always serves by the
// cluster's record (core/cluster/declaration_record.h). Its file only requests a change, in steps
// that are each one compare-and-set of that record:
//
// 1. A member whose file differs from the record enters its request, unless it finds a key that
//    would belong to another object after the change.
// 2. When all members have entered the same request, one of them begins the change.
// 3. Each member closes its gates (core/cluster/object_gate.h) for the objects that the change
//    creates or abandons, and then enters that it has paused.
// 4. When all members have paused, one of them searches for keys again. No write to those objects
//    can be acknowledged any more, so this search is conclusive. The member commits the change if
//    it finds no key, and otherwise cancels it.
//
// A node that starts, or becomes a member, reads the record before it serves. So no member serves
// by older declarations than the agreed ones. Any member may cancel a change, so a node that dies
// during one blocks nothing. Safety does not depend on any timeout.
//
// If keys prevent a new prefix, an operator can ask a member to move them (CLUSTER MOVEKEYS):
//
// 1. That member, the mover, begins a change whose record has a KeyMove. All members pause as
// above.
// 2. The mover copies the keys into the new objects (key_mover.h), and commits the change. The old
//    objects stay as they are, so any member can cancel the change if the mover fails.
// 3. The write that commits or cancels the change gives the KeyMove a new id. Each member enters
//    into the record that its gates know this id. From then on, no replica evaluates a delayed
//    write of the mover.
// 4. One member deletes the unused copies of the keys: the old ones after a commit, and the new
// ones
//    after a cancellation. Then it removes the KeyMove from the record. No other change begins
//    before that, so the unused copies never become visible.
#ifndef PAXOSSTORE_NET_NODE_DECLARATION_AGREEMENT_H_
#define PAXOSSTORE_NET_NODE_DECLARATION_AGREEMENT_H_

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/cluster/object_gate.h"
#include "net/node/address_book.h"
#include "net/node/config.h"
#include "net/node/key_mover.h"
#include "net/server/server.h"
#include "net/transport/declaration_use.h"

namespace paxosstore {

// All methods after Prepare run on the node's first event loop.
class DeclarationAgreement {
 public:
  struct Context {
    Executor* executor = nullptr;
    net::Backend* backend = nullptr;
    net::Server* server = nullptr;
    const Placement* placement = nullptr;
    const AddressBook* book = nullptr;
    // Returns the nodes that prevent a change: members that are down, and older versions.
    std::function<std::set<NodeId>()> unready;
    // Whether the node has started on an empty data directory.
    bool is_first_start = false;
  };

  // All pointers, also those of the context, must stay valid while the node runs.
  DeclarationAgreement(System* system, const NodeConfig* config,
                       std::shared_ptr<spdlog::logger> log);

  ObjectGate* gate(ShardId shard) { return &gates_[shard.value()]; }
  DeclarationUse* use() { return &use_; }
  // Inspects the data directory. Call this before any connection is made.
  [[nodiscard]] absl::Status Prepare();
  void Start(Context context);
  // Reads the record now if a replica is waiting for that. Call this often.
  void Poll();
  // Returns whether a starting node should delay serving clients, because it has not read the
  // cluster's declarations yet, or its own are still to be adopted. Always false from one second
  // after Start.
  bool IsWorthWaitingFor() const;

 private:
  void Read();
  void ReadLater();
  void OnRecord(const DeclarationRecord& record, uint64_t joins);
  void TakeNextStep();
  void RequestChange();
  void ContinueChange();
  // Enters into the record that this member has paused, and raises the token floors.
  void EnterPause();
  // Commits the change in progress if `verdict` is OK, and otherwise cancels it.
  void EndChange(const absl::Status& verdict);
  void BeginMove();
  void ContinueCopy();
  void ContinueCleanup();
  // Starts a KeyMover for the current phase of the key move, if the record shows that all members
  // know this phase.
  void StartMover();
  // Ends the operator's request for a key move. `failure` is the reason that CLUSTER MOVEKEYS
  // STATUS reports, and is empty if the move was committed or is not needed.
  void CloseMoveRequest(const std::string& failure);
  // Returns a random number that is valid as a client's id.
  uint64_t DrawId() const;
  void NoteSearch(const absl::Status& verdict, Instant began);
  void Write(DeclarationRecord record);
  // Returns the nodes that keep the cluster from adopting this node's setting single_objects: those
  // that are down, run an older version, or have not requested the same setting.
  std::set<NodeId> Awaited() const;
  // Passes the cluster's declarations and the state of the agreement to the server, and logs them,
  // if they have changed since the last call.
  void Report();
  bool IsMember() const { return context_.book->Members().contains(config_->self); }
  bool LacksRecord() const { return use_.reads_record && read_at_joins_ != use_.joins.load(); }
  Instant Now() const { return system_->clock().Now(); }

  System* const system_;
  const NodeConfig* const config_;
  const std::shared_ptr<spdlog::logger> log_;
  Context context_;
  DeclarationUse use_;
  std::vector<ObjectGate> gates_;  // indexed by shard
  bool has_marker_ = false;        // whether kDeclaresFile is durable

  DeclarationRecord record_;
  // How often this node had joined a shard when it began to read `record_`, or nullopt before the
  // first read. After another join, the record has to be read again.
  std::optional<uint64_t> read_at_joins_;
  // Why this node's request is refused, according to the last search for keys; empty if it is not.
  std::string refusal_;
  net::DeclarationStatus reported_;
  // The id of the key move that this process has begun, until the record no longer has that id.
  std::optional<uint64_t> own_move_;
  std::shared_ptr<KeyMover> mover_;  // null unless this node works on the move's current phase
  struct {
    bool is_busy = false;  // whether a step is in progress; otherwise `timer` may be set
    TimerId timer;
    Duration delay;
    Instant started, next_search;
    // When this node first saw the current change, or last saw that its keys can be copied.
    std::optional<Instant> change_seen;
  } pace_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_DECLARATION_AGREEMENT_H_
