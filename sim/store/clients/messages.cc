// Pub/sub: a client subscribes to a new channel at one node, and publishes to it at another.
//
// The publisher increments a counter first, in the same pipeline. The subscriber reads the counter
// when the first message arrives. Some publishers go on for many rounds, so that faults meet
// messages in flight.
#include <algorithm>
#include <memory>
#include <optional>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "sim/store/clients/operations.h"
#include "sim/store/clients/purposes.h"
#include "sim/store/clients/replies.h"
#include "sim/store/clients/reply_checks.h"

namespace paxosstore::sim::resp {
namespace {

// Healthy nodes connect to each other within a second, and then deliver what they have kept.
constexpr Duration kDeliveryWithin = Seconds(4);
constexpr Duration kDeliveryPoll = Milliseconds(20);
// A burst exceeds the 4 MiB by which a peer may lag before publishers are slowed down.
constexpr size_t kBurstBytes = 5 << 20;
constexpr uint32_t kBurstsMax = 3;  // A run has few bursts, because each takes much processor time.
constexpr uint64_t kRoundsMax = 100;
constexpr Duration kLingerMax = Seconds(2);

struct Broadcast : std::enable_shared_from_this<Broadcast> {
  Broadcast(Caller& of, NodeId node)
      : caller(of),
        shared(of.shared()),
        subscriber(of.Own(node)),
        reader(of.Own(node)),
        publisher(of.Own(of.DrawNode())),
        channel("resp:news:" + of.Unique() + ":"),
        counter(absl::StrCat("resp:published:", of.number())),
        began(shared.now()) {}

  bool AreMembers() const {
    return shared.cluster().IsSettledMember(subscriber.node()) &&
           shared.cluster().IsSettledMember(publisher.node());
  }

  void Subscribe() {
    were_members = AreMembers();
    was_quiet = shared.cluster().QuietSince(std::max(began - Seconds(2), Instant()));
    RandomStream random = caller.Details();
    by_pattern = random.Below(2) == 1 && !is_sharded;
    if (random.Below(2) == 1) rounds_left += random.Below(kRoundsMax);
    const auto self = shared_from_this();
    subscriber.OnPush([self](const model::Reply& reply) { return self->Receive(reply); });
    // The reader connects first, so that its read follows the first message at once.
    reader.Exchange({{{"PING"}, "+PONG"}}, caller.GoodManner(), [self](const Answers&) {
      const Words words = self->by_pattern
                              ? Words{"PSUBSCRIBE", self->channel + "*"}
                              : Words{self->is_sharded ? "SSUBSCRIBE" : "SUBSCRIBE", self->channel};
      self->subscriber.Exchange({{words, "*3"}}, self->caller.GoodManner(),
                                [self](const Answers& answers) {
                                  answers[0].ok() ? self->Publish() : self->caller.End();
                                });
    });
  }

  void Publish() {
    RandomStream random = caller.Details();
    const bool is_first = published.empty();
    // A burst is of interest only between two nodes.
    const bool is_relayed = AreMembers() && publisher.node() != subscriber.node();
    const bool is_burst = is_relayed && is_first && random.Chance(shared.spec().resp.bursts) &&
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
    }
    publisher.Exchange(
        std::move(queries), is_first ? caller.AnyManner() : caller.GoodManner(),
        [self = shared_from_this()](const Answers& answers) { self->Take(answers); });
  }

