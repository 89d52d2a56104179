// Oracle "exactly once": a request takes effect in at most one entry of the log, an answer names
// this entry, and a request that was reported as not done never takes effect.
#include <map>
#include <tuple>

#include "core/model/reply.h"
#include "core/paxos/value.h"
#include "core/paxoslog/request_window.h"
#include "sim/store/model/history/history.h"
#include "sim/store/model/history/sequential.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class ExactlyOnce final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kVotes;
  using Oracle::Oracle;

  // This also records in the history which operations took effect at the entry.
  void OnFirstLearnt(const ObjectTrack& object, EntryId entry, const Value& value) override {
    if (object.index >= history().objects()) return;
    const absl::StatusOr<RequestWindow> window = RequestWindow::Decode(value.window);
    if (!window.ok()) {
      Fail("entry " + ToString(entry) +
           " carries an unreadable request window: " + std::string(window.status().message()));
      return;
    }
    uint32_t position = 0;
    for (const RequestWindow::ClientSlot& slot : window->clients()) {
      if (slot.entry != entry) continue;
      // Skip requests whose id a replica has assigned because the client gave none.
      if ((slot.client.value() & RequestId::kByReplica) != 0) continue;
      if (slot.answer == model::EncodeReplies({})) continue;  // An aborted EXEC has no effect.
      const std::optional<History::Handle> handle = history().Find(slot.client, slot.sequence);
      if (!handle.has_value() || handle->object != object.index) {
        Fail("entry " + ToString(entry) + " names a request that no client sent: c" +
             ToString(slot.client) + "#" + std::to_string(slot.sequence));
        return;
      }
      tally().Judged();
      const EntryId before = history().MarkEffect(*handle, entry, position++);
      if (before.value() != 0) {
        Fail("took effect at entry " + ToString(before) + " and at entry " + ToString(entry) +
             ": " + ToString(history().at(*handle)));
      }
    }
  }

  void OnEnd() override {
    for (uint32_t object = 0; object < history().objects(); ++object) {
      for (const Operation& operation : history().of(object)) CheckOne(operation);
    }
  }

 private:
  void CheckOne(const Operation& operation) {
    if (operation.effect_entry.value() == 0) return;
    // A read causes a log entry only when it deletes an expired key. Clients cannot observe that
    // deletion, so a read may have an entry although it was refused or answered by a retry.
    if (!MayWrite(operation)) return;
    if (operation.fate == Fate::kNotDone) {
      Fail("reported as not done, but took effect at entry " + ToString(operation.effect_entry) +
           ": " + ToString(operation));
    }
    if (operation.fate == Fate::kOk && operation.version != operation.effect_entry) {
      Fail("took effect at entry " + ToString(operation.effect_entry) +
           ", but was answered otherwise: " + ToString(operation));
    }
  }
};
STORE_ORACLE(ExactlyOnce, "exactly once",
             "A request takes effect in at most one entry, however often it is sent. The answer "
             "names that entry, and a request that was reported as not done never takes effect.");

// This part needs neither a history nor the store's own record of requests. So it also judges whole
// nodes, and the ids that a node gives to the requests which it forwards.
class OneEntryPerId final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kThisBuild;
  using Oracle::Oracle;

  void OnProposing(const Value& value, const Request& request,
                   const std::vector<model::Reply>& replies) override {
    if (!IsWriteWithId(request) || replies.empty()) return;
    // A blocking command that has found nothing may take an element later.
    if (request.commands[0].WaitMs().has_value() && IsNull(replies[0])) return;
    proposed_[{value.id, request.object}].push_back(NameOf(request));
  }

  void OnFirstLearnt(const ObjectTrack& object, EntryId entry, const Value& value) override {
    if (proposed_.empty()) return;
    const auto proposal = proposed_.extract({value.id, object.name});
    if (proposal.empty()) return;
    for (const Name& name : proposal.mapped()) {
      ids_.Judged();
      const EntryId first = effects_.try_emplace(name, entry).first->second;
      if (first == entry) continue;
      Fail("took effect at entry " + ToString(first) + " and at entry " + ToString(entry) + ": " +
           InWords(name));
    }
  }

  void OnRequest(const ServedCall& call, const Request& request) override {
    // ExactlyOnce judges the answers that are in the history.
    if (history().objects() == 0 && IsWriteWithId(request)) open_[call.ticket] = NameOf(request);
  }

  void OnResult(const ServedCall& call, const Result& result) override {
    const auto open = open_.extract(call.ticket);
    if (open.empty() || result.outcome != Outcome::kOk || result.replies.empty()) return;
    const auto effect = effects_.find(open.mapped());
    if (effect == effects_.end() || effect->second == result.version) return;
    if (cluster().oracles().ledger().Of(call.object).exemption != nullptr) return;
    Fail("took effect at entry " + ToString(effect->second) +
         ", but was answered otherwise: " + InWords(effect->first));
  }

  // A replica that has lost data may use the ids of its proposals again.
  void OnOpened(ObservedReplica& self) override {
    if (!self.damaged()) return;
    std::erase_if(proposed_,
                  [&](const auto& one) { return one.first.first.proposer == self.node(); });
  }

 private:
  // The client, the sequence number, the token and the object of a request.
  using Name = std::tuple<ClientId, uint64_t, uint64_t, std::string>;

  static bool IsWriteWithId(const Request& request) {
    return request.id.client != ClientId(0) && paxosstore::MayWrite(request);
  }
  static bool IsNull(const model::Reply& reply) {
    return reply == model::Reply::Null() || reply == model::Reply::NullArray();
  }
  static Name NameOf(const Request& request) {
    return {request.id.client, request.id.sequence, request.id.token, request.object};
  }
  static std::string InWords(const Name& name) {
    const auto& [client, sequence, token, object] = name;
    return "c" + ToString(client) + "#" + std::to_string(sequence) + " on " + object;
  }

  Tally& ids_ = tally("one entry for each id");
  // The requests of each proposal that is not known to be chosen, by its id and object.
  std::map<std::pair<ProposalId, std::string>, std::vector<Name>> proposed_;
  std::map<Name, EntryId> effects_;
  std::map<uint64_t, Name> open_;  // by ticket
};
STORE_ORACLE_PART(OneEntryPerId, "exactly once");

}  // namespace
}  // namespace paxosstore::sim
