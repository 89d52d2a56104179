#include "sim/history/sequential.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/model/errors.h"

namespace paxosstore::sim {

namespace {

// Tried on a key that is absent and on one that is there: options (NX, GT ...) ask for either.
bool GivesExpiry(const model::Command& command, bool present) {
  model::WholeState state;
  for (size_t i = 0; present && i < command.KeyCount(); ++i) {
    state.head.keys[std::string(command.Key(i))].value.assign(1, '1');
  }
  model::Evaluate(command, state);
  return std::any_of(state.head.keys.begin(), state.head.keys.end(),
                     [](const auto& key) { return key.second.expires_at_ms != 0; });
}

// What is left of a reply after RESP3 and net/resp/reply_parser.h, which know fewer kinds.
model::Reply AsParsed(model::Reply reply) {
  using Kind = model::Reply::Kind;
  for (model::Reply& item : reply.items) item = AsParsed(std::move(item));
  if (reply.kind == Kind::kNullArray) reply.kind = Kind::kNull;
  if (reply.kind == Kind::kSet) reply.kind = Kind::kArray;
  if (reply.kind == Kind::kDouble) reply.kind = Kind::kBulk;
  if (reply.kind == Kind::kKeyed) reply.kind = Kind::kMap;
  if (reply.kind != Kind::kPairs) return reply;
  std::vector<model::Reply> pairs;
  for (size_t i = 0; i + 1 < reply.items.size(); i += 2) {
    pairs.push_back(model::Reply::Array({reply.items[i], reply.items[i + 1]}));
  }
  return model::Reply::Array(std::move(pairs));
}

// Who has waited for a consumer group hears in other words that it is gone.
bool IsAnswer(const model::Reply& answer, const model::Reply& expected) {
  return answer == expected ||
         (answer == model::GroupIsGoneError() && expected.kind == model::Reply::Kind::kError);
}

}  // namespace

bool Replay(const Operation& operation, model::WholeState& state) {
  const bool answered = operation.fate == Fate::kOk;
  if (answered && operation.replies.size() != operation.commands.size()) return false;
  for (size_t i = 0; i < operation.commands.size(); ++i) {
    // A node that does not know the time refuses what needs it. Here the time is always known.
    if (answered && operation.replies[i] == model::NoTimeError()) continue;
    const model::Evaluation evaluation = model::Evaluate(operation.commands[i], state);
    if (!answered || IsAnswer(operation.replies[i], evaluation.reply)) continue;
    // Answers of real nodes come without a version.
    if (operation.version != EntryId() || operation.replies[i] != AsParsed(evaluation.reply))
      return false;
  }
  return true;
}

bool MayWrite(const Operation& operation) {
  return std::any_of(operation.commands.begin(), operation.commands.end(),
                     [](const model::Command& command) { return command.MayWrite(); });
}

bool MayExpire(const Operation& operation) {
  return std::any_of(
      operation.commands.begin(), operation.commands.end(), [](const model::Command& command) {
        return command.MayWrite() && (GivesExpiry(command, false) || GivesExpiry(command, true));
      });
}

}  // namespace paxosstore::sim
