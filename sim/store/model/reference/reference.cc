#include "sim/store/model/reference/reference.h"

#include <algorithm>
#include <cstdlib>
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

using Kind = model::Reply::Kind;

Kind KindAfter(Transport transport, Kind kind) {
  if (transport == Transport::kDirect) return kind;
  if (kind == Kind::kNullArray) return Kind::kNull;
  if (kind == Kind::kSet || kind == Kind::kPairs) return Kind::kArray;
  if (kind == Kind::kDouble) return Kind::kBulk;
  return kind == Kind::kKeyed ? Kind::kMap : kind;
}

// Returns the items in the order in which they are compared. `kind` is that of the model's reply.
std::vector<const model::Reply*> ItemsInOrder(const model::Reply& reply, Kind kind) {
  const size_t group = kind == Kind::kMap && reply.items.size() % 2 == 0 ? 2 : 1;
  std::vector<const model::Reply*> firsts, items;
  for (size_t i = 0; i < reply.items.size(); i += group) firsts.push_back(&reply.items[i]);
  if (kind == Kind::kSet || kind == Kind::kMap) std::ranges::sort(firsts, {}, &model::Reply::text);
  for (const model::Reply* first : firsts) {
    if (kind == Kind::kPairs && reply.kind == Kind::kArray && first->items.size() == 2) {
      // RESP3 nests each pair.
      for (const model::Reply& half : first->items) items.push_back(&half);
    } else {
      for (size_t i = 0; i < group; ++i) items.push_back(first + i);
    }
  }
  return items;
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
  const std::string_view name = command.name;
  if (name == "set" || name == "getex") {
    const TimeBounds any_time;
    Choices choices;
    Execution execution{State(), any_time, choices};
    Call call(command.args, nullptr, &execution);
    for (size_t i = name == "set" ? 2 : 1; i < call.size(); ++i) {
      if (size_t at = i; TakeDeadline(call, &at).has_value()) return true;
    }
    return false;
  }
  if (name == "eval") return !command.args.empty() && command.args[0] == kExtendScript;
  if (name == "xadd") return std::ranges::find(command.args, "*") != command.args.end();
  constexpr std::string_view kAlways[] = {"setex",    "psetex",    "expire",    "pexpire",
                                          "expireat", "pexpireat", "xreadgroup"};
  return std::ranges::find(kAlways, name) != std::end(kAlways);
}

bool MayBranch(const CommandView& command) { return command.name == "spop" || UsesTime(command); }

bool Matches(const model::Reply& expected, const model::Reply& seen, Transport transport) {
  if (expected == seen) return true;
  if (seen.kind != expected.kind && seen.kind != KindAfter(transport, expected.kind)) return false;
  if (expected.kind == Kind::kError) {
    return std::string_view(seen.text).substr(0, seen.text.find(" script: ")) == expected.text;
  }
  if (expected.kind == Kind::kDouble) {
    char* end = nullptr;
    const double score = std::strtod(seen.text.c_str(), &end);
    return !seen.text.empty() && *end == '\0' &&
           score == std::strtod(expected.text.c_str(), nullptr);
  }
  return expected.integer == seen.integer && expected.text == seen.text &&
         std::ranges::equal(ItemsInOrder(expected, expected.kind),
                            ItemsInOrder(seen, expected.kind),
                            [transport](const model::Reply* a, const model::Reply* b) {
                              return Matches(*a, *b, transport);
                            });
}

}  // namespace paxosstore::sim::reference
