// Checks the claims of the replicas of one shard at the moment when they are made. A false claim
// rarely has an effect that a client or another oracle could see, so waiting for one needs far more
// seeds. This class keeps the ClaimBook up to date and passes each claim to its oracle.
//
// It also extends "durable before visible" to what a replica stores outside the entries of its log:
// its configuration, its generation, its takeover, and the length of its log.
//
// The oracles assume that a replica knows when it has lost data. After a disk has lied, an old disk
// has come back unnoticed, or the operator has accepted a loss, they judge only how replicas
// rejoin. The same holds in runs with guests, which do not report their claims.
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
  // All pointers must outlive this object. Attach every node before the first report.
  Claims(Judge* judge, Ledger* ledger, const Placement* placement, ShardId shard)
      : book_(judge, ledger, placement, shard) {}
  Claims(const Claims&) = delete;
  Claims& operator=(const Claims&) = delete;

  void Attach(NodeId node, const ReplicaFacts* facts) { book_.Of(node).facts = facts; }
  // See ClaimBook::Exempt.
  void Exempt() { book_.Exempt(); }

  // `node` has opened its store, which holds `generations`.
  void OnOpened(NodeId node, const Generations& generations);
  // The opened store of `node` holds `state` of the object, and its engine holds the elements as of
  // entry `elements`.
  void OnRecovered(NodeId node, std::string_view object, const LogState& state, EntryId elements);
  // The engine of `node` holds the elements durably as of `entry`, which is 0 if the engine has
  // dropped them.
  void OnElements(NodeId node, std::string_view object, EntryId entry);
  // `node` uses this configuration for quorums from now on. REQUIRES: the ledger knows it.
  void OnMembers(NodeId node, const Configuration& configuration);
  // `node` deletes its whole replica.
  void OnClosed(NodeId node);
  void OnSend(NodeId from, NodeId to, const Message& message);

  // --- As in ShardObserver ---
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
  // Reports a failure unless `holds` returns true for the generations on the platter of `node`.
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
