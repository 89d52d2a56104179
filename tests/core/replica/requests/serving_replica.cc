#include "tests/core/replica/requests/serving_replica.h"

#include "absl/strings/str_split.h"
#include "core/base/check.h"

namespace paxosstore {
namespace {

std::string InWords(const Result& result) {
  if (result.outcome != Outcome::kOk) return std::string(ToString(result.outcome));
  std::string words;
  for (const model::Reply& reply : result.replies) {
    words += (words.empty() ? "" : ", ") + ToString(reply);
  }
  return words;
}

}  // namespace

// --- the others

OtherReplica::OtherReplica(NodeId self, const Placement* placement) : placement_(placement) {
  for (const NodeId node : placement->nodes()) group_.nodes[group_.size++] = node;
  group_.self = group_.IndexOf(self);
  group_.incarnation = MakeIncarnation(0, 1);
}

ObjectProtocol& OtherReplica::Of(const std::string& object) {
  return objects_
      .try_emplace(object, &group_, &pace_, LogState{}, placement_->PreferredReplica(object, {}))
      .first->second;
}

OtherReplica::Sent OtherReplica::Receive(NodeId from, const Message& message) {
  Sent sent;
  if (const auto* paxos = std::get_if<PaxosMessage>(&message.body)) {
    ProtocolStep step;
    Of(paxos->object).Receive(from, *paxos, step);
    CarryOut(paxos->object, std::move(step), &sent);
  }
  if (const auto* query = std::get_if<ReadQuery>(&message.body)) {
    sent.emplace_back(from, Message(Of(query->object).Answer(*query)));
  }
  return sent;
}

void OtherReplica::CarryOut(const std::string& object, ProtocolStep step, Sent* sent) {
  for (ProtocolStep::Action& action : step.actions) {
    if (auto* write = std::get_if<Effects::Write>(&action); write != nullptr && write->state) {
      ProtocolStep next;
      Of(object).MarkDurable(write->record.entry, *write->state, next);
      CarryOut(object, std::move(next), sent);
    }
    if (auto* send = std::get_if<ProtocolStep::Send>(&action)) {
      send->message.object = object;
      sent->emplace_back(send->to, Message(std::move(send->message)));
    }
  }
}

// --- node 1

ServingReplica::ServingReplica(const ShardOptions& options)
    : LoneReplica({.shard = options, .empty_disk = false, .nodes = 3}) {
  for (const NodeId node : {n2, n3}) others_.try_emplace(node, node, &placement);
  objects.SetListeners({&elements, &requests});
}

const std::string& ServingReplica::Ask(const std::string& command, RequestId id) {
  std::string& answer = answers_.emplace_back();
  auto parsed = model::ParseCommand(absl::StrSplit(command, ' '));
  CHECK(std::holds_alternative<model::Command>(parsed));
  Request request;
  request.id = id;
  request.commands.push_back(std::get<model::Command>(std::move(parsed)));
  request.object = ObjectOfKey(request.commands[0].Key(0));
  requests.Submit(std::move(request), [&answer](const Result& result) {
    CHECK(answer.empty());  // only one answer
    answer = InWords(result);
  });
  CHECK(answer.empty());  // never inside Submit
  return answer;
}

const std::string& ServingReplica::AskAndExchange(const std::string& command, RequestId id) {
  const std::string& answer = Ask(command, id);
  Exchange();
  return answer;
}

void ServingReplica::Exchange() {
  // Commit notices wait for two milliseconds.
  for (int quiet = 0; quiet < 4; ++quiet) {
    Run(Milliseconds(1));
    if (DeliverSent()) quiet = 0;
  }
}

bool ServingReplica::DeliverSent() {
  const std::vector<SentMessages::Sent> all = network.TakeAll();
  for (const SentMessages::Sent& sent : all) Deliver(n1, sent.to, *sent.message);
  return !all.empty();
}

void ServingReplica::Deliver(NodeId from, NodeId to, const Message& message) {
  if (to != n1) {
    for (const auto& [next, answer] : others_.at(to).Receive(from, message)) {
      Deliver(to, next, answer);
    }
  } else if (const auto* paxos = std::get_if<PaxosMessage>(&message.body)) {
    Hear(from, *paxos);
  } else if (const auto* reply = std::get_if<ReadReply>(&message.body)) {
    Hear(from, *reply);
  }
}

void ServingReplica::ChooseElsewhere(const std::string& key, uint64_t entry,
                                     const std::string& value, ProposalId before) {
  model::ObjectState state;
  state.keys[key].value = value;
  PaxosMessage notice;
  notice.object = ObjectOfKey(key);
  auto chosen = std::make_shared<Value>(*storage::MakeValue(entry, Encode(state)));
  chosen->id.proposer = n2;
  RequestWindow window;
  if (before != ProposalId()) window.RememberProposal(before);
  chosen->window = window.Encode();
  notice.chosen = SentChosen{EntryId(entry), Ballot(), std::move(chosen)};
  for (const NodeId node : {n3, n2, n1}) Deliver(node == n2 ? n3 : n2, node, Message(notice));
}

}  // namespace paxosstore
