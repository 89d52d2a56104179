// How a connection ends when its node stops.
//
// A reply may carry the only copy of an element. If a socket is closed and the client then sends
// anything, the kernel resets the connection and drops the replies that it has not delivered. So
// the socket stays open until the client has acknowledged all bytes and has stopped sending.
#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "net/server/connection.h"

namespace paxosstore::net {
namespace {

// An active client sends its next command within this time, and then receives a refusal.
constexpr Duration kQuietBeforeClose = Milliseconds(250);
// After this time, the server shuts down its sending side for a client that keeps sending in spite
// of the refusals.
constexpr Duration kRefuseFor = Milliseconds(500);

}  // namespace

void Connection::CheckDrained() {
  if (PLANTED_BUG(kDrainCutsCommands)) return CloseFlushed();
  const Instant now = core_->clock->Now();
  // An unauthenticated client has no reply to lose, and must not be able to delay the shutdown.
  if (session_.user.empty() && now - *core_->draining_since >= kRefuseFor) return Close();
  if (replies_.size() > 0 || output_bytes() > 0 || in_line_ || barrier_ != nullptr) {
    busy_at_ = now;
    return;
  }
  if (pump_scheduled_) return;
  const bool is_quiet = now - std::max(busy_at_, session_.last_command) >= kQuietBeforeClose &&
                        stream_->unread_bytes() == 0;
  if (is_quiet && stream_->unacknowledged_bytes() <= (output_ended_ ? 1u : 0u)) return Close();
  if (is_quiet || output_ended_ || now - *core_->draining_since < kRefuseFor) return;
  DECISION(kWholeNode, "ends its output to connection {}, which keeps sending during the drain",
           session_.id);
  output_ended_ = true;
  stream_->ShutdownWrite();
}

void Connection::CloseFlushed() {
  DECISION(kWholeNode, "cuts connection {} off, with {} replies open", session_.id,
           replies_.size());
  if (!waiting_writable_) Flush();
  Close();
}

}  // namespace paxosstore::net
