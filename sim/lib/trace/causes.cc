#include "sim/lib/trace/causes.h"

#include <algorithm>

namespace paxsim {

NodeId MachineOfEvent(const Trace& trace, const EventRecord& event) {
  const size_t actor = event.actor.value();
  return actor < trace.actor_machines.size() ? trace.actor_machines[actor] : NodeId();
}

CausalPast CausalPastOf(const Trace& trace, const std::vector<uint64_t>& events, CausalPast past) {
  std::vector<bool> is_cause(trace.events.size());
  for (const uint64_t event : events) {
    if (event < is_cause.size()) is_cause[event] = true;
  }
  const auto reaches = [&past](NodeId machine, uint64_t event) {
    return past.contains(machine) && past[machine] >= event;
  };
  const auto add = [&past](NodeId machine, uint64_t event) {
    if (machine != NodeId()) past[machine] = std::max(past[machine], event);
  };
  // Causes have lower numbers than their effects, so one pass backwards finds them all.
  auto message = trace.messages.rbegin();
  for (uint64_t event = trace.end.event; event > 0; --event) {
    for (; message != trace.messages.rend() && message->sent.event >= event; ++message) {
      if (message->end == FrameEnd::kDelivered && message->ended.has_value() &&
          reaches(message->to, message->ended->event))
        add(message->from, message->sent.event);
    }
    if (event >= trace.events.size()) continue;
    const EventRecord& record = trace.events[event];
    const NodeId machine = MachineOfEvent(trace, record);
    if (!is_cause[event] && !reaches(machine, event)) continue;
    add(machine, event);
    is_cause[record.cause] = true;
  }
  return past;
}

std::vector<uint64_t> CauseChain(const Trace& trace, uint64_t event, size_t length_max) {
  std::vector<uint64_t> chain;
  while (event > 0 && chain.size() < length_max) {
    chain.push_back(event);
    event = event < trace.events.size() ? trace.events[event].cause : 0;
  }
  return chain;
}

std::optional<Moment> TimerSetAt(const Trace& trace, uint64_t event) {
  if (event >= trace.events.size()) return std::nullopt;
  const EventRecord& timer = trace.events[event];
  const Moment set{trace.events[timer.cause].time, timer.cause};
  // Shorter timers model the scheduling of threads.
  if (timer.kind != EventKind::kTimer || timer.time - set.time < Milliseconds(1) ||
      MachineOfEvent(trace, timer) == NodeId())
    return std::nullopt;
  return set;
}

}  // namespace paxsim
