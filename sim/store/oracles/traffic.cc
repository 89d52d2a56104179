#include "sim/store/oracles/traffic.h"

#include <span>
#include <utility>
#include <variant>

namespace paxosstore::sim {
namespace {

// A value travels once as an accept request, and may travel once more as the proposer's vote.
constexpr uint32_t kUnansweredCopiesMax = 2;
// The store promises that repair never fills a connection beyond this many bytes.
constexpr uint64_t kRepairQueueBytesMax = 4 << 20;

bool HasChosenValue(const PaxosMessage& message) {
  return message.chosen.has_value() && message.chosen->value != nullptr;
}

// Returns the value that `sender` proposes in the message, with its ballot, or null. A message
// without `chosen` may be a request to catch up, which anti-entropy sends once for each digest.
// A prepare at a higher ballot carries the value that its sender has accepted earlier, as Paxos
// requires. That value is not being proposed, so the result is null for such a message.
const SentState* ProposalIn(const PaxosMessage& message, NodeId sender) {
  if (message.accept_request.has_value()) return &*message.accept_request;
  const bool is_own_vote = message.state.accepted.replica == sender &&
                           message.state.accepted == message.state.promised &&
                           message.chosen.has_value();
  return is_own_vote ? &message.state : nullptr;
}

std::span<const ReadQuery> QueriesIn(const Message& message) {
  if (const auto* query = std::get_if<ReadQuery>(&message.body)) return {query, 1};
  if (const auto* bundle = std::get_if<ReadBundle>(&message.body)) return bundle->queries;
  return {};
}

bool ReturnsHeldValue(const Message& request, const ReadReply& reply) {
  if (!reply.newer.has_value() || reply.newer->value == nullptr) return false;
  bool holds = false;
  for (const ReadQuery& query : QueriesIn(request)) {
    if (query.round != reply.round || query.object != reply.object) continue;
    holds = !query.holds.IsNone() && query.holds == reply.newer->ballot &&
            query.chosen.Next() == reply.newer->entry;
    if (!holds) break;
  }
  return holds;
}

bool ReturnsHeldValue(const PaxosMessage& request, const SentChosen& reply) {
  return request.entry == reply.entry && !reply.ballot.IsNone() &&
         request.state.accepted == reply.ballot;
}

bool OnlyTells(const PaxosMessage& message, NodeId sender) {
  return HasChosenValue(message) && !message.accept_request.has_value() &&
         message.state.promised.replica != sender;
}

bool IsRepairData(const Message& request, const Message& reply) {
  if (std::holds_alternative<ElementsReply>(reply.body)) return true;
  const auto* paxos = std::get_if<PaxosMessage>(&reply.body);
  return std::holds_alternative<VersionDigest>(request.body) && paxos != nullptr &&
         HasChosenValue(*paxos);
}

}  // namespace

Traffic::Traffic(Judge* judge, const ShardOptions& options)
    : judge_(judge),
      small_bytes_max_(options.small_value_bytes_max),
      queued_bytes_max_(options.CappedBytes(kRepairQueueBytesMax)) {}

void Traffic::OnDeliver(const Hop& hop, std::shared_ptr<const Message> message, uint64_t event,
                        uint64_t queued_back) {
  NoteAnswer(hop, *message);
  last_ = {event, hop, std::move(message), queued_back};
}

void Traffic::OnSend(const Hop& hop, const Message& message, uint64_t event) {
  CountCopy(hop, message);
  if (last_.message != nullptr && last_.event == event && last_.hop.Back().Key() == hop.Key())
    CheckReply(hop, message);
}

void Traffic::NoteAnswer(const Hop& hop, const Message& message) {
  if (copies_.empty() || std::holds_alternative<Heartbeat>(message.body)) return;
  ++heard_[hop.Key()];
  const auto copies_of = [&](const std::string& object) {
    const auto found = copies_.find(std::pair(hop.Back().Key(), object));
    return found == copies_.end() ? nullptr : &found->second;
  };
  if (const auto* paxos = std::get_if<PaxosMessage>(&message.body)) {
    if (Copies* copies = copies_of(paxos->object)) copies->unanswered = 0;
  } else if (const auto* reply = std::get_if<ReadReply>(&message.body)) {
    if (Copies* copies = copies_of(reply->object)) copies->writing = reply->writing;
  } else if (const auto* bundle = std::get_if<UnchangedBundle>(&message.body)) {
    for (const ReadQuery& query : bundle->queries) {
      if (Copies* copies = copies_of(query.object)) copies->writing = false;
    }
  }
}

void Traffic::CountCopy(const Hop& hop, const Message& message) {
  const auto* paxos = std::get_if<PaxosMessage>(&message.body);
  const SentState* sent = paxos == nullptr ? nullptr : ProposalIn(*paxos, hop.from);
  if (sent == nullptr || ValueBytes(sent->value) <= small_bytes_max_) return;
  const std::tuple proposal(paxos->entry, sent->accepted, message.configuration);
  Copies& copies = copies_[std::pair(hop.Key(), paxos->object)];
  if (copies.proposal != proposal) copies = {proposal};
  const uint64_t heard = heard_[hop.Back().Key()];
  if (std::exchange(copies.heard, heard) != heard && !copies.writing) copies.unanswered = 0;
  if (++copies.unanswered <= kUnansweredCopiesMax) return;
  Fail(hop,
       copies.writing ? "repeats a large value that the receiver is still writing"
                      : "repeats a large value although the receiver has not answered",
       message);
}

void Traffic::CheckReply(const Hop& hop, const Message& reply) {
  const Message& request = *last_.message;
  if (last_.queued_back > queued_bytes_max_ && IsRepairData(request, reply)) {
    return Fail(hop, "adds repair data to " + std::to_string(last_.queued_back) + " queued bytes",
                reply);
  }
  const auto* read = std::get_if<ReadReply>(&reply.body);
  if (read != nullptr && ReturnsHeldValue(request, *read))
    return Fail(hop, "sends a value that the receiver holds", reply);
  const auto* asked = std::get_if<PaxosMessage>(&request.body);
  const auto* answer = std::get_if<PaxosMessage>(&reply.body);
  // A message without an entry is a commit notice, which may belong to an earlier request.
  if (asked == nullptr || answer == nullptr || answer->entry == EntryId() ||
      !HasChosenValue(*answer)) {
    return;
  }
  if (ReturnsHeldValue(*asked, *answer->chosen))
    return Fail(hop, "sends a value that the receiver holds", reply);
  if (OnlyTells(*asked, hop.to)) Fail(hop, "answers an answer", reply);
}

void Traffic::Fail(const Hop& hop, const std::string& what, const Message& message) {
  judge_->Fail(kName, "n" + ToString(hop.from) + " " + what + ", to n" + ToString(hop.to) + ": " +
                          ToString(message));
}

}  // namespace paxosstore::sim
