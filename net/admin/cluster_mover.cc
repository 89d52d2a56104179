#include "net/admin/cluster_mover.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "absl/strings/strip.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "core/runtime/console.h"

namespace paxosstore::admin {
namespace {

constexpr Duration kAskEvery = Milliseconds(50);
// The progress of a finished move. Progress is an integer, because it decides when a move times
// out.
constexpr uint64_t kMoveComplete = 1 << 30;
// Few shards move at once, because each state transfer takes capacity away from clients.
constexpr auto kShardsAtOnce = THRESHOLD(kMovingShards, size_t{2});

// Returns the nodes that an earlier, interrupted run may have added. If such a node is down, it
// cannot report whether its state transfer has finished.
std::set<NodeId> MayHaveBeenAdded(const Layout::Difference& way, const Layout& target) {
  std::set<NodeId> added;
  if (way.now.size() <= way.wanted.size()) return added;
  for (const NodeId leaves : way.now) {
    if (way.wanted.contains(leaves)) continue;
    const auto successor = std::ranges::find(way.wanted, target.zones.at(leaves),
                                             [&](NodeId node) { return target.zones.at(node); });
    if (successor != way.wanted.end()) {
      added.insert(*successor);
    } else if (way.wanted.size() <= 3) {  // a larger group keeps three copies if one is down
      return way.wanted;
    }
  }
  return added;
}

// Moves one shard to the target layout.
class ShardMove {
 public:
  ShardMove(const Layout* target, const Survey* survey, size_t shard)
      : target_(target),
        survey_(survey),
        shard_(shard),
        distance_(DistanceOf(now())),
        seen_(distance_),
        before_(distance_) {
    for (const Layout::Difference& way : target->DifferencesOf(now().Groups())) {
      std::ranges::set_difference(way.wanted, way.now, std::inserter(gaining_, gaining_.end()));
      gaining_.merge(MayHaveBeenAdded(way, *target));
    }
  }

  // Advances the move. Returns OK if it is complete, or Unavailable with what it is waiting for.
  absl::Status Step() {
    const uint64_t left = DistanceOf(now());
    if (left > seen_ || HasUnplannedHolder())
      return absl::AbortedError("another membership change is in progress");
    if (left < seen_) {
      before_ = std::exchange(seen_, left);
    }
    const std::optional<MemberChange> change = target_->NextChange(now().configuration);
    DECISION(kWholeNode, "has {} of {} slot replicas of shard {} left to move in configuration {}",
             left, distance_, shard_, now().configuration.id);
    if (!change.has_value() && PLANTED_BUG(kMoverSkipsLastTransfer)) return absl::OkStatus();
    // A node gives up slots only when the remaining members hold all data.
    if (!change.has_value() || change->kind != MemberChange::Kind::kAdd)
      RETURN_IF_ERROR(AwaitTakeover());
    if (!change.has_value()) return absl::OkStatus();
    if (left < distance_ && PLANTED_BUG(kMoverStopsAfterOneStep)) return absl::OkStatus();
    RETURN_IF_ERROR(AskFor(*change));
    return absl::UnavailableError("the membership has just changed");
  }

  // Returns the progress, from 0 to kMoveComplete.
  uint64_t Done() const {
    uint64_t taken = kMoveComplete;
    uint64_t all = 1;
    for (const NodeId node : now().configuration.Nodes()) all = std::max(all, Of(node).objects);
    for (const NodeId node : now().configuration.Nodes()) {
      if (Stays(node) && (*survey_)[node].view.ok() && !WorkLeft(*survey_, shard_, node).empty()) {
        taken = std::min(taken, Of(node).objects_taken * kMoveComplete / all);
      }
    }
    if (distance_ == 0) return taken;
    const uint64_t left = seen_ * kMoveComplete + (kMoveComplete - taken) * (before_ - seen_);
    return kMoveComplete - left / distance_;
  }

