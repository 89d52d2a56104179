#include "net/server/stop_check.h"

#include "absl/strings/str_cat.h"
#include "core/base/status_macros.h"
#include "net/admin/cluster_health.h"
#include "net/server/status_text.h"

namespace paxosstore::net {
namespace {

// A node that does not reply within this time counts as down, as it does for `paxosctl health`.
constexpr Duration kHealthReplyWithin = Seconds(2);

}  // namespace

void StopCheck::Ask(VerdictFn done) {
  next_.push_back(std::move(done));
  if (current_.empty()) BeginRound();
}

void StopCheck::BeginRound() {
  current_ = std::exchange(next_, {});
  // The id is random, so that a reply to an earlier process of this node does not match.
  round_ = core_.random->Next(Draw::kKnob);
  timer_ = core_.executor->After(kHealthReplyWithin, [this] { EndRound(); });
  awaited_ = {core_.node.self};
  for (const auto& [node, protocol] : std::map(protocols_)) {
    if (protocol < kProtocolOfHealth) continue;
    awaited_.insert(node);
    send_(node, HealthQuery{round_});
  }
  OnQuery(core_.node.self, {round_});
}

void StopCheck::OnQuery(NodeId from, const HealthQuery& query) {
  const auto reply = [this, from, id = query.id](std::string text) {
    const HealthReply message{id, std::move(text)};
    from == core_.node.self ? OnReply(from, message) : send_(from, message);
  };
  if (core_.backend == nullptr || core_.draining_since.has_value()) return reply("");
  core_.backend->Memberships([this, reply](const std::vector<Membership>& shards) {
    CollectFigures(core_, [this, reply, members = MembersText(core_.node, shards)](
                              const ServerFigures& figures, const BackendSnapshot& snapshot) {
      reply(members + InfoText(core_, figures, snapshot, {}));
    });
  });
}

void StopCheck::OnReply(NodeId from, const HealthReply& reply) {
  if (reply.id != round_ || awaited_.erase(from) == 0) return;
  replies_[from] = reply.text;
  if (awaited_.empty()) EndRound();
}

void StopCheck::EndRound() {
  core_.executor->Cancel(timer_);
  const std::optional<std::string> why_not = WhyNot();
  awaited_.clear();
  replies_.clear();
  for (const VerdictFn& done : std::exchange(current_, {})) done(why_not);
  if (!next_.empty()) BeginRound();
}

absl::StatusOr<std::string> StopCheck::ReplyOf(NodeId node) const {
  if (node != core_.node.self) {
    if (!protocols_.contains(node)) return absl::UnavailableError("it is not connected");
    if (protocols_.at(node) < kProtocolOfHealth)
      return absl::UnimplementedError("it runs an older version, so use `paxosctl health`");
  }
  if (!replies_.contains(node)) return absl::UnavailableError("it does not answer");
  if (replies_.at(node).empty()) return absl::UnavailableError("it is starting or shutting down");
  return replies_.at(node);
}

std::optional<std::string> StopCheck::WhyNot() const {
  const auto view_of = [this](NodeId node) -> absl::StatusOr<admin::ClusterView> {
    ASSIGN_OR_RETURN(const std::string text, ReplyOf(node));
    return admin::ClusterView::Of(admin::NodeInfo::Parse(text));
  };
  const absl::StatusOr<admin::ClusterView> own = view_of(core_.node.self);
  if (!own.ok()) return absl::StrCat("this node: ", own.status().message());
  const std::optional survey = admin::Survey(*core_.system, *own, view_of);
  std::vector<admin::NodeHealth> nodes;
  for (const NodeId node : survey->Members()) {
    const absl::StatusOr<admin::ClusterView>& view = (*survey)[node].view;
    nodes.push_back(
        {node.value(), view.ok() ? absl::StatusOr<admin::NodeInfo>(view->info) : view.status()});
  }
  const admin::ClusterHealth health =
      admin::JudgeCluster(core_.node.cluster, std::move(nodes), survey);
  if (health.verdict == admin::ClusterHealth::kMayStopOne) return std::nullopt;
  // The findings are left out, because they may name keys and this port needs no password.
  std::string why;
  for (const admin::NodeHealth& node : health.nodes) {
    if (!node.trouble.empty()) absl::StrAppend(&why, "node ", node.id, ": ", node.trouble, "\n");
  }
  return why + "stop no node now; `paxosctl health` has the details";
}

}  // namespace paxosstore::net
