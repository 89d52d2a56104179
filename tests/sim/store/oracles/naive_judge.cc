#include "tests/sim/store/oracles/naive_judge.h"

#include <map>
#include <tuple>
#include <variant>

#include "sim/store/oracles/oracles.h"

namespace paxosstore::sim {
namespace {

class NaiveJudge {
 public:
  explicit NaiveJudge(const Story& story) : story_(story) {}

  std::set<std::string> Judge() {
    for (i_ = 0; i_ < story_.reports().size(); ++i_) {
      std::visit([this](const auto& report) { See(report); }, story_.reports()[i_]);
    }
    return offended_;
  }

 private:
  void Demand(bool holds, const char* oracle) {
    if (!holds) offended_.insert(oracle);
  }

  void Claim(const std::string& object, EntryId entry, std::optional<ProposalId> id) {
    Demand(story_.ChosenBefore(i_, object, entry) && story_.ChosenId(object, entry) == id,
           "one chosen value");
  }
  void ClaimWhole(const std::string& object, EntryId entry, const Value& value) {
    Claim(object, entry, value.id);
    const ValueStamp stamp = StampOf(value);
    const auto [it, added] = contents_.try_emplace({object, entry}, stamp.digest);
    Demand(it->second == stamp.digest, "one chosen value");
  }
  // All that is seen at one ballot has one value.
  void Sight(const std::string& object, EntryId entry, Ballot ballot, ProposalId id) {
    const auto [it, added] = values_.try_emplace({object, entry, ballot}, id);
    Demand(it->second == id, "one value per ballot");
  }
  void Reveal(const std::string& object, EntryId entry, NodeId node, const SentState& state,
              const char* oracle) {
    Demand(state.promised <= story_.PromiseBefore(i_, node, object, entry), oracle);
    if (state.accepted.IsNone()) return;
    Demand(story_.AcceptBefore(i_, node, object, entry, state.accepted), oracle);
    if (state.value == nullptr) return;
    Demand(story_.SeenBefore(i_, object, entry, state.accepted) == state.value->id, oracle);
  }
  void SendChosen(const std::string& object, const SentChosen& chosen) {
    if (chosen.entry == EntryId()) return;
    if (chosen.value != nullptr) Claim(object, chosen.entry, chosen.value->id);
    if (chosen.ballot.IsNone()) return;
    Claim(object, chosen.entry, story_.SeenBefore(i_, object, chosen.entry, chosen.ballot));
  }

  void See(const SendReport& r) {
    if (const auto* paxos = std::get_if<PaxosMessage>(&r.message.body)) {
      if (paxos->chosen.has_value()) SendChosen(paxos->object, *paxos->chosen);
      if (paxos->entry == EntryId()) return;
      Reveal(paxos->object, paxos->entry, r.from, paxos->state, "durable before visible");
      const SentState view{paxos->view.promised, paxos->view.accepted, nullptr};
      Reveal(paxos->object, paxos->entry, r.to, view, "views within actual");
      if (!paxos->accept_request.has_value() || paxos->accept_request->value == nullptr) return;
      Sight(paxos->object, paxos->entry, paxos->accept_request->accepted,
            paxos->accept_request->value->id);
    } else if (const auto* reply = std::get_if<ReadReply>(&r.message.body)) {
      Answer(reply->object, reply->chosen);
      if (reply->newer.has_value()) SendChosen(reply->object, *reply->newer);
      Reveal(reply->object, reply->chosen.Next(), r.from, reply->pending, "durable before visible");
    } else if (const auto* bundle = std::get_if<UnchangedBundle>(&r.message.body)) {
      for (const ReadQuery& query : bundle->queries) Answer(query.object, query.chosen);
    }
  }

  void Answer(const std::string& object, EntryId version) {
    if (version == EntryId()) return;
    Demand(story_.ChosenBefore(i_, object, version), "durable before visible");
  }
  void See(const AnswerReport& r) { Answer(r.object, r.version); }

  void See(const StateReport& r) {
    const StateReport* last = story_.StateBefore(i_, r.node, r.object);
    AcceptorState before = recovered_[{r.node, r.object}];
    EntryId entry = story_.KnownBefore(i_, r.node, r.object).Next();
    Demand(r.entry >= entry, "promises monotone");
    if (last != nullptr) {
      before = last->state;
      entry = last->entry;
      Demand(r.entry >= entry, "promises monotone");
    } else if (recovered_at_[{r.node, r.object}] != r.entry) {
      before = {};
    }
    if (last != nullptr && entry != r.entry) before = {};
    const bool rises = r.state.promised >= before.promised && r.state.accepted >= before.accepted;
    Demand(rises, "promises monotone");
    Demand(r.state.accepted == before.accepted || r.state.accepted == r.state.promised,
           "promises monotone");
  }

