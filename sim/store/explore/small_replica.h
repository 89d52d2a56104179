// One replica of a small cluster: the protocol of one object, its disk, and a client that asks for
// a write or a read. It does in a few lines what core/replica does around a protocol, but without
// time: a timeout fires whenever the explorer chooses.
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

// The name of the only object that the explored cluster stores.
inline constexpr char kObject[] = "x";

// The size of the cluster that the model checker explores, and how often each kind of event may
// happen in one schedule.
struct SmallWorldLimits {
  uint32_t replicas = 3;
  // The number of writing clients. Replicas 1 to `writers` have one each.
  uint32_t writers = 2;
  // The number of writes that each writing client requests.
  uint32_t writes = 1;
  // The number of log entries that writes may use. A client gives up if its write is not chosen in
  // one of them.
  uint32_t entries = 1;
  // The number of clients that read once. They are at the replicas that follow those of the
  // writers.
  uint32_t readers = 0;
  // The maximum number of timeouts in one schedule, over all replicas.
  uint32_t alarms = 1;
  // The maximum number of power cuts in one schedule. A crashed replica restarts at once.
  uint32_t crashes = 1;
  // The maximum number of lost disks in one schedule: 0 or 1.
  uint32_t lost_disks = 0;
  // The maximum number of times in one schedule that a replica writes a record which only says that
  // its newest entry is chosen.
  uint32_t marks = 0;
  // If true, replica 1 owns log entry 1, so it may propose there without a prepare (the fast path).
  bool owned = true;
  // If true, a replica that does not own an entry first tries a unanimous ballot, which needs no
  // prepare but the votes of all replicas.
  bool unanimous = false;
  // The numbers of membership changes. First the `added` highest-numbered replicas join one by one,
  // and then the `removed` highest-numbered replicas leave one by one.
  uint32_t added = 0, removed = 0;

  // If true, the replica that left last joins again, as when its slot moves back. It may have
  // removed the object meanwhile. The clients are then at the highest-numbered replicas.
  bool returns = false;
  // If true, the replicas agree on membership changes with Paxos: the object is the configuration,
  // each write is the next change, and a change takes effect only by being chosen. Otherwise this
  // agreement is not modelled, and changes happen whenever the rules allow.
  bool agrees = false;
  // If not 0, the replica (1 to 3) that replica 4 replaces, using a joint quorum. The replaced
  // replica is then the one that is removed, and that returns. Without `added`, the world begins
  // with the joint quorum.
  uint32_t replaced = 0;
  // If true, the replacement of replica `replaced` by replica 4 is aborted: replica 4 is removed
  // again, and `replaced` stays.
  bool given_up = false;
  // The number of skip values (values without keys that advance a log) that replica 1 may propose.
  // If it is not 0, the removal of tombstones is modelled (small_collector.h). REQUIRES: no changes
  // of members.
  uint32_t skips = 0;

  uint32_t changes() const { return added + removed + (returns ? 1 : 0); }
  // Returns a description of what is invalid about `replaced` or `given_up`, or null.
  const char* FaultOfReplacement() const;
  // Returns the set of replicas that are members in configuration number `configuration`.
  ReplicaSet MembersIn(uint32_t configuration) const;
  // Returns the Paxos group of configuration number `configuration`, with a joint quorum if a
  // replica is being replaced in it.
  Group GroupIn(uint32_t configuration) const;
  Configuration ConfigurationOf(uint32_t id) const;
};

// A message in transit. Delivery does not consume it: it may arrive late, repeatedly, or never.
struct SentMessage {
  ReplicaIndex from = 0, to = 0;
  uint32_t generation = 0;  // how often the sender had lost its disk when it sent the message
  Message message;

  void AppendTo(StateWords* words) const;
};

class SmallReplica {
 public:
  // A report to the oracles that all other replicas have discarded what `node` sent before it lost
  // its disk.
  struct Forgotten {
    NodeId node;
  };
  // A report to the oracles that `node` uses `configuration` for quorums from now on.
  struct CountsBy {
    NodeId node;
    uint32_t configuration;
  };
  using Told = std::variant<Report, Forgotten, CountsBy>;
  struct Output {
    std::vector<SentMessage> sent;
    std::vector<Told> told;  // the reports for the oracles, in the order of their events
    bool read_began = false;
    // The object's version in the answer to the client, or nullopt if the event produced no answer.
    std::optional<EntryId> answered;
    bool reads = false;  // true if the request that the event started is a read
    size_t written = 0;  // the number of unsynced records that the event wrote
  };

