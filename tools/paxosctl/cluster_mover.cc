#include "tools/paxosctl/cluster_mover.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "absl/strings/strip.h"
#include "core/base/status_macros.h"

namespace paxosstore::paxosctl {
namespace {

using Steady = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kAskEvery{50};
// Each takeover costs its nodes time that clients would like to have.
constexpr size_t kShardsAtOnce = 2;
// A client that never pauses keeps a node from stepping back.
constexpr std::chrono::seconds kStepBackMax{2};
constexpr size_t kBarWidth = 20;

// Shows what is waited for: on a terminal in one line, else in one every two seconds.
class Progress {
 public:
  explicit Progress(std::chrono::seconds patience) : patience_(patience) {}
  ~Progress() {
    if (terminal_) std::fprintf(stderr, "\r\033[K");
  }
  // `done`: from 0 to 1. DeadlineExceeded if it has not changed for too long.
  absl::Status Show(double done, const std::string& what) {
    const Steady::time_point now = Steady::now();
    if (std::exchange(done_, done) != done) got_on_ = now;
    if (now - got_on_ > patience_) return absl::DeadlineExceededError(what);
    if (!terminal_ && now - shown_ < std::chrono::seconds(2)) return absl::OkStatus();
    shown_ = now;
    const std::chrono::duration<double> spent = now - began_;
    const std::string left =
        done > 0 ? absl::StrFormat("about %.0f s left; ", spent.count() * (1 - done) / done + 0.5)
                 : "";
    absl::FPrintF(stderr, "%s[%-*s] %s%s%s", terminal_ ? "\r\033[K" : "", int{kBarWidth},
                  std::string(static_cast<size_t>(kBarWidth * done), '#'), left, what,
                  terminal_ ? "" : "\n");
    return absl::OkStatus();
  }

 private:
  const bool terminal_ = isatty(STDERR_FILENO) != 0;
  const std::chrono::seconds patience_;
  const Steady::time_point began_ = Steady::now();
  Steady::time_point got_on_ = began_, shown_ = began_;
  double done_ = 0;
};

// The way of one shard to its place.
class ShardMove {
 public:
  ShardMove(const Layout* target, const Survey* survey, size_t shard)
      : target_(target),
        survey_(survey),
        shard_(shard),
        first_(now()),
        seen_(now().members),
        steps_(std::max(StepsLeft(), size_t{1})) {}

  // OK: it has arrived. Unavailable: what it waits for.
  absl::Status Step() {
    if (!IsOwnWork()) return absl::AbortedError("somebody else changes the members");
    if (std::exchange(seen_, now().members) != now().members) asked_ = {};
    const std::optional<MemberChange> change = target_->NextChange(survey_->GroupOf(shard_), seen_);
    // A node leaves only when those who stay hold everything.
    if (!change.has_value() || change->kind != MemberChange::Kind::kAdd)
      RETURN_IF_ERROR(AwaitTakeover());
    if (!change.has_value()) return absl::OkStatus();
    if (std::exchange(asked_, change->member.id) == NodeId()) asking_since_ = Steady::now();
    RETURN_IF_ERROR(AskFor(*change));
    return absl::UnavailableError("the members have just changed");
  }

  // From 0 to 1.
  double Done() const {
    double taken = 1;
    uint64_t all = 1;
    for (const NodeId node : now().members) all = std::max(all, Of(node).objects);
    for (const NodeId node : wanted()) {
      if (now().Has(node) && (*survey_)[node].view.ok() &&
          !WorkLeft(*survey_, shard_, node).empty()) {
        taken =
            std::min(taken, static_cast<double>(Of(node).objects_taken) / static_cast<double>(all));
      }
    }
    const auto steps = static_cast<double>(steps_);
    return std::clamp((steps - static_cast<double>(StepsLeft()) - 1 + taken) / steps, 0.0, 1.0);
  }

 private:
  const ShardView& now() const { return survey_->shards()[shard_]; }
  const std::set<NodeId>& wanted() const { return target_->groups[survey_->GroupOf(shard_)]; }
  // Empty unless the node answers, and has heard of the last change.
  ShardView Of(NodeId node) const {
    const absl::StatusOr<ClusterView>& view = (*survey_)[node].view;
    return view.ok() && view->shards[shard_].configuration == now().configuration
               ? view->shards[shard_]
               : ShardView();
  }
  size_t StepsLeft() const {
    std::vector<NodeId> differ;
    std::ranges::set_symmetric_difference(now().members, wanted(), std::back_inserter(differ));
    return differ.size();
  }
  bool IsOwnWork() const {
    std::vector<NodeId> differ;
    std::ranges::set_symmetric_difference(now().members, seen_, std::back_inserter(differ));
    const auto was_planned = [this](NodeId node) {
      return now().Has(node) == wanted().contains(node);
    };
    return std::ranges::all_of(differ, was_planned);
  }

