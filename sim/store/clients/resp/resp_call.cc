// The calls of a RESP client: how their attempts are sent, and what the replies mean for them. Once
// answers are expected, a request that no settled member answers fails the run.
#include <algorithm>
#include <memory>
#include <optional>
#include <span>
#include <utility>

#include "absl/strings/str_cat.h"
#include "core/model/command_table.h"
#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim::resp {
namespace {

// Once answers are expected, a request must be answered within this time.
constexpr Duration kAnswerWithin = Seconds(20);
// A client does not hang up on a write to an object that has this many unknown writes.
constexpr uint32_t kUnknownWritesByHangupsMax = 3;

// Appends the queries that run `commands` atomically. The last one gets their replies.
void AppendAtomic(const std::vector<model::Command>& commands, Queries& queries) {
  const bool is_transaction = commands.size() > 1;
  if (is_transaction) queries.push_back({{"MULTI"}, "+OK"});
  for (const model::Command& command : commands) {
    Words words = {std::string(command.spec->name)};
    words.insert(words.end(), command.args.begin(), command.args.end());
    queries.push_back({std::move(words), is_transaction ? "+QUEUED" : ""});
  }
  if (is_transaction) queries.push_back({{"EXEC"}, absl::StrCat("*", commands.size())});
}

// A call of `queries`, whose outcome is the answer to the last one.
struct QueryCall : Call {
  QueryCall(RespClient* of, Terms what)
      : Call(std::move(what)), client(*of), shared(of->shared()) {}

  void Send() override {
    node = client.Eligible(node);
    if (shared.answers_expected && !expected_since.has_value()) {
      expected_since = client.now();
      client.tally(kClientsProgressName).Judged();
    }
    Manner manner = may_misbehave ? client.AnyManner() : client.GoodManner();
    // Each attempt of these commands lists all keys anew, which takes seconds with tiny pages. So
    // the second attempt gets all the time that is left.
    if (expected_since.has_value() && attempts > 1 &&
        (command().starts_with("FLUSH") || command() == "KEYS"))
      manner.timeout = std::max(manner.timeout, *expected_since + kAnswerWithin - client.now());
    connection = &client.Usual(node);
    Start(std::move(manner));
  }

  void Start(Manner manner) {
    manner.is_dependent = queries.size() > 1;
    connection->Start(queries, std::move(manner),
                      [this](const Answers& answers) { Take(answers); });
  }

  virtual void Take(std::span<const Answer> answers) {
    answer = answers.back();
    maybe_done |= answer.fate == Fate::kUnknown;
    const bool is_plain = terms.kind == OperationKind::kPlain;
    // These two errors say that every further attempt would fail in the same way.
    const bool is_final = IsError(answer.reply, "ERR not done") ||
                          IsError(answer.reply, "UNKNOWN not done by this attempt");
    const bool is_last =
        !shared.answers_expected && (shared.stopped || attempts >= shared.spec.attempts_max);
    if (answer.ok()) {
      if (is_plain) client.memory().last_good = node;
      progress = Progress::kAnswered;
    } else if (!is_plain || is_final || is_last || (maybe_done && !is_repeatable)) {
      progress = Progress::kFailedForGood;
    } else {
      const bool may_abandon = answer.fate == Fate::kUnknown && !shared.answers_expected;
      progress = may_abandon ? Progress::kInDoubt : Progress::kFailed;
    }
  }

  std::optional<Retry> PlanRetry() override {
    // The pause grows, so that a long outage costs few attempts.
    if (!expected_since.has_value() || client.now() - *expected_since < kAnswerWithin)
      return Retry{NextNode(), 1 + attempts / 8};
    shared.Report(kClientsProgressName,
                  absl::StrCat("no member has answered ", command(), " of client ", client.number(),
                               " in ", attempts, " attempts; the last one, at node ", node.value(),
                               ", got ", ToString(answer.reply)));
    return std::nullopt;
  }

  NodeId NextNode() const {
    const ClusterFacts& cluster = client.cluster();
    // A redirection may name a node that is down, or one that redirects back, so every third
    // attempt ignores it.
    if (IsError(answer.reply, "MOVED ") && attempts % 3 != 0) {
      for (const NodeId named : cluster.Nodes()) {
        if (answer.reply.text.ends_with(" " + ToString(cluster.AddressOf(named)))) return named;
      }
    }
    return client.draws().OtherNode(terms.number, attempts, node);
  }

  void OnEnded() override {}
  const std::string& command() const { return queries.back().words.front(); }

  RespClient& client;
  SharedState& shared;
  Queries queries;
  bool is_repeatable = true;  // If false, an attempt with an unknown outcome is the last one.
  bool may_misbehave = true;
  std::optional<Instant> expected_since;  // the time of the first attempt that has to be answered
  Connection* connection = nullptr;       // the connection of the newest attempt
  Answer answer;
};

// A call for an operation of the history.
struct ObjectCall final : QueryCall {
  ObjectCall(RespClient* of, Terms what) : QueryCall(of, std::move(what)) {
    ++load().open;
    const std::vector<model::Command>& commands = operation().commands;
    is_repeatable = !Writes(commands);
    may_misbehave = !Writes(commands) || load().unknown_writes < kUnknownWritesByHangupsMax;
    if (terms.kind == OperationKind::kPlain && shared.spec.once) AddName();
    if (terms.kind == OperationKind::kWatch)
      queries.push_back({{"WATCH", std::string(commands[0].Key(0))}, "+OK"});
    AppendAtomic(commands, queries);
    if (terms.kind != OperationKind::kExec) return;
    queries.back().shape += "|_";
    if (client.Details().Below(8) == 1) queries.back() = {{"DISCARD"}, "+OK"};
  }

