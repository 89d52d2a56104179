#include "sim/lib/reports/trace/perfetto.h"

#include <paxsim/runtime/time.h>

#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "sim/lib/reports/trace/note_ends.h"
#include "sim/lib/reports/trace/trace_words.h"

namespace paxsim::reports {
namespace {

// The trace event format of Chrome and Perfetto: an object with a list of events, one per line.
// https://docs.google.com/document/d/1CvAClvFfyA5R-PhYUmn5OOQtYMH4h6I0nSsKchNAySU

// Where an event is shown: a thread of a process. Numbers from 1.
struct Track {
  uint32_t process = 0;
  uint32_t thread = 0;
};

class TraceEvents {
 public:
  using Args = std::vector<std::pair<std::string_view, std::string>>;

  void NameProcess(uint32_t process, std::string_view name);
  void NameThread(Track track, std::string_view name);

  // Slices of one track must not overlap, but may be nested. REQUIRES: from <= until.
  void Slice(Track track, std::string_view name, Instant from, Instant until, const Args& args);
  // A slice that may overlap others of its track and category.
  void AsyncSlice(Track track, std::string_view category, std::string_view name, Instant from,
                  Instant until, const Args& args);
  void Moment(Track track, std::string_view name, Instant at, const Args& args);
  // A moment that is shown over all tracks.
  void GlobalMoment(Track track, std::string_view name, Instant at, const Args& args);
  // An arrow from the last slice or moment on this track to the last one on another track.
  // REQUIRES: each arrow gets an end.
  uint64_t BeginArrow(Track track, Instant at);
  void EndArrow(uint64_t arrow, Track track, Instant at);

  // The document; `about` has additional information.
  std::string Finish(const Args& about) &&;

 private:
  // Begins an event; Close ends it.
  void Open(char phase, Track track, std::string_view name, Instant at);
  void Field(std::string_view name, std::string_view json);
  void Close(const Args& args);

