// How a connection starts and cancels a blocking command, such as BLPOP.
#include <utility>

#include "core/replica/requests/waiting.h"
#include "net/server/connection.h"
#include "net/server/outcome.h"

namespace paxosstore::net {

using model::Reply;

// Submits a blocking command. Later commands of the connection start after its reply.
void Connection::SubmitWaiting(Request request) {
  request.waiter = core_->shared->next_waiter++;
  session_.waits = {request.object, request.waiter,
                    request.id.IsNamedByClient() && MayWrite(request)};
  core_->backend->Submit(
      std::move(request), [self = Ptr(this), ticket = Reserve(), counts = counts_](Result result) {
        if (self->session_.waits->is_named_write && result.outcome == Outcome::kOk &&
            result.replies == Waiting::Stopped(EntryId(), /*with_error=*/true).replies) {
          result.replies[0] = Reply::Error("UNBLOCKED not done: this attempt was cancelled");
        }
        self->session_.waits.reset();
        // The command may have been cancelled before its first read, so a null reply might be
        // wrong.
        if (self->input_ended_ && result.outcome == Outcome::kOk &&
            result.replies.at(0).kind == Reply::Kind::kNullArray) {
          result.replies[0] = Reply::Error("UNBLOCKED not done: the client has closed its side");
        }
        if (IsFailure(result)) ++counts->failed;
        self->Finish(ticket, std::move(result));
        if (!self->closed_) self->SchedulePump();
      });
}

void Connection::StopWaiting() {
  if (!session_.waits.has_value()) return;
  core_->backend->StopWaiting(session_.waits->object, session_.waits->number, /*with_error=*/false);
}

}  // namespace paxosstore::net
