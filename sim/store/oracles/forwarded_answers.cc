// The rules of the oracle "forwarding rules" that concern the answers to forwarded requests.
#include <algorithm>
#include <map>
#include <set>

#include "core/base/threshold.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/fault_free.h"

namespace paxosstore::sim {
namespace {

// A second answer to a forwarded write, or one to an earlier process, only rarely contradicts what
// a client was told. A missing one is hidden by a retry. So ForwardedWrites checks the causes:
//
// 1. A process uses no query id of an earlier process of its node.
// 2. A replica answers each write exactly once, however often and in whatever order they arrive.
class ForwardedWrites final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnProcessEnd(ObservedReplica& self) override {
    earlier_ids_[self].merge(processes_[self].ids);
    processes_[self] = {};
  }

  void OnDeliver(const Hop& hop, const Message& message) override {
    const auto* query = std::get_if<ForwardQuery>(&message.body);
    if (query == nullptr || !query->ticket.has_value() || query->fetch.has_value()) return;
    Process& process = processes_[cluster().replica(hop.to, hop.shard)];
    Write& write = process.writes[{hop.from, query->round}];
    if (write.serials.insert(query->ticket->serial).second)
      process.unanswered[{hop.from, query->round}] = Now();
  }

  void OnSend(const Hop& hop, const Message& message) override {
    if (const auto* query = std::get_if<ForwardQuery>(&message.body); query && !query->fetch) {
      const ObservedReplica& self = cluster().replica(hop.from, hop.shard);
      processes_[self].ids.insert(query->round);
      if (earlier_ids_[self].contains(query->round))
        FailSend(hop, "reuses the id of a query from before its restart", message);
    }
    const auto* reply = std::get_if<ForwardReply>(&message.body);
    if (reply == nullptr || reply->at_work) return;
    Process& process = processes_[cluster().replica(hop.from, hop.shard)];
    const auto write = process.writes.find({hop.to, reply->round});
    if (write == process.writes.end()) return;
    if (process.unanswered.erase(write->first) > 0) answers_.Judged();
    if (reply->ticket.has_value() || reply->piece.has_value()) return;
    if (++write->second.answers > write->second.serials.size())
      FailSend(hop, "has handled a copy of a forwarded write", message);
  }

  void OnTick(ObservedReplica& self) override {
    std::erase_if(processes_[self].unanswered, [&](const auto& one) {
      const auto& [name, arrived] = one;
      if (Now() - arrived <= RequestBoundOf(cluster().options())) return false;
      Exemption exemption = IS_LOWERED(kSerialGaps) ? "a late write may count as a copy" : nullptr;
      if (cluster().NewestOf(self.shard_id()).changed()) exemption = kMembersChanged;
      if (cluster().health().Among({self.node()}, arrived) != NodeFault::kNone)
        exemption = kRecentFault;
      if (Judges(answers_, exemption))
        Fail(self, "has not answered the write that n" + ToString(name.first) + " forwarded at " +
                       ToString(arrived));
      return true;
    });
  }

 private:
  using Name = std::pair<NodeId, uint64_t>;  // the sender and the id of its query
  struct Write {
    std::set<uint64_t> serials;  // An id recurs with a new serial after kAttemptsMax attempts.
    size_t answers = 0;
  };
  struct Process {
    std::set<uint64_t> ids;  // of the queries that it has sent
    std::map<Name, Write> writes;
    std::map<Name, Instant> unanswered;
  };

  Tally& answers_ = tally("one answer");
  PerReplica<Process> processes_;
  PerReplica<std::set<uint64_t>> earlier_ids_;
};
STORE_ORACLE_PART(ForwardedWrites, "forwarding rules");

// A wrong refusal shows only if the write takes effect. So ForwardedRefusals checks the claim: a
// node refuses a write only after each replica to which it has sent that write has refused it.
class ForwardedRefusals final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnProcessEnd(ObservedReplica& self) override { writes_[self].clear(); }

  // Only the id that its client has set connects a request with its queries.
  void OnRequest(const ServedCall& call, const Request& request) override {
    if (request.id.IsNamedByClient() && MayWrite(request) && !MayWait(request))
      writes_[*call.replica][call.ticket].id = request.id;
  }

  void OnSend(const Hop& hop, const Message& message) override {
    const auto* query = std::get_if<ForwardQuery>(&message.body);
    if (query == nullptr || query->fetch.has_value()) return;
    const auto has_id = [&id = query->request.id](const auto& one) {
      return one.second.id.client == id.client && one.second.id.sequence == id.sequence;
    };
    auto& writes = writes_[cluster().replica(hop.from, hop.shard)];
    if (std::ranges::count_if(writes, has_id) == 1)
      std::ranges::find_if(writes, has_id)->second.in_doubt.insert(query->round);
  }