 private:
  const ShardView& now() const { return survey_->shards()[shard_]; }
  // Returns true if slots have been given to a node that the target layout does not know.
  bool HasUnplannedHolder() const {
    for (const SlotGroup& group : now().configuration.AllGroups()) {
      for (const NodeId node : group.nodes) {
        if (!target_->zones.contains(node)) return true;
      }
    }
    return false;
  }
  bool Stays(NodeId node) const {
    return std::ranges::any_of(target_->parts,
                               [&](const Layout::Part& part) { return part.nodes.contains(node); });
  }
  // Returns the node's view of the shard, or an empty view if the node does not answer or has not
  // learned of the last change.
  ShardView Of(NodeId node) const {
    const absl::StatusOr<ClusterView>& view = (*survey_)[node].view;
    return view.ok() && view->shards[shard_].configuration.id == now().configuration.id
               ? view->shards[shard_]
               : ShardView();
  }
  // Returns the number of slot replicas that still have to be added or removed.
  uint64_t DistanceOf(const ShardView& shard) const {
    uint64_t replicas = 0;
    for (const Layout::Difference& way : target_->DifferencesOf(shard.Groups())) {
      std::vector<NodeId> differ;
      std::ranges::set_symmetric_difference(way.now, way.wanted, std::back_inserter(differ));
      replicas += differ.size() * way.slots.size();
    }
    return replicas;
  }

  absl::Status AwaitTakeover() const {
    std::vector<NodeId> done;
    if (!now().configuration.changed()) {
      // There is no state transfer, but a minority may have missed all membership changes.
      for (const NodeId node : now().configuration.Nodes()) {
        if ((*survey_)[node].view.ok()) done.push_back(node);
      }
      return IsQuorum(done, now().configuration)
                 ? absl::OkStatus()
                 : absl::UnavailableError("too few members answer to confirm the membership");
    }
    for (const NodeId node : now().configuration.Nodes()) {
      const bool is_up = (*survey_)[node].view.ok();
      const std::string left = is_up ? WorkLeft(*survey_, shard_, node) : "is down";
      const bool is_awaited = Stays(node) && (is_up || gaining_.contains(node));
      if (is_awaited && !left.empty())
        return absl::UnavailableError("node " + ToString(node) + " " + left);
      if (left.empty()) done.push_back(node);
    }
    return IsQuorum(done, now().configuration)
               ? absl::OkStatus()
               : absl::UnavailableError("the state transfer has not finished on a quorum");
  }

  absl::StatusOr<std::string> Say(NodeId to, const char* step,
                                  const std::vector<std::string>& more = {}) const {
    std::vector<std::string> words = {"CLUSTER", step, std::to_string(shard_)};
    words.insert(words.end(), more.begin(), more.end());
    const Survey::Asked& asked = (*survey_)[to];
    if (!asked.view.ok()) return absl::UnavailableError("node " + ToString(to) + " is down");
    const absl::StatusOr<std::string> answer =
        AskNode(survey_->system(), asked.node.host, asked.node.resp_port, words);
    DECISION(kWholeNode, "sends {} to node {}: {}", words, to, answer.status());
    absl::string_view text = answer.status().message();
    if (answer.ok()) return answer;
    if (absl::ConsumePrefix(&text, "ERR ")) return absl::FailedPreconditionError(text);
    absl::ConsumePrefix(&text, "TRYAGAIN ");
    return absl::UnavailableError("node " + ToString(to) + " says: " + std::string(text));
  }

  // Prepares the node to receive slots. Returns the number that identifies its empty disk
  // (Generations::blank), or "0" if it already holds slots of the shard.
  absl::StatusOr<std::string> Prepare(NodeId id) const {
    if (!now().Has(id)) return Say(id, "PREPARE");
    const NodeConfig::Node& node = (*survey_)[id].node;
    const absl::StatusOr<NodeInfo> info =
        NodeInfo::Ask(survey_->system(), node.host, node.resp_port);
    if (info.ok() && info->Number("disk_full") == 0) return "0";
    return absl::UnavailableError("node " + ToString(id) +
                                  (info.ok() ? " reports that its disk is full" : " is down"));
  }

  // Returns OK if the node has no request in progress in these slots, or is down.
  absl::Status DrainSlots(NodeId id, const std::vector<std::string>& slots) const {
    if (!(*survey_)[id].view.ok()) return absl::OkStatus();
    ASSIGN_OR_RETURN(const std::string is_idle, Say(id, "STEPBACK", slots));
    if (is_idle == "0")
      return absl::UnavailableError("node " + ToString(id) + " is finishing its requests");
    return absl::OkStatus();
  }

