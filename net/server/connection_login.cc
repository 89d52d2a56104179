// The part of a Connection that keeps a client within the LoginBudget until it has logged in.
#include <algorithm>
#include <string>
#include <vector>

#include "core/base/decision.h"
#include "net/server/connection.h"

namespace paxosstore::net {

void Connection::ChargeUnauthenticated(size_t bytes) {
  if (closed_ || !session_.user.empty()) return;
  // Free the arguments, because an inline command can have thousands of words.
  std::vector<std::string>().swap(argv_);
  const Instant now = core_->clock->Now();
  Duration pause = core_->shared->login_budget.Lock()->Charge(bytes, now);
  // A client that sends other commands before AUTH must be able to reach AUTH within the grace
  // period, so its pauses are short.
  if (now - session_.since < LoginBudget::kGrace) pause = std::min(pause, LoginBudget::kGrace / 5);
  if (pause == Duration()) return;
  DECISION(kWholeNode, "pauses connection {}, which has not logged in, for {}", session_.id, pause);
  ++pauses_;
  core_->executor->After(pause, [self = Ptr(this)] {
    if (--self->pauses_ == 0 && !self->closed_) self->Pump();
  });
}

bool Connection::IsOverBudget() const {
  return session_.user.empty() && (pauses_ > 0 || output_bytes() >= LoginBudget::kBufferBytes);
}

// Reads once more during a login, to detect a client that has left without waiting for the reply.
void Connection::WatchLogin() {
  if (!session_.logging_in) return;
  if (input_ended_) return core_->shared->users->Demote(session_.id);
  if (in_.bytes().empty()) Read();
}

void Connection::AbandonLogin() {
  if (session_.logging_in) core_->shared->users->Cancel(session_.id);
  if (session_.user.empty()) core_->shared->login_budget.Lock()->OnClosed(session_.id);
}

// An unauthenticated client must not be able to flood the log.
bool Connection::MayLogFault() {
  return !session_.user.empty() ||
         core_->shared->unauthenticated_log.Count(core_->clock->Now()) > 0;
}

}  // namespace paxosstore::net
