#include "net/server/subscriptions.h"

#include "core/model/glob.h"

namespace paxosstore::net {

bool Subscriptions::Add(Kind kind, const std::string& name, uint64_t client) {
  clients_[static_cast<size_t>(kind)][name].insert(client);
  return names_[static_cast<size_t>(kind)][client].insert(name).second;
}

bool Subscriptions::Remove(Kind kind, const std::string& name, uint64_t client) {
  auto& clients = clients_[static_cast<size_t>(kind)];
  auto& names = names_[static_cast<size_t>(kind)];
  const auto of_name = clients.find(name);
  if (of_name == clients.end() || of_name->second.erase(client) == 0) return false;
  if (of_name->second.empty()) clients.erase(of_name);
  const auto of_client = names.find(client);
  of_client->second.erase(name);
  if (of_client->second.empty()) names.erase(of_client);
  return true;
}

std::vector<std::string> Subscriptions::Of(Kind kind, uint64_t client) const {
  const auto& names = names_[static_cast<size_t>(kind)];
  const auto found = names.find(client);
  if (found == names.end()) return {};
  return {found->second.begin(), found->second.end()};
}

int64_t Subscriptions::ConfirmedCount(Kind kind, uint64_t client) const {
  const auto count = [&](Kind of) -> int64_t {
    const auto& names = names_[static_cast<size_t>(of)];
    const auto found = names.find(client);
    return found == names.end() ? 0 : std::ssize(found->second);
  };
  return kind == Kind::kShardChannel ? count(kind) : count(Kind::kChannel) + count(Kind::kPattern);
}

std::vector<Subscriptions::Listener> Subscriptions::ListenersTo(Kind kind,
                                                                std::string_view channel) const {
  std::vector<Listener> listeners;
  const auto found = clients(kind).find(channel);
  if (found != clients(kind).end()) {
    for (const uint64_t client : found->second) listeners.push_back({client, {}});
  }
  if (kind == Kind::kShardChannel) return listeners;
  for (const auto& [pattern, clients] : clients(Kind::kPattern)) {
    if (!model::MatchesGlob(channel, pattern)) continue;
    for (const uint64_t client : clients) listeners.push_back({client, pattern});
  }
  return listeners;
}

}  // namespace paxosstore::net
