#include "sim/lib/reports/trace/trace_json.h"

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "nlohmann/json.hpp"
#include "sim/lib/reports/render.h"
#include "sim/lib/reports/trace/note_ends.h"
#include "sim/lib/reports/trace/trace_words.h"
#include "sim/lib/trace/story.h"

namespace paxsim::reports {
namespace {

using nlohmann::json;
using Column = std::vector<int64_t>;

// Lines stay apart: what tells more than one thing is told in several.
std::vector<std::string> ShownLines(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const size_t end = text.find('\n');
    lines.push_back(Shown(text.substr(0, end)));
    text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
  }
  return lines;
}

// Each text once. What it is given must stay.
class Texts {
 public:
  Texts() { Add(""); }
  int64_t Add(std::string_view text) {
    const auto [at, is_new] = places_.emplace(text, texts_.size());
    if (is_new) texts_.push_back(Shown(text));
    return static_cast<int64_t>(at->second);
  }
  json Take() { return std::move(texts_); }

 private:
  absl::flat_hash_map<std::string_view, size_t> places_;
  std::vector<std::string> texts_;
};

int64_t After(const Moment& began, const std::optional<Moment>& then) {
  return then.has_value() ? then->time.ns - began.time.ns : -1;
}

int64_t IndexOf(ObjectIndex object) {
  return object == kNoObject ? -1 : static_cast<int64_t>(object);
}

// Columns of a list, made by one function for each field.
template <typename Row, typename Field>
Column ColumnOf(const std::vector<Row>& rows, Field field) {
  Column column;
  column.reserve(rows.size());
  for (const Row& row : rows) column.push_back(static_cast<int64_t>(field(row)));
  return column;
}

// Returns the two columns of the moments of a list.
template <typename Row>
json MomentsOf(const std::vector<Row>& rows, Moment Row::*moment) {
  Column times, events;
  Moment last;
  for (const Row& row : rows) {
    times.push_back((row.*moment).time.ns - last.time.ns);
    events.push_back(static_cast<int64_t>((row.*moment).event - last.event));
    last = row.*moment;
  }
  return {{"t", times}, {"e", events}};
}

// Adds the two columns of the ends.
template <typename Row>
void AddEnds(json& list, const std::vector<Row>& rows, Moment Row::*began) {
  list["d"] = ColumnOf(rows, [&](const Row& row) { return After(row.*began, row.ended); });
  list["de"] = ColumnOf(rows, [&](const Row& row) {
    return row.ended.has_value() ? static_cast<int64_t>(row.ended->event - (row.*began).event) : -1;
  });
}

json Messages(const std::vector<TracedMessage>& rows, Texts& texts) {
  using M = TracedMessage;
  json list = MomentsOf(rows, &M::sent);
  AddEnds(list, rows, &M::sent);
  list["end"] = ColumnOf(rows, [](const M& m) { return m.end; });
  list["duplicate"] = ColumnOf(rows, [](const M& m) { return m.duplicate; });
  list["from"] = ColumnOf(rows, [](const M& m) { return m.from.value(); });
  list["to"] = ColumnOf(rows, [](const M& m) { return m.to.value(); });
  list["object"] = ColumnOf(rows, [](const M& m) { return IndexOf(m.object); });
  list["entry"] = ColumnOf(rows, [](const M& m) { return m.entry.value(); });
  list["text"] = ColumnOf(rows, [&](const M& m) { return texts.Add(m.text); });
  list["family"] = ColumnOf(rows, [&](const M& m) { return texts.Add(m.family); });
  return list;
}

json Nodes(const std::vector<TracedNode>& rows, Texts& texts) {
  using N = TracedNode;
  json list = MomentsOf(rows, &N::at);
  list["node"] = ColumnOf(rows, [](const N& n) { return n.node.value(); });
  list["state"] = ColumnOf(rows, [](const N& n) { return n.state; });
  list["why"] = ColumnOf(rows, [&](const N& n) { return texts.Add(n.why); });
  return list;
}

json Links(const std::vector<TracedLink>& rows) {
  using L = TracedLink;
  json list = MomentsOf(rows, &L::at);
  list["from"] = ColumnOf(rows, [](const L& l) { return l.from.value(); });
  list["to"] = ColumnOf(rows, [](const L& l) { return l.to.value(); });
  list["blocked"] = ColumnOf(rows, [](const L& l) { return l.blocked; });
  return list;
}

json Faults(const std::vector<TracedFault>& rows, Texts& texts) {
  using F = TracedFault;
  json list = MomentsOf(rows, &F::at);
  list["injects"] = ColumnOf(rows, [](const F& f) { return f.injects; });
  list["nodes"] = ColumnOf(rows, [](const F& f) { return f.nodes; });
  list["text"] = ColumnOf(rows, [&](const F& f) { return texts.Add(f.text); });
  return list;
}

json Syncs(const std::vector<TracedSync>& rows) {
  using S = TracedSync;
  json list = MomentsOf(rows, &S::asked);
  AddEnds(list, rows, &S::asked);
  list["node"] = ColumnOf(rows, [](const S& s) { return s.node.value(); });
  list["end"] = ColumnOf(rows, [](const S& s) { return s.end; });
  return list;
}

json States(const std::vector<TracedState>& rows, Texts& texts) {
  using S = TracedState;
  json list = MomentsOf(rows, &S::at);
  list["node"] = ColumnOf(rows, [](const S& s) { return s.node.value(); });
  list["where"] = ColumnOf(rows, [](const S& s) { return s.where; });
  list["object"] = ColumnOf(rows, [](const S& s) { return IndexOf(s.object); });
  list["chosen"] = ColumnOf(rows, [](const S& s) { return s.chosen.value(); });
  list["entry"] = ColumnOf(rows, [](const S& s) { return s.entry.value(); });
  list["chosenValue"] = ColumnOf(rows, [&](const S& s) { return texts.Add(s.chosen_value); });
  std::vector<std::string> names;
  for (const S& row : rows) {
    for (const auto& [name, text] : row.vote) {
      if (std::ranges::find(names, name) == names.end()) names.push_back(name);
    }
  }
  list["vote"] = json::array();
  for (const std::string& name : names) {
    json& field = list["vote"].emplace_back();
    field["name"] = Shown(name);
    field["text"] = ColumnOf(rows, [&](const S& s) { return texts.Add(s.VoteField(name)); });
  }
  list["value"] = ColumnOf(rows, [&](const S& s) { return texts.Add(s.value); });
  list["what"] = ColumnOf(rows, [&](const S& s) { return texts.Add(s.what); });
  return list;
}

// The page has one list for notes and decisions. `lines` is NotesAndDecisions(trace).
json Notes(const Trace& trace, const std::vector<TraceLine>& lines, Texts& texts) {
  struct Row {
    Moment began;
    std::optional<Moment> ended;
    std::string_view text, source;
    bool is_state = false;
    Topic topic = Topic::kGeneral;
  };
  const std::vector<std::optional<Moment>> ends = NoteEnds(trace);
  std::vector<Row> rows;
  using L = TraceLine;
  for (const L& line : lines) {
    if (line.list == L::List::kDecisions) {
      const TracedDecision& decision = trace.decisions[line.row];
      rows.push_back({line.at, line.at, decision.text, decision.source});
    } else {
      const TracedNote& note = trace.notes[line.row];
      rows.push_back({line.at, ends[line.row], note.text, "", note.is_state, note.topic});
    }
  }
  json list = MomentsOf(rows, &Row::began);
  AddEnds(list, rows, &Row::began);
  list["node"] = ColumnOf(lines, [](const L& l) { return l.node.value(); });
  list["object"] = ColumnOf(lines, [](const L& l) { return IndexOf(l.object); });
  list["isState"] = ColumnOf(rows, [](const Row& r) { return r.is_state; });
  list["topic"] = ColumnOf(rows, [](const Row& r) { return r.topic; });
  list["text"] = ColumnOf(rows, [&](const Row& r) { return texts.Add(r.text); });
  list["source"] = ColumnOf(rows, [&](const Row& r) { return texts.Add(r.source); });
  // This is the length of the timer that began the event, or 0.
  list["timer"] = ColumnOf(lines, [&](const L& l) {
    return (l.at.time - TimerSetAt(trace, l.at.event).value_or(l.at).time).ns;
  });
  return list;
}

// Returns for each event how many events earlier its cause ran.
Column CauseDistances(const Trace& trace) {
  return ColumnOf(trace.events, [event = uint64_t{0}](const EventRecord& record) mutable {
    return event++ - record.cause;
  });
}

// Refers to each line of the story by the name of its kind in script/data.js, and by its row.
json StoryJson(const Trace& trace, const std::vector<TraceLine>& notes) {
  if (!trace.failure.has_value()) return nullptr;
  constexpr size_t kLinesMax = 80;
  const Story story = SelectStory(trace, kLinesMax);
  const auto refer = [&notes](const TraceLine& line) -> json {
    constexpr const char* kKinds[] = {"fault", "node",  "operation", "note",  "note",
                                      "sync",  "state", "message",   "chosen"};
    const auto note = std::ranges::find_if(notes, [&line](const TraceLine& one) {
      return one.list == line.list && one.row == line.row;
    });
    return {{"kind", kKinds[static_cast<size_t>(line.list)]},
            {"i", note == notes.end() ? line.row : static_cast<size_t>(note - notes.begin())}};
  };
  json lines = json::array(), stall;
  for (const StoryLine& line : story.lines) lines.push_back(refer(line));
  if (story.focus.stall.has_value()) {
    stall = refer(story.focus.stall->last_progress);
    stall["operation"] = story.focus.stall->operation;
  }
  return {{"lines", lines},
          {"leftOut", story.left_out},
          {"end", story.focus.end.time.ns},
          {"stall", stall}};
}

json Chosen(const std::vector<TracedChosen>& rows, Texts& texts) {
  using C = TracedChosen;
  json list = MomentsOf(rows, &C::at);
  list["object"] = ColumnOf(rows, [](const C& c) { return IndexOf(c.object); });
  list["entry"] = ColumnOf(rows, [](const C& c) { return c.entry.value(); });
  list["value"] = ColumnOf(rows, [&](const C& c) { return texts.Add(c.value); });
  list["ballot"] = ColumnOf(rows, [&](const C& c) { return texts.Add(c.round); });
  return list;
}

json Values(const std::vector<TracedValue>& rows, Texts& texts) {
  using V = TracedValue;
  return {{"id", ColumnOf(rows, [&](const V& v) { return texts.Add(v.id); })},
          {"text", ColumnOf(rows, [&](const V& v) { return texts.Add(v.text); })}};
}

// The attempts of all operations in one list; their times are those since the operation began.
json Attempts(const std::vector<TracedOperation>& operations, Texts& texts) {
  Column sent, event, node, arrived, replied, answered, reply;
  for (const TracedOperation& operation : operations) {
    for (const auto& attempt : operation.attempts) {
      sent.push_back(attempt.sent.time.ns - operation.started.time.ns);
      event.push_back(static_cast<int64_t>(attempt.sent.event - operation.started.event));
      node.push_back(attempt.node.value());
      arrived.push_back(After(operation.started, attempt.arrived));
      replied.push_back(After(operation.started, attempt.replied));
      answered.push_back(After(operation.started, attempt.answered));
      reply.push_back(texts.Add(attempt.reply));
    }
  }
  return {{"t", sent},          {"e", event},           {"node", node},  {"arrived", arrived},
          {"replied", replied}, {"answered", answered}, {"reply", reply}};
}

json Operations(const std::vector<TracedOperation>& rows, Texts& texts) {
  using O = TracedOperation;
  json list = MomentsOf(rows, &O::started);
  AddEnds(list, rows, &O::started);
  list["client"] = ColumnOf(rows, [](const O& o) { return o.client; });
  list["name"] = ColumnOf(rows, [&](const O& o) { return texts.Add(o.name); });
  list["object"] = ColumnOf(rows, [](const O& o) { return IndexOf(o.object); });
  list["command"] = ColumnOf(rows, [&](const O& o) { return texts.Add(o.command); });
  list["reply"] = ColumnOf(rows, [&](const O& o) { return texts.Add(o.reply); });
  list["version"] = ColumnOf(rows, [](const O& o) { return o.version.value(); });
  list["end"] = ColumnOf(rows, [](const O& o) { return o.end; });
  list["guilty"] = ColumnOf(rows, [](const O& o) { return o.guilty; });
  list["attempts"] = ColumnOf(rows, [](const O& o) { return o.attempts.size(); });
  return list;
}

json FailureOf(const std::optional<TracedFailure>& failure) {
  if (!failure.has_value()) return nullptr;
  return {{"oracle", Shown(failure->failure.oracle)},
          {"what", ShownLines(failure->failure.what)},
          {"t", failure->failure.moment.time.ns},
          {"e", failure->failure.moment.event},
          {"node", failure->node.value()},
          {"object", IndexOf(failure->object)},
          {"entry", failure->entry.value()},
          {"told", ShownLines(failure->told)},
          {"explanation", ShownLines(failure->explanation)}};
}

}  // namespace

