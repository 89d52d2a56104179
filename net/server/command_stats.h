// Counts the calls, errors and latencies of the commands of one event loop, for INFO and
// Prometheus.
#ifndef PAXOSSTORE_NET_SERVER_COMMAND_STATS_H_
#define PAXOSSTORE_NET_SERVER_COMMAND_STATS_H_

#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/command_table.h"
#include "core/replica/context/latency_histogram.h"

namespace paxosstore::net {

struct ServerCommand;

// The statistics of one command, including its subcommands.
struct CommandCounts {
  // The number of calls that have started.
  uint64_t calls = 0;
  // The number of calls that were refused before they started. They are not part of `calls`.
  uint64_t rejected = 0;
  // The number of calls that have started and ended with an error.
  uint64_t failed = 0;
  // The times from arrival to reply. Blocking commands and commands inside MULTI are not timed.
  LatencyHistogram latency;
};

// The statistics of any number of event loops.
struct CommandTotals {
  void Add(const CommandTotals& other);

  // The commands that have been used, by name.
  std::map<std::string_view, CommandCounts> commands;
  // The number of error replies for each error code, which is the first word of the reply.
  std::map<std::string, uint64_t, std::less<>> errors;
  // The number of commands per second between the last two calls of CommandStats::SampleRate.
  uint64_t per_second = 0;
};

class CommandStats {
 public:
  // Scripts can invent error codes, so codes beyond this number are counted as OTHER.
  static constexpr size_t kErrorCodesMax = 128;

  CommandStats();

  // These return the counters of a command. The references stay valid, also after Reset.
  CommandCounts& Of(const model::CommandSpec& spec) {
    const std::less<const model::CommandSpec*> before;
    if (before(&spec, specs_.data()) || before(&specs_.back(), &spec)) return OfInternal(spec);
    return counts_[static_cast<size_t>(&spec - specs_.data())];
  }
  // REQUIRES: `command` is an element of AllServerCommands().
  CommandCounts& Of(const ServerCommand& command);
  // Counts a call that is refused before it starts. Does nothing if `name` is not a command.
  void CountRejected(std::string_view name);
  // Counts the error reply `text` under its code.
  void CountError(std::string_view text);
  // Updates the rate of commands from `commands`, their number since the start or the last Reset.
  void SampleRate(uint64_t commands, Instant now);
  void Reset();
  CommandTotals Totals() const;

 private:
  CommandCounts& OfInternal(const model::CommandSpec& spec);

  const std::span<const model::CommandSpec> specs_ = model::AllCommands();
  // The counters of `specs_`, followed by those of the server commands.
  std::vector<CommandCounts> counts_;
  std::map<std::string, uint64_t, std::less<>> errors_;
  Instant sampled_at_;
  uint64_t sampled_commands_ = 0;
  uint64_t per_second_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_COMMAND_STATS_H_