  absl::Status AwaitTakeover() const {
    if (now().configuration == 0) return absl::OkStatus();
    size_t done = 0;
    for (const NodeId node : now().members) {
      const bool is_up = (*survey_)[node].view.ok();
      const std::string left = is_up ? WorkLeft(*survey_, shard_, node) : "is down";
      const bool is_awaited = wanted().contains(node) && (is_up || !first_.Has(node));
      if (is_awaited && !left.empty())
        return absl::UnavailableError("node " + ToString(node) + " " + left);
      done += left.empty() ? 1 : 0;
    }
    return 2 * done > now().members.size()
               ? absl::OkStatus()
               : absl::UnavailableError("no majority of the members has taken over");
  }

  absl::StatusOr<std::string> Say(NodeId to, const char* step,
                                  const std::vector<std::string>& more = {}) const {
    std::vector<std::string> words = {"CLUSTER", step, std::to_string(shard_)};
    words.insert(words.end(), more.begin(), more.end());
    const Survey::Asked& asked = (*survey_)[to];
    if (!asked.view.ok()) return absl::UnavailableError("node " + ToString(to) + " is down");
    const absl::StatusOr<std::string> answer =
        AskNode(asked.node.host, asked.node.resp_port, words);
    absl::string_view text = answer.status().message();
    if (answer.ok()) return answer;
    if (absl::ConsumePrefix(&text, "ERR ")) return absl::FailedPreconditionError(text);
    absl::ConsumePrefix(&text, "TRYAGAIN ");
    return absl::UnavailableError("node " + ToString(to) + " says: " + std::string(text));
  }

  absl::Status AskFor(const MemberChange& change) {
    const NodeConfig::Node& node = (*survey_)[change.member.id].node;
    std::vector<std::string> words = {std::to_string(now().configuration)};
    if (change.kind == MemberChange::Kind::kAdd) {
      ASSIGN_OR_RETURN(const std::string blank, Say(node.id, "PREPARE"));
      words.insert(words.end(),
                   {"add", ToString(node.id), node.host, std::to_string(node.peer_port),
                    std::to_string(node.resp_port), node.zone, blank});
    } else {
      // Of five members one has to go first: but not before the next one is ready.
      for (const NodeId next : wanted()) {
        if (!now().Has(next)) RETURN_IF_ERROR(Say(next, "PREPARE").status());
      }
      const bool is_busy = Say(node.id, "STEPBACK").value_or("1") == "0";
      if (is_busy && Steady::now() - asking_since_ < kStepBackMax)
        return absl::UnavailableError("node " + ToString(node.id) + " finishes its requests");
      words.insert(words.end(), {change.kind == MemberChange::Kind::kRemove ? "remove" : "release",
                                 ToString(node.id)});
    }
    std::vector<NodeId> others;
    for (const NodeId member : now().members) {
      if (member != node.id && Of(member).Has(member)) others.push_back(member);
    }
    if (others.empty()) return absl::UnavailableError("no other member answers");
    return Say(others[attempts_++ % others.size()], "CHANGE", words).status();
  }

  const Layout* target_;
  const Survey* survey_;
  size_t shard_;
  ShardView first_;
  std::vector<NodeId> seen_;
  size_t steps_;
  NodeId asked_;  // to come or to go
  Steady::time_point asking_since_;
  size_t attempts_ = 0;
};

}  // namespace

std::string ZoneOf(const NodeConfig::Node& node) {
  return node.zone.empty() ? "of node " + ToString(node.id) : node.zone;
}

Layout LayoutOf(const Survey& survey) {
  Layout layout{{}, {}, survey.Former()};
  for (size_t shard = 0; shard < survey.shards().size(); shard += survey.Slices()) {
    layout.groups.emplace_back(survey.shards()[shard].members.begin(),
                               survey.shards()[shard].members.end());
  }
  for (const NodeId node : survey.Members()) layout.zones[node] = ZoneOf(survey[node].node);
  return layout;
}

std::string WorkLeft(const Survey& survey, size_t shard, NodeId node) {
  const ShardView& own = survey[node].view->shards[shard];
  if (own.configuration < survey.shards()[shard].configuration)
    return "has not heard of the last change";
  return own.taken_over ? "" : "has taken over " + std::to_string(own.objects_taken) + " objects";
}

absl::Status MoveTo(const Layout& target, std::chrono::seconds patience, Survey* survey) {
  std::vector<ShardMove> moves;
  for (size_t shard = 0; shard < survey->shards().size(); ++shard)
    moves.emplace_back(&target, survey, shard);
  std::vector<bool> had_work;
  for (const ShardMove& move : moves) had_work.push_back(move.Done() < 1);
  Progress progress(patience);
  for (;; survey->AskAgain()) {
    std::vector<std::string> awaited;
    double done = 0, all = 0;
    for (size_t shard = 0; shard < moves.size(); ++shard) {
      if (had_work[shard]) done += moves[shard].Done(), all += 1;
      if (awaited.size() == kShardsAtOnce) continue;
      const absl::Status step = moves[shard].Step();
      if (step.ok()) continue;
      if (!absl::IsUnavailable(step)) return step;
      awaited.push_back("shard " + std::to_string(shard) + ": " + std::string(step.message()));
    }
    if (awaited.empty()) return absl::OkStatus();
    RETURN_IF_ERROR(progress.Show(done / std::max(all, 1.0), awaited.front()));
    std::this_thread::sleep_for(kAskEvery);
  }
}

}  // namespace paxosstore::paxosctl
