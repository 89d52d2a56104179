#include "net/server/outcome.h"

#include <algorithm>
#include <string>

#include "absl/strings/str_replace.h"
#include "core/base/check.h"
#include "core/forward/stop_notices.h"

namespace paxosstore::net {

using model::Reply;

namespace {}  // namespace

Reply OutcomeError(const Result& result, bool quorum_reachable) {
  CHECK(result.outcome != Outcome::kOk);
  // An error reply must be a single line.
  const std::string reason = absl::StrReplaceAll(result.reason, {{"\r", " "}, {"\n", " "}});
  switch (result.outcome) {
    case Outcome::kRefused:
      if (result.reason == kShuttingDown) return ShuttingDownError();
      if (result.for_good) return Reply::Error("ERR not done: " + reason);
      return Reply::Error((quorum_reachable ? "OVERLOADED not done: " : "CLUSTERDOWN not done: ") +
                          reason);
    case Outcome::kExpired:
      return Reply::Error(
          "UNKNOWN not done by this attempt; whether an earlier one was is no longer known: " +
          reason +
          (result.token == 0 ? ""
                             : "; a new request can use token " + std::to_string(result.token)));
    default:
      return Reply::Error("UNKNOWN the outcome is not known, it may be done now or later: " +
                          reason);
  }
}

Reply CrossSlotError() {
  return Reply::Error(
      "CROSSSLOT Keys in request don't hash to the same slot: give all of them the same {tag}, or "
      "declare their prefix or database in single_objects in the nodes' configuration");
}

std::optional<Reply> MovedError(const ServerOptions& options, const NodeFacts& node,
                                std::string_view object) {
  // A client cannot compute the slot of a declared object, so a redirection would not help it.
  if (options.forward || IsDeclaredObject(object)) return {};
  const Placement::Nodes order = node.OrderOf(object);
  if (std::ranges::count(order, node.self) > 0) return {};
  const NodeFacts::Peer& peer = node.Find(order.front());
  return Reply::Error("MOVED " + std::to_string(SlotOfObject(object)) + " " + peer.host + ":" +
                      std::to_string(peer.port));
}

Reply OverloadedError() {
  return Reply::Error(
      "OVERLOADED not done: too many clients are waiting at this node; try again later");
}

Reply ShuttingDownError() {
  // LOADING is the code that client libraries know from a restart of Redis, and retry after.
  return Reply::Error("LOADING not done: this node is shutting down");
}

Reply ClusterDownError() {
  return Reply::Error("CLUSTERDOWN not done: this node cannot reach a quorum");
}

}  // namespace paxosstore::net
