// Counts of subscribers: three connections at any nodes subscribe to one new name and unsubscribe
// from it, as a channel, a pattern and a shard channel. Right after each confirmation, the client
// asks another node for all counts, and compares them with what the connections have done.
#include <algorithm>
#include <array>
#include <string>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim::resp {
namespace {

ORACLE_PROMISE(kSubscribersCountedName, "every node counts all subscribers",
               "Between healthy nodes, the counts of PUBLISH and PUBSUB reflect every SUBSCRIBE "
               "and UNSUBSCRIBE that was confirmed before.");

// Nodes redial each other within this time after a fault or a planned operation has ended.
constexpr Duration kCountsSettleWithin = Seconds(1);
// In a healthy cluster, all nodes learn within this time that a subscriber has disconnected.
constexpr Duration kCloseCountedWithin = Milliseconds(500);
constexpr Duration kOutlastFaultsMax = Seconds(12);

class CountCheck {
 public:
  CountCheck(RespClient& client, NodeId node)
      : client_(client),
        shared_(client.shared()),
        node_(node),
        name_("resp:counted:" + client.Unique()) {
    for (Subscriber& subscriber : subscribers_) {
      subscriber.connection = &client.Own(client.DrawNode());
      subscriber.connection->OnPush([&subscriber](const model::Reply& reply) {
        const bool is_message = !reply.items.empty() && reply.items[0].text.ends_with("message");
        subscriber.messages += is_message;
        return is_message;
      });
    }
  }

  void Run() {
    for (int round = 1; round <= kRounds; ++round) {
      if (round == kRounds / 2) AwaitHealth();
      round_began_ = shared_.now();
      Change(/*may_close=*/round == kRounds);
      for (Subscriber& subscriber : subscribers_) subscriber.messages = 0;
      const Answers counts = client_.Usual(node_).Exchange(Questions());
      if (!std::ranges::all_of(counts, &Answer::ok)) return;
      // A reply to PING shows that a subscriber was still connected when the node counted.
      for (const Subscriber& subscriber : subscribers_) {
        Connection& connection = *subscriber.connection;
        if (connection.node() != node_ && !MustKnow(connection.node())) continue;
        if (!connection.Ask({{"PING"}, "+PONG|*2"}).ok()) connection.Close();
      }
      client_.tally(kSubscribersCountedName)
          .JudgedUnless(!MustKnow(node_), "the nodes are not healthy");
      Compare(counts);
      CheckLocalDelivery();
    }
  }

 private:
  static constexpr int kRounds = 8;
  enum Kind { kChannel, kPattern, kShard, kKinds };
  struct Subscriber {
    Connection* connection = nullptr;
    // Whether the connection subscribes to each kind. If it is closed, a node may or may not still
    // count these subscriptions.
    std::array<bool, kKinds> has = {};
    std::array<bool, kKinds> ever_had = {};
    int64_t messages = 0;  // the number of messages that have arrived in this round
  };
  struct Range {
    int64_t min = 0, max = 0;
  };

  // A burst of messages may delay other traffic between nodes by more than the promise allows.
  bool IsHealthySince(Instant time) const {
    return shared_.bursts == 0 && shared_.cluster().QuietSince(time - kCountsSettleWithin);
  }
  // Returns whether the asked node has to know the subscriptions at `other` in this round.
  bool MustKnow(NodeId other) const {
    return IsHealthySince(round_began_) && shared_.cluster().IsSettledMember(node_) &&
           shared_.cluster().IsSettledMember(other);
  }

  // Only one client waits for a healthy cluster, so that the others keep up the load.
  void AwaitHealth() {
    if (client_.number() != 1) return;
    if (!shared_.cluster().QuietSince(shared_.now()) && client_.Details().Below(4) != 1) return;
    const Instant deadline = shared_.now() + kOutlastFaultsMax;
    while (!IsHealthySince(shared_.now()) && shared_.bursts == 0 && shared_.now() < deadline)
      client_.Sleep(Milliseconds(100));
  }

