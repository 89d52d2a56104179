#include "sim/store/model/reference/reference.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/store/model/reference/commands.h"
#include "sim/store/model/reference/scripts.h"

namespace paxosstore::sim::reference {
namespace {

// A step may be executed this many times, over all states and choices. Replies rule out nearly all
// outcomes, but a step without them keeps each one in memory.
constexpr size_t kAnsweredExecutionsMax = 1 << 18;
constexpr size_t kUnansweredExecutionsMax = 2048;

Reply ExecuteOne(const Step& step, size_t index, Execution* execution) {
  const Reply* const seen = step.replies == nullptr ? nullptr : &(*step.replies)[index];
  execution->may_be_declared = step.may_be_declared;
  execution->transport = step.transport;
  execution->may_have_waited =
      step.commands.size() == 1 && !step.commands[0].name.starts_with("eval");
  return Execute(step.commands[index].name, step.commands[index].args, seen, execution);
}

// Returns false if a reply contradicts this execution.
bool ExecuteAll(const Step& step, Execution* execution) {
  for (size_t i = 0; i < step.commands.size(); ++i) {
    const Reply reply = ExecuteOne(step, i, execution);
    if (execution->unknown_form) return false;
    if (step.replies != nullptr && !Matches(reply, (*step.replies)[i], step.transport))
      return false;
  }
  return true;
}

// Returns true if one of the arguments from `first` on is one of the lower-case `words`.
bool HasWord(const CommandView& command, size_t first,
             std::initializer_list<std::string_view> words) {
  for (size_t i = first; i < command.args.size(); ++i) {
    if (std::ranges::count(words, InLowerCase(command.args[i].substr(0, 16))) > 0) return true;
  }
  return false;
}

// Returns the command that `command` runs through kCallScript or the like, or else `command`.
CommandView Unwrapped(const CommandView& command) {
  if (command.name != "eval" && command.name != "eval_ro") return command;
  const std::span<const std::string> words = CalledWords(command.args);
  const CommandRow* const row = words.empty() ? nullptr : FindRow(InLowerCase(words[0]));
  return row == nullptr ? command : CommandView{row->name, words.subspan(1)};
}

// Returns true if the command is a blocking pop from different keys. If one of them has another
// type, the effect depends on whether the command has waited.
bool WaitsForSeveralKeys(const CommandView& command) {
  if (!command.name.starts_with('b') || command.name.find("pop") == command.name.npos ||
      command.name == "brpoplpush" || command.args.size() < 3)
    return false;
  std::span<const std::string> keys = command.args.first(command.args.size() - 1);
  if (command.name.ends_with("mpop"))
    keys = keys.subspan(2, std::min(ToUnsigned(keys[1]).value_or(0), keys.size() - 2));
  return std::ranges::adjacent_find(keys, std::ranges::not_equal_to()) != keys.end();
}

}  // namespace

bool operator<(const Possibilities& a, const Possibilities& b) { return a.states < b.states; }

Fit Apply(const Step& step, Possibilities* object, uint64_t* executions) {
  if (step.replies != nullptr && step.replies->size() != step.commands.size()) {
    return Fit::kContradicts;
  }
  std::vector<State> after;
  size_t left = step.replies != nullptr ? kAnsweredExecutionsMax : kUnansweredExecutionsMax;
  for (const State& before : object->states) {
    Choices choices;
    do {
      Execution execution{before, step.time, choices};
      if (executions != nullptr) ++*executions;
      if (ExecuteAll(step, &execution)) after.push_back(std::move(execution.state));
      if (execution.undecidable || --left == 0) return Fit::kUndecidable;
    } while (choices.Next());
  }
  if (after.empty()) return Fit::kContradicts;
  std::sort(after.begin(), after.end());
  after.erase(std::unique(after.begin(), after.end()), after.end());
  object->states = std::move(after);
  return Fit::kFits;
}

std::vector<Reply> RightReplies(const Step& step, const Possibilities& object) {
  if (step.replies != nullptr && step.replies->size() != step.commands.size()) return {};
  Choices choices;
  Execution execution{object.states.front(), step.time, choices};
  std::vector<Reply> replies;
  for (size_t i = 0; i < step.commands.size(); ++i) {
    replies.push_back(ExecuteOne(step, i, &execution));
  }
  return replies;
}

bool IsKnown(const CommandView& command) {
  if (!command.name.starts_with("eval")) return FindRow(command.name) != nullptr;
  const TimeBounds any_time;
  Choices choices;
  Execution execution{State(), any_time, choices};
  Execute(command.name, command.args, nullptr, &execution);
  return !execution.unknown_form;
}

bool MayWrite(std::string_view name) {
  const CommandRow* const row = FindRow(name);
  return row == nullptr || row->access == kWrites;
}

bool UsesTime(const CommandView& command) {
  const CommandView called = Unwrapped(command);
  const std::string_view name = called.name;
  if (name == "set" || name == "getex") {
    return HasWord(called, name == "set" ? 2 : 1, {"ex", "px", "exat", "pxat"});
  }
  if (name == "eval") return !called.args.empty() && called.args[0] == kExtendScript;
  if (name == "xadd") return HasWord(called, 1, {"*"});
  if (name == "xgroup") return HasWord(called, 0, {"createconsumer", "setseen"});
  constexpr std::string_view kAlways[] = {"setex",    "psetex",    "expire",  "pexpire",
                                          "expireat", "pexpireat", "restore", "xreadgroup",
                                          "xclaim",   "xautoclaim"};
  return std::ranges::find(kAlways, name) != std::end(kAlways);
}

bool MayBranch(const CommandView& command) {
  const CommandView called = Unwrapped(command);
  if (called.name == "copy" || called.name == "sort") return HasWord(called, 1, {"db", "store"});
  return called.name == "spop" || UsesTime(called) || WaitsForSeveralKeys(command);
}

}  // namespace paxosstore::sim::reference
