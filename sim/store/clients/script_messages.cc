// Pub/sub from scripts and transactions: a client publishes numbered messages in several ways.
//
// The first and the last message are sent by a plain PUBLISH. A subscriber that gets both must get
// every message in between whose request took effect, once and in order, and no other message.
#include <memory>

#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "sim/store/clients/operations.h"
#include "sim/store/clients/replies.h"
#include "sim/store/clients/reply_checks.h"

namespace paxosstore::sim::resp {
namespace {

constexpr uint64_t kScriptRoundsMax = 12;
// The clients of the history have names below this one in CLIENT ONCE.
constexpr uint64_t kScriptClientNames = uint64_t{1} << 50;
constexpr char kPublishCall[] = "redis.call('publish', ARGV[1], ARGV[2]) ";
// After it has published, a script writes, changes nothing, fails, or is undone by the store.
constexpr const char* kScriptEndings[] = {"return redis.call('incr', KEYS[1])", "return 0",
                                          "redis.call('incr', KEYS[1]) error('own')",
                                          "redis.call('incr', KEYS[1]) redis.call('flushall')"};

// Returns whether the store has undone a script, or the first script of a transaction.
bool WasUndone(const model::Reply& reply) {
  return absl::StrContains((reply.items.empty() ? reply : reply.items[0]).text,
                           "a restriction of this store");
}

struct ScriptBroadcast : std::enable_shared_from_this<ScriptBroadcast> {
  ScriptBroadcast(Caller& of, NodeId node)
      : caller(of),
        subscriber(of.Own(node)),
        publisher(of.Own(of.DrawNode())),
        channel("resp:events:" + of.Unique()),
        rounds(1 + of.Details().Below(kScriptRoundsMax)) {}

  void Subscribe() {
    const auto self = shared_from_this();
    subscriber.OnPush([self](const model::Reply& reply) {
      return HasShape(reply, "*3") && reply.items[0].text == "message" &&
             absl::SimpleAtoi(reply.items[2].text, &self->received.emplace_back());
    });
    subscriber.Exchange({{{"SUBSCRIBE", channel}, "*3"}}, caller.GoodManner(),
                        [self](const Answers& answers) {
                          answers[0].ok() ? self->PublishPlainly() : self->caller.End();
                        });
  }

  void Send(Queries queries, AnswersFn done) {
    Manner manner = caller.GoodManner();
    manner.is_dependent = true;
    publisher.Exchange(std::move(queries), std::move(manner), std::move(done));
  }

  void PublishPlainly() {
    Send({{{"PUBLISH", channel, absl::StrCat(published.size())}, ":"}, {{"CLIENT", "TOKEN"}, ":"}},
         [self = shared_from_this()](const Answers& answers) {
           self->published.push_back(answers[0].fate);
           self->token = answers[1].reply.integer;
           self->published.size() == 1 ? self->NextRound() : self->Await(/*polls=*/20);
         });
  }

  // Unnamed requests of all clients compete for one key, so that evaluations lose. Named requests
  // have a key for each client, so that the object does not forget them.
  Queries DrawRequest(RandomStream& random, bool is_named) const {
    const std::string number = absl::StrCat(published.size());
    const std::string key = absl::StrCat("resp:announced:", is_named ? caller.number() : 0);
    const uint64_t form = random.Below(std::size(kScriptEndings) + (is_named ? 1 : 2));
    if (form < std::size(kScriptEndings)) {
      const std::string source = absl::StrCat(kPublishCall, kScriptEndings[form]);
      return {{{"EVAL", source, "1", key, channel, number}, ":|-ERR"}};
    }
    if (form > std::size(kScriptEndings))
      return {{{"EVAL", kPublishCall, "0", channel, number}, "_"}};
    // The script in the transaction shows whether all nodes are upgraded.
    return {{{"MULTI"}, "+OK"},
            {{"EVAL", kPublishCall, "1", key, "resp:unheard", number}, "+QUEUED"},
            {{"PUBLISH", channel, number}, "+QUEUED"},
            {{"EXEC"}, "*2"}};
  }

  void NextRound() {
    if (published.size() > rounds || publisher.closed() || caller.shared().stopped)
      return PublishPlainly();
    RandomStream random = caller.Details();
    const bool is_named = token > 0 && random.Below(2) == 1;
    Queries queries = DrawRequest(random, is_named);
    if (is_named) {
      const uint64_t sequence = caller.operation() * kScriptRoundsMax + published.size();
      const Words once = {"CLIENT", "ONCE", absl::StrCat(kScriptClientNames + caller.number()),
                          absl::StrCat(sequence), absl::StrCat(token)};
      queries.insert(queries.begin(), Query{once, "+OK"});
    }
    Send(queries, [self = shared_from_this(), queries, is_named](const Answers& answers) {
      const Answer& answer = answers.back();
      const bool is_undone = WasUndone(answer.reply);
      const bool is_transaction = queries.back().words[0] == "EXEC";
      self->published.push_back(is_undone && !is_transaction ? Fate::kNotDone : answer.fate);
      if (!is_named || !answer.ok() || is_undone) return self->NextRound();
      // The client retries as if the reply had been lost.
      Queries again = queries;
      again[0].words.push_back("AGAIN");
      self->Send(std::move(again), [self](const Answers&) { self->NextRound(); });
    });
  }

  void Await(int polls) {
    const bool has_last = !received.empty() && received.back() + 1 == published.size();
    if (!has_last && polls > 0 && !subscriber.closed()) {
      return caller.After(Milliseconds(10),
                          [self = shared_from_this(), polls] { self->Await(polls - 1); });
    }
    if (const auto wrong = FindWrongDelivery(published, received, /*expects_all=*/false)) {
      caller.shared().Report(kMessagesArriveName,
                             absl::StrCat("on ", channel, " from scripts at node ",
                                          publisher.node().value(), ", ", *wrong));
    }
    caller.End();
  }

  Caller& caller;
  Connection &subscriber, &publisher;
  const std::string channel;
  const uint64_t rounds;
  int64_t token = 0;  // the token for CLIENT ONCE, or 0 if the node has given none
  std::vector<Fate> published;
  std::vector<size_t> received;
};

}  // namespace

void RunScriptMessages(Caller& caller, NodeId node) {
  std::make_shared<ScriptBroadcast>(caller, node)->Subscribe();
}

}  // namespace paxosstore::sim::resp
