#include "core/replica/requests/expiry.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

constexpr Duration kLookEvery = Milliseconds(100);
// The other replicas leave an expired key to the preferred replica for this long.
constexpr auto kPreferredTimeoutSeconds = THRESHOLD(kExpiredSeconds, uint32_t{3});
// A replica with a backlog of expired keys must remove the oldest one at least this often, or the
// other replicas remove them too. Each replica examines only the keys that expired first, so one
// slow replica would otherwise delay the removal of all later keys.
constexpr Duration kProgressTimeout = Seconds(1);
// One check loads at most this many bytes of objects, because nothing is evicted before the turn
// ends.
constexpr auto kLoadedBytesMax = THRESHOLD(kExpiryLoadedBytes, uint64_t{16} << 20);

bool HasExpired(const Object& object, uint32_t now_s) {
  const ValuePtr& newest = object.log().chosen_value();
  return newest != nullptr && newest->expiry.keys > 0 && newest->expiry.first_s <= now_s;
}

}  // namespace

void Expiry::Start() {
  core_->seam.executor->After(kLookEvery, core_->Guarded([this] {
    RemoveExpired();
    Start();
  }));
}

void Expiry::RemoveExpired() {
  const int64_t now_ms = members_->wall_clock.TimeOrNone();
  if (now_ms == model::kNoTime || stopped_ || PLANTED_BUG(kExpiredOnlyIfAsked)) return;
  const auto now_s = static_cast<uint32_t>(std::clamp<int64_t>(now_ms / 1000, 0, UINT32_MAX));
  UpdateProgress(now_s);
  if (core_->failed) return;
  struct Due {
    std::string name;
    bool ours;
  };
  std::vector<Due> due;
  core_->seam.store->VisitExpired(
      now_s, core_->options.expire_objects, [&](std::string_view name, uint32_t first_s) {
        if (members_->groups.Of(name) == nullptr) return;
        due.push_back({std::string(name), ShouldRemove(name, now_s - first_s)});
      });
  const uint64_t bytes_max = objects_->resident().bytes() + kLoadedBytesMax;
  if (CROSSES(kExpiredObjects, due.size() >= core_->options.expire_objects)) {
    // In a backlog, progress is tracked before keys are overdue. Once replicas compete, the last
    // writer wins most entries, so the preferred replica could no longer show any progress.
    for (const auto& [name, ours] : due) {
      if (ours) continue;
      std::optional<std::string>& oldest = progress_[members_->Preferred(name)].oldest;
      if (!oldest.has_value()) oldest = name;
    }
  }
  for (const auto& [name, ours] : due) {
    if (CROSSES(kExpiryLoadedBytes, objects_->resident().bytes() > bytes_max)) return;
    Object* object = objects_->Get(name);
    if (object == nullptr) return;
    if (object->Idle() && !object->log().recovering()) Inspect(*object, ours, now_s);
  }
}

void Expiry::UpdateProgress(uint32_t now_s) {
  for (auto& [node, progress] : progress_) {
    const std::optional<std::string> name = std::exchange(progress.oldest, std::nullopt);
    const Object* const object = name.has_value() ? objects_->Get(*name) : nullptr;
    if (object == nullptr || HasExpired(*object, now_s) || object->log().HoldsPendingValue())
      continue;
    const ValuePtr& newest = object->log().chosen_value();
    if (newest == nullptr || newest->id.proposer != node) continue;
    DECISION(*name, "leaves overdue keys to node {}, which has just removed its oldest one", node);
    progress.awaited_until = core_->Now() + kProgressTimeout;
  }
}

bool Expiry::ShouldRemove(std::string_view object, uint32_t age_s) {
  const NodeId preferred = members_->Preferred(object);
  if (preferred == core_->seam.self) return true;
  if (age_s < kPreferredTimeoutSeconds) return false;
  Progress& progress = progress_[preferred];
  if (!progress.oldest.has_value()) progress.oldest = object;
  return core_->TimeOfTurn() >= progress.awaited_until;
}

void Expiry::Inspect(Object& object, bool ours, uint32_t now_s) {
  if (!HasExpired(object, now_s)) {
    // The store does not know the outcome of the object's last entry yet. Unless that is resolved,
    // the store would report the object as expired forever.
    if (object.log().needs_mark()) return objects_->writer.MarkChosen(object);
    if (object.log().HoldsPendingValue()) objects_->Settle(object);
  } else if (ours) {
    SOMETIMES(kExpiredUnasked);
    DECISION(object.name, "queues the removal of keys that have expired by {} s", now_s);
    auto op = std::make_unique<Op>();
    op->expire = op->writes = true;
    op->done = [](const Result&) {};
    queue_->Add(object, std::move(op));
  }
}

}  // namespace paxosstore