  void See(const ChosenReport& r) {
    Demand(r.entry > story_.KnownBefore(i_, r.node, r.object), "promises monotone");
    ClaimWhole(r.object, r.entry, r.value);
  }

  void See(const DurableReport& r) {
    const EntryRecord& record = r.record;
    if (record.kind == EntryRecord::Kind::kChosen) {
      return ClaimWhole(record.object, record.entry, *record.value);
    }
    if (record.previous_is_chosen) {
      const EntryId previous = record.entry.Previous();
      const auto held = story_.LastAcceptBefore(i_, r.node, record.object, previous);
      Demand(held.has_value(), "one chosen value");
      Claim(record.object, previous, held);
    }
    const Ballot promise = story_.PromiseBefore(i_, r.node, record.object, record.entry);
    Demand(record.promised >= promise, "promises monotone");
    if (record.kind != EntryRecord::Kind::kAccept) return;
    Demand(record.accepted >= story_.HighestAcceptBefore(i_, r.node, record.object, record.entry),
           "promises monotone");
    Sight(record.object, record.entry, record.accepted, record.value->id);
  }

  void See(const RecoveredReport& r) {
    const LogState& state = r.state;
    if (state.chosen_value != nullptr) ClaimWhole(r.object, state.chosen, *state.chosen_value);
    const EntryId pending = state.chosen.Next();
    Reveal(r.object, pending, r.node,
           {state.pending.promised, state.pending.accepted, state.pending.value},
           "durable before visible");
    Demand(state.chosen >= story_.StoredBefore(i_, r.node, r.object), "promises monotone");
    Demand(state.pending.promised >= story_.PromiseBefore(i_, r.node, r.object, pending),
           "promises monotone");
    Demand(state.pending.accepted >= story_.HighestAcceptBefore(i_, r.node, r.object, pending),
           "promises monotone");
    for (uint64_t e = 1; e <= 3; ++e) {
      const EntryId later(pending.value() + e);
      Demand(story_.PromiseBefore(i_, r.node, r.object, later).IsNone(), "promises monotone");
    }
    Demand(FewMissTheChosen(r.object), "chosen never forgotten");
    recovered_[{r.node, r.object}] = state.pending;
    recovered_at_[{r.node, r.object}] = pending;
  }

  // What the platter of the node holds once report number i_ is told: the version, and the ballot
  // accepted at the next entry.
  std::pair<EntryId, Ballot> HeldNow(NodeId node, const std::string& object) const {
    std::pair<EntryId, Ballot> held;
    for (size_t k = 0; k <= i_; ++k) {
      const Report& report = story_.reports()[k];
      if (const auto* recovered = std::get_if<RecoveredReport>(&report)) {
        if (recovered->node != node || recovered->object != object) continue;
        held = {recovered->state.chosen, recovered->state.pending.accepted};
      } else if (const auto* durable = std::get_if<DurableReport>(&report)) {
        const EntryRecord& record = durable->record;
        if (durable->node != node || record.object != object) continue;
        const bool chosen = record.kind == EntryRecord::Kind::kChosen;
        const EntryId version = chosen ? record.entry : record.entry.Previous();
        if (version > held.first) held = {version, {}};
        if (version == held.first && record.kind == EntryRecord::Kind::kAccept) {
          held.second = record.accepted;
        }
      }
    }
    return held;
  }
  bool FewMissTheChosen(const std::string& object) const {
    EntryId newest;
    while (story_.ChosenBefore(i_, object, newest.Next())) newest = newest.Next();
    if (newest == EntryId()) return true;
    const auto& made = std::get<DurableReport>(story_.reports()[story_.ChosenAt(object, newest)]);
    size_t missing = 0;
    for (uint32_t node = 1; node <= Story::kNodes; ++node) {
      const auto [version, accepted] = HeldNow(NodeId(node), object);
      const bool holds = version >= newest || (version.Next() == newest && !accepted.IsNone() &&
                                               accepted >= made.record.accepted);
      missing += holds ? 0 : 1;
    }
    return missing <= Story::kNodes / 2;
  }

  const Story& story_;
  size_t i_ = 0;
  std::set<std::string> offended_;
  std::map<std::pair<std::string, EntryId>, uint64_t> contents_;
  std::map<std::tuple<std::string, EntryId, Ballot>, ProposalId> values_;
  std::map<std::pair<NodeId, std::string>, AcceptorState> recovered_;
  std::map<std::pair<NodeId, std::string>, EntryId> recovered_at_;
};

}  // namespace

std::set<std::string> OffendedOracles(const Story& story) { return NaiveJudge(story).Judge(); }

}  // namespace paxosstore::sim
