// The operations on the objects of the history: plain requests, transactions and pipelines.
#include <algorithm>
#include <memory>
#include <utility>

#include "absl/strings/str_cat.h"
#include "core/base/object_of_key.h"
#include "core/messages/request.h"
#include "core/model/command_table.h"
#include "sim/store/clients/operations.h"
#include "sim/store/clients/replies.h"
#include "sim/store/clients/retries.h"
#include "sim/store/clients/workload/expected_answer.h"

namespace paxosstore::sim::resp {
namespace {

using Commands = std::vector<model::Command>;

// A client does not hang up on a write to an object that has this many unknown writes.
constexpr uint32_t kUnknownWritesByHangupsMax = 3;

bool Writes(const Commands& commands) {
  return std::ranges::any_of(commands, &model::Command::MayWrite);
}

bool MayMisbehave(const SharedState& shared, const ScriptedOperation& operation) {
  return !Writes(operation.commands) ||
         shared.loads[operation.object].unknown_writes < kUnknownWritesByHangupsMax;
}

// Appends the queries that run `commands` atomically. The last one gets their replies.
void AppendAtomic(const Commands& commands, Queries& queries) {
  const bool is_transaction = commands.size() > 1;
  if (is_transaction) queries.push_back({{"MULTI"}, "+OK"});
  for (const model::Command& command : commands) {
    Words words = {std::string(command.spec->name)};
    words.insert(words.end(), command.args.begin(), command.args.end());
    queries.push_back({std::move(words), is_transaction ? "+QUEUED" : ""});
  }
  if (is_transaction) queries.push_back({{"EXEC"}, absl::StrCat("*", commands.size())});
}

// One operation of the history. It also informs the observer and the counters.
class Record {
 public:
  // A client's name must not have two open operations, so one that `overlaps` takes a new name.
  Record(Caller& caller, uint32_t object, const Commands& commands, bool overlaps)
      : caller_(caller), shared_(caller.shared()), observer_(shared_.context.observer) {
    ClientMemory& memory = caller.memory();
    if (overlaps || memory.name == ClientId()) {
      memory.name = ClientId(++shared_.names);
      memory.sequence = 0;
    }
    handle_ = history().Start(object, memory.name, ++memory.sequence, commands, shared_.now());
    ++shared_.loads[object].open;
    if (observer_ != nullptr) observer_->OnBegin(caller.number(), handle_);
  }

  const Operation& operation() const { return history().at(handle_); }

  // A client cannot see when a request arrives or a reply leaves, so the observer gets the times at
  // the client for both.
  void OnAttempt(NodeId node) {
    attempt_ = {caller_.number(), caller_.memory().attempts++};
    if (observer_ == nullptr) return;
    observer_->OnAttempt(attempt_, node);
    observer_->OnArrival(attempt_);
  }

  void OnAnswer(const Answer& answer, const Connection& connection) {
    is_resp2_ = connection.greeting() == Greeting::kResp2;
    if (observer_ == nullptr || !(answer.ok() || IsError(answer.reply, ""))) return;
    Result result;
    result.outcome = answer.ok()                     ? Outcome::kOk
                     : answer.fate == Fate::kUnknown ? Outcome::kUnknown
                                                     : Outcome::kRefused;
    observer_->OnReply(attempt_, result);
    observer_->OnAnswer(attempt_);
  }

  void End(const Answer& answer) {
    SharedState::Load& load = shared_.loads[handle_.object];
    --load.open;
    if (answer.ok()) {
      ++shared_.counters.ok;
      history().EndOk(handle_, RepliesOf(answer.reply), EntryId(), shared_.now());
    } else if (answer.fate == Fate::kNotDone) {
      ++shared_.counters.not_done;
      history().EndNotDone(handle_, shared_.now());
    } else {
      ++shared_.counters.unknown;
      if (Writes(operation().commands)) ++load.unknown_writes;
      history().EndUnknown(handle_, shared_.now());
      caller_.memory().name = ClientId();
    }
    if (observer_ != nullptr) observer_->OnEnd(caller_.number(), handle_);
  }

  void Expect(const std::vector<std::string>& outcomes) const {
    CheckExpectedAnswer(outcomes, history(), handle_, shared_.context.judge);
  }

 private:
  History& history() const { return *shared_.context.history; }

  std::vector<model::Reply> RepliesOf(const model::Reply& reply) const {
    const Commands& commands = operation().commands;
    std::vector<model::Reply> replies =
        commands.size() > 1 ? reply.items : std::vector<model::Reply>(1, reply);
    replies.resize(commands.size());
    for (size_t i = 0; is_resp2_ && i < replies.size(); ++i) {
      replies[i] = AsResp3(commands[i].spec->name, std::move(replies[i]));
    }
    return replies;
  }

