// One replica of a small cluster: the protocol of one object, its disk, and a client that asks for
// a write or a read. It does in a few lines what core/replica does around a protocol, but without
// time: an alarm goes off whenever the explorer chooses.
//
// A replica is a value that inputs change. Messages that it sends, and reports to the oracles, go
// into `Output`.
#ifndef PAXOSSTORE_SIM_EXPLORE_SMALL_REPLICA_H_
#define PAXOSSTORE_SIM_EXPLORE_SMALL_REPLICA_H_

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "core/paxos/state_words.h"
#include "core/replica/message.h"
#include "core/replica/protocol/object_protocol.h"
#include "sim/oracles/report.h"

namespace paxosstore::sim {

// The only object.
inline constexpr char kObject[] = "x";

// The size of the cluster, and how often each kind of event may happen.
struct SmallWorldLimits {
  uint32_t replicas = 3;
  uint32_t writers = 2;     // replicas 1, 2 ..., each with a client that writes
  uint32_t writes = 1;      // of each of them
  uint32_t entries = 1;     // a client whose write gets into none of these gives up
  uint32_t readers = 0;     // the next replicas, each with a client that reads once
  uint32_t alarms = 1;      // the number of time-outs
  uint32_t crashes = 1;     // power cuts; the replica restarts at once
  uint32_t lost_disks = 0;  // 0 or 1
  uint32_t marks = 0;       // times that a replica stores that an entry is chosen, without being
                            // about to write anything else
  bool owned = true;        // replica 1 owns entry 1 and may use the fast path there
  bool unanimous = false;   // whoever does not own an entry tries a unanimous ballot first
  // The last replicas join one by one; then the last ones go one by one.
  uint32_t added = 0, removed = 0;

  // Then the one that went last comes back, as when its slot does. It may have removed the object
  // meanwhile. In such a world the last replicas have the clients.
  bool returns = false;
  // The object is the configuration itself: each write is the next change, and a change takes
  // effect only by being chosen. Otherwise that is left out, and changes come whenever the rules
  // allow.
  bool agrees = false;
  // 1 to 3: replica 4 is added to take the place of this one, with a joint quorum. This one is then
  // the one that is removed, and that returns. Without `added`, the world begins with that quorum.
  uint32_t replaced = 0;
  bool given_up = false;  // with `replaced`: replica 4 is removed again instead
  // Replica 1 proposes this many skip values, to the default object or to the object, and any
  // replica removes its record when it may (small_collector.h). REQUIRES: no changes of members.
  uint32_t skips = 0;

  uint32_t changes() const { return added + removed + (returns ? 1 : 0); }
  // Null, or what is wrong with `replaced` or `given_up`.
  const char* FaultOfReplacement() const;
  // The members, by their index among all replicas.
  ReplicaSet MembersIn(uint32_t configuration) const;
  // The same, with their handover.
  Group GroupIn(uint32_t configuration) const;
  Configuration ConfigurationOf(uint32_t id) const;
};

// A message in transit. It stays there: it may arrive late, repeatedly, or never.
struct SentMessage {
  ReplicaIndex from = 0, to = 0;
  uint32_t generation = 0;  // of the sender
  Message message;

  void AppendTo(StateWords* words) const;
};

class SmallReplica {
 public:
  // All others have discarded what `node` had said before it lost its disk.
  struct Forgotten {
    NodeId node;
  };
  // `node` counts by this configuration from now on.
  struct CountsBy {
    NodeId node;
    uint32_t configuration;
  };
  using Told = std::variant<Report, Forgotten, CountsBy>;
  struct Output {
    std::vector<SentMessage> sent;
    std::vector<Told> told;  // reports, in order
    bool read_began = false;
    std::optional<EntryId> answered;  // a client got an answer, as of this version
    bool reads = false;               // the client reads; otherwise it writes
    size_t written = 0;               // the number of records to sync
  };

  SmallReplica(const SmallWorldLimits* limits, ReplicaIndex self);

  // --- which events are possible now
  bool WantsToAsk() const;
  bool writes() const { return rank() < limits_->writers; }
  size_t unsynced() const { return unsynced_.size(); }
  bool MayMark() const { return protocol_.log().needs_mark(); }
  bool MayLosePatience() const;
  uint32_t generation() const { return generation_; }
  // Messages of `other` count only if they are of this generation.
  uint32_t heard_as(ReplicaIndex other) const { return heard_as_[other]; }
  bool MayRecover() const { return forgets_votes() && !protocol_.asks_witnesses(); }
  uint32_t configuration() const { return configuration_; }
  bool is_member() const { return limits_->MembersIn(configuration_)[self_]; }
  bool Hears(const SentMessage& sent) const;
  bool MayTakeOver() const;
  bool MayRemove() const;
  uint32_t taken_over() const { return taken_over_; }  // in this configuration
  // If the members agree: the newest configuration that it knows to be chosen.
  uint32_t chosen_configuration() const;
  // ... and as Reconfiguration::ChangeMayBeChosen.
  bool ChangeMayBeChosen() const;

  // --- events. REQUIRES: the matching function above returns true.
  void Ask(Output* out);  // the client asks
  void Receive(const SentMessage& sent, Output* out);
  void Sync(Output* out);        // syncs the oldest write
  void MarkChosen(Output* out);  // writes that the newest entry is chosen
  void LosePatience(Output* out);
  // A power cut. The `kept` oldest of the unsynced writes survive it.
  void Crash(size_t kept, Output* out);
  void LoseDisk(Output* out);
  void PutAside(ReplicaIndex other, uint32_t generation);
  // REQUIRES: all others have discarded what this replica said.
  void Recover(Output* out);
  // The next configuration has become durable here.
  void Regroup(Output* out);
  void TakeOver(Output* out);
  // Durably. REQUIRES: the members have taken over.
  void Remove(Output* out);

  void AppendTo(StateWords* words) const;

 private:
  friend class SmallCollector;
  // The part of a replica that exists only in a world with skips.
  struct Default {
    ObjectProtocol protocol;
    LogState disk = {};
    bool recorded = false, recorded_on_disk = false;  // These two are about the object.
    uint32_t skips = 0;                               // The number that it has proposed.
  };
  enum class Client : uint8_t { kIdle, kWaits, kUnderWay };
  enum class Takeover : uint8_t { kIdle, kReads, kSyncs };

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
  std::shared_ptr<const Group> group_;  // of this incarnation; the protocol points to it
  LogState disk_;                       // the content of the platter
  std::vector<Effects::Write> unsynced_;
  uint32_t incarnation_ = 1;
  uint32_t generation_ = 0;
  std::array<uint32_t, kReplicasMax> heard_as_{};
  uint32_t rounds_ = 0, proposals_ = 0;  // in this incarnation
  uint32_t asked_ = 0;                   // by the client, so far
  uint32_t configuration_ = 0, taken_over_ = 0;
  uint32_t wanted_ = 0;  // the configuration for which its client asks, if the members agree
  Takeover takeover_ = Takeover::kIdle;
  Client client_ = Client::kIdle;
  ProposalId proposed_;  // the client's current proposal
  EntryId proposed_at_;
  ObjectProtocol protocol_;
  Rare<Default> default_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_EXPLORE_SMALL_REPLICA_H_
