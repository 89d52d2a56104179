// Checks the claims of the replicas of one shard at the moment when they are made. A claim is a
// statement of a replica about its own state, such as "I have voted" or "I have rejoined". A false
// claim rarely has an effect that a client or another oracle could see, so waiting for one needs
// far more seeds. This class keeps the ClaimBook up to date and passes each claim to its oracle.
//
// It also extends "durable before visible" to what a replica stores outside the entries of its log:
// its configuration, its generation, the end of its state transfer, and the length of its log.
//
// The oracles assume that a replica knows when it has lost data. After a disk has lied, an old disk
// has come back unnoticed, or the operator has accepted a loss, they judge only how replicas
// rejoin. The same holds in runs with guests (replicas in other processes), which do not report
// their claims.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_CLAIMS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_CLAIMS_H_

#include <string_view>

#include "core/paxoslog/entry_store.h"
#include "sim/store/oracles/claim_book.h"
#include "sim/store/oracles/complete_repair.h"
#include "sim/store/oracles/legal_ballots.h"
#include "sim/store/oracles/read_quorum.h"
#include "sim/store/oracles/safe_changes.h"
#include "sim/store/oracles/votes_remembered.h"

namespace paxosstore::sim {

class Claims {
 public:
  // Creates the oracles for `shard`. All pointers must outlive this object. Call Attach for every
  // node before the first report.
  Claims(Judge* judge, Ledger* ledger, const Placement* placement, ShardId shard)
      : book_(judge, ledger, placement, shard) {}
  Claims(const Claims&) = delete;
  Claims& operator=(const Claims&) = delete;

  // Registers `facts` as the source of the true state of the replica on `node`.
  void Attach(NodeId node, const ReplicaFacts* facts) { book_.Of(node).facts = facts; }
  // Disables most checks for the rest of the run, because a replica may have lost data without
  // knowing it. Only the checks of how replicas rejoin remain.
  void Exempt() { book_.Exempt(); }

  // Reports that `node` has opened its store, and has read `generations` (its record of data
  // losses) from it.
  void OnOpened(NodeId node, const Generations& generations);
  // Reports what `node` has found of `object` at its start: `state` in its log, and the data as of
  // entry `elements` in its storage engine.
  void OnRecovered(NodeId node, std::string_view object, const LogState& state, EntryId elements);
  // Reports that the storage engine of `node` holds the object's data durably as of `entry`. An
  // `entry` of 0 means that the engine has dropped the data.
  void OnElements(NodeId node, std::string_view object, EntryId entry);
  // Reports that `node` uses `configuration` for quorums from now on, and checks that the node has
  // stored it durably. REQUIRES: the ledger already has the configuration.
  void OnMembers(NodeId node, const Configuration& configuration);
  // Reports that `node` deletes its whole replica, and checks that other nodes have taken it over.
  void OnClosed(NodeId node);
  // Records and checks what `message` states about its sender.
  void OnSend(NodeId from, NodeId to, const Message& message);

  // --- Each function reports the ShardObserver event of the same name at `node`. ---
  void OnChosen(NodeId node, std::string_view object, EntryId entry, const Value& value);
  void OnState(NodeId node, std::string_view object, EntryId entry, const AcceptorState& state);
  void OnRecovering(NodeId node, std::string_view object);
  void OnAnnounced(NodeId node);
  void OnBallot(NodeId node, std::string_view object, EntryId entry, Ballot ballot,
                const Value* previous);
  void OnReadBegun(NodeId node, std::string_view object, uint64_t round);
  void OnReadEnded(NodeId node, std::string_view object, EntryId version);
  void OnGenerations(NodeId node, const Generations& now);
  void OnChangeProposed(NodeId node, const Configuration& next) { changes_.OnProposed(node, next); }
  void OnLeftoverRemoved(NodeId node, std::string_view object);

 private:
  void OnPaxosMessage(NodeId from, NodeId to, const PaxosMessage& message, ConfigurationId in);
  void OnReadReply(NodeId from, NodeId to, const ReadReply& reply, ConfigurationId in);
  void OnHeartbeat(NodeId from, NodeId to, const Heartbeat& beat);
  void OnNotice(NodeId from, const MembersNotice& notice);
  void OnNewReplica(NodeId node);
  // Reports a failure unless `holds` returns true for the Generations that are durable on the disk
  // of `node`. `what` names the checked fact in the failure message.
  void CheckStored(NodeId node, const char* what,
                   absl::FunctionRef<bool(const Generations&)> holds);

  ClaimBook book_;
  ReadQuorum reads_{&book_};
  VotesRemembered votes_{&book_};
  LegalBallots ballots_{&book_};
  CompleteRepair repair_{&book_};
  SafeChanges changes_{&book_};
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_CLAIMS_H_
