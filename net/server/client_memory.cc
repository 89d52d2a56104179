#include "net/server/client_memory.h"

#include <utility>

#include "core/base/threshold.h"

namespace paxosstore::net {

void ClientMemory::Update(const Usage& usage) {
  const auto clients = clients_.Lock();
  const auto [known, is_new] = clients->try_emplace(usage.client);
  if (is_new || known->second.bytes > 0)
    total_ += usage.bytes - std::exchange(known->second, usage).bytes;
  if (usage.bytes == 0) clients->erase(known);
}

bool ClientMemory::IsUsedUp() const {
  return total_.load() > THRESHOLD(kClientMemoryBytes, budget_);
}

std::optional<ClientMemory::Usage> ClientMemory::Evict(Instant now) {
  const auto clients = clients_.Lock();
  if (!IsUsedUp()) return std::nullopt;
  Usage largest;
  for (auto it = clients->begin(); it != clients->end(); ++it) {
    const Usage& usage = it->second;
    const bool may_go = IsAboveHardLimit() || now - usage.progress_at >= kStalledAfter;
    if (may_go && usage.bytes > largest.bytes) largest = usage;
  }
  if (largest.bytes == 0) return std::nullopt;
  total_ -= std::exchange(clients->at(largest.client).bytes, 0);
  return largest;
}

}  // namespace paxosstore::net
