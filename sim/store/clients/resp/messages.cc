// Pub/sub: a client subscribes to a new channel at one node, and publishes to it at another.
#include <algorithm>
#include <optional>

#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim::resp {
namespace {

ORACLE_PROMISE(
    kPublishWaitsName, "publish follows earlier writes",
    "A subscriber can read what the publisher wrote on the same connection before the message.");

// Healthy nodes connect to each other within a second, and then deliver what they have kept.
constexpr Duration kDeliveryWithin = Seconds(4);
constexpr Duration kDeliveryPoll = Milliseconds(20);
// A burst exceeds the 4 MiB by which a peer may lag before publishers are slowed down.
constexpr size_t kBurstBytes = 5 << 20;
constexpr uint32_t kBurstsMax = 3;  // A run has few bursts, because each takes much processor time.
constexpr uint64_t kRoundsMax = 100;
constexpr Duration kLingerMax = Seconds(2);

// The publisher increments a counter first, in the same pipeline. The subscriber reads the counter
// when the first message arrives. Some publishers go on for many rounds, so that faults meet
// messages in flight.
struct Broadcast {
  void Run() {
    const bool were_members = AreMembers();
    const bool was_quiet = shared.cluster().QuietSince(std::max(began - Seconds(2), Instant()));
    RandomStream random = client.Details();
    by_pattern = random.Below(2) == 1 && !is_sharded;
    if (random.Below(2) == 1) rounds_left += random.Below(kRoundsMax);
    subscriber.OnPush([this](const model::Reply& reply) { return Receive(reply); });
    // The reader connects first, so that its read follows the first message at once.
    reader.Ask({{"PING"}, "+PONG"});
    const std::string prefix = by_pattern ? "P" : is_sharded ? "S" : "";
    if (!subscriber.Ask({{prefix + "SUBSCRIBE", by_pattern ? channel + "*" : channel}, "*3"}).ok())
      return;

    Publish();
    // A large message needs as long for each of its two further connections as for the first.
    const Duration patience = kDeliveryWithin + (client.now() - began) * 3;
    const size_t in_first_round = published.size();
    while (--rounds_left > 0 && !publisher.closed() && !subscriber.closed() && !shared.stopped) {
      client.Sleep(client.Details().Between({}, kDeliveryPoll / 4));
      Publish();
    }
    // Some subscribers outlast a fault, to see what the nodes send when they have reconnected.
    random = client.Details();
    const bool lingers = published.size() > in_first_round && !subscriber.closed() &&
                         !shared.cluster().FaultFreeSince(began) && random.Below(2) == 1;
    client.Sleep(lingers ? random.Between({}, kLingerMax) : Duration());
    const bool has_waited = !AwaitDelivery(client.now() + patience);
    const bool was_connected = subscriber.Ask({{prefix + "UNSUBSCRIBE"}, "*3"}).ok();

    // A node that stops delivers only to the peers that it reaches, which a peer that has just
    // started may not be.
    auto& tally = client.tally(kMessagesArriveName);
    const bool expects_all =
        !tally.ExemptIf(!was_connected, "the subscriber was disconnected") &&
        !tally.ExemptIf(!were_members || !AreMembers(), "a node is not a member") &&
        !tally.ExemptIf(!shared.cluster().FaultFreeSince(began),
                        "a fault may cost the first or last messages") &&
        tally.JudgedUnless(!was_quiet && publisher.closed(), "the publisher's node has stopped") &&
        has_waited;
    if (const auto wrong = FindWrongDelivery(published, received, expects_all)) {
      shared.Report(kMessagesArriveName,
                    absl::StrCat("on ", channel, " from node ", publisher.node().value(),
                                 " to node ", subscriber.node().value(), ", ", *wrong));
    }
    if (read.has_value() && written > 0) client.tally(kPublishWaitsName).Judged();
    if (read.has_value() && *read < written) {
      shared.Report(
          kPublishWaitsName,
          absl::StrCat("a subscriber read ", *read, " from ", counter,
                       " after a message, but the INCR before that PUBLISH returned ", written));
    }
  }

