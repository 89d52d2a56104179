// One replica of a small cluster: the protocol of one object, its disk, and a client that asks for
// a write or a read. It does in a few lines what core/replica does around a protocol, but without
// time: an alarm goes off whenever the explorer chooses.
//
// A replica is a value that inputs change. Messages that it sends, and reports to the oracles, go
// into `Output`.
#ifndef PAXOSSTORE_SIM_STORE_EXPLORE_SMALL_REPLICA_H_
#define PAXOSSTORE_SIM_STORE_EXPLORE_SMALL_REPLICA_H_

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "core/messages/message.h"
#include "core/paxos/state_words.h"
#include "core/replica/protocol/object_protocol.h"
#include "sim/store/oracles/report.h"

namespace paxosstore::sim {

// The only object.
inline constexpr char kObject[] = "x";

// The size of the cluster, and how often each kind of event may happen.
struct SmallWorldLimits {
  uint32_t replicas = 3;
  // Replicas 1 to `writers` each have a client that writes.
  uint32_t writers = 2;
  // The number of writes of each writer.
  uint32_t writes = 1;
  // A client gives up if its write is not chosen in one of the first `entries` entries.
  uint32_t entries = 1;
  // This many replicas after the writers each have a client that reads once.
  uint32_t readers = 0;
  // The number of timeouts.
  uint32_t alarms = 1;
  // The number of power cuts. The replica restarts at once.
  uint32_t crashes = 1;
  // The number of lost disks: 0 or 1.
  uint32_t lost_disks = 0;
  // How often a replica may store that an entry is chosen while it has nothing else to write.
  uint32_t marks = 0;
  // If true, replica 1 owns entry 1 and may use the fast path there.
  bool owned = true;
  // If true, a replica that does not own an entry tries a unanimous ballot first.
  bool unanimous = false;
  // The last `added` replicas join one by one. Then the last `removed` replicas leave one by one.
  uint32_t added = 0, removed = 0;

  // If true, the replica that left last then joins again, as when its slot moves back. It may have
  // removed the object meanwhile. In such a world the last replicas have the clients.
  bool returns = false;
  // If true, the object is the configuration itself: each write is the next change, and a change
  // takes effect only by being chosen. Otherwise this agreement is not modelled, and changes happen
  // whenever the rules allow.
  bool agrees = false;
  // If not 0, the replica (1 to 3) that replica 4 replaces, using a joint quorum. The replaced
  // replica is then the one that is removed, and that returns. Without `added`, the world begins
  // with the joint quorum.
  uint32_t replaced = 0;
  // If true, the replacement is aborted: replica 4 is removed again instead of `replaced`.
  bool given_up = false;
  // Replica 1 proposes this many skip values, to the default object or to the object, and any
  // replica removes its record when it may (small_collector.h). REQUIRES: no changes of members.
  uint32_t skips = 0;

  uint32_t changes() const { return added + removed + (returns ? 1 : 0); }
  // Returns a description of what is invalid about `replaced` or `given_up`, or null.
  const char* FaultOfReplacement() const;
  // Returns the members of the configuration, by their index among all replicas.
  ReplicaSet MembersIn(uint32_t configuration) const;
  // Returns the members of the configuration as a group, including any handover.
  Group GroupIn(uint32_t configuration) const;
  Configuration ConfigurationOf(uint32_t id) const;
};

// A message in transit. Delivery does not consume it: it may arrive late, repeatedly, or never.
struct SentMessage {
  ReplicaIndex from = 0, to = 0;
  uint32_t generation = 0;  // the sender's generation
  Message message;

  void AppendTo(StateWords* words) const;
};

class SmallReplica {
 public:
  // Reports that all other replicas have discarded what `node` sent before it lost its disk.
  struct Forgotten {
    NodeId node;
  };
  // Reports that `node` uses this configuration for quorums from now on.
  struct CountsBy {
    NodeId node;
    uint32_t configuration;
  };
  using Told = std::variant<Report, Forgotten, CountsBy>;
  struct Output {
    std::vector<SentMessage> sent;
    std::vector<Told> told;  // reports to the oracles, in order
    bool read_began = false;
    std::optional<EntryId> answered;  // the version of the answer, if the client got one
    bool reads = false;               // true if the client reads, false if it writes
    size_t written = 0;               // the number of records to sync
  };

  SmallReplica(const SmallWorldLimits* limits, ReplicaIndex self);

