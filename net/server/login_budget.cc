#include "net/server/login_budget.h"

#include <algorithm>

namespace paxosstore::net {

Duration LoginBudget::AcceptDelay(Instant now) const {
  if (places_.size() < kPlaces) return Duration();
  return std::max(places_.begin()->second.since + kGrace - now, Duration());
}

std::optional<LoginBudget::Holder> LoginBudget::Enter(Holder holder, Instant now) {
  places_[holder.client] = {now, holder.loop};
  if (places_.size() <= kPlaces) return std::nullopt;
  const auto [client, oldest] = *places_.begin();
  places_.erase(client);
  if (!oldest.open) return std::nullopt;
  return Holder{client, oldest.loop};
}

std::optional<LoginBudget::Holder> LoginBudget::EvictOldest() {
  for (auto& [client, place] : places_) {
    if (!place.open) continue;
    place.open = false;
    return Holder{client, place.loop};
  }
  return std::nullopt;
}

void LoginBudget::OnClosed(uint64_t client) {
  if (const auto place = places_.find(client); place != places_.end()) place->second.open = false;
}

Duration LoginBudget::Charge(size_t bytes, Instant now) {
  const Duration cost = kStepCost * static_cast<int64_t>(1 + bytes / 1024);
  const Instant rested = now - kBurst;
  paid_until_ = std::min(std::max(paid_until_.value_or(rested), rested) + cost, now + kPauseMax);
  return std::max(*paid_until_ - now, Duration());
}

}  // namespace paxosstore::net