  Caller& caller_;
  SharedState& shared_;
  ClientObserver* const observer_;
  History::Handle handle_;
  ClientObserver::Attempt attempt_;
  bool is_resp2_ = false;
};

// Sends the second half of a transaction. `watched` is the read that has followed WATCH.
void Execute(Caller& caller, Connection& connection, const ScriptedOperation& operation,
             const std::shared_ptr<Record>& watched) {
  const bool discards = caller.Details().Below(8) == 1;
  Queries queries;
  AppendAtomic(operation.commands, queries);
  queries.back().shape += "|_";
  if (discards) queries.back() = {{"DISCARD"}, "+OK"};
  Manner manner =
      MayMisbehave(caller.shared(), operation) ? caller.AnyManner() : caller.GoodManner();
  manner.is_dependent = true;
  const auto record = std::make_shared<Record>(caller, operation.object, operation.commands, false);
  record->OnAttempt(connection.node());
  ++caller.shared().counters.attempts;
  connection.Exchange(std::move(queries), manner,
                      [&caller, &connection, record, watched, discards](const Answers& answers) {
                        Answer answer = answers.back();
                        if (discards || (answer.ok() && HasShape(answer.reply, "_")))
                          answer.fate = Fate::kNotDone;
                        record->OnAnswer(answers.back(), connection);
                        record->End(answer);
                        const Operation& read = watched->operation();
                        const Operation& exec = record->operation();
                        if (answer.ok() && read.replies[0] != exec.replies[0]) {
                          caller.shared().Report(
                              kWatchSeesChangesName,
                              "EXEC has run although the key changed after WATCH: " +
                                  ToString(read) + ", then " + ToString(exec));
                        }
                        caller.End();
                      });
}

}  // namespace

void RunPlain(Caller& caller, const ScriptedOperation& operation,
              std::function<void(const Operation&)> then) {
  const WorkloadSpec& spec = caller.shared().spec();
  const Commands& commands = operation.commands;
  const auto record = std::make_shared<Record>(caller, operation.object, commands, false);
  const ClientMemory& memory = caller.memory();
  // A named blocking command may answer nil while its first attempt still waits, so it gets no
  // name.
  const bool blocks = commands.size() == 1 && commands[0].WaitMs().has_value();
  const bool is_named = spec.once && memory.token > 0 && Writes(commands) && !blocks &&
                        !caller.Details().Chance(spec.nameless);
  Words once;
  if (is_named) {
    once = {"CLIENT", "ONCE", absl::StrCat(memory.name.value()), absl::StrCat(memory.sequence),
            absl::StrCat(memory.token)};
  }
  Call call;
  call.node = operation.node;
  call.is_repeatable = is_named || !Writes(commands);
  call.may_misbehave = MayMisbehave(caller.shared(), operation);
  call.queries = [record, once, &spec](NodeId node, bool is_retry) {
    record->OnAttempt(node);
    Queries queries;
    if (spec.once) queries.push_back({{"CLIENT", "TOKEN"}, ":"});
    if (!once.empty()) queries.push_back({once, "+OK"});
    if (!once.empty() && is_retry) queries.back().words.push_back("AGAIN");
    AppendAtomic(record->operation().commands, queries);
    return queries;
  };
  call.on_answers = [record, &caller, &spec](const Answers& answers, const Connection& connection) {
    if (spec.once && answers[0].reply.integer > 0) caller.memory().token = answers[0].reply.integer;
    record->OnAnswer(answers.back(), connection);
  };
  call.done = [record, expect = operation.expect, then = std::move(then)](const Answer& answer) {
    record->End(answer);
    record->Expect(expect);
    then(record->operation());
  };
  CallWithRetries(caller, std::move(call));
}

void RunTransaction(Caller& caller, const ScriptedOperation& operation) {
  if (operation.commands.size() < 2 || operation.commands[0].MayWrite()) {
    return RunPlain(caller, operation, [&caller](const Operation&) { caller.End(); });
  }
  const Commands read = {operation.commands[0]};
  Queries queries = {{{"WATCH", std::string(read[0].Key(0))}, "+OK"}};
  AppendAtomic(read, queries);
  const auto record = std::make_shared<Record>(caller, operation.object, read, false);
  record->OnAttempt(operation.node);
  ++caller.shared().counters.attempts;
  Manner manner = caller.GoodManner();
  manner.is_dependent = true;
  Connection& connection = caller.Usual(operation.node);
  connection.Exchange(std::move(queries), manner,
                      [&caller, &connection, operation, record](const Answers& answers) {
                        record->OnAnswer(answers[1], connection);
                        record->End(answers[1]);
                        if (!answers[0].ok() || !answers[1].ok()) return caller.End();
                        Execute(caller, connection, operation, record);
                      });
}

void RunPipeline(Caller& caller, const std::vector<ScriptedOperation>& operations) {
  const NodeId node = operations[0].node;
  Queries queries;
  // Each record comes with the index of the query that gets its replies.
  std::vector<std::pair<std::shared_ptr<Record>, size_t>> records;
  bool may_misbehave = true;
  for (const ScriptedOperation& operation : operations) {
    AppendAtomic(operation.commands, queries);
    records.emplace_back(
        std::make_shared<Record>(caller, operation.object, operation.commands, !records.empty()),
        queries.size() - 1);
    records.back().first->OnAttempt(node);
    ++caller.shared().counters.attempts;
    may_misbehave &= MayMisbehave(caller.shared(), operation);
    // A node answers ECHO at once, so its reply shows whether replies wait for their turn.
    const std::string mark = absl::StrCat(caller.Unique(), ".", queries.size());
    queries.push_back({{"ECHO", mark}, "$" + mark});
  }
  const Manner manner = may_misbehave ? caller.AnyManner() : caller.GoodManner();
  Connection& connection = caller.Usual(node);
  connection.Exchange(std::move(queries), manner,
                      [&caller, &connection, records](const Answers& answers) {
                        for (const auto& [record, index] : records) {
                          record->OnAnswer(answers[index], connection);
                          record->End(answers[index]);
                        }
                        caller.End();
                      });
}

}  // namespace paxosstore::sim::resp
