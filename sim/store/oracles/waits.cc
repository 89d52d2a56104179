#include "sim/store/oracles/waits.h"

#include <algorithm>
#include <variant>

#include "sim/store/oracles/requests_end.h"

namespace paxosstore::sim {

uint64_t Waits::Begin(const std::string& name, NodeId node, Instant now) {
  Activity& object = objects_[name];
  Wait& wait = waits_[++last_ticket_];
  wait = {&object, node, std::max(now, object.exempt_until), 0, {}};
  wait.summary.crowd = waits_.size();
  object.open.push_back(&wait);
  for (Wait* one : object.open) one->summary.alone &= object.open.size() == 1;
  return last_ticket_;
}

WaitSummary Waits::End(uint64_t ticket, Instant now) {
  Wait wait = waits_.at(ticket);
  Exempt(wait, now, now);
  wait.summary.crowd = std::max(wait.summary.crowd, waits_.size());
  Drop(ticket);
  OnTurn(*wait.object, wait.summary.forwarded ? NodeId() : wait.node, /*entries=*/0, now);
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
    // The copy of an object may pause for `resend` before and after each piece.
    Exempt(objects_[copy->object], now - resend, now + resend);
    if (!copy->after.empty()) last_piece_at_ = now;
    if (HasSmallBacklog(timing_.settings)) AllowResend(objects_[copy->object], now);
  } else if (const auto* query = std::get_if<ForwardQuery>(&message.body)) {
    OnForward(from, *query, now);
    if (AsksForNextPiece(message)) last_piece_at_ = now;
  } else if (const auto* reply = std::get_if<ReadReply>(&message.body)) {
    if (reply->newer.has_value())
      OnValues(objects_[reply->object], ValueBytes(reply->newer->value), now);
  }
}

void Waits::OnPaxos(NodeId from, const PaxosMessage& message, Instant now) {
  const ShardOptions& settings = timing_.settings;
  Activity& object = objects_[message.object];
  // The other replicas pause for a claim. If the claim fails, its sender also waits for twice that
  // pause.
  if (message.claim.has_value())
    return Exempt(object, now, now + Microseconds(message.claim->pause_us) * 4);
  OnValues(object, ValueBytes(message), now);
  const Ballot ballot = message.accept_request.value_or(message.state).promised;
  if (ballot.replica != from) return;
  if (message.entry > object.entry) {
    object.entry = message.entry;
    object.opened_at = now;
    std::erase_if(object.ballots,
                  [&](const auto& old) { return old.first.Next().Next() < message.entry; });
  }
  // The wait for the first time-out has been measured by now. An entry that outlasts it, for
  // example in an outage, has slower timers from then on.
  if (now - object.opened_at >= settings.resend_after * 3 / 4) AllowResend(object, now);
  if (std::ranges::count(object.ballots, std::pair(message.entry, ballot)) > 0) return;
  const auto losses =
      std::ranges::count(object.ballots, message.entry, &std::pair<EntryId, Ballot>::first);
  object.ballots.emplace_back(message.entry, ballot);
  if (losses == 0) return OnTurn(object, from, /*entries=*/1, now);
  // Each lost ballot doubles the backoff. From the second loss on, a proposer that had to send a
  // message again backs off for at least as long as it waited for that one.
  Duration backoff = settings.backoff * (int64_t{1} << std::min<int64_t>(losses, 5));
  if (losses > 1) {
    backoff = std::max(backoff, settings.resend_after * (1 << std::min<int64_t>(losses, 4)));
  }
  Exempt(object, now, now + backoff * 2);
}

// A large value that was sent before, however long ago, is sent again only after a time-out.
void Waits::OnValues(Activity& object, size_t bytes, Instant now) {
  const bool is_large = bytes > timing_.settings.small_value_bytes_max;
  if (is_large) Exempt(object, now - timing_.settings.resend_after * 4, now);
  if (is_large || HasSmallBacklog(timing_.settings)) AllowResend(object, now);
}

void Waits::OnForward(NodeId from, const ForwardQuery& query, Instant now) {
  if (query.request.forward_id == 0) return;  // A probe or a watch belongs to no request.
  if (!query.fetch.has_value()) {
    for (Wait* wait : objects_[query.request.object].open)
      wait->summary.forwarded |= wait->node == from;
    return;
  }
  // A fetch names no object, and the fetches of a node may wait for each other.
  for (auto& [ticket, wait] : waits_) {
    if (wait.node == from && wait.summary.forwarded) Exempt(wait, now, now);
  }
}

void Waits::OnTurn(Activity& object, NodeId node, uint32_t entries, Instant now) {
  for (Wait* wait : object.open) {
    // A replica with a long backlog does not ask the others to leave the next entry to it.
    const bool may_be_own = node == wait->node || node == NodeId() || wait->summary.forwarded ||
                            HasSmallBacklog(timing_.settings);
    wait->overtaken = may_be_own ? 0 : wait->overtaken + entries;
    if (wait->overtaken <= kOvertakenMax) Exempt(*wait, now, now);
  }
}

// The resend interval doubles each time, so it is no longer than all earlier ones together plus the
// first. A backoff may be one and a half times as long.
void Waits::AllowResend(Activity& object, Instant now) {
  const Duration first = timing_.settings.resend_after;
  const Duration interval = std::min(now - object.opened_at + first * 2, first * 16);
  Exempt(object, now, now + interval * 2);
}

void Waits::Exempt(Activity& object, Instant from, Instant until) {
  object.exempt_until = std::max(object.exempt_until, until);
  for (Wait* wait : object.open) {
    wait->overtaken = 0;
    Exempt(*wait, from, until);
  }
}

void Waits::Exempt(Wait& wait, Instant from, Instant until) {
  wait.summary.idle = std::max(wait.summary.idle, from - wait.idle_from);
  wait.idle_from = std::max(wait.idle_from, until);
}

}  // namespace paxosstore::sim
