// How a connection ends when its node stops.
//
// A reply may carry the only copy of an element. If a socket is closed and the client then sends
// anything, the kernel resets the connection and drops the replies that it has not delivered. So
// the socket stays open until the client has acknowledged all bytes and has stopped sending.
#include "net/server/connection_drain.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "net/server/connection.h"

namespace paxosstore::net {
namespace {

// An active client sends its next command within this time.
constexpr Duration kQuietBeforeClose = Milliseconds(250);
// After this time, the server shuts down its sending side for a client that keeps sending.
constexpr Duration kAnswerFor = Milliseconds(500);
// After this time, the rest of a long pipeline is refused, so that it cannot delay the shutdown.
constexpr Duration kStartCommandsFor = Milliseconds(750);

}  // namespace

bool DrainDiscardsInput(const ServerCore& core) {
  return core.serves_while_draining && core.clock->Now() - *core.draining_since >= kAnswerFor;
}

bool DrainRefusesCommands(const ServerCore& core) {
  return !core.serves_while_draining ||
         core.clock->Now() - *core.draining_since >= kStartCommandsFor;
}

void Connection::CheckDrained() {
  if (PLANTED_BUG(kDrainCutsCommands)) return CloseFlushed();
  const Instant now = core_->clock->Now();
  // An unauthenticated client has no reply to lose, and must not be able to delay the shutdown.
  if (session_.user.empty() && now - *core_->draining_since >= kAnswerFor) return Close();
  if (replies_.size() > 0 || output_bytes() > 0 || in_line_ || barrier_ != nullptr) {
    busy_at_ = now;
    return;
  }
  if (pump_scheduled_) return;
  // An idle connection is not closed at once. A worker may need it to record a job that it has just
  // popped on another connection, or may drop that job when any of its connections ends.
  busy_at_ = std::max(busy_at_, *core_->draining_since);
  const bool is_quiet = now - std::max(busy_at_, session_.last_command) >= kQuietBeforeClose &&
                        stream_->unread_bytes() == 0;
  if (is_quiet && stream_->unacknowledged_bytes() <= (output_ended_ ? 1u : 0u)) return Close();
  if (is_quiet || output_ended_ || now - *core_->draining_since < kAnswerFor) return;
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
