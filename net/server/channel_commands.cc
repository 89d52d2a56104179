// The pub/sub commands. Those that subscribe or unsubscribe reply with one pushed message for each
// channel or pattern.
#include <set>
#include <utility>

#include "core/base/decision.h"
#include "core/base/threshold.h"
#include "core/model/errors.h"
#include "core/model/glob.h"
#include "net/server/count_sync.h"
#include "net/server/outcome.h"
#include "net/server/publish.h"
#include "net/server/server_command.h"
#include "net/server/subscribers.h"

namespace paxosstore::net {
namespace {

using model::Reply;
using Kind = Subscriptions::Kind;

// The names to which clients subscribe are copied to all nodes. These limits bound the size of one
// message between nodes, and the memory that the clients of one node can take at the others.
constexpr size_t kSubscribedNameBytesMax = 64 << 10;
constexpr auto kSubscribedBytesMax = THRESHOLD(kSubscribedBytes, uint64_t{256} << 20);

// Subscribes the client to `names` if `delta` is 1, and unsubscribes it if `delta` is -1. The
// change takes effect at once, so every subscriber that another node counts also gets the message.
// The confirmations, and the messages behind them, are sent when the other nodes know of the
// change.
void ChangeSubscriptions(ServerCall& call, Kind kind, const std::vector<std::string>& names,
                         int delta, const std::string& what) {
  Session& session = call.client.session();
  if (!call.core.clients.contains(session.id)) return;
  std::vector<std::string> changed;
  std::vector<int64_t> counts;
  for (const std::string& name : names) {
    DECISION_IF(delta > 0, kWholeNode, "subscribes connection {} to {}", session.id, name);
    const auto all = call.core.subscriptions.Lock();
    if (delta > 0 ? all->Add(kind, name, session.id) : all->Remove(kind, name, session.id)) {
      changed.push_back(name);
      session.subscriptions += delta;
    }
    counts.push_back(all->ConfirmedCount(kind, session.id));
  }
  if (names.empty())
    counts.push_back(call.core.subscriptions.Lock()->ConfirmedCount(kind, session.id));
  call.core.shared->relay->counts().Announce(call.core, kind, std::move(changed), delta,
                                             call.client.HoldOutput());
  // The connection may be closed during the loop if the confirmations exceed its output limit.
  for (size_t i = 0; i < counts.size() && call.core.clients.contains(session.id); ++i) {
    Reply name = names.empty() ? Reply::Null() : Reply::Bulk(names[i]);
    call.client.Push(Reply::Array({Reply::Bulk(what), std::move(name), Reply::Integer(counts[i])}));
  }
}

OptionalReply Add(ServerCall& call, Kind kind, const std::string& what) {
  if (!MayHaveSubscribers(call.core)) return ClusterDownError();
  const std::vector<std::string> names(call.argv.begin() + 1, call.argv.end());
  uint64_t bytes = call.core.shared->relay->counts().local_bytes();
  for (const std::string& name : names) {
    if (name.size() > kSubscribedNameBytesMax)
      return Reply::Error("ERR cannot subscribe to a channel or pattern of more than 64 KiB");
    bytes += CountFeed::SizeOf(name);
  }
  if (bytes > kSubscribedBytesMax) {
    return Reply::Error(
        "ERR the subscriptions at this node would exceed 256 MiB; unsubscribe or use another node");
  }
  ChangeSubscriptions(call, kind, names, 1, what);
  return std::nullopt;
}

OptionalReply Remove(ServerCall& call, Kind kind, const std::string& what) {
  std::vector<std::string> names(call.argv.begin() + 1, call.argv.end());
  if (names.empty()) names = call.core.subscriptions.Lock()->Of(kind, call.client.session().id);
  ChangeSubscriptions(call, kind, names, -1, what);
  return std::nullopt;
}

// Returns the channels or patterns to which any client of the cluster subscribes.
std::set<std::string> NamesInUse(SharedState& shared, Kind kind) {
  std::set<std::string> names;
  shared.relay->counts().remote().Lock()->CollectNames(kind, names);
  for (ServerCore& core : shared.cores) {
    const auto subscriptions = core.subscriptions.Lock();
    for (const auto& [name, clients] : subscriptions->clients(kind)) names.insert(name);
  }
  return names;
}

Reply ListChannels(ServerCall& call, Kind kind, std::string_view command) {
  if (call.argv.size() > 3) return model::WrongArityError(command);
  std::vector<Reply> names;
  for (const std::string& name : NamesInUse(*call.core.shared, kind)) {
    if (call.argv.size() == 3 && !model::MatchesGlob(name, call.argv[2])) continue;
    names.push_back(Reply::Bulk(name));
  }
  return Reply::Array(std::move(names));
}

Reply CountSubscribers(ServerCall& call, Kind kind) {
  SharedState& shared = *call.core.shared;
  std::vector<Reply> counts;
  for (size_t i = 2; i < call.argv.size(); ++i) {
    int64_t count = shared.relay->counts().remote().Lock()->Subscribers(kind, call.argv[i]);
    for (ServerCore& core : shared.cores) {
      const auto subscriptions = core.subscriptions.Lock();
      const auto& channels = subscriptions->clients(kind);
      const auto found = channels.find(call.argv[i]);
      if (found != channels.end()) count += std::ssize(found->second);
    }
    counts.push_back(Reply::Bulk(call.argv[i]));
    counts.push_back(Reply::Integer(count));
  }
  return Reply::Array(std::move(counts));
}

}  // namespace

OptionalReply Subscribe(ServerCall& call) { return Add(call, Kind::kChannel, "subscribe"); }
OptionalReply PatternSubscribe(ServerCall& call) { return Add(call, Kind::kPattern, "psubscribe"); }
OptionalReply ShardSubscribe(ServerCall& call) {
  return Add(call, Kind::kShardChannel, "ssubscribe");
}
OptionalReply Unsubscribe(ServerCall& call) { return Remove(call, Kind::kChannel, "unsubscribe"); }
OptionalReply PatternUnsubscribe(ServerCall& call) {
  return Remove(call, Kind::kPattern, "punsubscribe");
}
OptionalReply ShardUnsubscribe(ServerCall& call) {
  return Remove(call, Kind::kShardChannel, "sunsubscribe");
}

OptionalReply Publish(ServerCall& call) {
  return Reply::Integer(
      PublishMessage(call.core, call.client, Kind::kChannel, call.argv[1], call.argv[2]));
}

OptionalReply ShardPublish(ServerCall& call) {
  return Reply::Integer(
      PublishMessage(call.core, call.client, Kind::kShardChannel, call.argv[1], call.argv[2]));
}

OptionalReply PubsubChannels(ServerCall& call) {
  return ListChannels(call, Kind::kChannel, "pubsub|channels");
}
OptionalReply PubsubShardChannels(ServerCall& call) {
  return ListChannels(call, Kind::kShardChannel, "pubsub|shardchannels");
}
OptionalReply PubsubNumsub(ServerCall& call) { return CountSubscribers(call, Kind::kChannel); }
OptionalReply PubsubShardNumsub(ServerCall& call) {
  return CountSubscribers(call, Kind::kShardChannel);
}
OptionalReply PubsubNumpat(ServerCall& call) {
  return Reply::Integer(std::ssize(NamesInUse(*call.core.shared, Kind::kPattern)));
}

}  // namespace paxosstore::net
