#include <nlohmann/json.hpp>

#include "core/model/command_table.h"
#include "sim/store/model/history/file/bytes_json.h"
#include "sim/store/model/history/file/history_file.h"
#include "sim/store/model/history/file/reply_json.h"

namespace paxosstore::sim {
namespace {

using OrderedJson = nlohmann::ordered_json;

OrderedJson HeaderOf(const RecordedHistory& history) {
  return {{"format", std::string(kHistoryFormat)},
          {"version", kHistoryVersion},
          {"scenario", BytesToJson(history.scenario)},
          {"seed", history.seed},
          {"operations", history.operations()}};
}

OrderedJson CommandsOf(const Operation& operation) {
  OrderedJson commands = OrderedJson::array();
  for (const model::Command& command : operation.commands) {
    OrderedJson words = OrderedJson::array();
    words.push_back(std::string(command.spec->name));
    for (const std::string& arg : command.args) words.push_back(BytesToJson(arg));
    commands.push_back(std::move(words));
  }
  return commands;
}

const char* NameOf(Fate fate) {
  switch (fate) {
    case Fate::kOk:
      return "ok";
    case Fate::kUnknown:
      return "unknown";
    case Fate::kNotDone:
      break;
  }
  return "not done";
}

OrderedJson RepliesOf(const Operation& operation) {
  OrderedJson replies = OrderedJson::array();
  for (const model::Reply& reply : operation.replies) replies.push_back(ReplyToJson(reply));
  return replies;
}

OrderedJson EffectOf(const Operation& operation) {
  if (operation.effect_entry == EntryId()) return nullptr;
  return {{"entry", operation.effect_entry.value()}, {"position", operation.effect_position}};
}

OrderedJson LineOf(const NamedOperation& named) {
  const Operation& operation = *named.operation;
  const bool answered = operation.fate == Fate::kOk;
  const bool ended = answered || operation.ended_at != Instant();
  OrderedJson line = {
      {"object", BytesToJson(*named.object)},
      {"client", operation.client.value()},
      {"sequence", operation.sequence},
      {"commands", CommandsOf(operation)},
      {"fate", NameOf(operation.fate)},
      {"start", operation.start},
      {"end", answered ? OrderedJson(operation.end) : OrderedJson()},
      {"started_ns", operation.started_at.ns},
      {"ended_ns", ended ? OrderedJson(operation.ended_at.ns) : OrderedJson()},
      {"replies", answered ? RepliesOf(operation) : OrderedJson()},
      {"version", answered ? OrderedJson(operation.version.value()) : OrderedJson()},
      {"effect", EffectOf(operation)}};
  if (const reference::TimeBounds& bounds = operation.time; bounds != reference::TimeBounds()) {
    line["time_ms"] = {bounds.now_min, bounds.now_max, bounds.expired_min, bounds.expired_max,
                       bounds.may_be_unknown};
  }
  return line;
}

}  // namespace

std::string WriteHistory(const RecordedHistory& history) {
  std::string text = HeaderOf(history).dump() + "\n";
  for (const NamedOperation& named : InOrderOfStarts(history)) text += LineOf(named).dump() + "\n";
  return text;
}

}  // namespace paxosstore::sim
