// The interface of the oracles that observe the replicas, in runs with shards and with whole nodes.
// An oracle is one source file in this folder; CONTRIBUTING.md has an example.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_ORACLE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_ORACLE_H_

#include <paxsim/judge.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "core/messages/message.h"
#include "core/messages/request.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/context/observer.h"
#include "sim/store/library.h"
#include "sim/store/oracles/claim_book.h"
#include "sim/store/oracles/ledger.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

class History;
class ObservedCluster;
class ObservedReplica;

// The route of a message from one replica of a shard to another.
struct Hop {
  NodeId from;
  ShardId shard;
  NodeId to;

  Hop Back() const { return {to, shard, from}; }
  uint64_t Key() const { return uint64_t{shard.value()} << 32 | from.value() << 16 | to.value(); }
};

// A call of a client that has reached a shard.
struct ServedCall {
  ObservedReplica* replica;
  uint64_t ticket;     // Later calls have higher tickets, across all replicas.
  std::string object;  // empty for a listing
  Instant at;
  Duration extra;  // how much longer than usual the call may take, for example because it blocks
};

// Why the ledger is about to erase the votes of a node on an object.
enum class VoteLoss : uint8_t {
  kAnnounced,  // The node has told the members of the loss.
  kDeleted,    // The node has given the object away.
  kOldDisk,    // The node has restarted from an old copy of its disk, and nobody knows.
};

// What a run must offer to an oracle. Each value includes the earlier ones.
enum class Needs : uint8_t {
  kVotes,        // only the ledger, without cluster(); the explorer runs these oracles too
  kReplicas,     // running replicas, which may be guests
  kThisBuild,    // no guests, which may follow older rules
  kKnownFaults,  // a scenario, all of whose faults are in ObservedCluster::health
  kShards,       // the level of shards, where no server and no TCP lie between the observed steps
};

// An oracle overrides the events that it judges; the others cost it nothing. Events are reported
// inside the code of the nodes, so an oracle must not draw random numbers, schedule events or
// change a node. Oracles are called in the order of their kNeeds, and then of their file names.
class Oracle {
 public:
  // A subclass with other requirements declares its own kNeeds.
  static constexpr Needs kNeeds = Needs::kKnownFaults;

  struct Context {
    const char* name;
    Judge* judge;
    History* history;
    ObservedCluster* cluster;
  };
  explicit Oracle(const Context& context) : context_(context) {}
  virtual ~Oracle() = default;

  // --- Votes (Needs::kVotes). The ledger does not include the event yet, unless stated. ---

  // The acceptor state of `entry` has changed in the node's memory.
  virtual void OnState(NodeId, const ObjectTrack&, EntryId, const AcceptorState&) { Ignore(); }
  // The node has learnt that `value` is chosen. OnFirstLearnt follows if no node knew that before.
  virtual void OnChosen(NodeId, const ObjectTrack&, EntryId, const Value&) { Ignore(); }
  virtual void OnFirstLearnt(const ObjectTrack&, EntryId, const Value&) { Ignore(); }
  // The node treats a whole value as chosen. `how` is "learnt", "stores" or "recovered".
  virtual void OnTakenAsChosen(NodeId, const ObjectTrack&, EntryId, const ValueStamp&,
                               std::string_view /*how*/) {
    Ignore();
  }
  // A record has become durable. OnDurableVote follows if it has a promise or an accept.
  virtual void OnDurable(NodeId, const ObjectTrack&, const EntryRecord&) { Ignore(); }
  virtual void OnDurableVote(NodeId, const ObjectTrack&, EntryId, Ballot /*promised*/,
                             Ballot /*accepted*/) {
    Ignore();
  }
  // A platter or an accept request has the value `id` at `ballot`.
  virtual void OnValueOfBallot(const ObjectTrack&, EntryId, Ballot, ProposalId /*id*/) { Ignore(); }
  // A quorum of platters holds `accept`, whose value was not chosen before.
  virtual void OnQuorum(const ObjectTrack&, EntryId, const AcceptTrack& /*accept*/) { Ignore(); }
  // The voters of the object, or what one of them holds, have changed because the node has done
  // `occasion`. The ledger includes the change.
  virtual void OnVotersChange(NodeId, const ObjectTrack&, const char* /*occasion*/) { Ignore(); }
  // The node has restarted with `state`, and does not know of any lost vote.
  virtual void OnRecovered(NodeId, const ObjectTrack&, const LogState&) { Ignore(); }
  // The node has durably removed its record, and inherits the state of the slot's default object.
  virtual void OnInherits(NodeId, const ObjectTrack&, const ObjectTrack& /*default_object*/) {
    Ignore();
  }
  virtual void OnVotesLost(NodeId, const ObjectTrack&, VoteLoss) { Ignore(); }
  virtual void OnPaxosMessage(NodeId /*from*/, NodeId /*to*/, const ObjectTrack&,
                              const PaxosMessage&) {
    Ignore();
  }
  virtual void OnReadReply(NodeId /*from*/, const ObjectTrack&, const ReadReply&) { Ignore(); }
  // The node answers a client, or a read query, as of `version`.
  virtual void OnAnswer(NodeId, const ObjectTrack&, EntryId /*version*/) { Ignore(); }
  // The clients have ended, and the history is complete.
  virtual void OnEnd() { Ignore(); }

