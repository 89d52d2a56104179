#include "core/model/number.h"
#include "sim/store/model/history/export/event_order.h"
#include "sim/store/model/history/export/writers.h"

namespace paxosstore::sim {
namespace {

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

}  // namespace

std::string WriteJepsen(const RegisterCalls& calls) {
  std::string text;
  for (const CallEvent& event : InOrder(calls.calls)) {
    text += "{:process " + std::to_string(event.process) + ", :type " + JepsenType(event) +
            ", :f :" + JepsenVerbOf(*event.call) + ", :value " + JepsenValue(event) + "}\n";
  }
  return text;
}

}  // namespace paxosstore::sim
