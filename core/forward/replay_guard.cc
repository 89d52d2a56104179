#include "core/forward/replay_guard.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

// No sender has this many messages in flight.
constexpr uint64_t kSerialsUnderWayMax = uint64_t{1} << 32;

}  // namespace

bool ReplayGuard::IsOfThisSession(const Ticket& ticket) const {
  const bool is_own =
      ticket.session != 0 && (ticket.session == session_ || PLANTED_BUG(kReplayedAfterRestart));
  DECISION(kWholeNode, "{} a ticket of session {} in session {}", is_own ? "accepts" : "rejects",
           ticket.session, session_);
  return is_own;
}

ReplayGuard::Ticket ReplayGuard::Issue(NodeId sender) {
  if (session_ == 0) session_ = random_->Next(Draw::kClient) | 1;
  return {session_, seen_[sender].highest + kSerialsUnderWayMax};
}

bool ReplayGuard::Admit(NodeId sender, uint64_t serial) {
  auto& [highest, gaps] = seen_[sender];
  DECISION_IF(serial <= highest, kWholeNode,
              "checks serial {} of node {} for a replay: it has seen up to {}, with {} gaps",
              serial, sender, highest, gaps.size());
  if (serial > highest) {
    if (serial - 1 > highest) gaps[serial - 1] = highest + 1;
    highest = serial;
  } else {
    const auto gap = gaps.lower_bound(serial);
    if (gap == gaps.end() || serial < gap->second) return PLANTED_BUG(kForwardedCopyHandled);
    if (gap->second < serial) gaps[serial - 1] = gap->second;
    gap->second = serial + 1;
    if (gap->first == serial) gaps.erase(gap);
  }
  if (gaps.size() > kGapsMax) gaps.erase(gaps.begin());
  return true;
}

Tickets::Ticket Tickets::Next(NodeId to, uint64_t round) {
  round_min_ = std::min(round_min_, round);
  round_max_ = std::max(round_max_, round);
  Ticket& last = last_[to];
  ++last.serial;
  return last;
}

void Tickets::OnBreak(NodeId node) {
  last_[node].session = 0;
  asked_.erase(node);
}

bool Tickets::ShouldAskForSession(NodeId node) {
  return last_[node].session == 0 && asked_.insert(node).second;
}

void Tickets::Learn(NodeId from, uint64_t round, const Ticket& issued) {
  // Ignore replies to queries from before a restart. The previous process may have used up the
  // serial numbers that were issued to it.
  if (round < round_min_ || round > round_max_) return;
  Ticket& last = last_[from];
  if (last.session != issued.session) last = {issued.session, std::max(last.serial, issued.serial)};
}

}  // namespace paxosstore
