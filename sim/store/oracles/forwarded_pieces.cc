// The rules of the oracle "forwarding rules" for answers that a replica holds back: large ones,
// which are fetched in pieces, and those to watches. Retries and time-outs hide most mistakes here.
//
// 1. No message carries more of an answer than one piece.
// 2. A replica with an idle link replies at once to a probe or to a request for a piece.
// 3. A node releases an answer when it has the last piece.
// 4. A replica holds a watch while its object is unchanged, so that blocked requests do not poll.
#include <map>

#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/fault_free.h"

namespace paxosstore::sim {
namespace {

// A watch is held for half a second of the replica's clock, which may run fast.
constexpr Duration kWatchHeldMin = Milliseconds(200);

class ForwardedPieces final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnProcessEnd(ObservedReplica& self) override { processes_[self] = {}; }

  void OnDeliver(const Hop& hop, const Message& message) override {
    const auto* query = std::get_if<ForwardQuery>(&message.body);
    const auto* reply = std::get_if<ForwardReply>(&message.body);
    if (query == nullptr && reply == nullptr) return;
    const ObservedReplica& self = cluster().replica(hop.to, hop.shard);
    if (reply != nullptr) {
      if (reply->piece.has_value()) ExpectRelease(self, hop.from, *reply->piece);
    } else if (query->newer_than.has_value()) {
      processes_[self].watches.try_emplace({hop.from, query->round}, *query->newer_than, Now());
    } else if (query->fetch.has_value() && query->fetch->offset != ForwardQuery::Fetch::kNoMore) {
      ExpectPiece(self, hop);
    }
  }

  void OnSend(const Hop& hop, const Message& message) override {
    if (const auto* reply = std::get_if<ForwardReply>(&message.body))
      return CheckReply(hop, message, *reply);
    const auto* query = std::get_if<ForwardQuery>(&message.body);
    if (query == nullptr || !query->fetch.has_value() || query->request.forward_id == 0) return;
    processes_[cluster().replica(hop.from, hop.shard)].offsets[{hop.to, query->fetch->answer}] =
        query->fetch->offset;
  }

 private:
  using Name = std::pair<NodeId, uint64_t>;  // a peer, and the id of a query or of an answer
  struct Process {
    // For each watch that has arrived, the version that its sender knows, and the arrival time.
    std::map<Name, std::pair<EntryId, Instant>> watches;
    // For each answer that the process fetches, the offset for which it has asked last.
    std::map<Name, uint64_t> offsets;
  };

  Exemption FindReasonToStop(const ObservedReplica& self) const {
    if (!self.DiskIsSound()) return "the replica's store may have failed";
    if (cluster().NewestOf(self.shard_id()).changed()) return kMembersChanged;
    return self.shard() != nullptr && cluster().Serves(self.node()) ? nullptr : kRecentFault;
  }

  void ExpectPiece(const ObservedReplica& self, const Hop& hop) {
    if (pieces_.ExemptIf(cluster().Underway(hop.Back()) > 0, "the piece may be on its way") ||
        !Judges(pieces_, FindReasonToStop(self)))
      return;
    owes_piece_ = true;
    cluster().AfterEvent([this, &self] {
      if (owes_piece_) Fail(self, "ignores a probe, or a request for a piece of an answer");
    });
  }

  void ExpectRelease(const ObservedReplica& self, NodeId from, const ForwardReply::Piece& piece) {
    if (piece.bytes.empty() || piece.offset + piece.bytes.size() < piece.total) return;
    cluster().AfterEvent([this, &self, name = Name(from, piece.answer), offset = piece.offset] {
      const auto asked = processes_[self].offsets.find(name);
      if (asked != processes_[self].offsets.end() && asked->second == offset)
        Fail(self, "has the last piece of an answer, but does not release that answer");
    });
  }

  void CheckReply(const Hop& hop, const Message& message, const ForwardReply& reply) {
    if (reply.piece.has_value()) owes_piece_ = false;
    if (reply.result.outcome != Outcome::kOk) return;
    const ObservedReplica& self = cluster().replica(hop.from, hop.shard);
    const auto watch = processes_[self].watches.find({hop.to, reply.round});
    if (watch != processes_[self].watches.end()) {
      const auto [known, arrived] = watch->second;
      if (reply.result.version == known && Now() - arrived < kWatchHeldMin && self.DiskIsSound())
        FailSend(hop, "ends a watch early, although its object is unchanged", message);
      return;
    }
    uint64_t bytes = reply.piece.has_value() ? reply.piece->bytes.size() : 0;
    for (const model::Reply& one : reply.result.replies) bytes += BytesOf(one);
    if (bytes > cluster().options().shard->answer_piece_bytes &&
        Judges(pieces_, FindReasonToStop(self)))
      FailSend(hop, "sends more of an answer than one piece", message);
  }

  Tally& pieces_ = tally("pieces");
  PerReplica<Process> processes_;
  bool owes_piece_ = false;  // The current event has yet to send a piece.
};
STORE_ORACLE_PART(ForwardedPieces, "forwarding rules");

}  // namespace
}  // namespace paxosstore::sim
