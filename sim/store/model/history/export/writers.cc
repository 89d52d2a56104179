#include "sim/store/model/history/export/writers.h"

#include <algorithm>
#include <cstdint>
#include <tuple>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/ascii.h"
#include "core/model/number.h"
#include "sim/store/model/history/export/register_call.h"

namespace paxosstore::sim {
namespace {

// The start (if `begins` is true) or the end of a call, and the Jepsen process that makes it.
struct CallEvent {
  const RegisterCall* call = nullptr;
  bool begins = false;
  uint64_t process = 0;
};

struct Numbered {
  uint64_t number;
  Instant at;
  CallEvent event;
};

// Returns the events that have numbers: starts and answers.
std::vector<Numbered> NumberedEvents(const std::vector<RegisterCall>& calls) {
  std::vector<Numbered> events;
  for (const RegisterCall& call : calls) {
    const Operation& operation = *call.operation;
    events.push_back({operation.start, operation.started_at, {&call, true, 0}});
    if (call.answered()) {
      events.push_back({operation.end, operation.ended_at, {&call, false, 0}});
    }
  }
  std::sort(events.begin(), events.end(),
            [](const Numbered& a, const Numbered& b) { return a.number < b.number; });
  return events;
}

// Returns the unanswered calls, ordered by the time at which the client gave up. Calls that were
// never given up come last.
std::vector<const RegisterCall*> GivenUp(const std::vector<RegisterCall>& calls) {
  std::vector<const RegisterCall*> given_up;
  for (const RegisterCall& call : calls) {
    if (!call.answered()) given_up.push_back(&call);
  }
  const auto rank = [](const RegisterCall* call) {
    const Operation& operation = *call->operation;
    return std::tuple(operation.ended_at == Instant(), operation.ended_at, operation.start);
  };
  std::sort(given_up.begin(), given_up.end(),
            [&rank](const RegisterCall* a, const RegisterCall* b) { return rank(a) < rank(b); });
  return given_up;
}

class Processes {
 public:
  uint64_t Begin(const RegisterCall& call) {
    const auto [at, added] = idle_.try_emplace(call.operation->client, next_);
    const uint64_t process = at->second;
    next_ += added ? 1 : 0;
    idle_.erase(at);  // the process is now busy
    return busy_[call.operation] = process;
  }
  uint64_t End(const RegisterCall& call) {
    const uint64_t process = busy_[call.operation];
    if (!call.unknown()) idle_[call.operation->client] = process;
    return process;
  }

 private:
  uint64_t next_ = 0;
  absl::flat_hash_map<ClientId, uint64_t> idle_;
  absl::flat_hash_map<const Operation*, uint64_t> busy_;
};

// Returns the start and the end of each call, in one order. Starts and answers are ordered by their
// event numbers. The end of an unanswered call has no number; its place follows from its time, or
// it is last. Any place after its start is correct.
//
// A Jepsen process has one call open at a time, and makes no more calls after one with an unknown
// result. The client then continues under a new process number.
std::vector<CallEvent> InOrder(const std::vector<RegisterCall>& calls) {
  const std::vector<const RegisterCall*> given_up = GivenUp(calls);
  auto next = given_up.begin();
  std::vector<CallEvent> order;
  for (const Numbered& numbered : NumberedEvents(calls)) {
    const auto due = [&numbered](const Operation& operation) {
      return operation.ended_at != Instant() && operation.ended_at <= numbered.at &&
             operation.start < numbered.number;
    };
    for (; next != given_up.end() && due(*(*next)->operation); ++next) {
      order.push_back({*next, false, 0});
    }
    order.push_back(numbered.event);
  }
  for (; next != given_up.end(); ++next) order.push_back({*next, false, 0});
  Processes processes;
  for (CallEvent& event : order) {
    event.process = event.begins ? processes.Begin(*event.call) : processes.End(*event.call);
  }
  return order;
}

// Accepts at most nine digits, because readers of the format may store the number in 32 bits.
bool IsPlainNumber(const std::string& text) {
  const bool digits = std::ranges::all_of(text, absl::ascii_isdigit);
  return digits && !text.empty() && text.size() <= 9 && (text == "0" || text[0] != '0');
}

// The format's values are numbers. If all our values are numbers, they are kept. Otherwise each
// value is numbered in order of first appearance, which does not affect the verdict.
class ValueNames {
 public:
  explicit ValueNames(const std::vector<RegisterCall>& calls) {
    for (const RegisterCall& call : calls) {
      for (const RegisterValue* value : {&call.value, &call.seen}) {
        if (!value->has_value()) continue;
        numbers_.try_emplace(**value, numbers_.size() + 1);
        renamed_ = renamed_ || !IsPlainNumber(**value);
      }
    }
  }
  bool renamed() const { return renamed_; }
  std::string Of(const RegisterValue& value) const {
    if (!value.has_value()) return "nil";
    return renamed_ ? std::to_string(numbers_.at(*value)) : *value;
  }

