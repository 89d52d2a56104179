#include <algorithm>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/ascii.h"
#include "sim/store/model/history/export/event_order.h"
#include "sim/store/model/history/export/writers.h"

namespace paxosstore::sim {
namespace {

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

}  // namespace paxosstore::sim