  bool AreMembers() const {
    return shared.cluster().IsSettledMember(subscriber.node()) &&
           shared.cluster().IsSettledMember(publisher.node());
  }

  void Publish() {
    RandomStream random = client.Details();
    const bool is_first = published.empty();
    // A burst is of interest only between two nodes.
    const bool is_relayed = AreMembers() && publisher.node() != subscriber.node();
    const bool is_burst = is_relayed && is_first && random.Chance(shared.spec.resp.bursts) &&
                          shared.bursts < kBurstsMax;
    if (is_burst) {
      ++shared.bursts;
      // A subscriber can tell that messages are missing if it gets later ones.
      rounds_left += kRoundsMax / 4;
    }
    const uint64_t large = !is_burst ? 0 : random.Below(4) == 0 ? 80 : 4;
    const uint64_t count = large + 1 + random.Below(is_first ? 12 : 2);
    Queries queries;
    if (is_first) queries.push_back({{"INCR", counter}, ":"});
    for (uint64_t i = 0; i < count; ++i) {
      const size_t padding = i < large ? kBurstBytes / large : random.Below(4) == 1 ? 2000 : 0;
      const std::string message = absl::StrCat(published.size() + i, std::string(padding, ' '));
      queries.push_back({{is_sharded ? "SPUBLISH" : "PUBLISH", channel, message}, ":"});
      if (Words& words = queries.back().words; !is_burst && random.Below(4) == 1)
        words.insert(words.begin(), {"EVAL", "return redis.call(unpack(ARGV))", "0"});
    }
    const Answers answers =
        publisher.Exchange(std::move(queries), is_first ? client.AnyManner() : client.GoodManner());
    if (is_first && answers[0].ok()) written = answers[0].reply.integer;
    for (size_t i = is_first ? 1 : 0; i < answers.size(); ++i) published.push_back(answers[i].fate);
  }

  bool Receive(const model::Reply& reply) {
    if (!HasShape(reply, by_pattern ? "*4" : "*3")) return false;
    if (reply.items[0].text != (by_pattern ? "pmessage" : is_sharded ? "smessage" : "message"))
      return false;
    size_t number = 0;
    if (reply.items[reply.items.size() - 2].text != channel ||
        !absl::SimpleAtoi(reply.items.back().text, &number)) {
      return false;
    }
    received.push_back(number);
    if (received.size() > 1) return true;
    reader.Start({{{"GET", counter}, "$|_"}}, client.GoodManner(), [this](const Answers& answers) {
      int64_t count = 0;
      if (answers[0].ok()) read = absl::SimpleAtoi(answers[0].reply.text, &count) ? count : 0;
    });
    return true;
  }

  // Waits for all messages and the read, or for the end of the subscriber's connection. Returns
  // false if that takes too long.
  bool AwaitDelivery(Instant deadline) {
    while (!subscriber.closed() &&
           (reader.busy() || FindWrongDelivery(published, received, /*expects_all=*/true))) {
      if (shared.now() >= deadline) return false;
      // Under faults no verdict on missing messages is possible, so a shorter wait is enough.
      if (!shared.cluster().FaultFreeSince(began))
        deadline = std::min(deadline, shared.now() + kDeliveryPoll * 15);
      client.Sleep(kDeliveryPoll);
    }
    return true;
  }

