// paxosctl cluster status, add and remove.
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "core/base/status_macros.h"
#include "tools/paxosctl/cluster_view.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::paxosctl {
namespace {

using Steady = std::chrono::steady_clock;

constexpr int kUnfinished = 1;
constexpr std::chrono::milliseconds kAskEvery{50};
constexpr uint64_t kBarWidth = 20;

struct ChangeOrder {
  std::string address, newcomer;
  uint32_t node = 0;
  uint32_t patience_s = 30;
};

// Shows what is waited for: on a terminal in one line, else in one every two seconds.
class Waiting {
 public:
  explicit Waiting(const ChangeOrder& order) : patience_(order.patience_s) {}
  ~Waiting() {
    if (terminal_) std::fprintf(stderr, "\r\033[K");
  }
  void NoteProgress(uint64_t objects) {
    if (std::exchange(objects_, objects) != objects) got_on_ = Steady::now();
  }
  // Pauses. DeadlineExceeded if nothing has got on for too long.
  absl::Status For(const std::string& what) {
    const Steady::time_point now = Steady::now();
    if (now - got_on_ > patience_) return absl::DeadlineExceededError(what);
    if (terminal_ || now - shown_ > std::chrono::seconds(2)) {
      shown_ = now;
      std::fprintf(stderr, terminal_ ? "\r\033[K%s" : "%s\n", what.c_str());
    }
    std::this_thread::sleep_for(kAskEvery);
    return absl::OkStatus();
  }

