#include "sim/oracles/waits.h"

#include <algorithm>
#include <variant>

namespace paxosstore::sim {

uint64_t Waits::Begin(const std::string& name, NodeId node, bool forwarded, Instant now) {
  Activity& object = objects_[name];
  Wait& wait = waits_[++last_ticket_];
  wait = {&object, node, forwarded, std::max(now, object.excused_until), 0, {}};
  wait.summary.crowd = waits_.size();
  if (object.open.empty()) object.advanced_at = now;
  object.open.push_back(&wait);
  for (Wait* one : object.open) one->summary.alone &= object.open.size() == 1;
  return last_ticket_;
}

WaitSummary Waits::End(uint64_t ticket, Instant now) {
  Wait wait = waits_.at(ticket);
  Excuse(wait, now, now);
  wait.summary.crowd = std::max(wait.summary.crowd, waits_.size());
  Drop(ticket);
  OnTurn(*wait.object, wait.forwarded ? NodeId() : wait.node, now);
  return wait.summary;
}

void Waits::Drop(uint64_t ticket) {
  Wait& wait = waits_.at(ticket);
  std::erase(wait.object->open, &wait);
  waits_.erase(ticket);
}

void Waits::OnSend(NodeId from, const Message& message, Instant now) {
  const Duration resend = timing_.settings.resend_after;
  if (const auto* paxos = std::get_if<PaxosMessage>(&message.body)) {
    OnPaxos(from, *paxos, now);
  } else if (const auto* copy = std::get_if<ElementsQuery>(&message.body)) {
    // A copy may pause for this long before and after each piece.
    Excuse(objects_[copy->object], now - resend, now + resend);
    if (MayDropForBacklog()) OnDroppable(objects_[copy->object], now);
  } else if (const auto* query = std::get_if<ForwardQuery>(&message.body)) {
    // A probe is a fetch too, but it names no request.
    const bool fetches_answer = query->fetch.has_value() && query->request.passed_on != 0;
    if (fetches_answer) OnTurn(objects_[query->request.object], NodeId(), now);
  } else if (const auto* reply = std::get_if<ReadReply>(&message.body)) {
    if (!reply->newer.has_value()) return;
    const bool is_large = ValueBytes(reply->newer->value) > timing_.settings.small_value_bytes_max;
    if (is_large || MayDropForBacklog()) OnDroppable(objects_[reply->object], now);
  }
}

void Waits::OnPaxos(NodeId from, const PaxosMessage& message, Instant now) {
  const ShardOptions& settings = timing_.settings;
  Activity& object = objects_[message.object];
  // The others pause for a claim. If that is in vain, its sender waits twice as long again.
  if (message.claim.has_value())
    return Excuse(object, now, now + Microseconds(message.claim->pause_us) * 4);
  // The store sends a large value only once, until a time-out has passed.
  if (ValueBytes(message) > settings.small_value_bytes_max || MayDropForBacklog())
    OnDroppable(object, now);
  const Ballot ballot = message.accept_request.value_or(message.state).promised;
  if (ballot.replica != from || message.entry < object.entry) return;
  if (message.entry > object.entry) object.ballots.clear();
  object.entry = message.entry;
  if (std::ranges::count(object.ballots, ballot) > 0) return;
  object.ballots.push_back(ballot);
  if (object.ballots.size() == 1) return OnTurn(object, from, now);
  // Each lost ballot doubles the backoff. From the second loss on, a proposer that had to send a
  // message again backs off for at least as long as it waited for that one.
  const size_t losses = object.ballots.size() - 1;
  Duration backoff = settings.backoff * (int64_t{1} << std::min<size_t>(losses, 5));
  if (losses > 1) {
    backoff = std::max(backoff, settings.resend_after * (1 << std::min<size_t>(losses, 4)));
  }
  object.advanced_at = now;
  Excuse(object, now, now + backoff * 2);
}

void Waits::OnTurn(Activity& object, NodeId node, Instant now) {
  object.advanced_at = now;
  for (Wait* wait : object.open) {
    // A replica with a long backlog claims no turn.
    const bool may_be_own =
        node == wait->node || node == NodeId() || wait->forwarded || MayDropForBacklog();
    wait->overtaken = may_be_own ? 0 : wait->overtaken + 1;
    if (wait->overtaken <= kOvertakenMax) Excuse(*wait, now, now);
  }
}

// The interval doubles each time, so it is no longer than all earlier ones together plus the first.
void Waits::OnDroppable(Activity& object, Instant now) {
  const Duration first = timing_.settings.resend_after;
  const Duration interval = std::min(now - object.advanced_at + first * 2, first * 16);
  Excuse(object, now, now + interval * 2);
}

void Waits::Excuse(Activity& object, Instant from, Instant until) {
  object.excused_until = std::max(object.excused_until, until);
  for (Wait* wait : object.open) {
    wait->overtaken = 0;
    Excuse(*wait, from, until);
  }
}

void Waits::Excuse(Wait& wait, Instant from, Instant until) {
  wait.summary.idle = std::max(wait.summary.idle, from - wait.idle_from);
  wait.idle_from = std::max(wait.idle_from, until);
}

// A replica ignores messages while more than its limit waits for the disk. Simulated clients
// produce less than a megabyte in the time of a sync.
bool Waits::MayDropForBacklog() const { return timing_.settings.backlog_bytes_max < 4 << 20; }

}  // namespace paxosstore::sim
