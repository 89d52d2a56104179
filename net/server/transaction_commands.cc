// MULTI, EXEC, DISCARD, WATCH and UNWATCH. A transaction on the keys of one object is one request,
// and therefore one entry of that object's log.
#include <memory>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/cluster/placement.h"
#include "core/model/reply_budget.h"
#include "core/model/script/repeated_script.h"
#include "net/server/command_guards.h"
#include "net/server/outcome.h"
#include "net/server/publish.h"
#include "net/server/server_command.h"
#include "net/server/submit_all.h"

namespace paxosstore::net {
namespace {

using model::Reply;

void CountQueuedCall(CommandCounts& counts, const Reply& reply) {
  ++counts.calls;
  if (reply.kind == Reply::Kind::kError) ++counts.failed;
}

// Builds the reply to EXEC. Runs the queued server commands, such as PING, and interleaves their
// replies with those of the store. `submission` is that of the request's first command. A retry
// that has got the remembered result does not publish the messages again.
Reply RepliesOf(ServerCore& core, ServerClient& client, const Transaction& done, Result result,
                uint64_t submission = 0) {
  const bool is_repeat = IsOfOtherAttempt(result, submission);
  std::vector<Reply> replies;
  size_t next = 0;
  model::ReplyBudget budget;
  for (const Transaction::Queued& queued : done.commands) {
    if (queued.argv.empty()) {
      replies.push_back(queued.data.has_value() ? std::move(result.replies.at(next++))
                                                : Reply(queued.reply));
      PublishAttached(core, client, is_repeat, replies.back());
      if (queued.data.has_value())
        CountQueuedCall(core.command_stats.Of(*queued.data->spec), replies.back());
      continue;
    }
    if (is_repeat &&
        (SameWord(queued.argv[0], "publish") || SameWord(queued.argv[0], "spublish"))) {
      replies.push_back(Reply::Integer(0));
      continue;
    }
    ServerCall call{core, client, queued.argv};
    replies.push_back(
        budget.exceeded()
            ? model::ReplyBudget::Error()
            : RunServerCommand(*FindServerCommand(queued.argv[0]), call).value_or(Reply()));
    budget.Take(replies.back());
    CountQueuedCall(core.command_stats.Of(*FindServerCommand(queued.argv[0])), replies.back());
  }
  return Reply::Array(std::move(replies));
}

// Accounts for a watched key's name or content, which is kept until EXEC. Returns false if the
// limit is exceeded.
bool Fits(Transaction& transaction, std::string_view text) {
  transaction.watched_bytes += sizeof(SeenKey) + 2 * text.size();
  return transaction.watched_bytes <= THRESHOLD(kMadeBytes, model::kMadeBytesMax);
}

Reply WatchesTooMuchError() {
  return Reply::Error("ERR the watched keys and values exceed the size limit");
}

struct WatchJoin {
  Transaction* transaction;
  Answer answer;
  Backend* backend;
  size_t waiting;
  std::optional<Reply> error;

