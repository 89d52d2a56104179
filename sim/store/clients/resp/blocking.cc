// The operations with blocking commands: a job queue, and a wait that only the node can end.
#include "absl/strings/str_cat.h"
#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim::resp {
namespace {

constexpr Duration kProbePause = Milliseconds(250);
// A node must end a wait two seconds after it has lost its majority. This many probes take twice as
// long.
constexpr uint32_t kCutOffProbesMax = 16;

void PushJob(RespClient& client, NodeId node) {
  const std::string job = client.Unique();
  client.shared().jobs.BeginPush(job);
  const Answers answers = client.Ask(node, {{{"RPUSH", kJobQueue, job}, ":"}});
  client.Report(kJobsAreKeptName, client.shared().jobs.EndPush(job, answers[0].fate));
}

void PopJob(RespClient& client, NodeId node) {
  RandomStream random = client.Details();
  const int64_t tenths = 1 + static_cast<int64_t>(random.Below(4));
  const std::string seconds = absl::StrCat("0.", tenths);
  const Words forms[] = {{"BLPOP", kJobQueue, seconds},
                         {"BRPOP", kJobQueue, seconds},
                         {"BLMPOP", seconds, "1", kJobQueue, "LEFT"}};
  const Words& words = forms[random.Below(std::size(forms))];
  // Each pop without a reply excuses the loss of a job, so few of them misbehave.
  Manner manner = random.Below(4) == 1 ? client.AnyManner() : client.GoodManner();
  manner.timeout = manner.timeout + Milliseconds(100) * tenths;
  // The reply to PING shows that the node has received the pop, if both are sent in one piece.
  const bool is_due_reply = IsPolite(manner) && manner.cuts.empty();
  const Instant began = client.now();
  const Answers answers = client.Usual(node).Exchange({{{"PING"}, "+"}, {words, "*2|_"}}, manner);
  SharedState& shared = client.shared();
  const Answer& pop = answers[1];
  if (is_due_reply && answers[0].ok() && pop.fate == Fate::kNotDone && !IsError(pop.reply, "") &&
      IsPlannedOnlySince(shared.cluster(), began)) {
    shared.Report(kPlannedStopName,
                  absl::StrCat("without any fault, node ", node.value(),
                               " has closed a connection with a pop in progress"));
  }
  if (client.tally(kJobsAreKeptName)
          .ExemptIf(pop.fate == Fate::kUnknown, "the outcome of the pop is unknown"))
    shared.jobs.AddUnknownPop();
  if (pop.ok() && !pop.reply.items.empty()) {
    const model::Reply& job = pop.reply.items[1];
    client.Check(kJobsAreKeptName,
                 shared.jobs.Deliver(job.items.empty() ? job.text : job.items[0].text));
  }
}

}  // namespace

void RunJob(RespClient& client, NodeId node) {
  // More pops than pushes keep the queue short, so that pops have to wait.
  client.Details().Below(5) < 2 ? PushJob(client, node) : PopJob(client, node);
}

// Watches a blocked connection from a second one at the same node. It unblocks or kills the first
// after some probes, but not while the node says that it has no majority: then the node has to end
// the wait.
void RunBlock(RespClient& client, NodeId node) {
  const std::string name = "resp:empty:" + client.Unique();
  Connection& blocked = client.Own(node);
  const Answer own_id =
      blocked.Exchange({{{"CLIENT", "SETNAME", name}, "+OK"}, {{"CLIENT", "ID"}, ":"}})[1];
  if (!own_id.ok()) return;
  const std::string id = absl::StrCat(own_id.reply.integer);
  const Words words = client.Details().Below(2) == 0
                          ? Words{"BLPOP", name, "0"}
                          : Words{"XREAD", "BLOCK", "0", "STREAMS", name, "$"};
  Manner manner = client.AnyManner();
  manner.timeout = Seconds(10);
  blocked.Start({{words, "_|-UNBLOCKED"}}, manner);
  const auto has_ended = [&blocked] { return !blocked.busy(); };

  Connection& prober = client.Own(node);
  uint64_t probes_left = client.Details().Below(6);
  uint32_t cut_off_probes = 0;
  do {
    if (!client.Sleep(kProbePause, has_ended)) return;
    const Answers answers = prober.ExchangeDuring(
        blocked, {{{"EXISTS", name}, ":0"}, {{"CLIENT", "LIST", "ID", id}, "$"}});
    if (has_ended()) return;
    const bool is_blocked = FieldOfClient(answers[1].reply.text, name, "in-flight").value_or(0) > 0;
    if (!is_blocked || client.shared().stopped) return;
    const bool is_cut_off =
        IsError(answers[0].reply, "CLUSTERDOWN not done: this node cannot reach");
    cut_off_probes = is_cut_off ? cut_off_probes + 1 : 0;
    if (cut_off_probes == 1) client.tally(kCutOffNodeName).Judged();
    if (cut_off_probes > kCutOffProbesMax) {
      client.Report(
          kCutOffNodeName,
          absl::StrCat("node ", node.value(), " has had no majority for ",
                       ToString(kProbePause * kCutOffProbesMax), ", and keeps a client blocked"));
      return;
    }
  } while (cut_off_probes > 0 || probes_left-- > 0);
  const Words endings[] = {{"CLIENT", "UNBLOCK", id, "TIMEOUT"},
                           {"CLIENT", "UNBLOCK", id, "ERROR"},
                           {"CLIENT", "KILL", "ID", id}};
  const uint64_t ending = client.Details().Below(std::size(endings));
  prober.ExchangeDuring(blocked, {{endings[ending], ":0|:1"}});
  if (!has_ended()) client.Sleep(kProbePause, has_ended);
}

}  // namespace paxosstore::sim::resp
