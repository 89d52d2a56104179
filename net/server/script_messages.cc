#include "net/server/script_messages.h"

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "net/server/publish.h"

namespace paxosstore::net {

uint64_t NewSubmission(ServerCore& core) { return core.random->Next(Draw::kClient) | 1; }

bool IsOfOtherAttempt(const Result& result, uint64_t submission) {
  const uint64_t evaluated = result.replies.empty() ? 0 : model::SubmissionOf(result.replies[0]);
  const bool is_other = evaluated != 0 && evaluated != submission;
  DECISION_IF(is_other, kWholeNode, "gets the remembered reply of submission {} for submission {}",
              evaluated, submission);
  return is_other && !PLANTED_BUG(kRetryPublishesAgain);
}

void PublishAttached(ServerCore& core, ServerClient& client, bool is_repeat, model::Reply& reply) {
  const model::AttachedMessages attached = model::DetachMessages(reply);
  if (is_repeat) return;
  for (const model::ChannelMessage& message : attached.messages) {
    const auto kind =
        message.sharded ? SubscriptionKind::kShardChannel : SubscriptionKind::kChannel;
    PublishMessage(core, client, kind, message.channel, message.text);
  }
}

void PublishAttached(ServerCore& core, ServerClient& client, uint64_t submission, Result& result) {
  if (result.outcome != Outcome::kOk) return;
  PublishAttached(core, client, IsOfOtherAttempt(result, submission), result.replies.at(0));
}

}  // namespace paxosstore::net