  void Take(std::string key, Result result) {
    if (result.outcome != Outcome::kOk) {
      error = OutcomeError(result, backend->QuorumReachable());
    } else if (std::string& content = result.replies.at(0).text; Fits(*transaction, content)) {
      DECISION(ObjectOfKey(key), "watches key {} from entry {}", key, result.version);
      transaction->watched.push_back({std::move(key), std::move(content), result.version});
    } else {
      error = WatchesTooMuchError();
    }
    transaction->watch_failed |= error.has_value();
    if (--waiting == 0) std::move(answer)(std::move(error).value_or(Reply::Ok()));
  }
};

}  // namespace

OptionalReply Multi(ServerCall& call) {
  Transaction& transaction = call.client.session().transaction;
  if (transaction.open) return Reply::Error("ERR MULTI calls can not be nested");
  transaction.open = true;
  transaction.database = call.client.session().database;
  DECISION(kWholeNode, "opens a transaction of connection {}, with {} commands and {} watched keys",
           call.client.session().id, transaction.commands.size(), transaction.watched.size());
  return Reply::Ok();
}

OptionalReply Discard(ServerCall& call) {
  call.client.session().request_id.reset();
  Transaction& transaction = call.client.session().transaction;
  if (!transaction.open) return Reply::Error("ERR DISCARD without MULTI");
  if (PLANTED_BUG(kDiscardKeepsCommands)) {
    transaction.open = false;
    return Reply::Ok();
  }
  transaction = {};
  return Reply::Ok();
}

OptionalReply Unwatch(ServerCall& call) {
  Transaction& transaction = call.client.session().transaction;
  transaction.watched.clear();
  transaction.asked_to_watch.clear();
  transaction.watched_objects.clear();
  transaction.watched_bytes = 0;
  transaction.watch_failed = false;
  return Reply::Ok();
}

OptionalReply Watch(ServerCall& call) {
  Transaction& transaction = call.client.session().transaction;
  if (transaction.open) return Reply::Error("ERR WATCH inside MULTI is not allowed");
  Backend* backend = call.core.backend;
  for (size_t i = 1; i < call.argv.size(); ++i) {
    if (backend->QuorumReachable(call.ObjectOf(call.argv[i]))) continue;
    transaction.watch_failed = true;
    return ClusterDownError();
  }
  // A key that is already watched is not read again; its first read counts.
  std::vector<std::string> keys;
  for (const std::string& key : std::span(call.argv).subspan(1)) {
    // Two objects are enough for EXEC to refuse the transaction.
    if (transaction.watched_objects.size() < 2)
      transaction.watched_objects.emplace(call.ObjectOf(key));
    if (transaction.asked_to_watch.contains(key)) continue;
    if (!Fits(transaction, key)) {
      transaction.watch_failed = true;
      return WatchesTooMuchError();
    }
    transaction.asked_to_watch.insert(keys.emplace_back(key));
  }
  if (keys.empty()) return Reply::Ok();
  // The deferred answer keeps the client alive, and with it the transaction.
  auto join = std::make_shared<WatchJoin>(
      WatchJoin{&transaction, call.client.Defer(), backend, keys.size(), std::nullopt});
  std::vector<Request> requests;
  for (const std::string& key : keys) {
    Request& request = requests.emplace_back();
    request.object = call.ObjectOf(key);
    request.connection = call.client.session().id;  // later reads must not overtake this one
    request.commands.push_back(model::LookAt(key));
  }
  SubmitAll(*backend, std::move(requests),
            [join, keys = std::move(keys)](size_t i, Result result) mutable {
              join->Take(std::move(keys[i]), std::move(result));
            });
  return std::nullopt;
}

OptionalReply Exec(ServerCall& call) {
  const RequestId id =
      std::exchange(call.client.session().request_id, std::nullopt).value_or(RequestId());
  if (!call.client.session().transaction.open) return Reply::Error("ERR EXEC without MULTI");
  Transaction transaction = std::exchange(call.client.session().transaction, {});
  if (transaction.broken && !PLANTED_BUG(kAbortedTransactionRuns)) {
    return Reply::Error("EXECABORT Transaction discarded because of previous errors.");
  }
  if (transaction.watch_failed)
    return Reply::Error("EXECABORT Transaction discarded because WATCH has failed.");
  if (id.IsNamedByClient()) {
    if (auto error = CheckNamedTransaction(transaction, call.core.node)) return error;
  }
  const std::optional<std::string> object = transaction.CommonObject(call.core.node);
  if (!object.has_value()) return CrossSlotError();
  Request request;
  request.object = *object;
  request.restores = call.client.session().restores;
  for (const Transaction::Queued& queued : transaction.commands) {
    if (queued.data.has_value()) request.commands.push_back(*queued.data);
    if (queued.repeats_script) request.commands.back().spec = &model::kRepeatedScript;
  }
  // A transaction without data commands still needs a request to compare its watched keys.
  const bool only_compares = request.commands.empty() && !transaction.watched.empty();
  if (only_compares) request.commands.push_back(model::LookAt(transaction.watched[0].key));
  if (request.commands.empty()) return RepliesOf(call.core, call.client, transaction, Result());
  Backend* backend = call.core.backend;
  if (auto moved = MovedError(call.core.options, call.core.node, *object)) return moved;
  if (!backend->QuorumReachable(*object)) return ClusterDownError();
  if (!PLANTED_BUG(kExecForgetsWatch)) request.unchanged = transaction.watched;
  request.id = id;
  if (id.IsNamedByClient()) request.commands[0].submission = NewSubmission(call.core);
  const uint64_t submission = request.commands[0].submission;
  DECISION(request.object,
           "executes the transaction {}, and compares {} of {} watched keys (broken: {})", request,
           request.unchanged.size(), transaction.watched.size(), transaction.broken);
  backend->Submit(
      std::move(request),
      [core = &call.core, client = &call.client, answer = call.client.Defer(), submission,
       transaction = std::move(transaction)](Result result) mutable {
        if (result.outcome != Outcome::kOk) {
          return std::move(answer)(OutcomeError(result, core->backend->QuorumReachable()));
        }
        if (result.replies.empty()) return std::move(answer)(Reply::NullArray());
        std::move(answer)(RepliesOf(*core, *client, transaction, std::move(result), submission));
      });
  return std::nullopt;
}

}  // namespace paxosstore::net