  // --- Messages and requests ---

  // A RowMessage is reported as its single messages, unless there are none.
  virtual void OnSend(const Hop&, const Message&) { Ignore(); }
  // The receiver is about to handle the message. For a RowMessage, a call for each of its single
  // messages follows. Runs with guests lack this event.
  virtual void OnDeliver(const Hop&, const Message&) { Ignore(); }
  // A client's request, or one for a page of a listing, arrives or is answered. There is no answer
  // if the process ends first.
  virtual void OnRequest(const ServedCall&, const Request&) { Ignore(); }
  virtual void OnResult(const ServedCall&, const Result&) { Ignore(); }
  virtual void OnListing(const ServedCall&) { Ignore(); }
  virtual void OnListed(const ServedCall&) { Ignore(); }

  // --- Processes and stores ---

  // A new process of the node starts, without the memory of the previous one.
  virtual void OnStart(NodeId) { Ignore(); }
  // The replica has opened its store. OnLoaded follows for each object that it can read.
  virtual void OnOpened(ObservedReplica&) { Ignore(); }
  virtual void OnLoaded(ObservedReplica&, const ObjectTrack&) { Ignore(); }
  virtual void OnServing(ObservedReplica&) { Ignore(); }
  // This event comes once a second, while the replica's process runs and is not paused.
  virtual void OnTick(ObservedReplica&) { Ignore(); }
  virtual void OnPauseEnd(ObservedReplica&, Duration /*length*/) { Ignore(); }
  // The store has failed, or could not be opened if `refused` is true.
  virtual void OnStopped(ObservedReplica&, const absl::Status&, bool /*refused*/) { Ignore(); }
  virtual void OnProcessEnd(ObservedReplica&) { Ignore(); }
  // The node's wall clock jumps, or its monotonic clock begins to drift by parts per million.
  virtual void OnClockFault(NodeId, Duration /*jump*/, int64_t /*drift*/) { Ignore(); }
  // The engine reports that it holds the object's elements durably as of `entry`.
  virtual void OnEngineDurable(ObservedReplica&, std::string_view /*object*/, EntryId) { Ignore(); }
  // The engine drops elements of the object, or the log releases entries of it.
  virtual void OnDiscard(NodeId, std::string_view /*object*/) { Ignore(); }

  // --- Claims, which are statements of a replica about itself (claim_book.h) ---

  // The sender shows its whole acceptor state. `round` is the read that it answers, if any.
  virtual void OnShownVote(const Hop&, ObjectClaims&, const ShownVote&,
                           std::optional<uint64_t> /*round*/) {
    Ignore();
  }
  // The replica begins with an empty disk, as one that has never voted.
  virtual void OnNewReplica(ObservedReplica&) { Ignore(); }
  // After a loss of data, the replica has a new generation, and later knows which objects exist.
  virtual void OnRejoined(ObservedReplica&, const Generations& /*now*/) { Ignore(); }
  virtual void OnKnowsAll(ObservedReplica&) { Ignore(); }
  // The replica uses these members for quorums from now on.
  virtual void OnMembers(NodeId, ShardId, const Configuration& /*members*/) { Ignore(); }
  // The replica has finished a state transfer. `before` is the configuration of its previous one.
  virtual void OnTakenOver(ObservedReplica&, ConfigurationId /*before*/) { Ignore(); }
  // The replica begins to delete `what`, which it has given away and whose holders are `members`.
  virtual void OnDeletes(ObservedReplica&, const MembersTrack& /*members*/,
                         const std::string& /*what*/) {
    Ignore();
  }
  // Nothing is left of an earlier replica that the node has given away.
  virtual void OnDeleted(ObservedReplica&) { Ignore(); }