std::string TraceJson(const Trace& trace) {
  Texts texts;
  json page;
  page["scenario"] = Shown(trace.scenario);
  page["seed"] = std::to_string(trace.seed);  // a number of the script cannot hold 64 bits
  page["nodes"] = trace.nodes;
  page["clients"] = trace.clients;
  page["end"] = trace.end.time.ns;
  page["lastEvent"] = trace.end.event;
  page["failure"] = FailureOf(trace.failure);
  page["paxos"] = HasPaxosState(trace);
  page["objects"] = json::array();
  for (const std::string& object : trace.objects) page["objects"].push_back(Shown(object));
  page["messages"] = Messages(trace.messages, texts);
  page["nodeStates"] = Nodes(trace.node_states, texts);
  page["links"] = Links(trace.links);
  page["faults"] = Faults(trace.faults, texts);
  page["syncs"] = Syncs(trace.syncs);
  page["states"] = States(trace.states, texts);
  const std::vector<TraceLine> notes = NotesAndDecisions(trace);
  page["notes"] = Notes(trace, notes, texts);
  page["story"] = StoryJson(trace, notes);
  page["causes"] = CauseDistances(trace);
  page["machines"] =
      ColumnOf(trace.machines, [&](const std::string& name) { return texts.Add(name); });
  page["zones"] = ColumnOf(trace.zones, [&](const std::string& name) { return texts.Add(name); });
  page["chosen"] = Chosen(trace.chosen, texts);
  page["values"] = Values(trace.values, texts);
  page["operations"] = Operations(trace.operations, texts);
  page["attempts"] = Attempts(trace.operations, texts);
  page["texts"] = texts.Take();
  return page.dump();
}

}  // namespace paxsim::reports
