// EVAL, EVAL_RO, EVALSHA, EVALSHA_RO. Each node remembers the scripts that it has seen
// (net/server/script_commands.cc), and turns an EVALSHA of one into an EVAL.
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/script/script.h"

namespace paxosstore::model {
namespace {

Reply EvaluateEval(const Command& command, Keyspace& keys) {
  const std::span<const std::string> args = command.args;
  const std::optional<int64_t> count = ParseInt64(args[1]);
  if (!count.has_value()) return NotAnIntegerError();
  if (*count < 0) return Reply::Error("ERR Number of keys can't be negative");
  const std::span<const std::string> words = args.subspan(2);
  if (*count > std::ssize(words)) {
    return Reply::Error("ERR Number of keys can't be greater than number of args");
  }
  const auto key_count = static_cast<size_t>(*count);
  return RunScript({args[0], words.first(key_count), words.subspan(key_count), !command.MayWrite(),
                    command.seed, command.submission},
                   keys);
}

Reply EvaluateEvalsha(const Command&, Keyspace&) {
  return Reply::Error("NOSCRIPT No matching script. Please use EVAL.");
}

}  // namespace

std::span<const CommandSpec> Scripts() {
  static constexpr CommandSpec kRows[] = {
      {"eval", -3, kGrow, 0, 0, 0, CommandGroup::kScripting, "2.6.0", "Runs a Lua script",
       EvaluateEval, 2, "All keys must belong to one object; see the notes on scripts above"},
      {"eval_ro", -3, kRead, 0, 0, 0, CommandGroup::kScripting, "7.0.0",
       "Runs a Lua script that changes nothing", EvaluateEval, 2, "As EVAL"},
      {"evalsha", -3, kGrow, 0, 0, 0, CommandGroup::kScripting, "2.6.0",
       "Runs a script that this node has seen", EvaluateEvalsha, 2, "As EVAL"},
      {"evalsha_ro", -3, kRead, 0, 0, 0, CommandGroup::kScripting, "7.0.0",
       "Runs a script that this node has seen and that changes nothing", EvaluateEvalsha, 2,
       "As EVAL"},
  };
  return kRows;
}

}  // namespace paxosstore::model
