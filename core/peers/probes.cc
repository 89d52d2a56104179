#include "core/peers/probes.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <variant>

#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

// A probe fetches an answer that does not exist. The reply echoes the answer's number, so that
// number carries the send time. Binaries without support for fetches need a command in the request,
// or they would close the connection.
ForwardQuery ProbeAt(Instant now, const std::string& object) {
  ForwardQuery probe;
  probe.round = Probes::kRound;
  probe.fetch = {static_cast<uint64_t>(now.ns), 0};
  probe.request.object = object;
  probe.request.commands.push_back(model::ListKeys(object, "", 0));
  return probe;
}

}  // namespace

void Probes::Probe(NodeId node, const std::string& object, Duration usual) {
  if (std::min(usual, TimeoutFor(node)) >= kFar) return;
  const Instant now = clock_->Now();
  Replica& replica = replicas_[node];
  if (now < replica.next_probe_at) return;
  if (replica.owes_since.has_value() && PLANTED_BUG(kProbedOnce)) return;
  replica.next_probe_at = now + kAgainAfter;
  if (!replica.owes_since.has_value()) replica.owes_since = now;
  if (!replica.timed.has_value() || now - *replica.timed > kTimeoutMax) replica.timed = now;
  network_->Send(node, std::make_shared<const Message>(ProbeAt(now, object)));
}

void Probes::Receive(NodeId from, const Message& message) {
  const auto* reply = std::get_if<ForwardReply>(&message.body);
  const bool answers = reply != nullptr && reply->round == kRound && reply->piece.has_value();
  if (!answers && PLANTED_BUG(kBusyTakenForDead)) return;
  const Instant now = clock_->Now();
  Replica& replica = replicas_[from];
  replica.next_probe_at = now + kTimeoutMin / 2;
  replica.owes_since.reset();
  if (!answers || replica.timed != Instant{static_cast<int64_t>(reply->piece->answer)}) return;
  const Duration took = now - *std::exchange(replica.timed, std::nullopt);
  // Use the shorter of the last two times, because a single stall says nothing about the next
  // probe. The added margin is for links whose latency hardly varies.
  const Duration usual = std::min(took, std::exchange(replica.took, took));
  rtt_.Note(from, usual + std::min(usual, kTimeoutMin) / 2);
}

bool Probes::IsSilent(NodeId node) const {
  const auto found = replicas_.find(node);
  return found != replicas_.end() && found->second.owes_since.has_value() &&
         clock_->Now() - *found->second.owes_since >= TimeoutFor(node);
}

}  // namespace paxosstore
