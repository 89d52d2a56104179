#include "net/server/publish.h"

#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "net/server/count_sync.h"
#include "net/server/subscribers.h"

namespace paxosstore::net {
namespace {

// The other loops look up their subscribers again on delivery, because no message may follow an
// UNSUBSCRIBE.
int64_t DeliverOnAllLoops(ServerCore& here, SubscriptionKind kind, const std::string& channel,
                          const std::string& message, ServerClient& client) {
  int64_t count = Deliver(here, kind, channel, message);
  for (ServerCore& there : here.shared->cores) {
    if (&there == &here) continue;
    const int64_t listeners = std::ssize(there.subscriptions.Lock()->ListenersTo(kind, channel));
    DECISION_IF(listeners > 0, kWholeNode, "finds {} subscribers of {} on loop {}", listeners,
                channel, there.thread);
    if (listeners == 0 || PLANTED_BUG(kOtherLoopsMissMessage)) continue;
    count += listeners;
    there.executor->Post([&here, &there, kind, channel, message, go_on = client.Hold()]() mutable {
      Deliver(there, kind, channel, message);
      here.executor->Post(std::move(go_on));
    });
  }
  DECISION(kWholeNode, "delivers {} on channel {} to {} subscribers", message, channel, count);
  return count;
}

void RelayToPeers(ServerCore& here, SubscriptionKind kind, const std::string& channel,
                  const std::string& message, ServerClient& client) {
  ServerCore& first = here.shared->cores.front();
  Relay& relay = *here.shared->relay;
  if (&here == &first) {
    relay.Send(kind, channel, message);
    if (relay.IsCongested()) relay.AwaitLag(Relay::kLagBytesMax, client.Hold());
    return;
  }
  Work go_on = [&here, held = client.Hold()]() mutable { here.executor->Post(std::move(held)); };
  first.executor->Post([&relay, kind, channel, message, go_on = std::move(go_on)]() mutable {
    relay.Send(kind, channel, message);
    relay.AwaitLag(Relay::kLagBytesMax, std::move(go_on));
  });
}

}  // namespace

int64_t PublishMessage(ServerCore& core, ServerClient& client, SubscriptionKind kind,
                       const std::string& channel, const std::string& message) {
  // Counting comes first, so that no subscriber is counted who arrived after the message.
  const int64_t remote = core.shared->relay->counts().remote().Lock()->Receivers(kind, channel);
  RelayToPeers(core, kind, channel, message, client);
  return remote + DeliverOnAllLoops(core, kind, channel, message, client);
}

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
