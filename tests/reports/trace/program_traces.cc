#include "tests/reports/trace/program_traces.h"

#include <string>
#include <utility>

namespace paxosstore::reports {
namespace {

// Appends to a trace at a current moment, which only Pass advances.
struct ProgramRun {
  using Process = sim::TracedNode::State;

  ProgramRun(std::string name, uint32_t nodes) {
    trace.scenario = std::move(name);
    trace.nodes = nodes;
    trace.clients = 2;
    for (uint32_t n = 1; n <= nodes; ++n) Become(n, Process::kServing, "");
  }

  sim::Moment Pass(int64_t us) {
    return trace.end = {{trace.end.time.ns + us * 1000}, trace.end.event + 1};
  }
  void Become(uint32_t node, Process state, std::string why) {
    trace.node_states.push_back({trace.end, NodeId(node), state, std::move(why)});
  }
  void State(uint32_t node, std::string text) {
    trace.notes.push_back({trace.end, NodeId(node), true, std::move(text)});
  }
  void Remark(uint32_t node, std::string text) {
    trace.notes.push_back({trace.end, NodeId(node), false, std::move(text)});
  }
  void Sync(uint32_t node, sim::SyncEnd end = sim::SyncEnd::kOk) {
    const sim::Moment asked = trace.end;
    trace.syncs.push_back({asked, Pass(400), end, NodeId(node)});
  }
  void Send(uint32_t from, uint32_t to, std::string family, std::string text,
            sim::FrameEnd end = sim::FrameEnd::kDelivered) {
    sim::TracedMessage& message = trace.messages.emplace_back();
    message.sent = trace.end;
    message.ended = Pass(700);
    message.end = end;
    message.from = NodeId(from);
    message.to = NodeId(to);
    message.family = std::move(family);
    message.text = std::move(text);
  }
  void Call(std::string command) {
    sim::TracedOperation& operation = trace.operations.emplace_back();
    operation.sequence = trace.operations.size();
    operation.client = 1 + trace.operations.size() % 2;
    operation.name =
        "c" + std::to_string(operation.client) + "#" + std::to_string(operation.sequence);
    operation.command = std::move(command);
    operation.started = Pass(300);
  }
  void Return(std::string reply, bool guilty = false) {
    sim::TracedOperation& operation = trace.operations.back();
    operation.ended = Pass(200);
    operation.end = sim::TracedOperation::End::kOk;
    operation.reply = std::move(reply);
    operation.guilty = guilty;
  }
  void CutPower(uint32_t node) {
    trace.faults.push_back(
        {Pass(900), true, 1u << (node - 1), "power off n" + std::to_string(node)});
    Become(node, Process::kDown, "loses power");
  }
  sim::Trace Fail(uint32_t node, std::string oracle, std::string what) {
    trace.failure.emplace().failure = {std::move(oracle), std::move(what), trace.end};
    trace.failure->node = NodeId(node);
    return std::move(trace);
  }

  sim::Trace trace;
};

void ElectRaftLeader(ProgramRun& run, uint32_t node, int term, int commit) {
  const std::string in_term = "term " + std::to_string(term);
  const std::string rest = ", " + in_term + ", commit " + std::to_string(commit);
  run.Pass(6000);
  run.Remark(node, "election timeout");
  run.State(node, "candidate" + rest);
  run.Send(node, 3, "RequestVote", in_term);
  run.State(3, "follower" + rest);
  run.Send(3, node, "RequestVoteResult", in_term + ", granted");
  run.State(node, "leader" + rest);
}

}  // namespace

sim::Trace RaftTrace(int commands) {
  ProgramRun run("Raft.SurvivesFaults", 3);
  for (uint32_t n = 1; n <= 3; ++n) run.State(n, "follower, term 0, commit 0");
  ElectRaftLeader(run, 1, 1, 0);
  for (int i = 1; i <= commands; ++i) {
    const std::string index = std::to_string(i);
    run.Call("write(" + index + ")");
    for (uint32_t n = 2; n <= 3; ++n) {
      run.Send(1, n, "AppendEntries", "term 1, index " + index);
      run.State(n, "follower, term 1, commit " + std::to_string(i - 1));
      run.Sync(n);
      run.Send(n, 1, "AppendEntriesResult", "term 1, last " + index);
    }
    run.State(1, "leader, term 1, commit " + index);
    run.Return("ok");
  }
  run.CutPower(1);
  run.Send(2, 1, "AppendEntriesResult", "term 1, rejected", sim::FrameEnd::kUndeliverable);
  ElectRaftLeader(run, 2, 2, commands - 1);
  run.Pass(500);
  run.Remark(2, "truncates its log");
  return run.Fail(2, "leader completeness", "n2 leads term 2 without a committed command");
}

sim::Trace HangingTrace() {
  ProgramRun run("Queue.Answers", 2);
  const auto decide = [&run](const char* text, const char* source) {
    run.trace.decisions.push_back({run.trace.end, NodeId(2), sim::kNoObject, text, source});
    return sim::WhyResult::Step{run.trace.end, NodeId(2), text, source};
  };
  run.Call("pop()");
  run.Send(1, 2, "Forward", "pop");
  const sim::WhyResult::Step takes = decide("takes the request", "queue.cc:10");
  run.Pass(500);
  const sim::WhyResult::Step waits = decide("waits for <b>the lock</b>", "queue.cc:20");
  run.Pass(30'000'000);
  run.trace.commit = "0123abc";
  sim::WhyResult& why = run.trace.why.emplace();
  why.points = {{takes.at, 2, 8}, {waits.at, 8, 8}};
  why.inevitable = waits.at;
  why.needs = {{takes.at.time, "a late message", 0, 8}};
  why.change = "without the late message";
  why.rows = {{takes, takes}, {waits, {}}, {{}, {{waits.at, NodeId(2), "answers", "queue.cc:30"}}}};
  why.first_difference = 1;
  why.suspects = {{waits, 10, 0}};
  return run.Fail(0, "operations end", "an operation has not ended");
}

sim::Trace DatabaseTrace() {
  ProgramRun run("Database.KeepsWrites", 1);
  run.State(1, "open, 0 keys");
  for (int i = 1; i <= 8; ++i) {
    run.Call("put(k" + std::to_string(i) + ")");
    run.Pass(100);
    run.Remark(1, "write(000003.log, " + std::to_string(15 * i) + " bytes)");
    run.Sync(1, i == 8 ? sim::SyncEnd::kLied : sim::SyncEnd::kOk);
    run.State(1, "open, " + std::to_string(i) + " keys");
    run.Return("ok", i == 8);
  }
  run.CutPower(1);
  run.Pass(1500);
  run.Become(1, ProgramRun::Process::kServing, "");
  run.Remark(1, "open(CURRENT)");
  run.Pass(100);
  run.Remark(1, "read(000003.log, 420 bytes)");
  run.State(1, "open, 7 keys");
  run.Call("get(k8)");
  run.Return("not found", true);
  run.Pass(300);
  return run.Fail(0, "linearizability", "no order of the operations explains get(k8)");
}

}  // namespace paxosstore::reports
