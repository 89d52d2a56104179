#include "sim/lib/reports/trace/trace_words.h"

#include <algorithm>

namespace paxsim::reports {

std::string_view EndName(TracedMessage::End end) {
  using End = TracedMessage::End;
  switch (end) {
    case End::kDelivered:
      return "delivered";
    case End::kLost:
      return "lost";
    case End::kBlocked:
      return "blocked";
    case End::kUndeliverable:
      return "undeliverable";
    case End::kCorrupted:
      return "damaged";
    case End::kReset:
      return "connection reset";
    case End::kOverflowed:
      return "link overflows";
    case End::kInFlight:
      return "in flight";
  }
  return "?";
}

std::string_view EndName(TracedSync::End end) {
  using End = TracedSync::End;
  switch (end) {
    case End::kOk:
      return "ok";
    case End::kFailed:
      return "failed";
    case End::kLied:
      return "lied";
    case End::kLost:
      return "never completed";
  }
  return "?";
}

std::string_view EndName(TracedOperation::End end) {
  using End = TracedOperation::End;
  switch (end) {
    case End::kOk:
      return "ok";
    case End::kUnknown:
      return "unknown";
    case End::kNotDone:
      return "not done";
    case End::kOpen:
      return "open";
  }
  return "?";
}

std::string_view StateName(TracedNode::State state) {
  using State = TracedNode::State;
  switch (state) {
    case State::kDown:
      return "down";
    case State::kStarting:
      return "starting";
    case State::kServing:
      return "serving";
    case State::kPaused:
      return "paused";
  }
  return "?";
}

std::string ObjectName(const Trace& trace, ObjectIndex object) {
  return object < trace.objects.size() ? trace.objects[object] : "";
}

bool HasPaxosState(const Trace& trace) { return !trace.states.empty() || !trace.chosen.empty(); }

bool HasAttempts(const Trace& trace) {
  return std::ranges::any_of(trace.operations,
                             [](const auto& one) { return !one.attempts.empty(); });
}

}  // namespace paxsim::reports