  void Change(bool may_close) {
    RandomStream random = client_.Details();
    Subscriber& subscriber = subscribers_[random.Below(subscribers_.size())];
    Connection& connection = *subscriber.connection;
    if (connection.closed()) return;
    if (may_close && MustKnow(connection.node()) && random.Below(4) == 1) {
      connection.Close();
      subscriber.has = {};
      client_.Sleep(kCloseCountedWithin);
      return;
    }
    const size_t kind = random.Below(kKinds);
    const bool leaves = subscriber.has[kind] && random.Below(4) != 1;
    subscriber.has[kind] = subscriber.ever_had[kind] = true;
    constexpr const char* kPrefixes[] = {"", "P", "S"};
    const std::string command = absl::StrCat(kPrefixes[kind], leaves ? "UN" : "", "SUBSCRIBE");
    if (!connection.Ask({{command, name_}, "*3"}).ok()) return connection.Close();
    if (leaves) subscriber.has[kind] = false;
  }

  Queries Questions() const {
    return {{{"PUBSUB", "NUMSUB", name_}, "*2"},  {{"PUBSUB", "SHARDNUMSUB", name_}, "*2"},
            {{"PUBSUB", "CHANNELS", name_}, "*"}, {{"PUBSUB", "SHARDCHANNELS", name_}, "*"},
            {{"PUBSUB", "NUMPAT"}, ":"},          {{"PUBLISH", name_, "x"}, ":"},
            {{"SPUBLISH", name_, "x"}, ":"}};
  }

  // A node delivers a message to its own subscribers before it answers the publisher, so the
  // message precedes the reply to PING.
  void CheckLocalDelivery() const {
    for (const Subscriber& subscriber : subscribers_) {
      if (subscriber.connection->node() != node_ || subscriber.connection->closed()) continue;
      const int64_t expected = std::ranges::count(subscriber.has, true);
      // A replaced machine may still serve old connections under the id of the node.
      if (subscriber.messages == expected || !shared_.cluster().QuietSince(began_)) continue;
      shared_.Report(
          kMessagesArriveName,
          absl::StrCat("a subscriber of ", name_, " got ", subscriber.messages,
                       " messages from its own node ", node_.value(), " instead of ", expected));
    }
  }

  Range Expected(Kind kind) const {
    Range range;
    for (const Subscriber& subscriber : subscribers_) {
      const Connection& connection = *subscriber.connection;
      const bool is_known = MustKnow(connection.node());
      range.min += is_known && subscriber.has[kind] && !connection.closed();
      range.max += is_known ? subscriber.has[kind] : subscriber.ever_had[kind];
    }
    return range;
  }

  void Compare(const Answers& answers) const {
    const auto check = [&](size_t question, int64_t count, Range range) {
      if (range.min <= count && count <= range.max) return;
      shared_.Report(
          kSubscribersCountedName,
          absl::StrCat(absl::StrJoin(Questions()[question].words, " "), " at node ", node_.value(),
                       " counts ", count, ", but the confirmed subscriptions require ",
                       count < range.min ? "at least " : "at most ",
                       count < range.min ? range.min : range.max));
    };
    const Range channel = Expected(kChannel), pattern = Expected(kPattern),
                shard = Expected(kShard);
    check(0, answers[0].reply.items[1].integer, channel);
    check(1, answers[1].reply.items[1].integer, shard);
    check(2, std::ssize(answers[2].reply.items), {channel.min > 0, channel.max > 0});
    check(3, std::ssize(answers[3].reply.items), {shard.min > 0, shard.max > 0});
    check(4, answers[4].reply.integer,
          {pattern.min > 0, INT64_MAX});  // Other clients have patterns too.
    check(5, answers[5].reply.integer, {channel.min + pattern.min, channel.max + pattern.max});
    check(6, answers[6].reply.integer, shard);
  }

  RespClient& client_;
  SharedState& shared_;
  const NodeId node_;  // the node that is asked for the counts
  const std::string name_;
  std::array<Subscriber, 3> subscribers_;
  const Instant began_ = shared_.now();
  Instant round_began_;
};

}  // namespace

void RunSubscriberCounts(RespClient& client, NodeId node) { CountCheck(client, node).Run(); }

}  // namespace paxosstore::sim::resp