  RespClient& client;
  Connection &subscriber, &reader, &publisher;
  const bool is_sharded;
  SharedState& shared = client.shared();
  const std::string channel = "resp:news:" + client.Unique() + ":";
  const std::string counter = absl::StrCat("resp:published:", client.number());
  const Instant began = client.now();
  bool by_pattern = false;
  uint64_t rounds_left = 1;
  std::vector<Fate> published = {};
  std::vector<size_t> received = {};
  int64_t written = 0;  // the reply to the publisher's INCR, or 0 if there was none
  std::optional<int64_t> read = {};
};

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

// Unnamed requests of all clients compete for one key, so that evaluations lose. Named requests
// have a key for each client, so that the object does not forget them.
Queries DrawScript(const RespClient& client, const std::string& channel, const std::string& number,
                   bool is_named, RandomStream& random) {
  const std::string key = absl::StrCat("resp:announced:", is_named ? client.number() : 0);
  // A named script without keys is rare, because its refusal ends the publisher's connection.
  const bool needs_key = is_named && random.Below(4) != 1;
  const uint64_t form = random.Below(std::size(kScriptEndings) + (needs_key ? 1 : 2));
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

}  // namespace

void RunPublish(RespClient& client, NodeId node) {
  const RespUse& use = client.spec().resp;
  RandomStream random = client.draws().At(purposes::kPubsubForm, client.operation(), 0);
  if (random.Chance(use.subscriber_counts)) return RunSubscriberCounts(client, node);
  Broadcast{client, client.Own(node), client.Own(node), client.Own(client.DrawNode()),
            random.Chance(use.shard_channels)}
      .Run();
}

// Publishes numbered messages from scripts and transactions.
//
// The first and the last message are sent by a plain PUBLISH. A subscriber that gets both must get
// every message in between whose request took effect, once and in order, and no other message.
void RunScriptMessages(RespClient& client, NodeId node) {
  Connection& subscriber = client.Own(node);
  Connection& publisher = client.Own(client.DrawNode());
  const std::string channel = "resp:events:" + client.Unique();
  const uint64_t rounds = 1 + client.Details().Below(kScriptRoundsMax);
  std::vector<Fate> published;
  std::vector<size_t> received;
  subscriber.OnPush([&received](const model::Reply& reply) {
    return HasShape(reply, "*3") && reply.items[0].text == "message" &&
           absl::SimpleAtoi(reply.items[2].text, &received.emplace_back());
  });
  if (!subscriber.Ask({{"SUBSCRIBE", channel}, "*3"}).ok()) return;
  const auto send = [&](const Queries& queries) {
    Manner manner = client.GoodManner();
    manner.is_dependent = true;
    return publisher.Exchange(queries, manner);
  };
  // Returns the token for CLIENT ONCE, or 0 if the node has given none.
  const auto publish_plainly = [&] {
    const Answers answers = send(
        {{{"PUBLISH", channel, absl::StrCat(published.size())}, ":"}, {{"CLIENT", "TOKEN"}, ":"}});
    published.push_back(answers[0].fate);
    return answers[1].reply.integer;
  };
  const int64_t token = publish_plainly();
  while (published.size() <= rounds && !publisher.closed() && !client.shared().stopped) {
    RandomStream random = client.Details();
    const bool is_named = token > 0 && random.Below(2) == 1;
    Queries queries = DrawScript(client, channel, absl::StrCat(published.size()), is_named, random);
    if (is_named) {
      const uint64_t sequence = client.operation() * kScriptRoundsMax + published.size();
      const Words once = {"CLIENT", "ONCE", absl::StrCat(kScriptClientNames + client.number()),
                          absl::StrCat(sequence), absl::StrCat(token)};
      queries.insert(queries.begin(), Query{once, "+OK"});
    }
    const Answer answer = send(queries).back();
    const bool is_undone = WasUndone(answer.reply);
    const bool is_transaction = queries.back().words[0] == "EXEC";
    published.push_back(is_undone && !is_transaction ? Fate::kNotDone : answer.fate);
    if (!is_named || !answer.ok() || is_undone) continue;
    // The client retries as if the reply had been lost.
    queries[0].words.push_back("AGAIN");
    send(queries);
  }
  publish_plainly();
  for (int polls = 0; polls < 20 && !subscriber.closed(); ++polls) {
    if (!received.empty() && received.back() + 1 == published.size()) break;
    client.Sleep(Milliseconds(10));
  }
  if (const auto wrong = FindWrongDelivery(published, received, /*expects_all=*/false)) {
    client.Report(kMessagesArriveName, absl::StrCat("on ", channel, " from scripts at node ",
                                                    publisher.node().value(), ", ", *wrong));
  }
}

}  // namespace paxosstore::sim::resp
