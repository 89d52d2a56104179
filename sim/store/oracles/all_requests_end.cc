// Oracle "all requests end": a shard that runs answers every request within its time-out plus some
// slack.
#include <map>
#include <set>

#include "core/runtime/runtime.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class RequestsEnd final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  void OnRequest(const ServedCall& call, const Request& request) override {
    Begin(call, request.id);
  }

  void OnResult(const ServedCall& call, const Result&) override { End(call); }

  void OnListing(const ServedCall& call) override { Begin(call, {}); }

  void OnListed(const ServedCall& call) override { End(call); }

  void OnProcessEnd(ObservedReplica& self) override {
    tally().Exempt("the process has ended", shards_[self].open.size());
    shards_[self] = {};
  }

  void OnPauseEnd(ObservedReplica& self, Duration length) override {
    shards_[self].paused = shards_[self].paused + length;
  }

  // If the shard asks for the next piece of a large answer, the time bound restarts for all objects
  // whose requests it forwards: such a transfer has no timeout while it makes progress, and
  // transfers may wait for each other.
  void OnSend(const Hop& hop, const Message& message) override {
    const auto* const query = std::get_if<ForwardQuery>(&message.body);
    if (query == nullptr) return;
    OfShard& shard = shards_[cluster().replica(hop.from, hop.shard)];
    if (!query->request.object.empty()) shard.forwarded.insert(query->request.object);
    if (AsksForNextPiece(message)) shard.last_piece = {Now(), shard.paused};
  }

  void OnTick(ObservedReplica& self) override {
    const OfShard& shard = shards_[self];
    const Instant now = Now();
    const auto is_overdue = [&](const Entry& since) {
      return now - since.begun - (shard.paused - since.paused) > bound_;
    };
    // A request may wait behind an earlier one for its object that has more time, because it
    // blocks.
    std::set<std::string_view> busy;
    for (const auto& [ticket, entry] : shard.open) {
      if (!is_overdue(entry)) busy.insert(entry.object);
      if (busy.contains(entry.object)) continue;
      if (shard.forwarded.contains(entry.object) && !is_overdue(shard.last_piece)) continue;
      return Fail("node " + ToString(self.node()) + " has not answered a request of " +
                  ToString(entry.begun) + " yet" +
                  ExpectedAndSeen("an answer within " + ToString(bound_),
                                  "none to " + RequestInWords(entry.id, entry.object) + " after " +
                                      ToString(now - entry.begun)));
    }
  }

 private:
  struct Entry {
    Instant begun;
    Duration paused;  // OfShard::paused at that time; later pauses extend the deadline
    std::string object = {};
    RequestId id = {};
  };
  struct OfShard {
    Duration paused;  // the total length of the pauses of the process
    Entry last_piece;
    std::set<std::string> forwarded;  // the objects for which the shard has forwarded a request
    std::map<uint64_t, Entry> open;   // by ticket
  };

  void Begin(const ServedCall& call, RequestId id) {
    OfShard& shard = shards_[*call.replica];
    shard.open[call.ticket] = {call.at + call.extra, shard.paused, call.object, id};
  }

  void End(const ServedCall& call) {
    tally().Judged();
    if (shards_[*call.replica].open.erase(call.ticket) > 0) return;
    Fail("node " + ToString(call.replica->node()) + " answered a request twice" +
         ExpectedAndSeen("one answer",
                         "a second one to request number " + std::to_string(call.ticket)));
  }

  const Duration bound_ = RequestBoundOf(cluster().options());
  PerReplica<OfShard> shards_;
};
STORE_ORACLE(RequestsEnd, "all requests end",
             "A running node answers each request once, and within its time limit.");

}  // namespace
}  // namespace paxosstore::sim