  SmallReplica(const SmallWorldLimits* limits, ReplicaIndex self);

  // --- which events are possible now
  // Returns true if the client is idle and has another request to make.
  bool WantsToAsk() const;
  bool writes() const { return rank() < limits_->writers; }
  size_t unsynced() const { return unsynced_.size(); }
  // Returns true if the disk does not yet record that the newest entry is chosen.
  bool MayMark() const { return protocol_.log().needs_mark(); }
  bool MayTimeOut() const;
  uint32_t generation() const { return generation_; }
  // Returns the generation (number of lost disks) that this replica knows for `other`. Messages
  // from `other` with any other generation are ignored.
  uint32_t heard_as(ReplicaIndex other) const { return heard_as_[other]; }
  bool MayRecover() const { return forgets_votes() && !protocol_.asks_witnesses(); }
  uint32_t configuration() const { return configuration_; }
  bool is_member() const { return limits_->MembersIn(configuration_)[self_]; }
  // Returns true if this replica would process `sent`: it is the receiver, the sender is in its
  // group, and the message has the expected generation and configuration.
  bool Hears(const SentMessage& sent) const;
  bool MayTakeOver() const;
  bool MayRemove() const;
  // Returns the number of the newest configuration for which this replica has completed its state
  // transfer, that is, has read the object from a quorum and made it durable.
  uint32_t taken_over() const { return taken_over_; }
  // Returns the newest configuration that this replica knows to be chosen. Only meaningful with
  // SmallWorldLimits::agrees.
  uint32_t chosen_configuration() const;
  // Returns true if this replica has accepted or learned a membership change that it does not use
  // yet, like Reconfiguration::ChangeMayBeChosen. Only meaningful with SmallWorldLimits::agrees.
  bool ChangeMayBeChosen() const;

  // --- events. REQUIRES: the matching function above returns true.
  void Ask(Output* out);  // Starts the next request of this replica's client.
  void Receive(const SentMessage& sent, Output* out);
  void Sync(Output* out);        // Makes the oldest unsynced write durable.
  void MarkChosen(Output* out);  // Writes a record which says that the newest entry is chosen.
  void TimeOut(Output* out);
  // Simulates a power cut and a restart. The oldest `kept` unsynced writes survive.
  void Crash(size_t kept, Output* out);
  void LoseDisk(Output* out);
  // Discards what replica `other` sent before it lost its disk, and from now on accepts only its
  // messages of `generation`.
  void PutAside(ReplicaIndex other, uint32_t generation);
  // Starts recovering the votes that this replica lost with its disk, by querying the others.
  // REQUIRES: they have all discarded what it sent before the loss.
  void Recover(Output* out);
  // Switches to the next configuration, which has become durable at this replica.
  void Regroup(Output* out);
  // Starts the state transfer after a membership change: reads the object from a quorum.
  void TakeOver(Output* out);
  // Durably removes the object from this replica, which is no longer a member. REQUIRES: the
  // members have completed their state transfer.
  void Remove(Output* out);

  // Appends an encoding of this replica's state to `words`, by which equal states are recognized.
  void AppendTo(StateWords* words) const;

 private:
  friend class SmallCollector;
  // The replica's default object, whose state applies to an object without a record. It exists only
  // if SmallWorldLimits::skips is not 0.
  struct Default {
    ObjectProtocol protocol;
    LogState disk = {};
    // Whether the ordinary object has a record of its own, in memory and on disk respectively.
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
  // The Paxos group of the current configuration and process. `protocol_` points to it.
  std::shared_ptr<const Group> group_;
  LogState disk_;  // the object's state as it is durable on this replica's disk
  std::vector<Effects::Write> unsynced_;
  uint32_t incarnation_ = 1;
  uint32_t generation_ = 0;
  std::array<uint32_t, kReplicasMax> heard_as_{};
  // The numbers of read rounds and of proposals since the replica last started.
  uint32_t rounds_ = 0, proposals_ = 0;
  uint32_t asked_ = 0;  // the number of requests that the client has made
  uint32_t configuration_ = 0, taken_over_ = 0;
  // With SmallWorldLimits::agrees, the number of the configuration that the client's write
  // proposes.
  uint32_t wanted_ = 0;
  StateTransfer state_transfer_ = StateTransfer::kIdle;
  Client client_ = Client::kIdle;
  ProposalId proposed_;  // the id of the value last proposed for the client's open write
  EntryId proposed_at_;
  ObjectProtocol protocol_;
  Rare<Default> default_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_EXPLORE_SMALL_REPLICA_H_
