#include "sim/store/oracles/transactions.h"

#include <algorithm>

namespace paxosstore::sim {
namespace {

bool MayHaveWrittenSince(const Operation& operation, const Operation& watch) {
  if (std::ranges::none_of(operation.commands, &model::Command::MayWrite)) return false;
  if (operation.fate == Fate::kUnknown) {
    return operation.effect_entry == EntryId() || operation.effect_entry > watch.version;
  }
  // A blocking request that took no element may have tried to, which also creates a log entry.
  const bool blocks = operation.commands.size() == 1 && operation.commands[0].WaitMs().has_value();
  return (operation.fate == Fate::kOk || blocks) && operation.ended_at >= watch.started_at;
}

}  // namespace

std::optional<std::string> FindMissedChange(const Operation& watch, const Operation& exec,
                                            bool has_tag) {
  // For a key without a tag, every entry between WATCH and EXEC is a change, even if it was undone.
  const bool was_written = !has_tag && exec.version > watch.version.Next();
  if (!was_written && watch.replies.at(0) == exec.replies.at(0)) return std::nullopt;
  return "EXEC has run although the key was written after WATCH: " + ToString(watch) + ", then " +
         ToString(exec);
}

std::optional<std::string> FindNeedlessAbort(const std::vector<Operation>& operations,
                                             const Operation& watch, const Operation& exec) {
  const auto explains = [&](const Operation& other) {
    return &other != &exec && MayHaveWrittenSince(other, watch);
  };
  if (std::any_of(operations.rbegin(), operations.rend(), explains)) return std::nullopt;
  return "EXEC was aborted although no request has written since WATCH: " + ToString(watch) +
         ", then " + ToString(exec);
}

std::optional<std::string> FindWriteBehindWatch(const Request& request,
                                                const std::vector<model::Reply>& replies) {
  const auto write = std::ranges::find_if(request.commands, &model::Command::MayWrite);
  const bool was_aborted = replies.empty();
  if (write == request.commands.end() || was_aborted) return std::nullopt;
  return "the version that WATCH returns includes a later write: " +
         std::string(write->spec->name) + " on " + request.object;
}

}  // namespace paxosstore::sim