  std::string text_;
  uint64_t arrows_ = 0;
  uint64_t asyncs_ = 0;
};

// Texts of a run may hold any bytes.
std::string Quoted(std::string_view text) {
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

// Microseconds, exactly: a double would move the ends of slices.
std::string Microseconds(int64_t ns) { return absl::StrFormat("%d.%03d", ns / 1000, ns % 1000); }

std::string Object(const TraceEvents::Args& args) {
  std::string text;
  for (const auto& [name, value] : args) {
    text += (text.empty() ? "" : ",") + Quoted(name) + ":" + Quoted(value);
  }
  return "{" + text + "}";
}

void TraceEvents::Open(char phase, Track track, std::string_view name, Instant at) {
  text_ += text_.empty() ? "" : ",\n";
  text_ +=
      absl::StrFormat(R"({"ph":"%c","pid":%d,"tid":%d,"ts":)", phase, track.process, track.thread) +
      Microseconds(at.ns) + ",\"name\":" + Quoted(name);
}

void TraceEvents::Field(std::string_view name, std::string_view json) {
  text_ += ",\"" + std::string(name) + "\":" + std::string(json);
}

void TraceEvents::Close(const Args& args) {
  if (!args.empty()) Field("args", Object(args));
  text_ += "}";
}

void TraceEvents::NameProcess(uint32_t process, std::string_view name) {
  Open('M', {process, 0}, "process_name", {});
  Close({{"name", std::string(name)}});
  Open('M', {process, 0}, "process_sort_index", {});
  Field("args", absl::StrFormat(R"({"sort_index":%d})", process));
  Close({});
}

void TraceEvents::NameThread(Track track, std::string_view name) {
  Open('M', track, "thread_name", {});
  Close({{"name", std::string(name)}});
  Open('M', track, "thread_sort_index", {});
  Field("args", absl::StrFormat(R"({"sort_index":%d})", track.thread));
  Close({});
}

void TraceEvents::Slice(Track track, std::string_view name, Instant from, Instant until,
                        const Args& args) {
  Open('X', track, name, from);
  Field("dur", Microseconds((until - from).ns));
  Close(args);
}

void TraceEvents::AsyncSlice(Track track, std::string_view category, std::string_view name,
                             Instant from, Instant until, const Args& args) {
  const std::string id = std::to_string(++asyncs_);
  const std::string quoted = Quoted(category);
  Open('b', track, name, from);
  Field("cat", quoted);
  Field("id", id);
  Close(args);
  Open('e', track, name, until);
  Field("cat", quoted);
  Field("id", id);
  Close({});
}

void TraceEvents::Moment(Track track, std::string_view name, Instant at, const Args& args) {
  // Not an instant: no arrow can begin or end at one.
  Slice(track, name, at, at, args);
}

void TraceEvents::GlobalMoment(Track track, std::string_view name, Instant at, const Args& args) {
  Open('i', track, name, at);
  Field("s", "\"g\"");
  Close(args);
}

uint64_t TraceEvents::BeginArrow(Track track, Instant at) {
  Open('s', track, "message", at);
  Field("cat", "\"message\"");
  Field("id", std::to_string(++arrows_));
  Close({});
  return arrows_;
}

void TraceEvents::EndArrow(uint64_t arrow, Track track, Instant at) {
  Open('f', track, "message", at);
  Field("cat", "\"message\"");
  Field("id", std::to_string(arrow));
  // At the slice that encloses it, rather than the next one.
  Field("bp", "\"e\"");
  Close({});
}

std::string TraceEvents::Finish(const Args& about) && {
  return "{\"displayTimeUnit\":\"ms\",\"otherData\":" + Object(about) + ",\"traceEvents\":[\n" +
         text_ + "\n]}\n";
}

using Args = TraceEvents::Args;

// Threads of a node.
enum Thread : uint32_t {
  kProcess = 1,
  kSyncs,
  kMemory,
  kPlatter,
  kSends,
  kGets,
  kRequests,
  kState,
  kRemarks
};
// Threads of the cluster.
enum ClusterThread : uint32_t { kFaults = 1, kLinks, kChosen, kFailure };

class Drawing {
 public:
  explicit Drawing(const Trace& trace) : trace_(trace) {
    for (const TracedValue& value : trace.values) contents_.emplace(value.id, value.text);
  }

  std::string Draw();

 private:
  static Track Cluster(ClusterThread thread) { return {1, thread}; }
  static Track Of(NodeId node, Thread thread) { return {1 + node.value(), thread}; }
  Track Client(uint32_t client) const { return {2 + trace_.nodes, client}; }
  Instant EndOr(const std::optional<Moment>& moment) const {
    return moment.has_value() ? moment->time : trace_.end.time;
  }
  std::string Object(ObjectIndex object) const { return ObjectName(trace_, object); }

  void NameTracks();
  void DrawNodes();
  void DrawLinks();
  void DrawSyncs();
  void DrawStates();
  void DrawNotes();
  void DrawMessages();
  void DrawOperation(const TracedOperation& operation);
  void DrawAttempt(const TracedOperation& operation, const TracedOperation::Attempt& attempt);
  void DrawMoments();

  const Trace& trace_;
  std::map<std::string_view, std::string_view> contents_;  // of values, by id
  TraceEvents events_;
};

void Drawing::NameTracks() {
  events_.NameProcess(1, "cluster");
  const bool paxos = HasPaxosState(trace_);
  const bool messages = !trace_.messages.empty();
  const bool notes = !trace_.notes.empty() || !trace_.decisions.empty();
  const bool attempts = HasAttempts(trace_);
  events_.NameThread(Cluster(kFaults), "faults");
  events_.NameThread(Cluster(kLinks), "blocked links");
  if (paxos) events_.NameThread(Cluster(kChosen), "chosen");
  events_.NameThread(Cluster(kFailure), "failure");
  for (uint32_t n = 1; n <= trace_.nodes; ++n) {
    events_.NameProcess(1 + n, "n" + std::to_string(n));
    const auto name = [&](Thread thread, std::string_view text, bool used) {
      if (used) events_.NameThread(Of(NodeId(n), thread), text);
    };
    name(kProcess, "process", true);
    name(kSyncs, "syncs", true);
    name(kMemory, "memory", paxos);
    name(kPlatter, "platter", paxos);
    name(kSends, "sends", messages);
    name(kGets, "gets", messages);
    name(kRequests, "requests", attempts);
    name(kState, "state", notes);
    name(kRemarks, "remarks", notes);
  }
  events_.NameProcess(2 + trace_.nodes, "clients");
  for (uint32_t c = 1; c <= trace_.clients; ++c) {
    events_.NameThread(Client(c), "client " + std::to_string(c));
  }
}

void Drawing::DrawNodes() {
  std::vector<const TracedNode*> last(trace_.nodes + 1);
  const auto draw = [this](const TracedNode& state, Instant until) {
    events_.Slice(Of(state.node, kProcess), StateName(state.state), state.at.time, until,
                  {{"why", state.why}});
  };
  for (const TracedNode& state : trace_.node_states) {
    const TracedNode*& before = last[state.node.value()];
    if (before != nullptr) draw(*before, state.at.time);
    before = &state;
  }
  for (const TracedNode* state : last) {
    if (state != nullptr) draw(*state, trace_.end.time);
  }
}

void Drawing::DrawLinks() {
  std::map<std::pair<NodeId, NodeId>, Instant> blocked;
  const auto draw = [this](NodeId from, NodeId to, Instant begin, Instant until) {
    events_.AsyncSlice(Cluster(kLinks), "link",
                       "blocked from n" + ToString(from) + " to n" + ToString(to), begin, until,
                       {});
  };
  for (const TracedLink& link : trace_.links) {
    const std::pair<NodeId, NodeId> ends{link.from, link.to};
    if (link.blocked) {
      blocked.emplace(ends, link.at.time);
    } else if (const auto it = blocked.find(ends); it != blocked.end()) {
      draw(link.from, link.to, it->second, link.at.time);
      blocked.erase(it);
    }
  }
  for (const auto& [ends, begin] : blocked) draw(ends.first, ends.second, begin, trace_.end.time);
}

void Drawing::DrawSyncs() {
  for (const TracedSync& sync : trace_.syncs) {
    const std::string_view end = EndName(sync.end);
    events_.AsyncSlice(Of(sync.node, kSyncs), "sync",
                       sync.end == TracedSync::End::kOk ? "sync" : "sync: " + std::string(end),
                       sync.asked.time, EndOr(sync.ended), {{"end", std::string(end)}});
  }
}

void Drawing::DrawStates() {
  for (const TracedState& state : trace_.states) {
    const bool memory = state.where == TracedState::Where::kMemory;
    TraceEvents::Args args = {{"object", Object(state.object)},
                              {"chosen", ToString(state.chosen)},
                              {"chosen value", state.chosen_value},
                              {"pending entry", ToString(state.entry)}};
    for (const auto& [name, text] : state.vote) args.emplace_back(name, text);
    args.emplace_back("value", state.value);
    events_.Moment(Of(state.node, memory ? kMemory : kPlatter), state.what, state.at.time, args);
  }
}

void Drawing::DrawNotes() {
  const auto has_track = [this](NodeId node) {
    return node != NodeId() && node.value() <= trace_.nodes;
  };
  for (const TracedDecision& decision : trace_.decisions) {
    if (!has_track(decision.node)) continue;
    events_.Moment(Of(decision.node, kRemarks), decision.text, decision.at.time,
                   {{"object", ObjectName(trace_, decision.object)}, {"source", decision.source}});
  }
  const std::vector<std::optional<Moment>> ends = NoteEnds(trace_);
  for (size_t i = 0; i < ends.size(); ++i) {
    const TracedNote& note = trace_.notes[i];
    if (note.text.empty() || !has_track(note.node)) continue;
    events_.Slice(Of(note.node, note.is_state ? kState : kRemarks), note.text, note.at.time,
                  EndOr(ends[i]), {});
  }
}

void Drawing::DrawMessages() {
  for (const TracedMessage& message : trace_.messages) {
    const Track sender = Of(message.from, kSends);
    const Track receiver = Of(message.to, kGets);
    const bool delivered = message.end == TracedMessage::End::kDelivered;
    const std::string fate = delivered ? "" : std::string(EndName(message.end)) + ": ";
    Args args{{"to", "n" + ToString(message.to)}, {"end", std::string(EndName(message.end))}};
    if (message.duplicate) args.push_back({"duplicate", "yes"});
    if (!message.family.empty()) args.push_back({"family", message.family});
    const std::string name = fate + (message.text.empty() ? message.family : message.text);
    events_.Moment(sender, name, message.sent.time, args);
    if (!message.ended.has_value()) continue;
    const uint64_t arrow = events_.BeginArrow(sender, message.sent.time);
    events_.Moment(receiver, name, message.ended->time, {{"from", "n" + ToString(message.from)}});
    events_.EndArrow(arrow, receiver, message.ended->time);
  }
}

void Drawing::DrawAttempt(const TracedOperation& operation,
                          const TracedOperation::Attempt& attempt) {
  const Track client = Client(operation.client);
  const Track node = Of(attempt.node, kRequests);
  const std::string what = operation.name + " " + operation.command;
  events_.Moment(client, "asks n" + ToString(attempt.node), attempt.sent.time, {});
  if (attempt.arrived.has_value()) {
    const uint64_t arrow = events_.BeginArrow(client, attempt.sent.time);
    events_.Moment(node, what, attempt.arrived->time, {});
    events_.EndArrow(arrow, node, attempt.arrived->time);
  }
  if (!attempt.replied.has_value()) return;
  events_.Moment(node, attempt.reply + ": " + what, attempt.replied->time, {});
  if (!attempt.answered.has_value()) return;
  const uint64_t arrow = events_.BeginArrow(node, attempt.replied->time);
  events_.Moment(client, attempt.reply, attempt.answered->time, {});
  events_.EndArrow(arrow, client, attempt.answered->time);
}

void Drawing::DrawOperation(const TracedOperation& operation) {
  Args args{{"name", operation.name}, {"end", std::string(EndName(operation.end))}};
  if (operation.object != kNoObject) args.push_back({"object", Object(operation.object)});
  if (operation.end == TracedOperation::End::kOk) {
    args.push_back({"reply", operation.reply});
    if (HasPaxosState(trace_) || operation.version != EntryNumber()) {
      args.push_back({"version", ToString(operation.version)});
    }
  }
  if (operation.guilty) args.push_back({"shows the failure", "yes"});
  events_.Slice(Client(operation.client), operation.command, operation.started.time,
                EndOr(operation.ended), args);
  for (const auto& attempt : operation.attempts) DrawAttempt(operation, attempt);
}

void Drawing::DrawMoments() {
  for (const TracedFault& fault : trace_.faults) {
    events_.GlobalMoment(Cluster(kFaults), fault.text, fault.at.time, {});
  }
  for (const TracedChosen& chosen : trace_.chosen) {
    events_.Moment(Cluster(kChosen),
                   "entry " + ToString(chosen.entry) + " of " + Object(chosen.object),
                   chosen.at.time,
                   {{"value", chosen.value},
                    {"ballot", chosen.round},
                    {"holds", std::string(contents_[chosen.value])}});
  }
  if (!trace_.failure.has_value()) return;
  const TracedFailure& failure = *trace_.failure;
  events_.GlobalMoment(Cluster(kFailure), "FAILED: " + failure.failure.oracle,
                       failure.failure.moment.time,
                       {{"what", failure.failure.what},
                        {"told", failure.told},
                        {"explanation", failure.explanation}});
}

std::string Drawing::Draw() {
  NameTracks();
  DrawNodes();
  DrawLinks();
  DrawSyncs();
  DrawStates();
  DrawNotes();
  DrawMessages();
  for (const TracedOperation& operation : trace_.operations) DrawOperation(operation);
  DrawMoments();
  return std::move(events_).Finish({{"scenario", trace_.scenario},
                                    {"seed", std::to_string(trace_.seed)},
                                    {"replay", trace_.replay}});
}

}  // namespace

std::string PerfettoTrace(const Trace& trace) { return Drawing(trace).Draw(); }

}  // namespace paxsim::reports