 private:
  absl::flat_hash_map<std::string, size_t> numbers_;
  bool renamed_ = false;
};

std::string ArgumentOf(const CallEvent& event, const ValueNames& names) {
  const RegisterCall& call = *event.call;
  if (!event.begins && call.unknown()) return ":timed-out";
  switch (call.verb) {
    case RegisterVerb::kRead:
      return event.begins ? "nil" : names.Of(call.seen);
    case RegisterVerb::kCas:
      return "[nil " + names.Of(call.value) + "]";
    default:
      return names.Of(call.value);
  }
}

const char* EtcdType(const CallEvent& event) {
  const RegisterCall& call = *event.call;
  if (event.begins) return ":invoke";
  if (call.unknown()) return call.verb == RegisterVerb::kRead ? ":fail" : ":info";
  return call.refused ? ":fail" : ":ok";
}

// Writes a value as a number only if it is a canonical integer, so that distinct values stay
// distinct.
std::string ToEdn(const RegisterValue& value) {
  if (!value.has_value()) return "nil";
  return model::ParseInt64(*value).has_value() ? *value : QuoteEdn(*value);
}

// Formats the value of an event as [key value], Jepsen's form for independent keys.
std::string JepsenValue(const CallEvent& event) {
  const RegisterCall& call = *event.call;
  std::string value = ToEdn(call.value);
  if (call.verb == RegisterVerb::kRead) value = event.begins ? "nil" : ToEdn(call.seen);
  if (call.verb == RegisterVerb::kCas) value = "[nil " + value + "]";
  return "[" + QuoteEdn(call.key) + " " + value + "]";
}

const char* JepsenType(const CallEvent& event) {
  if (event.begins) return ":invoke";
  if (event.call->unknown()) return ":info";
  return event.call->answered() && !event.call->refused ? ":ok" : ":fail";
}

const char* KvVerb(RegisterVerb verb) {
  switch (verb) {
    case RegisterVerb::kRead:
      return "get";
    case RegisterVerb::kAppend:
      return "append";
    default:
      return "put";
  }
}

// A get has a value only in its answer, where an absent key is written as "".
std::string KvValue(const CallEvent& event) {
  const RegisterCall& call = *event.call;
  if (call.verb != RegisterVerb::kRead) return QuoteEdn(*call.value);
  return event.begins ? "nil" : QuoteEdn(call.seen.value_or(""));
}

}  // namespace

std::string WriteEtcd(RegisterCalls calls, std::vector<std::string>* notes) {
  LeaveOutNotDone(&calls, notes);
  const ValueNames names(calls.calls);
  if (names.renamed()) {
    notes->push_back("values are not numbers: they are numbered from 1 in order of appearance");
  }
  std::string text;
  for (const CallEvent& event : InOrder(calls.calls)) {
    text += "INFO  jepsen.util - " + std::to_string(event.process) + "\t" + EtcdType(event) +
            "\t:" + JepsenVerbOf(*event.call) + "\t" + ArgumentOf(event, names) + "\n";
  }
  return text;
}

std::string WriteJepsen(const RegisterCalls& calls) {
  std::string text;
  for (const CallEvent& event : InOrder(calls.calls)) {
    text += "{:process " + std::to_string(event.process) + ", :type " + JepsenType(event) +
            ", :f :" + JepsenVerbOf(*event.call) + ", :value " + JepsenValue(event) + "}\n";
  }
  return text;
}

// The format has only invocations and answers, so an unanswered call stays open.
std::string WriteKv(RegisterCalls calls, std::vector<std::string>* notes) {
  LeaveOutNotDone(&calls, notes);
  std::string text;
  for (const CallEvent& event : InOrder(calls.calls)) {
    if (!event.begins && !event.call->answered()) continue;
    text += "{:process " + std::to_string(event.process) + ", :type " +
            (event.begins ? ":invoke" : ":ok") + ", :f :" + KvVerb(event.call->verb) + ", :key " +
            QuoteEdn(event.call->key) + ", :value " + KvValue(event) + "}\n";
  }
  return text;
}

}  // namespace paxosstore::sim
