// SUBSCRIBE, PSUBSCRIBE, UNSUBSCRIBE, PUNSUBSCRIBE, PUBLISH and PUBSUB. The first four reply with
// one pushed message for each channel or pattern.
#include <set>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/errors.h"
#include "core/model/glob.h"
#include "net/server/loops.h"
#include "net/server/outcome.h"
#include "net/server/server_command.h"
#include "net/server/subscribers.h"

namespace paxosstore::net {
namespace {

using model::Reply;
using Kind = Subscriptions::Kind;

void Confirm(ServerCall& call, std::string_view what, Reply name) {
  Session& session = call.client.session();
  session.subscriptions = call.core.subscriptions.Lock()->CountOf(session.id);
  call.client.Push(Reply::Array({Reply::Bulk(std::string(what)), std::move(name),
                                 Reply::Integer(static_cast<int64_t>(session.subscriptions))}));
}

OptionalReply Add(ServerCall& call, Kind kind, std::string_view what) {
  if (!MayHaveSubscribers(call.core)) return ClusterDownError();
  const uint64_t client = call.client.session().id;
  // The connection may be closed during the loop if the confirmations exceed its output limit.
  for (size_t i = 1; i < call.argv.size() && call.core.clients.contains(client); ++i) {
    call.core.subscriptions.Lock()->Add(kind, call.argv[i], client);
    DECISION(kWholeNode, "subscribes connection {} to {}", client, call.argv[i]);
    Confirm(call, what, Reply::Bulk(call.argv[i]));
  }
  return std::nullopt;
}

OptionalReply Remove(ServerCall& call, Kind kind, std::string_view what) {
  const uint64_t client = call.client.session().id;
  std::vector<std::string> names(call.argv.begin() + 1, call.argv.end());
  if (names.empty()) names = call.core.subscriptions.Lock()->Of(kind, client);
  for (const std::string& name : names) {
    call.core.subscriptions.Lock()->Remove(kind, name, client);
    Confirm(call, what, Reply::Bulk(name));
  }
  if (names.empty()) Confirm(call, what, Reply::Null());
  return std::nullopt;
}

// The other loops look up their subscribers again on delivery, because no message may follow an
// UNSUBSCRIBE.
Reply DeliverToAll(ServerCall& call, const std::string& channel, const std::string& message) {
  int64_t count = Deliver(call.core, channel, message);
  for (ServerCore& there : call.core.shared->cores) {
    if (&there == &call.core) continue;
    const int64_t listeners = std::ssize(there.subscriptions.Lock()->ListenersTo(channel));
    DECISION_IF(listeners > 0, kWholeNode, "finds {} subscribers of {} on loop {}", listeners,
                channel, there.thread);
    if (listeners == 0 || PLANTED_BUG(kOtherLoopsMissMessage)) continue;
    count += listeners;
    NotifyLoop(call.core, call.client, there,
               [channel, message](ServerCore& core) { Deliver(core, channel, message); });
  }
  DECISION(kWholeNode, "delivers {} on channel {} to {} subscribers", message, channel, count);
  return Reply::Integer(count);
}

// While the relay is congested, the reply is delayed, and so are the client's later commands.
void RelayToPeers(ServerCall& call, const std::string& channel, const std::string& message) {
  ServerCore& here = call.core;
  ServerCore& first = here.shared->cores.front();
  Relay& relay = *here.shared->relay;
  if (&here == &first) {
    relay.Send(channel, message);
    if (relay.IsCongested()) relay.AwaitLag(Relay::kLagBytesMax, call.client.Hold());
    return;
  }
  Work go_on = [&here, held = call.client.Hold()]() mutable {
    here.executor->Post(std::move(held));
  };
  first.executor->Post([&relay, channel, message, go_on = std::move(go_on)]() mutable {
    relay.Send(channel, message);
    relay.AwaitLag(Relay::kLagBytesMax, std::move(go_on));
  });
}

// Returns the channels or patterns to which any client of the node subscribes.
std::set<std::string> NamesInUse(SharedState& shared, Kind kind) {
  std::set<std::string> names;
  for (ServerCore& core : shared.cores) {
    const auto subscriptions = core.subscriptions.Lock();
    for (const auto& [name, clients] : subscriptions->clients(kind)) names.insert(name);
  }
  return names;
}

}  // namespace

OptionalReply Subscribe(ServerCall& call) { return Add(call, Kind::kChannel, "subscribe"); }
OptionalReply PatternSubscribe(ServerCall& call) { return Add(call, Kind::kPattern, "psubscribe"); }
OptionalReply Unsubscribe(ServerCall& call) { return Remove(call, Kind::kChannel, "unsubscribe"); }
OptionalReply PatternUnsubscribe(ServerCall& call) {
  return Remove(call, Kind::kPattern, "punsubscribe");
}

OptionalReply Publish(ServerCall& call) {
  RelayToPeers(call, call.argv[1], call.argv[2]);
  return DeliverToAll(call, call.argv[1], call.argv[2]);
}

OptionalReply ClusterDeliver(ServerCall& call) {
  return DeliverToAll(call, call.argv[2], call.argv[3]);
}

OptionalReply PubsubChannels(ServerCall& call) {
  if (call.argv.size() > 3) return model::WrongArityError("pubsub|channels");
  std::vector<Reply> names;
  for (const std::string& name : NamesInUse(*call.core.shared, Kind::kChannel)) {
    if (call.argv.size() == 3 && !model::MatchesGlob(name, call.argv[2])) continue;
    names.push_back(Reply::Bulk(name));
  }
  return Reply::Array(std::move(names));
}

OptionalReply PubsubNumsub(ServerCall& call) {
  std::vector<Reply> counts;
  for (size_t i = 2; i < call.argv.size(); ++i) {
    size_t count = 0;
    for (ServerCore& core : call.core.shared->cores) {
      const auto subscriptions = core.subscriptions.Lock();
      const auto& channels = subscriptions->clients(Kind::kChannel);
      const auto found = channels.find(call.argv[i]);
      if (found != channels.end()) count += found->second.size();
    }
    counts.push_back(Reply::Bulk(call.argv[i]));
    counts.push_back(Reply::Integer(static_cast<int64_t>(count)));
  }
  return Reply::Array(std::move(counts));
}

OptionalReply PubsubNumpat(ServerCall& call) {
  return Reply::Integer(std::ssize(NamesInUse(*call.core.shared, Kind::kPattern)));
}

}  // namespace paxosstore::net
