#include "sim/store/clients/retries.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "sim/store/clients/replies.h"

namespace paxosstore::sim::resp {
namespace {

// Once answers are expected, a request must be answered within this time.
constexpr Duration kAnswerWithin = Seconds(20);

struct Retrying : std::enable_shared_from_this<Retrying> {
  Retrying(Caller& of, Call what) : caller(of), call(std::move(what)) {}

  void Send(NodeId node) {
    SharedState& shared = caller.shared();
    if (shared.answers_expected) node = SettledFrom(shared.cluster(), node);
    if (shared.answers_expected && !expected_since.has_value()) expected_since = shared.now();
    ++shared.counters.attempts;
    Queries queries = call.queries(node, attempts++ > 0);
    command = queries.back().words.front();
    Manner manner = call.may_misbehave ? caller.AnyManner() : caller.GoodManner();
    // Each attempt of these commands lists all keys anew, which takes seconds with tiny pages. So
    // the second attempt gets all the time that is left.
    if (expected_since.has_value() && attempts > 1 && (command == "FLUSHALL" || command == "KEYS"))
      manner.timeout = std::max(manner.timeout, *expected_since + kAnswerWithin - shared.now());
    manner.is_dependent = queries.size() > 1;
    Connection& connection = caller.Usual(node);
    connection.Exchange(std::move(queries), std::move(manner),
                        [self = shared_from_this(), &connection](const Answers& answers) {
                          if (self->call.on_answers) self->call.on_answers(answers, connection);
                          self->Take(answers.back(), connection.node());
                        });
  }

  void Take(const Answer& answer, NodeId node) {
    if (answer.ok()) {
      if (attempts > 1) ++caller.shared().counters.retries_answered;
      caller.memory().last_good = node;
      return call.done(answer);
    }
    if (answer.fate == Fate::kUnknown) fate = Fate::kUnknown;
    // These two errors say that every further attempt would fail in the same way.
    const bool is_final = IsError(answer.reply, "ERR not done") ||
                          IsError(answer.reply, "UNKNOWN not done by this attempt");
    if (is_final || (fate == Fate::kUnknown && !call.is_repeatable) || GivesUp(answer, node)) {
      return call.done({fate, answer.reply});
    }
    const NodeId next = NextNode(answer.reply, node);
    // The pause grows, so that a long outage costs few attempts.
    const Duration pause =
        caller.draws().RetryPause(caller.operation(), attempts) * (1 + attempts / 8);
    caller.After(pause, [self = shared_from_this(), next] { self->Send(next); });
  }

  bool GivesUp(const Answer& answer, NodeId node) const {
    const SharedState& shared = caller.shared();
    if (!shared.answers_expected) {
      return shared.stopped || attempts >= shared.spec().attempts_max ||
             (answer.fate == Fate::kUnknown &&
              caller.draws().Abandons(caller.operation(), attempts));
    }
    if (shared.now() - expected_since.value_or(shared.now()) < kAnswerWithin) return false;
    shared.Report(kClientsProgressName,
                  absl::StrCat("no member has answered ", command, " of client ", caller.number(),
                               " in ", attempts, " attempts; the last one, at node ", node.value(),
                               ", got ", ToString(answer.reply)));
    return true;
  }

  NodeId NextNode(const model::Reply& reply, NodeId last) const {
    const ClusterFacts& cluster = caller.shared().cluster();
    // A redirection may name a node that is down, or one that redirects back, so every third
    // attempt ignores it.
    if (IsError(reply, "MOVED ") && attempts % 3 != 0) {
      for (const NodeId node : cluster.Nodes()) {
        if (reply.text.ends_with(" " + ToString(cluster.AddressOf(node)))) return node;
      }
    }
    return caller.draws().OtherNode(caller.operation(), attempts, last);
  }

  Caller& caller;
  const Call call;
  std::string command;
  uint32_t attempts = 0;
  Fate fate = Fate::kNotDone;
  std::optional<Instant> expected_since;
};

}  // namespace

void CallWithRetries(Caller& caller, Call call) {
  const NodeId node = call.node;
  std::make_shared<Retrying>(caller, std::move(call))->Send(node);
}

void CallWithRetries(Caller& caller, NodeId node, Query query,
                     std::function<void(const Answer&)> done) {
  CallWithRetries(caller,
                  {.node = node,
                   .queries = [query = std::move(query)](NodeId, bool) { return Queries{query}; },
                   .done = std::move(done)});
}

}  // namespace paxosstore::sim::resp
