#include "net/server/transaction.h"

#include <algorithm>
#include <set>
#include <utility>
#include <variant>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/cluster/placement.h"
#include "core/model/command_table.h"
#include "core/model/errors.h"
#include "core/model/limits.h"
#include "core/model/script/repeated_script.h"
#include "net/server/keyless_scripts.h"
#include "net/server/server_command.h"

namespace paxosstore::net {
namespace {

using model::Reply;

// The server commands that are allowed inside MULTI. They reply synchronously and change no key.
constexpr std::string_view kAllowed[] = {"ping",    "echo",      "select",  "time", "command",
                                         "publish", "spublish",  "config",  "wait", "unwatch",
                                         "slowlog", "readwrite", "readonly"};

std::variant<Transaction::Queued, Reply> Parse(ServerCore& core, std::vector<std::string> argv) {
  if (const ServerCommand* command = FindServerCommand(argv[0])) {
    if (!ArityFits(command->arity, argv.size())) return model::WrongArityError(command->name);
    if (std::ranges::find(kAllowed, command->name) == std::end(kAllowed)) {
      return Reply::Error("ERR '" + std::string(command->name) + "' is not possible inside MULTI");
    }
    return Transaction::Queued{std::nullopt, std::move(argv), {}};
  }
  const model::CommandSpec* const spec = model::FindCommand(argv[0]);
  const bool is_script = spec != nullptr && spec->group == model::CommandGroup::kScripting &&
                         ArityFits(*spec, argv.size());
  model::Command command;
  if (std::optional<Reply> reply = ParseClientCommand(core, argv, command)) {
    if (reply->kind == Reply::Kind::kError && !is_script) return std::move(*reply);
    return Transaction::Queued{std::nullopt, {}, std::move(*reply)};
  }
  return Transaction::Queued{std::move(command), {}, {}};
}

// Replaces the source of the script in `queued` by a reference, if an earlier command has it too.
void ShareScript(Transaction& transaction, Transaction::Queued& queued) {
  // A reference to a shorter script would save little.
  constexpr size_t kSharedScriptBytesMin = 2 << 10;
  if (queued.data->spec->name != "eval") return;
  std::string& source = queued.data->args[0];
  if (source.size() < kSharedScriptBytesMin) return;
  const auto [first, is_new] = transaction.scripts.try_emplace(source, transaction.data_commands);
  if (is_new) return;
  transaction.bytes -= source.size();
  std::to_string(transaction.data_commands - first->second).swap(source);
  queued.repeats_script = true;
}

}  // namespace

Reply Transaction::Queue(ServerCore& core, std::vector<std::string> argv) {
  for (const std::string& word : argv) bytes += word.size() + sizeof(word);
  const bool leaves_database =
      argv.size() == 2 && SameWord(argv[0], "select") && ParseInteger(argv[1]) != int64_t{database};
  auto parsed = Parse(core, std::move(argv));
  if (leaves_database) parsed = Reply::Error("ERR a transaction cannot select another database");
  if (const auto* queued = std::get_if<Queued>(&parsed))
    bytes += BytesOf(queued->reply) - sizeof(Reply);
  if (auto* queued = std::get_if<Queued>(&parsed);
      queued != nullptr && queued->data.has_value() && !broken) {
    if (core.node.data_formats.now >= model::kDataFormatOfRepeatedScripts)
      ShareScript(*this, *queued);
    ++data_commands;
  }
  // The whole transaction applies to one object, so its size is bounded by that of an object.
  if (CROSSES(kTransactionBytes, bytes > 2 * model::kObjectBytesMax))
    parsed = Reply::Error("ERR the transaction is too large");
  if (auto* error = std::get_if<Reply>(&parsed)) {
    broken = true;
    scripts.clear();
    if (!PLANTED_BUG(kAbortedTransactionRuns)) commands.clear();
    DECISION(kWholeNode, "marks a transaction as broken, and keeps {} commands: {}",
             commands.size(), *error);
    return std::move(*error);
  }
  if (!broken) commands.push_back(std::get<Queued>(std::move(parsed)));
  return Reply::Simple("QUEUED");
}

std::optional<std::string> Transaction::CommonObject(const NodeFacts& node) const {
  std::set<std::string_view> objects(watched_objects.begin(), watched_objects.end());
  for (const Queued& queued : commands) {
    if (!queued.data.has_value()) continue;
    for (const std::string_view key : queued.data->Keys())
      objects.insert(node.ObjectOf(database, key));
  }
  if (objects.size() > 1) return std::nullopt;
  return objects.empty() ? std::string() : std::string(*objects.begin());
}

bool IsAboutTransactions(std::string_view command) {
  constexpr std::string_view kNames[] = {"multi", "exec", "discard", "watch", "reset", "quit"};
  return std::ranges::any_of(kNames,
                             [&](std::string_view name) { return SameWord(command, name); });
}

}  // namespace paxosstore::net
