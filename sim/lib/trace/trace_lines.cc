#include "sim/lib/trace/trace_lines.h"

#include <algorithm>
#include <tuple>

#include "absl/strings/ascii.h"
#include "sim/lib/trace/causes.h"

namespace paxsim {
namespace {

// Returns the beginning of a line, such as "n2 [k0] ".
std::string SubjectText(const Trace& trace, NodeId node, ObjectIndex object = kNoObject) {
  return MachineName(trace, node) +
         (object == kNoObject ? " " : " [" + trace.objects[object] + "] ");
}

void AddOperationLines(const Trace& trace, size_t row, std::vector<TraceLine>* lines) {
  using End = TracedOperation::End;
  const TracedOperation& one = trace.operations[row];
  const auto add = [&](Moment at, const std::string& text) {
    lines->push_back(
        {TraceLine::List::kOperations, row, at, {}, one.name + text, one.object, one.version});
  };
  std::string first, last;
  if (!one.attempts.empty()) {
    first = " at " + MachineName(trace, one.attempts.front().node);
    last = " from " + MachineName(trace, one.attempts.back().node);
  }
  if (one.version != EntryNumber()) last += ", version " + ToString(one.version);
  if (one.attempts.size() > 1)
    last += ", after " + std::to_string(one.attempts.size()) + " attempts";
  add(one.started, " begins " + one.command + first);
  if (!one.ended.has_value()) return;
  add(*one.ended, " gets " +
                      (one.end == End::kOk        ? one.reply
                       : one.end == End::kNotDone ? "a refusal"
                                                  : "no result") +
                      last);
}

void AddReplicaLines(const Trace& trace, std::vector<TraceLine>* lines) {
  for (size_t row = 0; const TracedState& state : trace.states) {
    const bool durable = state.where == TracedState::Where::kPlatter;
    lines->push_back({TraceLine::List::kStates, row++, state.at, state.node,
                      SubjectText(trace, state.node, state.object) +
                          (durable ? "on disk" : "in memory") +
                          (state.entry == EntryNumber() ? "" : ", entry " + ToString(state.entry)) +
                          ": " + state.what,
                      state.object, state.entry == EntryNumber() ? state.chosen : state.entry});
  }
  for (size_t row = 0; const TracedChosen& chosen : trace.chosen) {
    lines->push_back({TraceLine::List::kChosen,
                      row++,
                      chosen.at,
                      {},
                      "[" + trace.objects[chosen.object] + "] entry " + ToString(chosen.entry) +
                          " is chosen: a majority of disks holds " + chosen.value + " at " +
                          chosen.round,
                      chosen.object,
                      chosen.entry});
  }
}

std::string MessageLineText(const Trace& trace, const TracedMessage& message) {
  std::string text =
      SubjectText(trace, message.from) + "-> " + SubjectText(trace, message.to) + message.text;
  if (message.duplicate) text += "  (duplicate)";
  if (message.end == FrameEnd::kInFlight) return text;
  if (message.end != FrameEnd::kDelivered) return text + "  (never arrives)";
  return text + "  (arrives in e" + std::to_string(message.ended.value_or(message.sent).event) +
         ")";
}

}  // namespace

std::string MachineName(const Trace& trace, NodeId machine) {
  if (machine == NodeId()) return "the simulator";
  return machine.value() <= trace.machines.size() ? trace.machines[machine.value() - 1]
                                                  : "n" + ToString(machine);
}

std::vector<TraceLine> NotesAndDecisions(const Trace& trace) {
  std::vector<TraceLine> lines;
  size_t next = 0;
  const auto add_decisions = [&](size_t end) {
    for (; next < end; ++next) {
      const TracedDecision& one = trace.decisions[next];
      lines.push_back({TraceLine::List::kDecisions, next, one.at, one.node,
                       SubjectText(trace, one.node, one.object) + one.text, one.object});
    }
  };
  for (size_t row = 0; const TracedNote& note : trace.notes) {
    add_decisions(note.decisions_before);
    const std::string subject = note.node == NodeId() ? "" : SubjectText(trace, note.node);
    lines.push_back({TraceLine::List::kNotes, row++, note.at, note.node,
                     subject + (note.is_state ? "is now: " : "") + note.text});
  }
  add_decisions(trace.decisions.size());
  return lines;
}

std::vector<TraceLine> LinesOf(const Trace& trace) {
  using List = TraceLine::List;
  std::vector<TraceLine> lines;
  for (size_t row = 0; const TracedFault& fault : trace.faults)
    lines.push_back({List::kFaults, row++, fault.at, {}, "fault: " + fault.text});
  for (size_t row = 0; const TracedNode& state : trace.node_states)
    lines.push_back({List::kNodeStates, row++, state.at, state.node,
                     SubjectText(trace, state.node) + state.why});
  for (size_t row = 0; row < trace.operations.size(); ++row) AddOperationLines(trace, row, &lines);
  for (TraceLine& line : NotesAndDecisions(trace)) lines.push_back(std::move(line));
  for (size_t row = 0; row < trace.syncs.size(); ++row) {
    const TracedSync& sync = trace.syncs[row];
    if (sync.end != SyncEnd::kFailed && sync.end != SyncEnd::kLied) continue;
    lines.push_back({List::kSyncs, row, sync.asked, sync.node,
                     SubjectText(trace, sync.node) + "asks for a sync that will " +
                         (sync.end == SyncEnd::kLied ? "lie" : "fail")});
  }
  AddReplicaLines(trace, &lines);
  for (size_t row = 0; row < trace.messages.size(); ++row) {
    const TracedMessage& one = trace.messages[row];
    if (one.background) continue;
    lines.push_back({List::kMessages, row, one.sent, one.from, MessageLineText(trace, one),
                     one.object, one.entry});
  }
  // A process begins to serve, or exits, after all else that it does in the event.
  std::ranges::stable_sort(lines, {}, [&trace](const TraceLine& line) {
    const bool is_last = line.list == List::kNodeStates && line.at.event < trace.events.size() &&
                         trace.events[line.at.event].time == line.at.time &&
                         MachineOfEvent(trace, trace.events[line.at.event]) == line.node;
    return std::tuple(line.at.event, line.at.time.ns, is_last);
  });
  return lines;
}

std::string PatternOf(std::string_view text) {
  std::string pattern;
  size_t word = 0;  // where the current word begins in `pattern`
  bool quoted = false, has_digit = false;
  for (const char c : text) {
    if (c == '"' || c == '`') quoted = !quoted;
    if (quoted) continue;
    if (!absl::ascii_isalnum(static_cast<unsigned char>(c))) {
      if (pattern.size() > word) pattern += ' ';
      word = pattern.size();
      has_digit = false;
    } else if (has_digit || absl::ascii_isdigit(static_cast<unsigned char>(c))) {
      pattern.resize(word);
      has_digit = true;
    } else {
      pattern += c;
    }
  }
  return pattern;
}

NodeId WaitsAt(const Trace& trace, const TracedOperation& operation) {
  for (const TracedOperation::Attempt& attempt : operation.attempts) {
    if (!attempt.arrived.has_value() || attempt.replied.has_value()) continue;
    const auto ends_it = [&attempt](const TracedNode& change) {
      return change.node == attempt.node && change.state == TracedNode::State::kDown &&
             change.at.event >= attempt.arrived->event;
    };
    if (std::ranges::none_of(trace.node_states, ends_it)) return attempt.node;
  }
  return operation.ended.has_value() || operation.attempts.empty() ? NodeId()
                                                                   : operation.attempts.back().node;
}

}  // namespace paxsim
