#include "sim/store/model/history/export/export.h"

#include <utility>

#include "core/base/status_macros.h"
#include "sim/store/model/history/export/register_call.h"
#include "sim/store/model/history/export/writers.h"

namespace paxosstore::sim {
namespace {

// Counts how many of the keys that an operation touches are `key`, and how many are not.
struct Touched {
  size_t key = 0;
  size_t others = 0;
};

Touched KeysOf(const Operation& operation, std::string_view key) {
  Touched touched;
  for (const model::Command& command : operation.commands) {
    for (const std::string_view one : command.Keys()) ++(one == key ? touched.key : touched.others);
  }
  return touched;
}

}  // namespace

void LeaveOutNotDone(RegisterCalls* calls, std::vector<std::string>* notes) {
  const size_t out = std::erase_if(calls->calls, [](const RegisterCall& call) {
    return call.operation->fate == Fate::kNotDone;
  });
  if (out == 0) return;
  notes->push_back(std::to_string(out) +
                   " operations were refused and had no effect; this format cannot express them, "
                   "so they are omitted, which changes no verdict");
}

std::string QuoteEdn(std::string_view text) {
  std::string quoted = "\"";
  for (const char c : text) {
    switch (c) {
      case '\n':
        quoted += "\\n";
        break;
      case '\t':
        quoted += "\\t";
        break;
      case '\r':
        quoted += "\\r";
        break;
      case '"':
      case '\\':
        quoted += '\\';
        [[fallthrough]];
      default:
        quoted += c;
    }
  }
  return quoted + '"';
}

absl::StatusOr<Exported> Export(const RecordedHistory& history, ForeignFormat format) {
  ASSIGN_OR_RETURN(RegisterCalls calls, ToRegisterCalls(history, format));
  Exported exported{"", std::exchange(calls.notes, {})};
  switch (format) {
    case ForeignFormat::kKv:
      exported.text = WriteKv(std::move(calls), &exported.notes);
      break;
    case ForeignFormat::kEtcd:
      exported.text = WriteEtcd(std::move(calls), &exported.notes);
      break;
    case ForeignFormat::kJepsen:
      exported.text = WriteJepsen(calls);
      break;
  }
  return exported;
}

absl::StatusOr<RecordedHistory> OnlyKey(const RecordedHistory& history, std::string_view key) {
  RecordedHistory only{history.scenario, history.seed, {}};
  for (const ObjectHistory& object : history.objects) {
    ObjectHistory kept{object.object, {}};
    for (const Operation& operation : object.operations) {
      const Touched touched = KeysOf(operation, key);
      if (touched.key == 0) continue;
      if (touched.others > 0) {
        return absl::FailedPreconditionError(
            ToString(operation) + ": touches other keys than " + std::string(key) +
            ", so this key has no history of its own; omit --history-key, or run a scenario with "
            "tagged_of_ten: 0");
      }
      kept.operations.push_back(operation);
    }
    if (!kept.operations.empty()) only.objects.push_back(std::move(kept));
  }
  if (!only.objects.empty()) return only;
  return absl::NotFoundError("no operation touches the key " + std::string(key));
}

}  // namespace paxosstore::sim