  absl::Status AskFor(const MemberChange& change) {
    const NodeConfig::Node& node = (*survey_)[change.member.id].node;
    std::vector<std::string> words = {ToString(now().configuration.id)}, slots;
    if (!change.slots.empty()) slots.push_back(ToString(change.slots));
    if (change.kind == MemberChange::Kind::kAdd) {
      ASSIGN_OR_RETURN(const std::string blank, Prepare(node.id));
      words.insert(words.end(),
                   {"add", ToString(node.id), node.host, std::to_string(node.peer_port),
                    std::to_string(node.resp_port), node.zone, blank});
    } else {
      // With five members, one has to leave before another is added, but only once its successor is
      // ready.
      for (const Layout::Difference& way : target_->DifferencesOf(now().Groups())) {
        for (const NodeId next : way.wanted) {
          if (!way.now.contains(next)) RETURN_IF_ERROR(Prepare(next).status());
        }
      }
      RETURN_IF_ERROR(DrainSlots(node.id, slots));
      words.insert(words.end(), {change.kind == MemberChange::Kind::kRemove ? "remove" : "release",
                                 ToString(node.id)});
    }
    words.insert(words.end(), slots.begin(), slots.end());
    std::vector<NodeId> others;
    for (const NodeId keeper : now().keepers) {
      if (keeper != node.id && Of(keeper).Has(keeper)) others.push_back(keeper);
    }
    if (others.empty()) return absl::UnavailableError("no other member answers");
    return Say(others[attempts_++ % others.size()], "CHANGE", words).status();
  }

  const Layout* target_;
  const Survey* survey_;
  size_t shard_;
  uint64_t distance_;       // DistanceOf at the start of the move
  uint64_t seen_, before_;  // DistanceOf after the last change, and before it
  std::set<NodeId> gaining_;
  size_t attempts_ = 0;
};

}  // namespace

std::string ZoneOf(const NodeConfig::Node& node) {
  return node.zone.empty() ? "of node " + ToString(node.id) : node.zone;
}

Layout LayoutOf(const Survey& survey) {
  Layout layout{{}, {}, survey.Former()};
  layout.Include(survey.shards().front().Groups());
  for (const NodeId node : survey.Members()) layout.zones[node] = ZoneOf(survey[node].node);
  return layout;
}

std::string WorkLeft(const Survey& survey, size_t shard, NodeId node) {
  const ShardView& own = survey[node].view->shards[shard];
  if (own.configuration.id < survey.shards()[shard].configuration.id)
    return "has not received the latest membership change";
  return own.taken_over ? "" : "has transferred " + std::to_string(own.objects_taken) + " objects";
}

absl::Status MoveTo(const Layout& target, Duration timeout, Survey* survey) {
  std::vector<ShardMove> moves;
  for (size_t shard = 0; shard < survey->shards().size(); ++shard)
    moves.emplace_back(&target, survey, shard);
  std::vector<bool> had_work;
  for (const ShardMove& move : moves) had_work.push_back(move.Done() < kMoveComplete);
  System& system = survey->system();
  const Clock& clock = system.clock();
  ProgressLine progress(system.console(), clock, Seconds(2));
  uint64_t last_done = 0;
  Instant advanced_at = clock.Now();
  for (;; survey->AskAgain()) {
    std::vector<std::string> awaited;
    uint64_t done = 0, all = 0;
    for (size_t shard = 0; shard < moves.size(); ++shard) {
      if (had_work[shard]) done += moves[shard].Done(), all += kMoveComplete;
      if (awaited.size() == kShardsAtOnce) continue;
      const absl::Status step = moves[shard].Step();
      DECISION(kWholeNode, "takes the move of shard {} for {}", shard,
               step.ok() ? "complete" : "incomplete: " + std::string(step.message()));
      if (step.ok()) continue;
      if (!absl::IsUnavailable(step)) return step;
      awaited.push_back("shard " + std::to_string(shard) + ": " + std::string(step.message()));
    }
    if (awaited.empty()) return absl::OkStatus();
    if (std::exchange(last_done, done) != done) advanced_at = clock.Now();
    if (clock.Now() - advanced_at > timeout) return absl::DeadlineExceededError(awaited.front());
    if (progress.IsDue()) {
      progress.Show(awaited.front(),
                    static_cast<double>(done) / static_cast<double>(std::max(all, kMoveComplete)));
    }
    system.Sleep(kAskEvery);
  }
}

}  // namespace paxosstore::admin