  // A named blocking command may answer nil while its first attempt still waits, so it gets no
  // name.
  void AddName() {
    queries.push_back({{"CLIENT", "TOKEN"}, ":"});
    const int64_t token = client.memory().token;
    if (token == 0 || is_repeatable || Blocks(operation().commands) ||
        client.Details().Chance(shared.spec.nameless)) {
      return;
    }
    is_named = is_repeatable = true;
    queries.push_back({{"CLIENT", "ONCE", absl::StrCat(operation().client.value()),
                        absl::StrCat(operation().sequence), absl::StrCat(token)},
                       "+OK"});
  }

  // A client cannot see when a request arrives or a reply leaves, so the observer gets the times at
  // the client for both. A pipelined call is sent by WritePipeline.
  void Send() override {
    const bool is_plain = terms.kind == OperationKind::kPlain;
    attempt = client.NoteAttempt(is_plain ? client.Eligible(node) : node);
    if (shared.observer != nullptr) shared.observer->OnArrival(attempt);
    if (is_plain) {
      if (is_named && attempts == 2) queries[1].words.push_back("AGAIN");
      QueryCall::Send();
    } else if (terms.kind == OperationKind::kWatch) {
      const Manner manner = client.GoodManner();
      connection = &client.Usual(node);
      Start(manner);
    } else if (terms.kind == OperationKind::kExec) {
      connection = static_cast<const ObjectCall*>(terms.watch)->connection;
      Start(may_misbehave ? client.AnyManner() : client.GoodManner());
    }
  }

  void Take(std::span<const Answer> answers) override {
    QueryCall::Take(answers);
    are_all_ok = std::ranges::all_of(answers, &Answer::ok);
    if (terms.kind == OperationKind::kPlain && shared.spec.once && answers[0].reply.integer > 0)
      client.memory().token = answers[0].reply.integer;
    if (shared.observer != nullptr && (answer.ok() || IsError(answer.reply, ""))) {
      Result result;
      result.outcome = answer.ok()                     ? Outcome::kOk
                       : answer.fate == Fate::kUnknown ? Outcome::kUnknown
                                                       : Outcome::kRefused;
      shared.observer->OnReply(attempt, result);
      shared.observer->OnAnswer(attempt);
    }
    const bool is_aborted =
        terms.kind == OperationKind::kExec && answer.ok() && HasShape(answer.reply, "_");
    if (is_aborted || command() == "DISCARD") {
      progress = Progress::kFailedForGood;
      maybe_done = false;
    } else if (answer.ok()) {
      replies = TakeReplies();
    }
  }

  std::vector<model::Reply> TakeReplies() {
    const std::vector<model::Command>& commands = operation().commands;
    std::vector<model::Reply> all;
    if (commands.size() > 1) all = std::move(answer.reply.items);
    if (commands.size() == 1) all.push_back(std::move(answer.reply));
    all.resize(commands.size());
    for (size_t i = 0; connection->greeting() == Greeting::kResp2 && i < all.size(); ++i)
      all[i] = AsResp3(commands[i].spec->name, std::move(all[i]));
    return all;
  }

  void OnEnded() override {
    --load().open;
    if (operation().fate == Fate::kUnknown && Writes(operation().commands)) ++load().unknown_writes;
  }

  const Operation& operation() const { return shared.history.at(terms.handle); }
  SharedState::Load& load() const { return shared.loads[terms.handle.object]; }

  bool is_named = false;
  bool are_all_ok = false;  // True if every query of the last attempt was done.
  ClientObserver::Attempt attempt;
};

}  // namespace

std::unique_ptr<Call> NewRespCall(RespClient* client, Call::Terms terms) {
  return std::make_unique<ObjectCall>(client, std::move(terms));
}

bool IsWatching(const Call& call) { return static_cast<const ObjectCall&>(call).are_all_ok; }

void WritePipeline(RespClient& client, const std::vector<Call*>& pipeline) {
  Queries queries;
  std::vector<ObjectCall*> calls;
  for (Call* const call : pipeline) {
    const Queries& own = calls.emplace_back(static_cast<ObjectCall*>(call))->queries;
    queries.insert(queries.end(), own.begin(), own.end());
    // A node answers ECHO at once, so its reply shows whether replies wait for their turn.
    const std::string mark = absl::StrCat(client.Unique(), ".", queries.size());
    queries.push_back({{"ECHO", mark}, "$" + mark});
  }
  const bool may_misbehave = std::ranges::all_of(calls, &ObjectCall::may_misbehave);
  const Manner manner = may_misbehave ? client.AnyManner() : client.GoodManner();
  Connection& connection = client.Usual(calls[0]->node);
  connection.Start(std::move(queries), manner, [calls, &connection](std::span<const Answer> rest) {
    for (ObjectCall* const call : calls) {
      call->connection = &connection;
      call->Take(rest.first(call->queries.size()));
      rest = rest.subspan(call->queries.size() + 1);
    }
  });
}

Answer AskWithRetries(RespClient& client, NodeId node, Query query) {
  QueryCall call(&client, {.number = client.operation()});
  call.queries = {std::move(query)};
  client.CallWithRetries(call, node);
  if (!call.answer.ok() && call.maybe_done) call.answer.fate = Fate::kUnknown;
  return std::move(call.answer);
}

}  // namespace paxosstore::sim::resp