  // --- The events of ShardObserver with the same names ---

  virtual void OnBallot(ObservedReplica&, ObjectClaims&, EntryId, Ballot,
                        const Value* /*previous*/) {
    Ignore();
  }
  virtual void OnReadBegun(ObservedReplica&, ObjectClaims&, uint64_t /*round*/) { Ignore(); }
  virtual void OnReadEnded(ObservedReplica&, ObjectClaims&, EntryId /*version*/) { Ignore(); }
  virtual void OnAnnounced(ObservedReplica&) { Ignore(); }
  virtual void OnChangeProposed(ObservedReplica&, const Configuration& /*next*/) { Ignore(); }
  virtual void OnElementsDropped(ObservedReplica&, std::string_view /*object*/) { Ignore(); }
  virtual void OnEvaluating(NodeId, std::string_view /*object*/, const model::ObjectState&) {
    Ignore();
  }
  virtual void OnProposing(const Value&, const Request&, const std::vector<model::Reply>&) {
    Ignore();
  }

 protected:
  ObservedCluster& cluster() const { return *context_.cluster; }
  // Returns the operations of the clients. With whole nodes, this history has no objects.
  History& history() const { return *context_.history; }
  Instant Now() const;
  // Returns the tally of this oracle, or that of one of its rules. The second function looks its
  // name up, so keep its result.
  Tally& tally() const { return tally_; }
  Tally& tally(const std::string& rule) const {
    return context_.judge->tally(context_.name + (": " + rule));
  }

  // These functions fail the run. In the failure message, `what` follows the name of the replica or
  // of the sender, if there is one.
  void Fail(std::string what) const;
  void Fail(const ObservedReplica& replica, const std::string& what) const;
  void FailSend(const Hop& hop, const std::string& what, const Message& message) const;
  // Counts a claim of `replica` as one case. Returns false if it is exempt, because the replica is
  // a guest, which does not report all steps that lead to its claims.
  bool JudgesClaimOf(const ObservedReplica& replica) const;

 private:
  friend class Oracles;
  void Ignore() { has_ignored_ = true; }

  const Context context_;
  Tally& tally_ = context_.judge->tally(context_.name);
  bool is_exempt_ = false;    // Oracles sets this while the failures of this oracle do not count.
  bool has_ignored_ = false;  // This tells Oracles::Notify not to report the last event again.
};

struct OracleClass {
  Needs needs;
  std::string_view file;
  int line;
  const char* name;
  std::unique_ptr<Oracle> (*make)(const Oracle::Context&);
};

// Adds a class to all runs, before main begins. Returns true.
bool AddOracleClass(const OracleClass& added);
// Returns true if the oracle `name` has a class that needs only Needs::kVotes.
bool JudgesVotes(std::string_view name);

// Makes `Class` judge every run that meets its kNeeds. `name` and `promise` are as for
// ORACLE_PROMISE.
#define STORE_ORACLE(Class, name, promise)       \
  ORACLE_PROMISE(kNameOf##Class, name, promise); \
  STORE_ORACLE_PART(Class, name)

// Adds a further class to the oracle `name`, for rules that have other needs or no state in common.
#define STORE_ORACLE_PART(Class, name)                                                \
  [[maybe_unused]] const bool kIsAdded##Class =                                       \
      AddOracleClass({Class::kNeeds, __FILE__, __LINE__, name,                        \
                      [](const Oracle::Context& context) -> std::unique_ptr<Oracle> { \
                        return std::make_unique<Class>(context);                      \
                      }})

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_ORACLE_H_
