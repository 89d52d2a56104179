#include "core/replica/objects/sender.h"

#include <memory>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// No large catch-up value is sent while the peer's send queue exceeds this size, to protect votes.
constexpr auto kBackedUpBytes = THRESHOLD(kCatchUpQueueBytes, uint64_t{16} << 20);

}  // namespace

bool Sender::IsLarge(const PaxosMessage& message) const {
  return CROSSES(kSmallValueBytes, ValueBytes(message) > core_->options.small_value_bytes_max);
}

bool Sender::IsLarge(const ValuePtr& value) const {
  return ValueBytes(value) > core_->options.small_value_bytes_max;
}

bool Sender::IsWritingLarge(const Object& object) const {
  const Instance& pending = object.log().pending();
  return pending.actual().accepted != pending.durable().accepted && IsLarge(pending.actual().value);
}

// A resend is premature while the first copy of a large value is still queued or being written.
bool Sender::MayStillBeWritten(Object& object, const ProtocolStep::Send& send) {
  if (!IsLarge(send.message)) return false;
  const Instant now = core_->Now();
  const bool leaves = !send.again || core_->seam.network->Underway(send.to) > 0;
  if (leaves) object.host.written_by = now + TimeToWrite(ValueBytes(send.message));
  return send.again && now < object.host.written_by;
}

// Returns true, and sends a query instead, if the receiver may not have read the last copy of a
// large value. The reply shows that it has read past that copy, and whether it is still writing.
bool Sender::MayStillBeRead(Object& object, const ProtocolStep::Send& send) {
  if (!IsLarge(send.message) || PLANTED_BUG(kLargeSentUnread)) return false;
  if (!object.host.sent.has_value()) object.host.sent.emplace();
  const ReplicaIndex to = object.log().group().IndexOf(send.to);
  SentValues& sent = (*object.host.sent)[to];
  const bool is_new = sent.Add(send.message) && !send.again;
  const bool has_read_on =
      sent.asked != 0 && members_->health.detector.HasAnswered(send.to, sent.asked);
  const bool is_writing = send.again && sent.writing && !PLANTED_BUG(kLargeSentUnwritten);
  if (is_new || (has_read_on && !is_writing && !PLANTED_BUG(kLargeSentOnce))) {
    // All earlier copies have arrived or are lost. The receiver may need one again to use this one.
    if (has_read_on && !PLANTED_BUG(kResendStarvesCatchUp)) sent = {};
    sent.Add(send.message);
    sent.asked = 0;
    return false;
  }
  DECISION(
      object.name,
      "withholds a large value from node {} (it has read the last copy: {}, is writing it: {})",
      send.to, has_read_on, sent.writing);
  const uint64_t round = core_->NextRound();
  if (sent.asked == 0) sent.asked = round;
  Ask(object, ProtocolStep::Ask{ReplicaSet().set(to), round, /*for_read=*/false});
  return true;
}

void Sender::Answer(Object& object, NodeId to, const ReadQuery& query) {
  ReadReply reply = object.protocol.Answer(query);
  reply.writing = IsWritingLarge(object);
  if (reply.newer.has_value()) {
    ProtocolStep::Send value{to, {}, /*again=*/false};
    value.message.chosen = reply.newer;
    if (MayStillBeRead(object, value)) return;
  }
  members_->Send(to, std::make_shared<const Message>(std::move(reply)));
}

void Sender::Send(Object& object, ProtocolStep::Send& send) {
  CHECK_NE(send.to, core_->seam.self);
  const bool catches_up = send.message.chosen.has_value() && send.message.chosen->value != nullptr;
  if (catches_up && IsLarge(send.message) &&
      core_->seam.network->Underway(send.to) > kBackedUpBytes) {
    DECISION(object.name, "withholds a large chosen value from node {}, whose send queue is full",
             send.to);
    return;
  }
  if (!PLANTED_BUG(kLargeSentAgain) &&
      (MayStillBeWritten(object, send) || MayStillBeRead(object, send))) {
    return;
  }
  if (PLANTED_BUG(kWritesAskFewest) && !send.again && object.log().attempting()) {
    const Group& group = object.log().group();
    if ((group.IndexOf(send.to) + group.size - group.self) % group.size >= group.Majority()) return;
  }
  DECISION_IF(ValueBytes(send.message) > core_->options.small_value_bytes_max, object.name,
              "sends a large value of {} bytes to node {} (again: {}, bytes queued: {})",
              ValueBytes(send.message), send.to, send.again,
              core_->seam.network->Underway(send.to));
  send.message.object = object.name;
  members_->Send(send.to, std::make_shared<const Message>(std::move(send.message)));
}

void Sender::Ask(Object& object, const ProtocolStep::Ask& ask) {
  CHECK(!ask.whom[object.log().group().self]);
  const AcceptorState& pending = object.log().pending().actual();
  const Ballot holds = IsLarge(pending.value) ? pending.accepted : Ballot();
  const Group& group = object.log().group();
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (!ask.whom[i]) continue;
    if (ask.for_read) members_->health.detector.ExpectAnswer(group.nodes[i], core_->TimeOfTurn());
    members_->health.detector.OnQuery(group.nodes[i], ask.round, core_->TimeOfTurn());
    queries_.Ask(group.nodes[i], {object.name, ask.round, object.log().chosen(), holds});
  }
}

}  // namespace paxosstore
