#include <algorithm>
#include <map>
#include <optional>

#include "absl/strings/ascii.h"
#include "core/base/status_macros.h"
#include "sim/lib/check/formats/event_maps.h"
#include "sim/lib/check/formats/formats.h"
#include "sim/lib/check/formats/history_builder.h"
#include "sim/lib/check/formats/position.h"

namespace paxsim {
namespace {

bool IsNumber(const Edn& value) {
  return value.kind == Edn::Kind::kAtom && !value.text.empty() &&
         std::ranges::all_of(value.text, absl::ascii_isdigit);
}

class JepsenReader {
 public:
  JepsenReader(std::string_view text, const std::string& file)
      : text_(text), file_(file), builder_("nil") {}

  absl::StatusOr<RegisterHistories> Run() {
    RETURN_IF_ERROR(
        ForEachMap(text_, file_, [this](const MapEvent& event) { return Take(event); }));
    return std::move(builder_).Finish();
  }

 private:
  // The register that an event refers to, and its value. With independent keys, the event gives
  // both as [key value]; otherwise `key` is empty.
  struct Argument {
    std::string key;
    const Edn* value = nullptr;
  };
  static Argument ArgumentOf(const MapEvent& event);

  absl::Status Take(const MapEvent& event);
  absl::Status Begin(const MapEvent& event);
  absl::Status Error(const Edn& where, std::string_view what) const {
    return ErrorAt(file_, text_, where.offset, what);
  }

  const std::string_view text_;
  const std::string& file_;
  HistoryBuilder builder_;
  // Maps each client process to the key of its last operation.
  std::map<std::string, std::string> keys_;
};

// A pair [k v] is a key and its value, except for a compare-and-set, where it is the expected and
// the new value. A compare-and-set with a key has the form [k [a b]].
JepsenReader::Argument JepsenReader::ArgumentOf(const MapEvent& event) {
  static const Edn kNil;
  const Edn* value = event.value == nullptr ? &kNil : event.value;
  const bool pair = value->kind == Edn::Kind::kVector && value->items.size() == 2;
  const bool cas = event.verb->text == "cas";
  if (pair && (!cas || value->items[1].kind == Edn::Kind::kVector)) {
    return Argument{value->items[0].ToString(), &value->items[1]};
  }
  return Argument{"", value};
}

absl::Status JepsenReader::Begin(const MapEvent& event) {
  RegisterOperation operation;
  operation.process = event.process->text;
  const Argument argument = ArgumentOf(event);
  const std::optional<RegisterVerb> verb = FindJepsenVerb(event.verb->text);
  if (!verb.has_value()) {
    return Error(*event.verb, event.verb->ToString() + " is not read, write or cas");
  }
  operation.verb = *verb;
  operation.start_offset = event.whole->offset;
  if (verb == RegisterVerb::kWrite) {
    operation.argument = builder_.values().Number(argument.value->ToString());
  } else if (verb == RegisterVerb::kCas) {
    if (argument.value->items.size() != 2) {
      return Error(*argument.value, "wanted: [EXPECTED NEW]");
    }
    operation.expected = builder_.values().Number(argument.value->items[0].ToString());
    operation.argument = builder_.values().Number(argument.value->items[1].ToString());
  }
  keys_[operation.process] = argument.key;
  const absl::Status begun = builder_.Invoke(argument.key, std::move(operation));
  return begun.ok() ? begun : Error(*event.whole, std::string(begun.message()));
}

absl::Status JepsenReader::Take(const MapEvent& event) {
  if (!IsNumber(*event.process)) {
    // An event with an unknown verb, such as one of Jepsen's fault injector (the nemesis), is no
    // operation on a register.
    if (!FindJepsenVerb(event.verb->text).has_value()) return absl::OkStatus();
    return Error(*event.process, "wanted: the number of a process");
  }
  if (event.type == "invoke") return Begin(event);
  const std::string& process = event.process->text;
  const absl::StatusOr<RegisterOperation*> pending = builder_.Pending(process);
  if (!pending.ok()) return Error(*event.whole, std::string(pending.status().message()));
  if (FindJepsenVerb(event.verb->text) != (*pending)->verb) {
    return Error(*event.verb, "process " + process + " has begun something else");
  }
  if (event.type == "info") {
    builder_.LeaveOpen(process);
  } else if (event.type == "fail") {
    builder_.Forget(process);
  } else {
    const Argument argument = ArgumentOf(event);
    if (argument.key != keys_[process])
      return Error(*event.whole, "process " + process + " has begun with another key");
    (*pending)->seen = builder_.values().Number(argument.value->ToString());
    (*pending)->end_offset = event.whole->offset;
    builder_.Answer(process);
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<RegisterHistories> ParseJepsen(std::string_view text, const std::string& file) {
  return JepsenReader(text, file).Run();
}

}  // namespace paxsim
