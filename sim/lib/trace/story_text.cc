#include <paxsim/story_text.h>

#include <algorithm>
#include <array>
#include <map>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "sim/lib/trace/story.h"

namespace paxsim {
namespace {

// The lists after a story and those about a node have at most this many lines each.
constexpr size_t kListedMax = 8;

// Returns `text` as one line of ASCII of limited length.
std::string PrintableLine(std::string_view text) {
  constexpr size_t kLengthMax = 300;
  std::string line;
  for (const char c : text) {
    if (line.size() >= kLengthMax) return line + "...";
    line += c == '\n'              ? " | "
            : c >= ' ' && c <= '~' ? std::string(1, c)
                                   : absl::StrFormat("\\x%02x", static_cast<unsigned char>(c));
  }
  return line;
}

std::string TimeAndEvent(Moment at) { return absl::StrCat(ToString(at.time), " e", at.event); }

std::string FullLine(const Trace& trace, const TraceLine& line) {
  const std::string text = TimeAndEvent(line.at) + " " + PrintableLine(line.text);
  return line.list == TraceLine::List::kDecisions
             ? text + "  (" + trace.decisions[line.row].source + ")"
             : text;
}

// Lists the requests that wait at `only`, or anywhere if it is 0, oldest first.
std::vector<std::string> WaitingRequests(const Trace& trace, NodeId only) {
  std::vector<std::string> lines;
  for (const TracedOperation& operation : trace.operations) {
    const NodeId node = WaitsAt(trace, operation);
    if (only != NodeId() ? node != only : node == NodeId() && operation.ended.has_value()) continue;
    lines.push_back(operation.name + " " + PrintableLine(operation.command) +
                    (node == only ? "" : " at " + MachineName(trace, node)) + ", since " +
                    TimeAndEvent(operation.started));
  }
  return lines;
}

// Lists the votes on the objects concerned that a replica has in memory only.
std::vector<std::string> VolatileVotes(const Trace& trace, const StoryFocus& focus) {
  std::map<std::pair<ObjectIndex, NodeId>, std::array<TracedState, 2>> replicas;
  for (const TracedState& state : trace.states) {
    if (focus.objects.contains(state.object))
      replicas[{state.object, state.node}][static_cast<size_t>(state.where)] = state;
  }
  const auto votes = [](const TracedState& state) {
    if (state.entry == EntryNumber()) return std::string("no vote");
    std::string line = absl::StrCat("entry ", state.entry.value());
    for (const auto& [name, text] : state.vote) {
      if (!text.empty()) absl::StrAppend(&line, ", ", name, " ", text);
    }
    return line;
  };
  std::vector<std::string> lines;
  for (const auto& [replica, states] : replicas) {
    const auto& [memory, disk] = states;
    const bool has_voted =
        std::ranges::any_of(memory.vote, [](const auto& field) { return !field.second.empty(); });
    if (!has_voted || votes(memory) == votes(disk)) continue;
    lines.push_back(MachineName(trace, memory.node) + " [" +
                    PrintableLine(trace.objects[memory.object]) + "] " + votes(memory) +
                    " (disk: " + votes(disk) + ")");
  }
  return lines;
}

std::vector<std::string> PendingTimerLines(const Trace& trace, NodeId node) {
  std::vector<std::string> lines;
  for (const EventRecord& timer : trace.timers) {
    if (MachineOfEvent(trace, timer) != node) continue;
    lines.push_back("due at " + ToString(timer.time) + ", set at " +
                    TimeAndEvent({trace.events[timer.cause].time, timer.cause}));
  }
  return lines;
}

std::vector<std::string> FirstFew(std::vector<std::string> lines) {
  if (lines.size() <= kListedMax) return lines;
  lines[kListedMax - 1] = absl::StrCat("and ", lines.size() - kListedMax + 1, " more");
  lines.resize(kListedMax);
  return lines;
}

}  // namespace

std::vector<std::string> StoryText(const Trace& trace, size_t lines_max) {
  const Story story = SelectStory(trace, lines_max);
  std::vector<std::string> text;
  if (story.left_out > 0) {
    text.push_back(absl::StrCat("(", story.left_out,
                                " less relevant lines are left out; --verbose or --trace FILE "
                                "shows all. e12 is event 12.)"));
  }
  if (!trace.zones.empty()) text.push_back("zones:");
  for (size_t i = 0; i < trace.zones.size(); ++i)
    absl::StrAppend(&text.back(), i == 0 ? " n" : ", n", i + 1, " in ", trace.zones[i]);
  std::optional<Stall> stall = story.focus.stall;
  uint64_t previous = 0;
  for (const StoryLine& line : story.lines) {
    std::string& shown = text.emplace_back(FullLine(trace, line));
    const std::optional<Moment> set = TimerSetAt(trace, line.at.event);
    if (std::exchange(previous, line.at.event) != line.at.event && set.has_value() &&
        line.node == MachineOfEvent(trace, trace.events[line.at.event]))
      absl::StrAppend(&shown, "  [timer set at ", TimeAndEvent(*set), "]");
    if (line.similar > 0) absl::StrAppend(&shown, "  [+", line.similar, " similar]");
    if (stall.has_value() && line.list == stall->last_progress.list &&
        line.row == stall->last_progress.row) {
      text.push_back("--- here " + trace.operations[stall->operation].name +
                     " stops making progress ---");
      stall.reset();
    }
  }
  if (trace.failure.has_value()) {
    const Failure& failure = trace.failure->failure;
    text.push_back(TimeAndEvent(failure.moment) + " VIOLATION of \"" + failure.oracle + "\"");
  }
  for (const std::string& line : FirstFew(WaitingRequests(trace, NodeId())))
    text.push_back("waiting at the end: " + line);
  for (const std::string& line : FirstFew(VolatileVotes(trace, story.focus)))
    text.push_back("not on its disk at the end: " + line);
  return text;
}

std::string NodeActivityText(const Trace& trace, NodeId node) {
  std::vector<std::string> configuration, decisions, remarks, files;
  for (const TraceLine& line : NotesAndDecisions(trace)) {
    if (line.node != node) continue;
    std::vector<std::string>* list = &decisions;
    if (line.list == TraceLine::List::kNotes) {
      const Topic topic = trace.notes[line.row].topic;
      list = topic == Topic::kConfiguration ? &configuration
             : topic == Topic::kGeneral     ? &remarks
                                            : &files;
    }
    if (list->size() == (list == &configuration ? 1 : kListedMax)) list->erase(list->begin());
    list->push_back(FullLine(trace, line));
  }
  std::string text;
  if (node.value() <= trace.zones.size())
    text = "  zone     " + trace.zones[node.value() - 1] + "\n";
  const auto add = [&text](const char* title, const std::vector<std::string>& lines) {
    if (!lines.empty()) absl::StrAppend(&text, "  ", title, "\n");
    for (const std::string& line : FirstFew(lines)) absl::StrAppend(&text, "    ", line, "\n");
  };
  add("configuration", configuration);
  add("waiting requests", WaitingRequests(trace, node));
  add("timers", PendingTimerLines(trace, node));
  add("last decisions", decisions);
  add("last remarks", remarks);
  add("last file operations", files);
  return text;
}

}  // namespace paxsim