  void OnDeliver(const Hop& hop, const Message& message) override {
    const auto* reply = std::get_if<ForwardReply>(&message.body);
    if (reply == nullptr ||
        (reply->result.outcome != Outcome::kRefused && reply->result.outcome != Outcome::kExpired))
      return;
    for (auto& [ticket, write] : writes_[cluster().replica(hop.to, hop.shard)])
      write.in_doubt.erase(reply->round);
  }

  void OnResult(const ServedCall& call, const Result& result) override {
    const auto write = writes_[*call.replica].extract(call.ticket);
    if (write.empty() || write.mapped().in_doubt.empty() || result.outcome != Outcome::kRefused)
      return;
    Fail(*call.replica, "refuses a forwarded write that may take effect: " +
                            RequestInWords(write.mapped().id, call.object));
  }

 private:
  struct Write {
    RequestId id;
    std::set<uint64_t> in_doubt;  // the ids of its queries that were not refused
  };

  PerReplica<std::map<uint64_t, Write>> writes_;  // the open writes by their tickets
};
STORE_ORACLE_PART(ForwardedRefusals, "forwarding rules");

// ForwardedFailures checks how a node reacts when a forwarded request fails:
//
// 1. After the first replica's refusal it asks another one, unless the refusal is final.
// 2. It does not ask again at once after a final refusal, or after one from each replica.
// 3. The next request of the pipeline ends too if its time is over.
class ForwardedFailures final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnProcessEnd(ObservedReplica& self) override { open_[self].clear(); }

  void OnSend(const Hop& hop, const Message& message) override {
    const auto* query = std::get_if<ForwardQuery>(&message.body);
    const ForwardReply* const refusal = query == nullptr ? nullptr : DeliveredRefusal();
    if (refusal == nullptr || refusal->round + 1 != query->round) return;
    refusals_.Judged();
    const size_t refusals = refusals_before_[query->round] = refusals_before_[refusal->round] + 1;
    if (refusal->result.for_good || (!cluster().NewestOf(hop.shard).changed() &&
                                     refusals >= cluster().HoldersOf(query->request.object).size()))
      FailSend(hop, "repeats a request that no replica takes", message);
  }

  void OnRequest(const ServedCall& call, const Request& request) override {
    if (!MayWait(request) && IsForwarded(call))
      open_[*call.replica][call.ticket] = {request.connection, call.object, call.at};
  }

  void OnResult(const ServedCall& call, const Result& result) override {
    const auto ended = open_[*call.replica].extract(call.ticket);
    if (ended.empty() || result.outcome == Outcome::kOk || result.for_good || !IsForwarded(call))
      return;
    const Duration timeout = cluster().options().shard->request_timeout;
    const ForwardReply* const refusal = DeliveredRefusal();
    if (refusal != nullptr && refusal->round % kAttemptsMax == 0 && Now() - call.at < timeout / 2 &&
        IsFaultFreeSince(cluster(), call.at))
      Fail(*call.replica, "gives up a request for " + call.object + " after a single refusal");
    const uint64_t connection = ended.mapped().connection;
    const auto next = std::ranges::find_if(open_[*call.replica], [&](const auto& one) {
      return one.second.connection == connection && one.second.object == call.object;
    });
    // The node's clock may run at half the true rate.
    if (connection == 0 || next == open_[*call.replica].end() || next->first < call.ticket ||
        Now() - next->second.at < timeout * 2)
      return;
    cluster().AfterEvent([this, self = call.replica, ticket = next->first] {
      if (open_[*self].contains(ticket)) Fail(*self, "forwards a request whose time is over");
    });
  }

 private:
  struct Call {
    uint64_t connection = 0;
    std::string object;
    Instant at;
  };

  bool IsForwarded(const ServedCall& call) const {
    const Configuration& members = cluster().NewestOf(call.replica->shard_id());
    return !members.changed() && !members.Holds(call.replica->node(), call.object);
  }

  const ForwardReply* DeliveredRefusal() const {
    const Message* const cause = cluster().delivered();
    const auto* reply = cause == nullptr ? nullptr : std::get_if<ForwardReply>(&cause->body);
    const bool refuses =
        reply != nullptr && reply->result.outcome == Outcome::kRefused && !reply->ticket;
    return refuses ? reply : nullptr;
  }

  Tally& refusals_ = tally("refusals");
  // For the id of a query, the number of refusals that have led to it without a pause. Each
  // process begins its ids at a random number.
  std::map<uint64_t, size_t> refusals_before_;
  PerReplica<std::map<uint64_t, Call>> open_;  // by ticket
};
STORE_ORACLE_PART(ForwardedFailures, "forwarding rules");

}  // namespace
}  // namespace paxosstore::sim
