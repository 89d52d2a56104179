#include "sim/store/explore/schedule.h"

#include <paxsim/trace.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "core/base/check.h"
#include "sim/store/explore/state_space.h"

namespace paxosstore::sim {
namespace {

// Records a schedule of a small cluster as a trace, with one millisecond per move.
class ScheduleRecorder {
 public:
  // Creates a recorder that writes to `*trace`, or that does nothing if `trace` is null.
  ScheduleRecorder(const SmallWorldLimits& world, Trace* trace);

  // Adds the event `move`, which led from the state `before` to the state `after`, to the trace.
  void Record(StateSpace& space, const StateSpace::State& before, const Move& move,
              const StateSpace::State& after);
  void Finish(const std::optional<Failure>& failure);

 private:
  void OnMessages(StateSpace& space, const Move& move, const SmallReplica::Output& output);
  void OnDisk(const Move& move, const SmallReplica::Output& output);
  void OnClient(const Move& move, const SmallReplica::Output& output);
  void OnTold(const SmallReplica::Told& told);
  void See(const ValuePtr& value);
  TracedState& Become(NodeId node, TracedState::Where where, std::string what);

  Trace* trace_;
  Moment now_;
  // Maps the receiver and text of a message to its index in the trace.
  std::map<std::string, size_t> sent_;
  std::array<std::deque<size_t>, kReplicasMax> unsynced_;
  // For each replica's client, the index of its open operation in the trace, or nullopt.
  std::array<std::optional<size_t>, kReplicasMax> operations_;
  std::map<std::pair<NodeId, TracedState::Where>, TracedState> states_;
};

std::string Text(Ballot ballot) { return ballot.IsNone() ? "" : ToString(ballot); }
std::string IdOf(const ValuePtr& value) { return value == nullptr ? "" : ToString(value->id); }
NodeId NodeAt(size_t index) { return NodeId(static_cast<uint32_t>(index) + 1); }

ScheduleRecorder::ScheduleRecorder(const SmallWorldLimits& world, Trace* trace) : trace_(trace) {
  if (trace == nullptr) return;
  trace->scenario = "a small world";
  trace->nodes = world.replicas;
  trace->clients = world.writers + world.readers;
  trace->objects = {kObject};
  for (uint32_t i = 0; i < world.replicas; ++i) {
    trace->node_states.push_back({now_, NodeAt(i), TracedNode::State::kServing, "starts"});
  }
}

void ScheduleRecorder::Record(StateSpace& space, const StateSpace::State& before, const Move& move,
                              const StateSpace::State& after) {
  if (trace_ == nullptr) return;
  now_ = {now_.time + Milliseconds(1), now_.event + 1};
  const SmallReplica::Output& output = space.OutputOf(before, move);
  OnDisk(move, output);
  for (const SmallReplica::Told& told : output.told) OnTold(told);
  OnMessages(space, move, output);
  OnClient(move, output);
  const ObjectTrack& history = space.HistoryOf(after);
  for (size_t i = trace_->chosen.size(); i < history.entries.size(); ++i) {
    if (!history.entries[i].chosen) break;
    trace_->chosen.push_back({now_, 0, EntryId(i + 1), ToString(history.entries[i].chosen_id),
                              ToString(history.entries[i].chosen_at)});
  }
}

void ScheduleRecorder::OnMessages(StateSpace& space, const Move& move,
                                  const SmallReplica::Output& output) {
  if (move.kind == Move::Kind::kDeliver) {
    const SentMessage& arrives = space.message(move.which);
    TracedMessage& message = trace_->messages[sent_.at(space.Text(move))];
    if (!message.ended.has_value()) {
      message.ended = now_;
      message.end = TracedMessage::End::kDelivered;
    } else {
      TracedMessage again = message;
      again.ended = now_;
      again.duplicate = true;
      trace_->messages.push_back(std::move(again));
    }
    CHECK_EQ(message.to, NodeAt(arrives.to));
  }
  for (const SentMessage& sent : output.sent) {
    const std::string key = space.TextOf(sent);
    if (sent_.contains(key)) continue;  // a duplicate
    sent_[key] = trace_->messages.size();
    TracedMessage message;
    message.sent = now_;
    message.from = NodeAt(sent.from);
    message.to = NodeAt(sent.to);
    message.object = 0;
    if (const auto* paxos = std::get_if<PaxosMessage>(&sent.message.body)) {
      message.entry = paxos->entry;
    }
    message.text = ToString(sent.message);
    trace_->messages.push_back(std::move(message));
  }
}

void ScheduleRecorder::OnDisk(const Move& move, const SmallReplica::Output& output) {
  std::deque<size_t>& unsynced = unsynced_[move.replica];
  const NodeId node = NodeAt(move.replica);
  if (move.kind == Move::Kind::kSync && !unsynced.empty()) {
    trace_->syncs[unsynced.front()].ended = now_;
    trace_->syncs[unsynced.front()].end = TracedSync::End::kOk;
    unsynced.pop_front();
  }
  if (move.kind == Move::Kind::kCrash || move.kind == Move::Kind::kLoseDisk) {
    unsynced.clear();
    const bool power = move.kind == Move::Kind::kCrash;
    trace_->node_states.push_back(
        {now_, node, TracedNode::State::kDown, power ? "loses power" : "loses its disk"});
    trace_->node_states.push_back({now_, node, TracedNode::State::kServing, "starts again"});
    operations_[move.replica].reset();
  }
  for (size_t i = 0; i < output.written; ++i) {
    unsynced.push_back(trace_->syncs.size());
    trace_->syncs.push_back({now_, std::nullopt, TracedSync::End::kLost, node});
  }
}

void ScheduleRecorder::OnClient(const Move& move, const SmallReplica::Output& output) {
  std::optional<size_t>& under_way = operations_[move.replica];
  const NodeId node = NodeAt(move.replica);
  if (move.kind == Move::Kind::kAsk) {
    under_way = trace_->operations.size();
    TracedOperation operation;
    operation.client = node.value();
    operation.name = "c" + ToString(node) + "#" + std::to_string(*under_way + 1);
    operation.object = 0;
    operation.command = output.reads ? "GET x" : "SET x";
    operation.started = now_;
    operation.attempts.push_back({now_, node, now_, std::nullopt, std::nullopt, ""});
    trace_->operations.push_back(std::move(operation));
  }
  if (!output.answered.has_value() || !under_way.has_value()) return;
  TracedOperation& operation = trace_->operations[*under_way];
  operation.ended = now_;
  operation.end = TracedOperation::End::kOk;
  operation.version = *output.answered;
  TracedOperation::Attempt& attempt = operation.attempts[0];
  attempt.replied = attempt.answered = now_;
  attempt.reply = "ok @" + ToString(*output.answered);
  under_way.reset();
}

void ScheduleRecorder::See(const ValuePtr& value) {
  const std::string id = IdOf(value);
  const bool known = std::any_of(trace_->values.begin(), trace_->values.end(),
                                 [&](const TracedValue& seen) { return seen.id == id; });
  if (!id.empty() && !known) trace_->values.push_back({id, "written by " + id});
}

TracedState& ScheduleRecorder::Become(NodeId node, TracedState::Where where, std::string what) {
  TracedState& state = states_[{node, where}];
  state.at = now_;
  state.node = node;
  state.where = where;
  state.object = 0;
  state.what = std::move(what);
  return state;
}

void ScheduleRecorder::OnTold(const SmallReplica::Told& told) {
  using Where = TracedState::Where;
  const auto* report = std::get_if<Report>(&told);
  if (report == nullptr) return;
  const auto pending = [this](TracedState& state, EntryId entry, const AcceptorState& is) {
    See(is.value);
    state.entry = entry;
    state.vote = {{"promised", Text(is.promised)}, {"accepted", Text(is.accepted)}};
    state.value = IdOf(is.value);
    trace_->states.push_back(state);
  };
  if (const auto* memory = std::get_if<StateReport>(report)) {
    pending(Become(memory->node, Where::kMemory, "holds " + ToString(memory->state)), memory->entry,
            memory->state);
  } else if (const auto* chosen = std::get_if<ChosenReport>(report)) {
    TracedState& state = Become(chosen->node, Where::kMemory,
                                "learns that " + ToString(chosen->value.id) + " is chosen");
    state.chosen = chosen->entry;
    state.chosen_value = ToString(chosen->value.id);
    pending(state, {}, {});
  } else if (const auto* durable = std::get_if<DurableReport>(report)) {
    const EntryRecord& record = durable->record;
    pending(Become(durable->node, Where::kPlatter, "stores a record"), record.entry,
            {record.promised, record.accepted, record.value});
  } else if (const auto* recovered = std::get_if<RecoveredReport>(report)) {
    for (const Where where : {Where::kPlatter, Where::kMemory}) {
      TracedState& state = Become(recovered->node, where, "starts with what its disk holds");
      state.chosen = recovered->state.chosen;
      state.chosen_value = IdOf(recovered->state.chosen_value);
      pending(state, recovered->state.chosen.Next(), recovered->state.pending);
    }
  }
}

void ScheduleRecorder::Finish(const std::optional<Failure>& failure) {
  if (trace_ == nullptr) return;
  trace_->end = now_;
  if (!failure.has_value()) return;
  TracedFailure traced;
  traced.failure = *failure;
  traced.failure.moment = now_;
  traced.object = 0;
  trace_->failure = std::move(traced);
}

std::optional<Move> MoveOf(StateSpace& space, const StateSpace::State& state,
                           const std::string& text) {
  std::optional<Move> found;
  space.ForEachMove(state,
                    [&](const Move& move, const StateSpace::State&, const std::optional<Failure>&) {
                      if (!found.has_value() && space.Text(move) == text) found = move;
                    });
  return found;
}

}  // namespace

std::optional<Failure> Play(const Schedule& schedule, std::string* impossible, Trace* recording) {
  StateSpace space(&schedule.world);
  StateSpace::State state = space.First();
  ScheduleRecorder recorder(schedule.world, recording);
  std::optional<Failure> failure;
  for (const std::string& text : schedule.moves) {
    const std::optional<Move> move = MoveOf(space, state, text);
    if (!move.has_value()) {
      if (impossible != nullptr) *impossible = text;
      return std::nullopt;
    }
    const StateSpace::State next = space.Make(state, *move, &failure);
    recorder.Record(space, state, *move, next);
    if (failure.has_value()) break;
    state = next;
  }
  recorder.Finish(failure);
  return failure;
}

Schedule Shorten(Schedule schedule) {
  for (size_t at = schedule.moves.size(); at-- > 0;) {
    Schedule shorter = schedule;
    shorter.moves.erase(shorter.moves.begin() + static_cast<ptrdiff_t>(at));
    const std::optional<Failure> failure = Play(shorter);
    if (!failure.has_value() || failure->oracle != schedule.failure.oracle) continue;
    shorter.failure = *failure;
    schedule = std::move(shorter);
  }
  return schedule;
}

}  // namespace paxosstore::sim
