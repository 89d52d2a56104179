#include <paxsim/recorder.h>

namespace paxsim {

using State = TracedNode::State;

Recorder::Recorder(Simulation* simulation, Trace* trace) : simulation_(simulation), trace_(trace) {
  trace->seed = simulation->seed();
  trace->nodes = static_cast<uint32_t>(simulation->nodes().size());
  Install(this);
  for (const NodeId node : simulation->nodes()) {
    for (const NodeId to : simulation->nodes()) {
      if (node != to && simulation->network().blocked(node, to)) OnBlocked(node, to, true);
    }
    if (!simulation->running(node)) continue;
    const State running = simulation->serving(node) ? State::kServing : State::kStarting;
    AddState(node, simulation->paused(node) ? State::kPaused : running, "");
  }
}

Recorder::~Recorder() { Install(nullptr); }

void Recorder::Install(Recorder* recorder) {
  simulation_->network().set_observer(recorder);
  simulation_->set_node_observer(recorder);
  simulation_->queue().RecordInto(recorder == nullptr ? nullptr : &trace_->events);
  for (const NodeId node : simulation_->nodes()) {
    for (Host* host : simulation_->hosts(node)) {
      owners_[host->actor()] = node;
      host->disk().set_sync_observer(recorder);
    }
  }
}

void Recorder::OnFrame(FrameNumber number, NodeId from, NodeId to, const Frame& frame,
                       bool duplicate) {
  if (!AreNodes(from, to)) return;  // The messages of clients appear as parts of their operations.
  for (const Frame& part : PartsOf(frame)) {
    const bool shares_frame = open_frames_.contains(number);
    open_frames_.emplace(number, trace_->messages.size());
    TracedMessage& message = trace_->messages.emplace_back();
    message.sent = simulation_->moment();
    message.duplicate = duplicate;
    message.shares_frame = shares_frame;
    message.from = from;
    message.to = to;
    Describe(part, &message);
  }
}

void Recorder::OnFrameEnd(FrameNumber number, FrameEnd end, bool travelled) {
  while (const auto open = open_frames_.extract(number)) {
    TracedMessage& message = trace_->messages[open.mapped()];
    message.end = end;
    if (travelled) message.ended = simulation_->moment();
  }
}

void Recorder::OnBlocked(NodeId from, NodeId to, bool blocked) {
  if (AreNodes(from, to)) trace_->links.push_back({simulation_->moment(), from, to, blocked});
}

void Recorder::OnSyncAsked(ActorId disk, SyncNumber number) {
  open_syncs_[{disk, number}] = trace_->syncs.size();
  TracedSync& sync = trace_->syncs.emplace_back();
  sync.asked = simulation_->moment();
  sync.node = owners_.at(disk);
}

void Recorder::OnSyncEnded(ActorId disk, SyncNumber number, SyncEnd end) {
  const auto open = open_syncs_.extract({disk, number});
  if (open.empty()) return;
  trace_->syncs[open.mapped()].ended = simulation_->moment();
  trace_->syncs[open.mapped()].end = end;
}

void Recorder::AddState(NodeId node, State state, std::string why) {
  states_[node] = state;
  trace_->node_states.push_back({simulation_->moment(), node, state, std::move(why)});
}

void Recorder::OnNode(NodeId node, NodeChange change, std::string_view why) {
  State state = State::kDown;
  if (change == NodeChange::kStarts) state = State::kStarting;
  if (change == NodeChange::kServes) state = State::kServing;
  if (change == NodeChange::kPauses) state = State::kPaused;
  if (change == NodeChange::kResumes)
    state = simulation_->serving(node) ? State::kServing : State::kStarting;
  // A process that has announced its exit is already recorded as down.
  if (state == State::kDown && states_[node] == State::kDown) return;
  AddState(node, state, InWords(change, why));
  if (state == State::kDown) OnProcessEnded(node);
}

ObjectIndex Recorder::Number(std::string_view object) {
  const auto next = static_cast<ObjectIndex>(trace_->objects.size());
  const auto [it, added] = objects_.try_emplace(std::string(object), next);
  if (added) trace_->objects.emplace_back(object);
  return it->second;
}

void Recorder::OnRemark(NodeId machine, Topic topic, std::string text) {
  trace_->notes.push_back({simulation_->moment(), machine, /*is_state=*/false, std::move(text),
                           topic, trace_->decisions.size()});
}

void Recorder::OnDecision(NodeId machine, std::string_view object, std::string text,
                          std::string source) {
  trace_->decisions.push_back({simulation_->moment(), machine,
                               object.empty() ? kNoObject : Number(object), std::move(text),
                               std::move(source)});
}

void Recorder::RecordEnd() {
  trace_->end = simulation_->moment();
  trace_->timers = simulation_->queue().PendingTimers();
  trace_->actor_machines = simulation_->actor_machines();
  for (const NodeId machine : trace_->actor_machines) {
    if (machine == NodeId()) continue;
    if (trace_->machines.size() < machine.value()) trace_->machines.resize(machine.value());
    trace_->machines[machine.value() - 1] = simulation_->NameOfMachine(machine);
  }
}

void Recorder::OnFault(const Fault& fault) {
  uint32_t nodes = fault.nodes;
  if (fault.node != NodeId()) nodes |= 1u << (fault.node.value() - 1);
  trace_->faults.push_back(
      {simulation_->moment(), Injects(fault.kind), nodes, paxsim::Describe(fault)});
}

void Recorder::OnHeal() {
  trace_->faults.push_back({simulation_->moment(), false, 0, "all faults end"});
}

}  // namespace paxsim
