#include "sim/lib/trace/story_focus.h"

#include <algorithm>

namespace paxsim {
namespace {

constexpr size_t kChainLengthMax = 40;
// A request does not hang unless it makes no progress for this long.
constexpr Duration kStallMin = Milliseconds(50);

// An answer does not count if the node of the failure still owes its own.
bool IsAnswered(const Trace& trace, const TracedOperation& operation) {
  const NodeId node = trace.failure->node;
  using End = TracedOperation::End;
  return (operation.end == End::kOk || operation.end == End::kNotDone) &&
         (node == NodeId() || WaitsAt(trace, operation) != node);
}

std::optional<Stall> StallOf(const Trace& trace, const std::vector<TraceLine>& lines, size_t row) {
  const TracedOperation& operation = trace.operations[row];
  std::set<std::pair<NodeId, std::string>> seen;
  std::optional<Stall> stall;
  Duration longest = kStallMin;
  const TraceLine* last = nullptr;
  const auto end_gap = [&](Instant time) {
    if (last == nullptr || time - last->at.time < longest) return;
    longest = time - last->at.time;
    stall = {row, *last};
  };
  for (const TraceLine& line : lines) {
    if (line.at.event < operation.started.event || line.object != operation.object) continue;
    const bool is_start = line.list == TraceLine::List::kOperations && line.row == row &&
                          line.at.event == operation.started.event;
    const bool is_step =
        line.list == TraceLine::List::kDecisions || line.list == TraceLine::List::kMessages;
    if (is_step && trace.failure->node != NodeId() && line.node != trace.failure->node) continue;
    if (!is_start && !(is_step && seen.emplace(line.node, PatternOf(line.text)).second)) continue;
    end_gap(line.at.time);
    last = &line;
  }
  end_gap(trace.end.time);
  return stall;
}

// Returns the oldest unanswered operation that the failure may be about.
std::optional<size_t> HangingOperation(const Trace& trace, const StoryFocus& focus) {
  const TracedFailure& failure = *trace.failure;
  const auto is_answered = [&](size_t row) { return IsAnswered(trace, trace.operations[row]); };
  if (!failure.told.empty() || std::ranges::any_of(focus.operations, is_answered))
    return std::nullopt;
  if (!focus.operations.empty()) return *focus.operations.begin();
  for (size_t row = 0; row < trace.operations.size(); ++row) {
    const TracedOperation& operation = trace.operations[row];
    if (failure.object != kNoObject && operation.object != failure.object) continue;
    if (failure.node == NodeId() ? !operation.ended.has_value()
                                 : WaitsAt(trace, operation) == failure.node)
      return row;
  }
  return std::nullopt;
}

// Adds what the failure and its message name.
void AddNamed(const Trace& trace, StoryFocus* focus) {
  const TracedFailure& failure = *trace.failure;
  const std::string message = failure.failure.what + " " + failure.told;
  for (const std::string_view word : SplitIntoWords(message)) focus->words.emplace(word);
  for (NodeId node(1); node.value() <= trace.nodes; node = node.Next()) {
    if (node == failure.node || focus->words.contains(MachineName(trace, node)))
      focus->nodes.insert(node);
  }
  focus->objects.insert(failure.object);
  for (size_t row = 0; row < trace.operations.size(); ++row) {
    if (!trace.operations[row].guilty) continue;
    focus->operations.insert(row);
    focus->objects.insert(trace.operations[row].object);
  }
  focus->objects.erase(kNoObject);
}

void AddAnchors(const Trace& trace, StoryFocus* focus) {
  const TracedFailure& failure = *trace.failure;
  std::optional<Moment> last_answer;
  for (const size_t row : focus->operations) {
    const TracedOperation& operation = trace.operations[row];
    const bool answered = IsAnswered(trace, operation);
    const Moment at = answered ? operation.ended.value_or(operation.started) : operation.started;
    focus->anchors.push_back(at.event);
    if (answered && at.event >= last_answer.value_or(at).event) last_answer = at;
  }
  // A history is checked at the end of the run, long after it went wrong.
  if (last_answer.has_value() && failure.node == NodeId() && failure.entry == EntryNumber()) {
    focus->end = *last_answer;
    return;
  }
  focus->anchors.push_back(focus->end.event);
  for (const TracedChosen& chosen : trace.chosen) {
    if (chosen.object == failure.object && chosen.entry == failure.entry)
      focus->anchors.push_back(chosen.at.event);
  }
}

}  // namespace

std::vector<std::string_view> SplitIntoWords(std::string_view text) {
  std::vector<std::string_view> words;
  while (!text.empty()) {
    const std::string_view word = text.substr(0, text.find_first_of(" \n,;:()[]\"'=@"));
    if (!word.empty()) words.push_back(word);
    text.remove_prefix(std::min(text.size(), word.size() + 1));
  }
  return words;
}

StoryFocus FocusOf(const Trace& trace, const std::vector<TraceLine>& lines) {
  StoryFocus focus;
  focus.end = trace.failure.has_value() ? trace.failure->failure.moment : trace.end;
  if (trace.failure.has_value()) {
    AddNamed(trace, &focus);
    AddAnchors(trace, &focus);
    // If a node acts at the moment of the violation, an unrelated request may just happen to wait.
    const bool is_quiet = lines.empty() || lines.back().at.time < focus.end.time;
    const std::optional<size_t> hanging = HangingOperation(trace, focus);
    if (hanging.has_value() && (is_quiet || !focus.operations.empty()))
      focus.stall = StallOf(trace, lines, *hanging);
  } else {
    focus.anchors.push_back(focus.end.event);
  }
  if (focus.stall.has_value()) {
    focus.operations.insert(focus.stall->operation);
    focus.anchors.push_back(focus.stall->last_progress.at.event);
  }
  for (const uint64_t anchor : focus.anchors) {
    for (const uint64_t event : CauseChain(trace, anchor, kChainLengthMax))
      focus.chain.insert(event);
  }
  // An oracle that names no node may have looked at any. A request may hang because of what has
  // never reached its node.
  const bool concerns_all = focus.stall.has_value() ||
                            (focus.nodes.empty() && focus.operations.empty()) ||
                            trace.events.empty();
  for (NodeId node(1); node.value() <= trace.nodes; node = node.Next()) {
    if (concerns_all || focus.nodes.contains(node)) focus.past[node] = focus.end.event;
  }
  focus.past = CausalPastOf(trace, focus.anchors, std::move(focus.past));
  return focus;
}

}  // namespace paxsim