  // --- which events are possible now
  bool WantsToAsk() const;
  bool writes() const { return rank() < limits_->writers; }
  size_t unsynced() const { return unsynced_.size(); }
  bool MayMark() const { return protocol_.log().needs_mark(); }
  bool MayTimeOut() const;
  uint32_t generation() const { return generation_; }
  // Returns the generation that messages from `other` must have to be accepted.
  uint32_t heard_as(ReplicaIndex other) const { return heard_as_[other]; }
  bool MayRecover() const { return forgets_votes() && !protocol_.asks_witnesses(); }
  uint32_t configuration() const { return configuration_; }
  bool is_member() const { return limits_->MembersIn(configuration_)[self_]; }
  bool Hears(const SentMessage& sent) const;
  bool MayTakeOver() const;
  bool MayRemove() const;
  // Returns the newest configuration for which this replica has completed its state transfer.
  uint32_t taken_over() const { return taken_over_; }
  // Returns the newest configuration that this replica knows to be chosen. Only meaningful with
  // SmallWorldLimits::agrees.
  uint32_t chosen_configuration() const;
  // Models Reconfiguration::ChangeMayBeChosen. Only meaningful with SmallWorldLimits::agrees.
  bool ChangeMayBeChosen() const;

  // --- events. REQUIRES: the matching function above returns true.
  void Ask(Output* out);  // starts the client's next request
  void Receive(const SentMessage& sent, Output* out);
  void Sync(Output* out);        // syncs the oldest write
  void MarkChosen(Output* out);  // writes that the newest entry is chosen
  void TimeOut(Output* out);
  // Simulates a power cut, which the oldest `kept` unsynced writes survive.
  void Crash(size_t kept, Output* out);
  void LoseDisk(Output* out);
  void PutAside(ReplicaIndex other, uint32_t generation);
  // REQUIRES: all other replicas have discarded what this one sent before it lost its disk.
  void Recover(Output* out);
  // Switches to the next configuration, which has become durable at this replica.
  void Regroup(Output* out);
  void TakeOver(Output* out);
  // Removes the object durably. REQUIRES: the members have completed their state transfer.
  void Remove(Output* out);

  void AppendTo(StateWords* words) const;

 private:
  friend class SmallCollector;
  // The part of a replica that exists only in a world with skips.
  struct Default {
    ObjectProtocol protocol;
    LogState disk = {};
    // Whether the object (not the default object) has a record, in memory and on disk.
    bool recorded = false, recorded_on_disk = false;
    uint32_t skips = 0;  // the number of skip values that this replica has proposed
  };
  enum class Client : uint8_t { kIdle, kWaits, kUnderWay };
  enum class StateTransfer : uint8_t { kIdle, kReads, kSyncs };

  size_t rank() const { return limits_->returns ? limits_->replicas - 1 - self_ : self_; }
  uint32_t RequestsMax() const;
  bool forgets_votes() const { return protocol_.log().recovering(); }
  NodeId node() const { return NodeId(static_cast<uint32_t>(self_) + 1); }
  void Start();
  void RenewGroup();
  NodeId OwnerOfFirstEntry() const;
  void EndTakeoverIfDurable();
  uint64_t NextRound();
  void CarryOut(ProtocolStep step, Output* out);
  void Do(ProtocolStep& step, Output* out);
  void Send(NodeId to, Message message, Output* out);
  void OnChosen(Output* out);
  void Advance(Output* out);
  void Propose(Output* out);
  bool ComesTooLate() const;
  void Answer(EntryId version, Output* out);

  const SmallWorldLimits* limits_;
  ReplicaIndex self_;
  // The group of this incarnation. The protocol points to it.
  std::shared_ptr<const Group> group_;
  LogState disk_;  // the durable state
  std::vector<Effects::Write> unsynced_;
  uint32_t incarnation_ = 1;
  uint32_t generation_ = 0;
  std::array<uint32_t, kReplicasMax> heard_as_{};
  uint32_t rounds_ = 0, proposals_ = 0;  // counted since this incarnation began
  uint32_t asked_ = 0;                   // the number of requests that the client has made
  uint32_t configuration_ = 0, taken_over_ = 0;
  uint32_t wanted_ = 0;  // the configuration that the client requests, if `agrees` is set
  StateTransfer state_transfer_ = StateTransfer::kIdle;
  Client client_ = Client::kIdle;
  ProposalId proposed_;  // the client's current proposal
  EntryId proposed_at_;
  ObjectProtocol protocol_;
  Rare<Default> default_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_EXPLORE_SMALL_REPLICA_H_
