#include "net/server/subscribers.h"

#include <spdlog/logger.h>

#include <utility>
#include <vector>

#include "net/server/count_sync.h"

namespace paxosstore::net {

using model::Reply;

int64_t Deliver(ServerCore& core, SubscriptionKind kind, const std::string& channel,
                const std::string& message) {
  const char* const type = kind == SubscriptionKind::kShardChannel ? "smessage" : "message";
  int64_t count = 0;
  const auto listeners = core.subscriptions.Lock()->ListenersTo(kind, channel);
  for (const Subscriptions::Listener& listener : listeners) {
    const auto client = core.clients.find(listener.client);
    if (client == core.clients.end()) continue;  // an earlier Push closed it as too slow
    const std::vector<std::string> words =
        listener.pattern.has_value()
            ? std::vector<std::string>{"pmessage", *listener.pattern, channel, message}
            : std::vector<std::string>{type, channel, message};
    client->second->Push(Reply::Array(model::Bulks(words)));
    ++count;
  }
  return count;
}

void EndSubscriptions(ServerCore& core, uint64_t client) {
  for (size_t i = 0; i < kSubscriptionKinds; ++i) {
    const auto kind = static_cast<SubscriptionKind>(i);
    std::vector<std::string> names = core.subscriptions.Lock()->Of(kind, client);
    if (names.empty()) continue;
    for (const std::string& name : names) core.subscriptions.Lock()->Remove(kind, name, client);
    core.shared->relay->counts().Announce(core, kind, std::move(names), -1, nullptr);
  }
}

size_t DisconnectSubscribers(ServerCore& core) {
  std::vector<ServerClient*> subscribers;
  for (const auto& [id, client] : core.clients) {
    if (client->session().subscriptions > 0) subscribers.push_back(client);
  }
  for (ServerClient* subscriber : subscribers) subscriber->Kill();
  core.counters.subscribers_disconnected += subscribers.size();
  return subscribers.size();
}

// Published messages do not go through any group's log. So a group without a quorum does not stop
// them, as long as most nodes are connected.
bool MayHaveSubscribers(const ServerCore& core) {
  return 2 * core.node.down.size() < core.node.all.size() || core.backend->QuorumReachable();
}

void CheckSubscribers(ServerCore& core) {
  if (core.backend == nullptr || MayHaveSubscribers(core)) return;
  if (const size_t count = DisconnectSubscribers(core); count > 0)
    core.log->warn("disconnected {} subscriber(s): this node cannot reach a quorum", count);
}

}  // namespace paxosstore::net
