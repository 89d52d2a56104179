#include "core/replica/requests/fairness.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/objects/backoff.h"
#include "core/runtime/runtime.h"

namespace paxosstore {
namespace {

// A replica with more unfinished disk writes than this for the object makes no claim, because it
// would only delay the others.
constexpr auto kWritesInFlightMax = THRESHOLD(kClaimantWrites, uint32_t{64});
// These are the bounds of the pause for which a replica asks while it evaluates a long write.
constexpr Duration kBusyPause = Milliseconds(60), kBusyPauseMost = Milliseconds(500);

Contention& ContentionOf(Object& object) {
  return object.IsContended() ? *object.requests.contention : object.requests.contention.emplace();
}

bool CouldPropose(const Object& object) {
  return !object.log().recovering() && !object.IsCopying() &&
         object.writes_in_flight() <= kWritesInFlightMax;
}

}  // namespace

void Fairness::OnChosen(Object& object, bool is_served) {
  const bool waits = !is_served && std::ranges::any_of(object.requests.queued, &Op::writes);
  if (waits) PassOver(object);
  if (!object.IsContended()) return;
  Contention& contention = *object.requests.contention;
  if (!waits) contention.own.reset();
  contention.busy_at.reset();
  std::erase_if(contention.others, [&](const Contention::Other& other) {
    return other.node == object.log().chosen_value()->id.proposer &&
           other.since < object.log().chosen();
  });
  if (!waits && contention.others.empty() && !contention.delegating.has_value())
    object.requests.contention.reset();
}

// Returns the longest time for which a claim makes the other replicas pause their writes. The pause
// has to cover two log entries: the one in progress and the claimant's. Their disk syncs may take
// longer than `resend_after` on a fast network, so a minimum of up to 32 ms applies.
Duration Fairness::PauseMax() const {
  const Duration for_syncs = std::min(Milliseconds(32), core_->options.request_timeout / 8);
  return std::max(core_->options.resend_after * 2, for_syncs);
}

void Fairness::PassOver(Object& object) {
  const Instant now = core_->Now();
  std::optional<Contention::Own>& own = ContentionOf(object).own;
  if (!own.has_value()) own = Contention::Own{.since = object.log().chosen(), .at = now};
  const bool is_late =
      now - own->at >= core_->options.resend_after && !PLANTED_BUG(kClaimOnlyByCount);
  const bool is_due = ++own->passed_over >= kPassedOverMax || is_late;
  DECISION(object.name, "has been passed over {} times in {} (a claim is due: {})",
           own->passed_over, now - own->at, is_due);
  if (!is_due || now < own->claim_at || !CouldPropose(object)) return;
  if (core_->backlog.IsHalfFull()) return;
  const Duration first =
      own->pause == Duration() ? now - own->at + core_->options.backoff : own->pause;
  own->pause = ExponentialBackoff{first, PauseMax()}.After(own->pause);
  SOMETIMES_IF(own->pause > core_->options.resend_after * 2, kClaimOutlastedResends);
  own->claim_at = now + own->pause * 3;
  own->claimed_until = now + own->pause;
  Claim(object, own->since, own->pause);
}

void Fairness::KeepTurn(Object& object) {
  const Instant now = core_->Now();
  std::optional<Instant>& last = ContentionOf(object).busy_at;
  const Duration elapsed = now - last.value_or(now);
  if (last.has_value() && elapsed < kBusyPause / 4) return;
  last = now;
  // The pause grows with the time between slices, which is long on a slow or busy thread.
  Claim(object, EntryId(), std::clamp(elapsed * 3, kBusyPause, kBusyPauseMost));
}

void Fairness::Claim(const Object& object, EntryId since, Duration pause) {
  ++core_->stats.claims;
  DECISION(object.name, "claims the next entry for {}: it has waited since entry {}", pause, since);
  PaxosMessage message;
  message.object = object.name;
  message.claim = {since, static_cast<uint32_t>(pause.ns / 1000)};
  members_->SendToOthers(object.log().group(), std::make_shared<const Message>(std::move(message)));
}

void Fairness::Receive(NodeId from, const std::string& name, const EntryClaim& claim) {
  // The claim must be recorded even if the object is not in memory, because this replica may write
  // it again at any moment.
  Object* object = objects_->Get(name);
  if (object == nullptr || PLANTED_BUG(kOwnerNeverYields)) return;
  // The pause is extended, because the entry in progress has to be chosen first, and the claimant
  // has to learn it.
  const Instant overdue = core_->Now() - core_->options.resend_after;
  const Duration round_trip =
      std::max(members_->health.RoundTrip(object->log().group()),
               members_->health.detector.RoundTrip(from, overdue).value_or(Duration()));
  const Duration syncs = members_->health.DiskDelay(object->log().group()) * 2;
  const Duration under_way =
      MUTATE(kClaimIgnoresDistance, TimeForWinner(core_->options, round_trip + syncs), Duration());
  const Duration most = claim.since == EntryId() ? kBusyPauseMost : PauseMax();
  const Duration pause = std::min(Microseconds(claim.pause_us), most) + under_way;
  const Instant until = core_->Now() + pause;
  std::vector<Contention::Other>& others = ContentionOf(*object).others;
  std::erase_if(others, [&](const Contention::Other& other) { return other.node == from; });
  others.push_back({from, claim.since, until});
  DECISION(name, "grants node {}, which has waited since entry {}, a pause of {} (round trip: {})",
           from, claim.since, pause, round_trip);
  if (claim.since == EntryId()) core_->scheduler->OnProgress(*object);
  if (PLANTED_BUG(kYieldsForEver)) return;
  core_->seam.executor->After(pause, core_->Guarded([this, name, until] {
    Object* claimed = objects_->Find(name);
    if (claimed == nullptr || !claimed->IsContended()) return;
    const auto ended = [&](const Contention::Other& other) { return other.until <= until; };
    const bool has_yielded = Yields(*claimed);
    if (std::erase_if(claimed->requests.contention->others, ended) == 0) return;
    DECISION(name, "ends the pause that it had granted");
    // This replica could not use its own claim while it yielded, so it may repeat it at once.
    // Otherwise a replica whose claims keep coinciding with older ones would starve.
    std::optional<Contention::Own>& own = claimed->requests.contention->own;
    if (has_yielded && own.has_value()) {
      SOMETIMES_IF(own->claim_at > until, kClaimRepeatedAfterYielding);
      own->claim_at = until;
    }
    core_->scheduler->Reschedule(*claimed);
  }));
}

bool Fairness::Yields(const Object& object) const {
  if (!object.IsContended()) return false;
  const std::optional<Contention::Own>& own = object.requests.contention->own;
  return std::ranges::any_of(
      object.requests.contention->others, [&](const Contention::Other& other) {
        const bool yields =
            !own.has_value() || PLANTED_BUG(kYieldsToYounger) ||
            std::pair(other.since, other.node) < std::pair(own->since, core_->seam.self);
        DECISION_IF(yields, object.name,
                    "yields until {} to node {}, which has waited since entry {}; itself since {}",
                    other.until, other.node, other.since,
                    own.has_value() ? own->since : object.log().pending_entry());
        return yields;
      });
}

}  // namespace paxosstore
