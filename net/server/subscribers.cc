#include "net/server/subscribers.h"

#include <spdlog/logger.h>

#include <vector>

namespace paxosstore::net {

using model::Reply;

int64_t Deliver(ServerCore& core, const std::string& channel, const std::string& message) {
  int64_t count = 0;
  const auto listeners = core.subscriptions.Lock()->ListenersTo(channel);
  for (const Subscriptions::Listener& listener : listeners) {
    const auto client = core.clients.find(listener.client);
    if (client == core.clients.end()) continue;  // an earlier Push closed it as too slow
    const std::vector<std::string> words =
        listener.pattern.has_value()
            ? std::vector<std::string>{"pmessage", *listener.pattern, channel, message}
            : std::vector<std::string>{"message", channel, message};
    client->second->Push(Reply::Array(model::Bulks(words)));
    ++count;
  }
  return count;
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
