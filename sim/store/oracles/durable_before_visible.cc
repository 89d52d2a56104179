// Oracle "durable before visible": no node reveals anything that is not durable.
//
// It compares each message, when it is sent, with the sender's platter, and each answer to a client
// with the platters of all nodes. PaxosMessage::accept_request is exempt, because it says nothing
// about the sender's state.
#include <utility>

#include "core/paxos/paxos_message.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class DurableBeforeVisible final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kVotes;
  using Oracle::Oracle;

  void OnPaxosMessage(NodeId from, NodeId, const ObjectTrack& object,
                      const PaxosMessage& message) override {
    if (message.entry != EntryId()) CheckState(from, object, message.entry, message.state);
  }

  void OnReadReply(NodeId from, const ObjectTrack& object, const ReadReply& reply) override {
    CheckState(from, object, reply.chosen.Next(), reply.pending);
  }

  void OnRecovered(NodeId node, const ObjectTrack& object, const LogState& state) override {
    const AcceptorState& pending = state.pending;
    CheckState(node, object, state.chosen.Next(),
               {pending.promised, pending.accepted, pending.value});
  }

  void OnAnswer(NodeId node, const ObjectTrack& object, EntryId version) override {
    if (version.value() == 0) return;
    tally().Judged();
    if (version.value() > object.entries.size() || !object.At(version).chosen) {
      FailAt(object, version, node,
             "answers a client, but no majority of platters holds the entry");
    }
  }

 private:
  void CheckState(NodeId node, const ObjectTrack& object, EntryId entry, const SentState& state) {
    tally().Judged();
    const EntryTrack& track = object.At(entry);
    const Ballot promise = track.durable_promise[IndexOf(node)];
    if (state.promised > promise) {
      FailAt(object, entry, node,
             "reveals promise " + ToString(state.promised) + ", its platter holds " +
                 ToString(promise));
    }
    if (state.accepted.IsNone()) return;
    const AcceptTrack* accept = track.Find(state.accepted);
    if (accept == nullptr || (accept->durable_nodes >> IndexOf(node) & 1) == 0) {
      FailAt(object, entry, node,
             "reveals an accept at " + ToString(state.accepted) +
                 " that its platter does not hold" +
                 ExpectedAndSeen(
                     "a durable accept at " + ToString(state.accepted),
                     "the newest durable accept is " + ToString(track.DurableAccept(node))));
    } else if (state.value != nullptr && state.value->id != accept->id) {
      FailAt(object, entry, node,
             "reveals value " + ToString(state.value->id) + " at " + ToString(state.accepted) +
                 ", its platter holds value " + ToString(accept->id));
    }
  }

  void FailAt(const ObjectTrack& object, EntryId entry, NodeId node, const std::string& what) {
    Fail(object.name + " entry " + ToString(entry) + ": node " + ToString(node) + " " + what);
  }
};
STORE_ORACLE(
    DurableBeforeVisible, "durable before visible",
    "A node reveals only state that is durable on its own disk, and a client gets its answer only "
    "when the entry is durable on a majority. So a power cut revokes nothing.");

// The rule "durable before visible" also applies to what a replica stores outside the entries of
// its log: its configuration, its generation, the end of its state transfer, and the length of its
// log.
class DurableClaims final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  void OnOpened(ObservedReplica& self) override {
    const Generations& stored = self.claims().generations;
    const ConfigurationId used = std::exchange(used_[self], stored.configuration.id);
    former_blank_[self] = 0;
    if (!stored.knows_all || !stored_.JudgedUnless(self.damaged(), "the disk has lost data"))
      return;
    if (stored.configuration.id >= used) return;
    Fail(self, "has used configuration " + ToString(used) +
                   ", which its disk does not hold: it holds " + ToString(stored.configuration.id));
  }

  // The confirmation of a generation waits for a sync. It may still have the id of the empty disk,
  // when the platter has already dropped that id.
  void OnNewReplica(ObservedReplica& self) override {
    former_blank_[self] = self.StoredGenerations().value_or(Generations()).blank;
  }
  void OnRejoined(ObservedReplica& self, const Generations&) override { OnNewReplica(self); }

  void OnDeleted(ObservedReplica& self) override { used_[self] = {}; }

  // A node that has deleted its replica must still know where the shard has gone.
  void OnServing(ObservedReplica& self) override {
    const ConfigurationId newest = self.claims().newest_known;
    if (newest == ConfigurationId()) return;
    if (!stored_.JudgedUnless(!self.IsUnharmed(), "the disk has lost data")) return;
    const ConfigurationId known = self.process().standing().members.id;
    if (known >= newest) return;
    Fail(self,
         "has forgotten configuration " + ToString(newest) + ": it knows only " + ToString(known));
  }

  void OnMembers(NodeId node, ShardId shard, const Configuration& members) override {
    ObservedReplica& self = cluster().replica(node, shard);
    used_[self] = members.id;
    CheckStored(self, "a configuration",
                [&](const Generations& stored) { return stored.configuration.id >= members.id; });
  }

  void OnAnnounced(ObservedReplica& self) override {
    const Generation own = self.claims().generations.own;
    CheckStored(self, "a generation",
                [own](const Generations& stored) { return stored.own >= own; });
  }

  void OnSend(const Hop& hop, const Message& message) override {
    const ObservedReplica& self = cluster().replica(hop.from, hop.shard);
    if (const auto* beat = std::get_if<Heartbeat>(&message.body)) {
      if (log_end_.ExemptIf(self.is_guest(), "the replica is a guest")) return;
      const bool may_be_damaged = !self.KeepsWrites() || self.HasSeenDiskError();
      if (!log_end_.JudgedUnless(may_be_damaged, "the disk has damaged files or errors")) return;
      if (beat->log_upto <= self.StoredLogEnd()) return;
      Fail(self, "says that its log is durable up to record " + std::to_string(beat->log_upto) +
                     ", but its platter ends at " + std::to_string(self.StoredLogEnd()));
    } else if (const auto* notice = std::get_if<MembersNotice>(&message.body)) {
      const ConfigurationId id = notice->configuration.id;
      if (!notice->taken_over || id <= self.claims().taken_over) return;
      CheckStored(self, "a takeover",
                  [id](const Generations& stored) { return stored.taken_over >= id; });
    } else if (const auto* rejoin = std::get_if<RejoinReply>(&message.body)) {
      const bool confirms = rejoin->known != Generation() && !rejoin->refused;
      if (rejoin->blank == 0 || (confirms && rejoin->blank == former_blank_[self])) return;
      CheckStored(self, "the id of its empty disk",
                  [&](const Generations& stored) { return stored.blank == rejoin->blank; });
    }
  }

 private:
  void CheckStored(const ObservedReplica& self, const char* what,
                   absl::FunctionRef<bool(const Generations&)> holds) {
    if (stored_.ExemptIf(self.is_guest(), "the replica is a guest")) return;
    const std::optional<Generations> stored = self.StoredGenerations();
    if (!stored_.JudgedUnless(!stored.has_value(), "the disk has damaged files")) return;
    if (holds(*stored)) return;
    Fail(self, std::string("acts on ") + what + " that its platter does not hold");
  }

  Tally& stored_ = tally("members and generations");
  Tally& log_end_ = tally("the end of the log");
  PerReplica<ConfigurationId> used_;  // the last configuration that each store has used
  PerReplica<uint64_t>
      former_blank_;  // the id on the platter of an empty disk when it began to vote
};
STORE_ORACLE_PART(DurableClaims, "durable before visible");

}  // namespace
}  // namespace paxosstore::sim
