#include "core/forward/probes.h"

#include <algorithm>
#include <memory>
#include <variant>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

// A node whose answers take at least this long is not probed.
constexpr Duration kFar = Milliseconds(10);

// A probe fetches an answer that does not exist. The reply echoes the answer's number, so that
// number carries the send time. Binaries without support for fetches need a command in the request,
// or they would close the connection.
ForwardQuery ProbeAt(Instant now, const std::string& object) {
  ForwardQuery probe;
  probe.round = kProbeRound;
  probe.fetch = {static_cast<uint64_t>(now.ns), 0};
  probe.request.object = object;
  probe.request.commands.push_back(model::ListKeys(object, "", 0));
  return probe;
}

}  // namespace

void SendProbe(FailureDetector& detector, Network& network, NodeId node, const std::string& object,
               Duration usual, Instant now) {
  if (std::min(usual, detector.Timeout(node)) >= kFar || !detector.NeedsProbe(node, now)) return;
  DECISION(object, "probes node {}, which has {} to send any message", node,
           detector.Timeout(node));
  const ForwardQuery probe = ProbeAt(now, object);
  detector.ExpectAnswer(node, now);
  detector.OnQuery(node, probe.fetch->answer, now);
  network.Send(node, std::make_shared<const Message>(probe));
}

void ReportMessage(FailureDetector& detector, NodeId from, const Message& message, Instant now) {
  const auto* reply = std::get_if<ForwardReply>(&message.body);
  const bool answers = reply != nullptr && reply->round == kProbeRound && reply->piece.has_value();
  if (answers) detector.OnAnswer(from, reply->piece->answer, now);
  if (answers || !PLANTED_BUG(kBusyTakenForDead)) detector.OnMessage(from, now);
}

bool HasMissedProbe(const FailureDetector& detector, NodeId node, Instant now) {
  const std::optional<Instant> deadline = detector.Deadline(node);
  const bool missed = deadline.has_value() && now >= *deadline;
  DECISION_IF(missed, kWholeNode,
              "takes node {} for silent: a message was due at {}, and the last one came at {}",
              node, deadline, detector.LastMessage(node));
  return missed;
}

}  // namespace paxosstore