  void Take(const Answers& answers) {
    const bool is_first = published.empty();
    if (is_first && answers[0].ok()) written = answers[0].reply.integer;
    for (size_t i = is_first ? 1 : 0; i < answers.size(); ++i) published.push_back(answers[i].fate);
    // A large message needs as long for each of its two further connections as for the first.
    if (is_first) patience = kDeliveryWithin + (shared.now() - began) * 3;
    const auto self = shared_from_this();
    RandomStream random = caller.Details();
    if (--rounds_left > 0 && !publisher.closed() && !subscriber.closed() && !shared.stopped)
      return caller.After(random.Between({}, kDeliveryPoll / 4), [self] { self->Publish(); });
    // Some subscribers outlast a fault, to see what the nodes send when they have reconnected.
    const bool lingers = !is_first && !subscriber.closed() &&
                         !shared.cluster().FaultFreeSince(began) && random.Below(2) == 1;
    caller.After(lingers ? random.Between({}, kLingerMax) : Duration(),
                 [self] { self->Await(self->shared.now() + self->patience); });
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
    reader.Exchange({{{"GET", counter}, "$|_"}}, caller.GoodManner(),
                    [self = shared_from_this()](const Answers& answers) {
                      int64_t count = 0;
                      if (answers[0].ok())
                        self->read = absl::SimpleAtoi(answers[0].reply.text, &count) ? count : 0;
                      self->has_read = true;
                    });
    return true;
  }

  void Await(Instant deadline) {
    const auto self = shared_from_this();
    const bool is_complete =
        !FindWrongDelivery(published, received, /*expects_all=*/true).has_value();
    if (subscriber.closed() || (is_complete && (has_read || received.empty()))) return Leave(false);
    if (shared.now() >= deadline) return Leave(true);
    // Under faults no verdict on missing messages is possible, so a shorter wait is enough.
    if (!shared.cluster().FaultFreeSince(began))
      deadline = std::min(deadline, shared.now() + kDeliveryPoll * 15);
    caller.After(kDeliveryPoll, [self, deadline] { self->Await(deadline); });
  }

  // The reply to UNSUBSCRIBE shows that the subscriber was still connected.
  void Leave(bool has_waited) {
    subscriber.Exchange({{{by_pattern   ? "PUNSUBSCRIBE"
                           : is_sharded ? "SUNSUBSCRIBE"
                                        : "UNSUBSCRIBE"},
                          "*3"}},
                        caller.GoodManner(),
                        [self = shared_from_this(), has_waited](const Answers& answers) {
                          self->Conclude(has_waited && answers[0].ok());
                        });
  }

  void Conclude(bool has_waited) {
    // A node that stops delivers only to the peers that it reaches, which a peer that has just
    // started may not be.
    const bool expects_all = has_waited && were_members && AreMembers() &&
                             shared.cluster().FaultFreeSince(began) &&
                             (was_quiet || !publisher.closed());
    if (const auto wrong = FindWrongDelivery(published, received, expects_all)) {
      shared.Report(kMessagesArriveName,
                    absl::StrCat("on ", channel, " from node ", publisher.node().value(),
                                 " to node ", subscriber.node().value(), ", ", *wrong));
    }
    if (read.has_value() && *read < written) {
      shared.Report(
          kPublishWaitsName,
          absl::StrCat("a subscriber read ", *read, " from ", counter,
                       " after a message, but the INCR before that PUBLISH returned ", written));
    }
    caller.End();
  }

  Caller& caller;
  SharedState& shared;
  Connection &subscriber, &reader, &publisher;
  const std::string channel, counter;
  const Instant began;
  bool were_members = false, was_quiet = false, by_pattern = false, is_sharded = false,
       has_read = false;
  uint64_t rounds_left = 1;
  Duration patience;  // how long the subscriber waits for messages after the last round
  std::vector<Fate> published;
  std::vector<size_t> received;
  int64_t written = 0;  // the reply to the publisher's INCR, or 0 if there was none
  std::optional<int64_t> read;
};

}  // namespace

void RunPublish(Caller& caller, NodeId node) {
  const RespUse& use = caller.shared().spec().resp;
  RandomStream random = caller.draws().At(purposes::kPubsubForm, caller.operation(), 0);
  if (random.Chance(use.subscriber_counts)) return RunSubscriberCounts(caller, node);
  const auto broadcast = std::make_shared<Broadcast>(caller, node);
  broadcast->is_sharded = random.Chance(use.shard_channels);
  broadcast->Subscribe();
}

}  // namespace paxosstore::sim::resp