 private:
  const bool terminal_ = isatty(STDERR_FILENO) != 0;
  const std::chrono::seconds patience_;
  Steady::time_point got_on_ = Steady::now(), shown_ = got_on_;
  uint64_t objects_ = 0;
};

// What a member still has to do; empty: nothing.
std::string WorkLeft(const Survey& survey, const ClusterView& view) {
  if (view.configuration() < survey.newest.configuration())
    return "has not heard of the last change";
  if (view.info.Number("shards_followed") == 0)
    return "not all shards have made the last change: ask for it again";
  if (view.info.Number("taken_over") == 0)
    return "has taken over " + view.info.Text("objects_taken") + " objects";
  return {};
}

int PrintStatus(const Survey& survey) {
  absl::PrintF("cluster '%s', configuration %u\n", survey.newest.info.Text("cluster_name"),
               survey.newest.configuration());
  Table table({"node", "address", "objects", "state"});
  bool complete = true;
  for (const auto& [node, view] : survey.members) {
    const std::string left =
        view.ok() ? WorkLeft(survey, *view) : "down: " + std::string(view.status().message());
    complete &= left.empty();
    table.Add({ToString(node.id), AddressOf(node), view.ok() ? view->info.Text("objects") : "",
               left.empty() ? "member" : left});
  }
  absl::PrintF("%s", table.Text());
  if (const std::string former = survey.newest.info.Text("former"); !former.empty())
    absl::PrintF("removed: %s\n", former);
  if (survey.members.size() == 4)
    absl::PrintF("Four members survive one failure, as three do. Five survive two.\n");
  return complete ? kSound : kUnfinished;
}

// Says `words` to one member after the other, but not to the one that they are about.
absl::Status AskUntilMade(const ChangeOrder& order, NodeId about,
                          const std::vector<std::string>& words, Survey* survey) {
  Waiting waiting(order);
  std::string why = "no other member answers";
  for (;;) {
    for (const auto& [node, view] : survey->members) {
      if (node.id == about || !view.ok() || view->configuration() < survey->newest.configuration())
        continue;
      const absl::Status answer = AskNode(node.host, node.resp_port, words).status();
      if (answer.ok()) return answer;
      absl::string_view text = answer.message();
      if (absl::ConsumePrefix(&text, "ERR ")) return absl::FailedPreconditionError(text);
      if (absl::ConsumePrefix(&text, "TRYAGAIN ")) why = std::string(text);
      RETURN_IF_ERROR(waiting.For(why));
    }
    RETURN_IF_ERROR(waiting.For(why));
    uint64_t taken = 0;  // after an earlier change
    for (const auto& [node, view] : survey->members) {
      if (view.ok() && view->info.Number("taken_over") == 0)
        taken += view->info.Number("objects_taken");
    }
    waiting.NoteProgress(taken);
    *survey = Survey::From(survey->newest);
  }
}

// Until a majority has taken over, and all others that answer. `needed` has to answer.
absl::Status AwaitTakeover(const ChangeOrder& order, NodeId needed, Survey* survey) {
  Waiting waiting(order);
  const Steady::time_point began = Steady::now();
  uint64_t at_first = UINT64_MAX;
  for (;;) {
    *survey = Survey::From(survey->newest);
    uint64_t all = 1, least = UINT64_MAX, done = 0;
    std::string slowest;
    for (const auto& [node, view] : survey->members) {
      if (view.ok()) all = std::max(all, view->info.Number("objects"));
      const bool has = view.ok() && WorkLeft(*survey, *view).empty();
      done += has ? 1 : 0;
      const bool has_begun = view.ok() && view->configuration() == survey->newest.configuration();
      const uint64_t taken = has_begun ? view->info.Number("objects_taken") : 0;
      if (has || (!view.ok() && node.id != needed) || taken >= least) continue;
      least = taken;
      slowest = "node " + ToString(node.id) + (view.ok() ? " takes over" : " is down");
    }
    if (slowest.empty()) {
      if (2 * done > survey->members.size()) return absl::OkStatus();
      RETURN_IF_ERROR(waiting.For("no majority of the members answers"));
      continue;
    }
    waiting.NoteProgress(least);
    all = std::max(all, least);
    at_first = std::min(at_first, least);
    std::string line = absl::StrFormat("%s [%-*s] %u of %u objects", slowest, int{kBarWidth},
                                       std::string(kBarWidth * least / all, '#'), least, all);
    const auto ms = static_cast<uint64_t>((Steady::now() - began) / std::chrono::milliseconds(1));
    if (least > at_first)
      absl::StrAppendFormat(&line, ", about %u s left",
                            ms * (all - least) / (least - at_first) / 1000 + 1);
    RETURN_IF_ERROR(waiting.For(line));
  }
}

absl::StatusOr<int> MakeChange(const ChangeOrder& order, Survey survey, NodeId node,
                               const std::vector<std::string>& words) {
  const bool is_first = survey.newest.configuration() == 0;
  RETURN_IF_ERROR(AskUntilMade(order, node, words, &survey));
  RETURN_IF_ERROR(AwaitTakeover(order, node, &survey));
  PrintStatus(survey);
  if (is_first && survey.newest.configuration() > 0) {
    absl::PrintF(
        "Now put `joins: true` into the founders' files; no restart is needed.\n"
        "Else they would found a new cluster if all of them were started with empty folders.\n");
  }
  return kSound;
}

// Clusters can have the same name. A node that waits proves the rest when the members connect to
// it.
bool MayBelong(const ClusterView& newcomer, const ClusterView& cluster) {
  const NodeId id = newcomer.self();
  if (newcomer.info.Text("cluster_name") != cluster.info.Text("cluster_name")) return false;
  if (!cluster.IsMember(id)) return !newcomer.IsMember(id);
  return AddressOf(cluster.Where(id)) == AddressOf(newcomer.Where(id));
}

absl::StatusOr<int> AddNode(const ChangeOrder& order) {
  ASSIGN_OR_RETURN(const ClusterView first, ClusterView::At(order.address));
  ASSIGN_OR_RETURN(const ClusterView newcomer, ClusterView::At(order.newcomer));
  const Survey survey = Survey::From(first);
  const NodeConfig::Node node = newcomer.Where(newcomer.self());
  if (!first.IsMember(first.self())) {
    return absl::UnavailableError(order.address +
                                  ": is no member; the new node's address comes second");
  }
  if (!MayBelong(newcomer, survey.newest)) {
    return absl::FailedPreconditionError(order.newcomer +
                                         ": is of another cluster, or another member has its id");
  }
  if (survey.newest.IsMember(node.id))
    absl::PrintF("Node %u is a member already.\n", node.id.value());
  const absl::StatusOr<NodeInfo> info = NodeInfo::Ask(node.host, node.resp_port);
  if (!info.ok() || info->Number("peers_up") == 0) {
    return absl::UnavailableError(AddressOf(node) +
                                  ": is not connected to any member; its log says why");
  }
  if (info->Number("disk_full") > 0)
    return absl::UnavailableError(AddressOf(node) + ": its disk is full");
  std::vector<std::string> words = {"CLUSTER",
                                    "ADDNODE",
                                    ToString(node.id),
                                    node.host,
                                    std::to_string(node.peer_port),
                                    std::to_string(node.resp_port)};
  for (const absl::string_view blank : absl::StrSplit(newcomer.info.Text("blanks"), ','))
    words.emplace_back(blank);
  return MakeChange(order, survey, node.id, words);
}

absl::StatusOr<int> RemoveNode(const ChangeOrder& order) {
  ASSIGN_OR_RETURN(const ClusterView first, ClusterView::At(order.address));
  return MakeChange(order, Survey::From(first), NodeId(order.node),
                    {"CLUSTER", "REMOVENODE", std::to_string(order.node)});
}

absl::StatusOr<int> ShowStatus(const ChangeOrder& order) {
  ASSIGN_OR_RETURN(const ClusterView first, ClusterView::At(order.address));
  return PrintStatus(Survey::From(first));
}

int ExitCodeOfChange(const absl::StatusOr<int>& ended) {
  const int code = ExitCode(ended);
  if (absl::IsDeadlineExceeded(ended.status())) {
    std::fprintf(
        stderr,
        "The change is not finished, and may still be made. The same command goes on with it.\n");
    return kUnfinished;
  }
  return absl::IsUnavailable(ended.status()) ? kUnfinished : code;
}

}  // namespace

void AddClusterChanges(const Command& cluster) {
  const auto order = std::make_shared<ChangeOrder>();
  const auto add = [&](const char* name, const char* about,
                       absl::StatusOr<int> (*run)(const ChangeOrder&)) {
    const Command command = cluster.Add(name, about);
    command.Text("ADDRESS", &order->address, "host:port where clients reach any member").Required();
    if (run != ShowStatus)
      command.Number("--patience", &order->patience_s,
                     "Give up after so many seconds without progress", 1);
    command.Runs([order, run] { return ExitCodeOfChange(run(*order)); });
    return command;
  };
  add("add", "Makes a running new node a member, and waits until it holds everything", AddNode)
      .Text("NEW", &order->newcomer, "host:port where clients reach the new node")
      .Required();
  add("remove",
      "Removes a member, living or dead, and waits until those that are up hold everything",
      RemoveNode)
      .Number("NODE", &order->node, "Its id", 1)
      .Required();
  add("status", "Shows the members, and how far the last change has come", ShowStatus);
}

}  // namespace paxosstore::paxosctl
