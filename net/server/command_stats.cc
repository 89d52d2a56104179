#include "net/server/command_stats.h"

#include <algorithm>

#include "absl/strings/ascii.h"
#include "net/server/server_command.h"

namespace paxosstore::net {

void CommandTotals::Add(const CommandTotals& other) {
  for (const auto& [name, part] : other.commands) {
    CommandCounts& sum = commands[name];
    sum.calls += part.calls;
    sum.rejected += part.rejected;
    sum.failed += part.failed;
    sum.latency.Add(part.latency);
  }
  for (const auto& [code, count] : other.errors) errors[code] += count;
  per_second += other.per_second;
}

CommandStats::CommandStats() : counts_(specs_.size() + AllServerCommands().size()) { Reset(); }

CommandCounts& CommandStats::Of(const ServerCommand& command) {
  return counts_.at(specs_.size() + static_cast<size_t>(&command - AllServerCommands().data()));
}

// The only internal commands that stand for a client's command are variants of EVAL and EVAL_RO.
CommandCounts& CommandStats::OfInternal(const model::CommandSpec& spec) {
  return Of(*model::FindCommand((spec.flags & model::kFlagWrite) != 0 ? "eval" : "eval_ro"));
}

void CommandStats::CountRejected(std::string_view name) {
  if (const model::CommandSpec* const spec = model::FindCommand(name)) {
    ++Of(*spec).rejected;
  } else if (const ServerCommand* const command = FindServerCommand(name)) {
    ++Of(*command).rejected;
  }
}

// Only codes that need no escaping in INFO or in a label are kept.
void CommandStats::CountError(std::string_view text) {
  constexpr size_t kCodeBytesMax = 32;
  const std::string_view code = text.substr(0, text.find(' '));
  if (const auto known = errors_.find(code); known != errors_.end()) {
    ++known->second;
    return;
  }
  const bool is_plain = !code.empty() && code.size() <= kCodeBytesMax &&
                        std::ranges::all_of(code, [](unsigned char c) {
                          return absl::ascii_isupper(c) || absl::ascii_isdigit(c) || c == '_';
                        });
  ++errors_[std::string(is_plain && errors_.size() < kErrorCodesMax ? code : "OTHER")];
}

void CommandStats::SampleRate(uint64_t commands, Instant now) {
  if (const int64_t ms = (now - sampled_at_).ns / Milliseconds(1).ns; ms > 0)
    per_second_ = (commands - sampled_commands_) * 1000 / static_cast<uint64_t>(ms);
  sampled_commands_ = commands;
  sampled_at_ = now;
}

void CommandStats::Reset() {
  std::ranges::fill(counts_, CommandCounts());
  // The codes that alerts watch always exist, so that Prometheus sees their first increase.
  errors_ = {{"CLUSTERDOWN", 0}, {"ERR", 0}, {"OTHER", 0}, {"OVERLOADED", 0}, {"UNKNOWN", 0}};
  sampled_commands_ = per_second_ = 0;
}

CommandTotals CommandStats::Totals() const {
  CommandTotals totals{{}, errors_, per_second_};
  for (size_t i = 0; i < counts_.size(); ++i) {
    if (counts_[i].calls + counts_[i].rejected == 0) continue;
    const std::string_view name =
        i < specs_.size() ? specs_[i].name : AllServerCommands()[i - specs_.size()].name;
    totals.commands[name] = counts_[i];
  }
  return totals;
}

}  // namespace paxosstore::net
