#include "sim/history/expiring.h"

#include <algorithm>
#include <string_view>

#include "core/model/command_table.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kLife = Milliseconds(kExpiresAfterMs);
// How long a key may outlive its time, because a node hears the other clocks late. It must never
// expire early.
constexpr Duration kSlack = Milliseconds(300);

bool SetsExpiring(const model::Command& command) {
  return command.spec->name == "set" && command.args.size() == 4 && command.args[2] == "PX";
}

struct Write {
  const Operation* operation;
  std::string_view text;
  bool answered() const { return operation->fate == Fate::kOk; }
};

// While a node does not know the time, it refuses such commands.
bool IsRefused(const Operation& operation, size_t command) {
  return operation.fate == Fate::kOk &&
         operation.replies[command].kind == model::Reply::Kind::kError;
}

// Of one key.
std::vector<Write> WritesOf(const std::vector<Operation>& operations, std::string_view key) {
  std::vector<Write> writes;
  for (const Operation& operation : operations) {
    if (operation.fate == Fate::kNotDone) continue;
    for (size_t i = 0; i < operation.commands.size(); ++i) {
      const model::Command& command = operation.commands[i];
      if (SetsExpiring(command) && command.Key(0) == key && !IsRefused(operation, i)) {
        writes.push_back({&operation, command.args[1]});
      }
    }
  }
  return writes;
}

using Wrong = std::optional<std::string>;

Wrong Because(const char* why, const Write& write) {
  return why + std::string(": ") + ToString(*write.operation);
}

Wrong WrongText(const Operation& read, std::string_view text, const std::vector<Write>& writes) {
  const auto seen = std::ranges::find(writes, text, &Write::text);
  if (seen == writes.end() || seen->operation->start > read.end) return "nobody had written that";
  if (!seen->answered()) return std::nullopt;
  const Operation& write = *seen->operation;
  if (read.started_at > write.ended_at + kLife + kSlack) return Because("its time was over", *seen);
  const auto newer = std::ranges::find_if(writes, [&](const Write& other) {
    return other.answered() && other.operation->start > write.end &&
           other.operation->end < read.start;
  });
  if (newer == writes.end()) return std::nullopt;
  return Because("it was replaced before", *newer);
}

Wrong WrongNothing(const Operation& read, const std::vector<Write>& writes) {
  const auto alive = std::ranges::find_if(writes, [&](const Write& write) {
    return write.answered() && write.operation->end < read.start &&
           read.ended_at < write.operation->started_at + kLife;
  });
  if (alive == writes.end()) return std::nullopt;
  return Because("a text was written whose time was not over", *alive);
}

}  // namespace

bool HasExpiringKeys(const std::vector<Operation>& operations) {
  return std::ranges::any_of(operations, [](const Operation& operation) {
    return std::ranges::any_of(operation.commands, SetsExpiring);
  });
}

std::optional<std::string> FindWrongExpiry(const std::vector<Operation>& operations) {
  for (const Operation& operation : operations) {
    if (operation.fate != Fate::kOk) continue;
    for (size_t i = 0; i < operation.commands.size(); ++i) {
      const model::Command& command = operation.commands[i];
      if (command.spec->name != "get") continue;
      const std::vector<Write> writes = WritesOf(operations, command.Key(0));
      const model::Reply& reply = operation.replies[i];
      const Wrong why = reply.kind == model::Reply::Kind::kNull
                            ? WrongNothing(operation, writes)
                            : WrongText(operation, reply.text, writes);
      if (why.has_value()) return ToString(operation) + ": " + *why;
    }
  }
  return std::nullopt;
}

}  // namespace paxosstore::sim
