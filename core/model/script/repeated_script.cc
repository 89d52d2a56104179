#include "core/model/script/repeated_script.h"

#include "core/model/command_table.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

Reply EvaluateWithoutSource(const Command&, Keyspace&) {
  return Reply::Error("NOSCRIPT No matching script. Please use EVAL.");
}

}  // namespace

constinit const CommandSpec kRepeatedScript = {"(repeated script)",
                                               -3,
                                               kFlagWrite | kFlagDenyOom,
                                               0,
                                               0,
                                               0,
                                               CommandGroup::kScripting,
                                               "1.1.0",
                                               "Runs the script of an earlier command",
                                               EvaluateWithoutSource,
                                               2};

Command ExpandRepeatedScript(std::span<const Command> commands, const Command& repeated) {
  Command expanded = repeated;
  const int64_t distance = ParseInt64(repeated.args[0]).value_or(0);
  if (distance <= 0 || distance > &repeated - commands.data()) return expanded;
  const Command& first = *(&repeated - distance);
  if (first.spec->name != "eval") return expanded;
  expanded.spec = first.spec;
  expanded.args[0] = first.args[0];
  return expanded;
}

}  // namespace paxosstore::model
