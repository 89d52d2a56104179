// The operations with blocking commands: a job queue, and a wait that only the node can end.
#include <memory>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/operations.h"
#include "sim/store/clients/planned_stop.h"
#include "sim/store/clients/replies.h"
#include "sim/store/clients/reply_checks.h"

namespace paxosstore::sim::resp {
namespace {

constexpr Duration kProbePause = Milliseconds(250);
// A node must end a wait two seconds after it has lost its majority. This many probes take twice as
// long.
constexpr uint32_t kCutOffProbesMax = 16;

void PushJob(Caller& caller, NodeId node) {
  const std::string job = caller.Unique();
  caller.shared().jobs.BeginPush(job);
  caller.Ask(node, {{{"RPUSH", kJobQueue, job}, ":"}}, [&caller, job](const Answers& answers) {
    caller.shared().Report(kJobsAreKeptName, caller.shared().jobs.EndPush(job, answers[0].fate));
    caller.End();
  });
}

void PopJob(Caller& caller, NodeId node) {
  RandomStream random = caller.Details();
  const int64_t tenths = 1 + static_cast<int64_t>(random.Below(4));
  const std::string seconds = absl::StrCat("0.", tenths);
  const Words forms[] = {{"BLPOP", kJobQueue, seconds},
                         {"BRPOP", kJobQueue, seconds},
                         {"BLMPOP", seconds, "1", kJobQueue, "LEFT"}};
  const Words& words = forms[random.Below(std::size(forms))];
  // Each pop without a reply excuses the loss of a job, so few of them misbehave.
  Manner manner = random.Below(4) == 1 ? caller.AnyManner() : caller.GoodManner();
  manner.timeout = manner.timeout + Milliseconds(100) * tenths;
  // The reply to PING shows that the node has received the pop, if both are sent in one piece.
  const bool is_due_reply = IsPolite(manner) && manner.cuts.empty();
  const Instant began = caller.shared().now();
  caller.Usual(node).Exchange(
      {{{"PING"}, "+"}, {words, "*2|_"}}, manner,
      [&caller, node, is_due_reply, began](const Answers& answers) {
        SharedState& shared = caller.shared();
        const Answer& pop = answers[1];
        if (is_due_reply && answers[0].ok() && pop.fate == Fate::kNotDone &&
            !IsError(pop.reply, "") && IsPlannedOnlySince(shared.cluster(), began)) {
          shared.Report(kPlannedStopName,
                        absl::StrCat("without any fault, node ", node.value(),
                                     " has closed a connection with a pop in progress"));
        }
        if (pop.fate == Fate::kUnknown) shared.jobs.AddUnknownPop();
        if (pop.ok() && !pop.reply.items.empty()) {
          const model::Reply& job = pop.reply.items[1];
          shared.Report(kJobsAreKeptName,
                        shared.jobs.Deliver(job.items.empty() ? job.text : job.items[0].text));
        }
        caller.End();
      });
}

// Watches a blocked connection from a second one at the same node. It unblocks or kills the first
// after some probes, but not while the node says that it has no majority: then the node has to end
// the wait.
struct Prober : std::enable_shared_from_this<Prober> {
  Prober(Caller& of, NodeId node, std::string blocked_name)
      : caller(of),
        connection(of.Own(node)),
        name(std::move(blocked_name)),
        probes_left(of.Details().Below(6)) {}

  void ProbeLater() {
    caller.After(kProbePause, [self = shared_from_this()] {
      self->connection.Exchange(
          {{{"EXISTS", self->name}, ":0"}, {{"CLIENT", "LIST", "ID", self->id}, "$"}},
          self->caller.GoodManner(), [self](const Answers& answers) { self->Take(answers); });
    });
  }

  void Take(const Answers& answers) {
    const bool is_blocked = FieldOfClient(answers[1].reply.text, name, "in-flight").value_or(0) > 0;
    if (!is_blocked || caller.shared().stopped) return caller.End();
    const bool is_cut_off =
        IsError(answers[0].reply, "CLUSTERDOWN not done: this node cannot reach");
    cut_off_probes = is_cut_off ? cut_off_probes + 1 : 0;
    if (cut_off_probes > kCutOffProbesMax) {
      caller.shared().Report(
          kCutOffNodeName,
          absl::StrCat("node ", connection.node().value(), " has had no majority for ",
                       ToString(kProbePause * kCutOffProbesMax), ", and keeps a client blocked"));
      return caller.End();
    }
    if (is_cut_off || probes_left-- > 0) return ProbeLater();
    const Words endings[] = {{"CLIENT", "UNBLOCK", id, "TIMEOUT"},
                             {"CLIENT", "UNBLOCK", id, "ERROR"},
                             {"CLIENT", "KILL", "ID", id}};
    const uint64_t ending = caller.Details().Below(std::size(endings));
    connection.Exchange(
        {{endings[ending], ":0|:1"}}, caller.GoodManner(),
        [&of = caller](const Answers&) { of.After(kProbePause, [&of] { of.End(); }); });
  }

  Caller& caller;
  Connection& connection;
  const std::string name;  // the name of the blocked connection, and of the key that it waits for
  std::string id;          // the CLIENT ID of the blocked connection
  uint64_t probes_left;
  uint32_t cut_off_probes = 0;
};

}  // namespace

void RunJob(Caller& caller, NodeId node) {
  // More pops than pushes keep the queue short, so that pops have to wait.
  caller.Details().Below(5) < 2 ? PushJob(caller, node) : PopJob(caller, node);
}

void RunBlock(Caller& caller, NodeId node) {
  const std::string name = "resp:empty:" + caller.Unique();
  Connection& blocked = caller.Own(node);
  const auto block = [&caller, &blocked, name](const Answers& answers) {
    if (!answers[1].ok()) return caller.End();
    const Words words = caller.Details().Below(2) == 0
                            ? Words{"BLPOP", name, "0"}
                            : Words{"XREAD", "BLOCK", "0", "STREAMS", name, "$"};
    Manner manner = caller.AnyManner();
    manner.timeout = Seconds(10);
    blocked.Exchange({{words, "_|-UNBLOCKED"}}, manner,
                     [&caller](const Answers&) { caller.End(); });
    const auto prober = std::make_shared<Prober>(caller, blocked.node(), name);
    prober->id = absl::StrCat(answers[1].reply.integer);
    prober->ProbeLater();
  };
  blocked.Exchange({{{"CLIENT", "SETNAME", name}, "+OK"}, {{"CLIENT", "ID"}, ":"}},
                   caller.GoodManner(), block);
}

}  // namespace paxosstore::sim::resp
