// Oracle "writers take turns": how a replica must treat a write that waits while other replicas
// write the same object (core/replica/requests/fairness.h). It checks writes of strings that have a
// client's request id, while the members stay the same and nothing fails.
//
// 1. A write does not expire while it waits, unless its replica has skipped an entry, or an entry
//    has an answer that is too large to be remembered at all.
// 2. A replica whose write is passed over for `resend_after` delegates writes to the owner, or
//    claims the next entry.
// 3. The replica with the oldest claim does not wait for younger ones.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/threshold.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

// With more objects than this, a promise may wait for the disk behind their records for longer than
// a claim lasts.
constexpr size_t kBusyObjectsMax = 12;

class TurnsRules final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnStart(NodeId node) override {
    for (auto& [name, object] : objects_) object.replicas.erase(node);
  }

  void OnMembers(NodeId, ShardId, const Configuration& members) override {
    if (members.changed()) members_changed_at_ = Now();
  }

  void OnRequest(const ServedCall& call, const Request& request) override {
    const NodeId node = call.replica->node();
    if (!request.id.IsNamedByClient() || !MayWrite(request) || MayWait(request)) return;
    Object& object = objects_[request.object];
    // Rule 1 does not apply to a retry, because its first attempt may have taken effect and been
    // forgotten.
    const bool is_repeated =
        std::exchange(sequences_[request.id.client], request.id.sequence) >= request.id.sequence;
    for (auto& [other, replica] : object.replicas) {
      for (auto& [its_ticket, write] : replica.writes)
        write.must_not_expire &= write.client != request.id.client;
    }
    ObservedReplica& host = *call.replica;
    if (host.shard() == nullptr || !host.shard()->configuration().Holds(node, request.object))
      return;
    Replica& replica = object.replicas[node];
    // An object whose tombstone was removed has the version of its slot, which may be higher.
    const DiskModel::QuietReads quiet(&host.disk());
    const bool is_current = replica.version != EntryId() && request.id.since >= replica.version &&
                            host.process().Inspect(request.object).chosen == replica.version;
    replica.writes[call.ticket] = {request.id.client, Now(), is_current && !is_repeated};
  }

  void OnResult(const ServedCall& call, const Result& result) override {
    const NodeId node = call.replica->node();
    const std::string& name = call.object;
    const auto object = objects_.find(name);
    if (object == objects_.end()) return;
    Replica& replica = object->second.replicas[node];
    const auto write = replica.writes.extract(call.ticket);
    replica.passed_over_at.reset();
    replica.claim.reset();
    if (write.empty() || !write.mapped().must_not_expire) return;
    if (Judges(tally(), FindDisturbance(node, name, write.mapped().at)) &&
        result.outcome == Outcome::kExpired)
      FailAt(node, name, "has seen every entry, but lets a write expire: " + result.reason);
  }

  void OnProposing(const Value& value, const Request& request,
                   const std::vector<model::Reply>& replies) override {
    const size_t bytes_max = std::max(THRESHOLD(kSmallAnswerBytes, size_t{1} << 10).value(),
                                      THRESHOLD(kRememberedAnswerBytes, size_t{4} << 20).value());
    if (IS_LOWERED(kRememberedAnswerBytes) && model::EncodeReplies(replies).size() > bytes_max)
      with_huge_answers_.emplace(request.object, value.id);
  }

  void OnChosen(NodeId node, const ObjectTrack& track, EntryId entry, const Value& value) override {
    const std::string& name = track.name;
    const auto found = objects_.find(name);
    if (found == objects_.end()) return;
    Object& object = found->second;
    object.chosen = std::max(object.chosen, entry);
    object.has_elements |= value.elements != Value::Elements::kNone;
    Replica& replica = object.replicas[node];
    if (std::exchange(replica.version, entry).Next() != entry) {
      for (auto& [ticket, write] : replica.writes) write.must_not_expire = false;
    }
    if (!with_huge_answers_.empty() && with_huge_answers_.contains({name, value.id})) {
      for (auto& [ticket, write] : replica.writes)
        tally().ExemptIf(std::exchange(write.must_not_expire, false),
                         "an answer was too large to be remembered");
    }
    const auto served = replica.others.find(value.id.proposer);
    if (served != replica.others.end() && served->second.since < entry)
      replica.others.erase(served);
    if (value.id.proposer == node) replica.has_claimed = false;
    if (value.id.proposer == node || replica.writes.empty()) {
      replica.passed_over_at.reset();
      replica.claim.reset();
      return;
    }
    if (!replica.passed_over_at.has_value()) replica.passed_over_at = Now();
    const Instant since = *replica.passed_over_at;
    if (Now() - since < settings_.resend_after * 5 / 4) return;
    cluster().AfterEvent([this, node, since, found, &replica] {
      // The write may have been chosen in an entry that the replica has skipped. Its result then
      // comes in this same event, and clears `passed_over_at`.
      if (!replica.passed_over_at.has_value()) return;
      if (Judges(tally("claims"), FindObstacle(node, found->first, since)) && !replica.has_claimed)
        FailAt(node, found->first,
               "has been passed over since " + ToString(since) + ", but claims no entry");
    });
  }

  // With many objects, a proposal counts from its ballot, and not only from its first message.
  void OnBallot(ObservedReplica&, ObjectClaims& claims, EntryId entry, Ballot,
                const Value*) override {
    const auto found = objects_.find(cluster().oracles().ledger().objects()[claims.in_ledger].name);
    if (found == objects_.end() || cluster().options().objects.size() <= kBusyObjectsMax) return;
    Object& object = found->second;
    if (object.proposed <= object.chosen) CheckOldestClaim(found->first, object);
    object.proposed = std::max(object.proposed, entry);
  }

  void OnDeliver(const Hop& hop, const Message& message) override {
    const auto* paxos = std::get_if<PaxosMessage>(&message.body);
    if (paxos == nullptr || !paxos->claim.has_value()) return;
    const Duration lasts =
        Microseconds(paxos->claim->pause_us) + LongestRoundTrip(cluster().options()) * 2;
    objects_[paxos->object].replicas[hop.to].others[hop.from] = {paxos->claim->since,
                                                                 Now() + lasts * 5 / 4};
  }

  void OnSend(const Hop& hop, const Message& message) override {
    // A replica that is about to give its slots away forwards its writes, which then wait
    // elsewhere.
    if (const auto* query = std::get_if<ForwardQuery>(&message.body);
        query != nullptr && objects_.contains(query->request.object)) {
      if (query->request.delegated) {
        Replica& replica = objects_[query->request.object].replicas[hop.from];
        replica.has_claimed = true;
        return ExemptClaim(replica, "the replica has delegated its writes");
      }
      std::erase_if(
          objects_[query->request.object].replicas[hop.from].writes,
          [query](const auto& write) { return write.second.client == query->request.id.client; });
    }
    const auto* paxos = std::get_if<PaxosMessage>(&message.body);
    const auto found = paxos == nullptr ? objects_.end() : objects_.find(paxos->object);
    if (found == objects_.end()) return;
    Object& object = found->second;
    if (paxos->claim.has_value()) {
      Replica& replica = object.replicas[hop.from];
      replica.has_claimed = true;
      // A claim since entry 0 reports that its sender is evaluating a long write.
      if (paxos->claim->since == EntryId())
        return ExemptClaim(replica, "the replica evaluates a long write");
      if (!replica.claim.has_value()) replica.claim = {paxos->claim->since, Now()};
      return;
    }
    // While an entry is open, proposers may rightly back off for long.
    if (object.proposed <= object.chosen) CheckOldestClaim(found->first, object);
    object.active_at = Now();
    if (!paxos->accept_request.value_or(paxos->state).promised.IsNone())
      object.proposed = std::max(object.proposed, paxos->entry);
  }

 private:
  struct Write {
    ClientId client;
    Instant at;
    bool must_not_expire = false;
  };
  struct Claim {
    EntryId since;
    // For the replica's own claim, this is when it was sent. For the claim of another replica, it
    // is when the claim ends at the latest.
    Instant time;
  };
  struct Replica {
    std::map<uint64_t, Write> writes;  // the open writes, by ticket
    EntryId version;
    std::optional<Instant> passed_over_at;
    // A replica that loses to other writers sends a claim, which asks them to pause so that it can
    // write. This is true if it has sent one, or has delegated a write, since its own proposal was
    // last chosen.
    bool has_claimed = false;
    std::optional<Claim> claim;
    std::map<NodeId, Claim> others;
  };
  struct Object {
    std::map<NodeId, Replica> replicas;
    // The highest entries that any replica has learnt, and that any replica has proposed.
    EntryId chosen, proposed;
    Instant active_at;  // the time of the last Paxos message
    bool has_elements = false;
  };

  Exemption FindDisturbance(NodeId node, std::string_view object, Instant since) {
    if (const Exemption disturbance = DisturbanceSince(cluster(), since)) return disturbance;
    if (!members_changed_at_.has_value()) return nullptr;
    const Shard* const shard = cluster().replica(node, object).shard();
    const bool is_settled = *members_changed_at_ + cluster().bounds().healthy_for < since &&
                            shard != nullptr && shard->has_taken_over();
    return is_settled ? nullptr : kMembersChanged;
  }

  // Returns the exemption from rules 2 and 3. A replica sends no claims while it copies elements or
  // has a long backlog.
  Exemption FindObstacle(NodeId node, const std::string& object, Instant since) {
    if (objects_.at(object).has_elements) return "the replica may be copying the key's elements";
    if (HasSmallBacklog(settings_)) return "the replica's backlog may be half full";
    return FindDisturbance(node, object, since);
  }

  // Exempts the replica's open claim from rule 3, because it has a reason to propose nothing.
  void ExemptClaim(Replica& replica, Exemption reason) {
    tally("oldest claim").ExemptIf(replica.claim.has_value(), reason);
    replica.claim.reset();
  }

  // Checks rule 3. Before it proposes, the claimant may have to learn the last entry, finish a read
  // and store its promise. The promise may wait for 48 syncs, as in
  // sim/store/oracles/gap_bounds.cc.
  void CheckOldestClaim(const std::string& name, const Object& object) {
    const LatencyModel& sync = cluster().options().disk.sync_latency;
    const Duration bound = LongestRoundTrip(cluster().options()) * 3 +
                           (sync.base + sync.jitter) * 48 + Milliseconds(5);
    for (const auto& [node, replica] : object.replicas) {
      if (!replica.claim.has_value() || replica.writes.empty()) continue;
      // A claim that is older than every open write may belong to a forwarded write, whose end this
      // oracle does not see.
      if (replica.claim->time < replica.writes.begin()->second.at) continue;
      const Instant from = std::max(object.active_at, replica.claim->time);
      const auto goes_first = [&, own = std::pair(replica.claim->since, node)](const auto& other) {
        return other.second.time >= from && std::pair(other.second.since, other.first) < own;
      };
      if (std::ranges::any_of(replica.others, goes_first)) continue;
      if (Judges(tally("oldest claim"), FindObstacle(node, name, from)) && Now() - from > bound)
        FailAt(node, name,
               "has the oldest claim, but has proposed nothing for " + ToString(Now() - from));
    }
  }

  void FailAt(NodeId node, std::string_view object, const std::string& what) {
    Fail(std::string(object) + ": n" + ToString(node) + " " + what);
  }

  const ShardOptions& settings_ = *cluster().options().shard;
  std::map<std::string, Object, std::less<>> objects_;
  // The sequence number of each client's last write.
  std::map<ClientId, uint64_t> sequences_;
  std::optional<Instant> members_changed_at_;
  std::set<std::pair<std::string, ProposalId>> with_huge_answers_;
};
STORE_ORACLE(TurnsRules, "writers take turns",
             "A write that waits for a busy object neither expires nor starves.");

}  // namespace
}  // namespace paxosstore::sim
