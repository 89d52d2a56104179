#include "sim/store/clients/cancelled_wait.h"

#include <algorithm>
#include <string>
#include <vector>

#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "core/replica/requests/change_watch.h"
#include "core/replica/requests/requests.h"
#include "sim/store/oracles/fault_free.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kWaitTick = Milliseconds(100);
constexpr Duration kLongTimeoutMax = Seconds(6);

// Returns how long a waiter may take to wake up after a write. A replica that has missed a commit
// notice finishes the entry by itself after `settle_after`. A node without a replica asks again
// after ChangeWatch::kMost. Its read may be behind other requests.
Duration WakeBound(const WorldOptions& options) {
  return options.shard->settle_after * 2 + ChangeWatch::kMost + LongestRoundTrip(options) * 64;
}

// Returns how long a waiter may take to wake up after its node has reached a majority again.
Duration WakeBoundAfterFault(const WorldOptions& options) {
  const Duration slower_resends = (options.shard->resend_after - ShardOptions().resend_after) * 16;
  return std::max(WakeBound(options), Seconds(2) + std::max(slower_resends, Duration()) +
                                          LongestRoundTrip(options) * 64);
}

// Returns the time from which `node` and a majority of the object's replicas are healthy. A replica
// that has lost data needs all others to vote again, so after such a loss all have to be healthy.
Instant MajorityHealthyFrom(World& world, NodeId node, const std::string& object) {
  const auto healthy_from = [&](NodeId one) {
    return world.health().HealthyFrom(one).value_or(Instant());
  };
  std::vector<Instant> times;
  bool needs_all = false;
  for (const NodeId holder : world.HoldersOf(object)) {
    times.push_back(healthy_from(holder));
    needs_all |= world.replica(holder, object).HasLostData();
  }
  std::ranges::sort(times);
  return std::max(healthy_from(node), needs_all ? times.back() : times[times.size() / 2]);
}

}  // namespace

const Operation* FindOverslept(const std::vector<Operation>& operations, const EndedWait& wait,
                               Duration bound) {
  if (wait.version == EntryId() || wait.answered_at - wait.arrived_at <= bound) return nullptr;
  // A waiter only pops after it has seen an element, so the element was there one entry earlier.
  const uint64_t first_missed = wait.took ? wait.version.value() - 1 : wait.version.value() + 1;
  for (const Operation& write : operations) {
    if (write.fate == Fate::kOk && write.effect_entry != EntryId() &&
        write.effect_entry.value() >= first_missed && write.version == write.effect_entry &&
        wait.answered_at - write.ended_at > bound) {
      return &write;
    }
  }
  return nullptr;
}

CancelledWait::CancelledWait(const ShardClient* client, const Target& target)
    : client_(client),
      target_(target),
      arrived_at_(client->world().now()),
      refused_before_(client->world().stats().refused),
      configuration_(ConfigurationOfObject(client->world(), client->NameOf(target.handle.object))),
      ticked_at_(client->world().clock(target.node).Now()),
      heard_(CountHeard()) {
  // Short timeouts race with the request's first read and with its pop. Long ones outlast faults.
  RandomStream random = client_->draws().At(purposes::kCommand, target_.number, 2);
  const bool is_long = !target_.is_pipelined && random.Below(2) == 0;
  timeout_ = random.Between(
      {}, is_long ? kLongTimeoutMax : Microseconds(int64_t{200} << random.Below(11)));
  timeout_max_ = is_long ? kLongTimeoutMax : timeout_;
  with_error_ = random.Below(2) == 0;
  TickLater();
}

ReplicaHost& CancelledWait::host() const {
  return client_->world().HostOf(target_.node, client_->NameOf(target_.handle.object));
}

uint64_t CancelledWait::CountHeard() const {
  uint64_t heard = 0;
  for (const NodeId other : client_->world().nodes()) {
    if (other == target_.node) continue;
    heard += client_->world().network().counters(other, target_.node).delivered;
  }
  return heard;
}

// Time is counted in small steps, so that a pause of the node counts as one step.
void CancelledWait::TickLater() {
  const Duration step = std::min(kWaitTick, timeout_ - waited_);
  tick_ = client_->AfterAt(host(), step, [this, step] { Tick(step); });
}

void CancelledWait::Tick(Duration step) {
  waited_ = waited_ + step;
  const Instant clock = client_->world().clock(target_.node).Now();
  const uint64_t heard = CountHeard();
  isolated_for_ = heard == heard_ ? isolated_for_ + std::min(step, clock - ticked_at_) : Duration();
  heard_ = heard;
  ticked_at_ = clock;
  NoteRefusals();
  // A wait is judged by its answer. If its node is cut off, it is cancelled just after the node has
  // had to catch up, because later requests for the object would hide that it has not.
  World& world = client_->world();
  if (world.health().Among({target_.node}, world.now()) == NodeFault::kCutOff)
    timeout_ =
        std::min(timeout_max_, waited_ + WakeBoundAfterFault(world.options()) + kWaitTick * 2);
  if (waited_ < timeout_ && !client_->group().answers_expected && !client_->group().stopped)
    return TickLater();
  Router* const router = host().router();
  const std::string& object = client_->NameOf(target_.handle.object);
  if (router != nullptr && router->StopWaiting(object, target_.waiter, with_error_)) {
    cancelled_at_ = client_->world().now();
  }
}

// An overloaded replica may refuse the reads of a waiter, which then has to try again.
void CancelledWait::NoteRefusals() {
  const uint64_t refused = client_->world().stats().refused;
  if (std::exchange(refused_before_, refused) != refused) refused_at_ = client_->world().now();
}

bool CancelledWait::IsCancellation(const Result& result) const {
  if (!cancelled_at_.has_value() || result.replies.size() != 1) return false;
  const model::Reply& reply = result.replies[0];
  return reply.kind == model::Reply::Kind::kNullArray ||
         (reply.kind == model::Reply::Kind::kError && reply.text.starts_with("UNBLOCKED"));
}

// A replica detects its isolation when heartbeats stop. A node without a replica detects it when
// its forwarded request times out. The waiters are refused within two seconds after that.
std::optional<Duration> CancelledWait::IsolationBound() const {
  World& world = client_->world();
  const auto& groups =
      world.oracles().ledger().Of(client_->NameOf(target_.handle.object)).members.configurations;
  if (std::ranges::any_of(groups, [](const auto& group) { return group.size() == 1; })) {
    return std::nullopt;
  }
  const ShardOptions& shard = *world.options().shard;
  Duration notices = shard.heartbeat_every * (shard.silent_heartbeats_max + 1);
  if (groups.size() > 1 || std::ranges::count(groups[0], target_.node) == 0) {
    notices = std::max(notices, shard.request_timeout * 2 + ChangeWatch::kMost);
  }
  return notices + Seconds(2);
}

void CancelledWait::OnReply(const Result& result) {
  World& world = client_->world();
  world.queue().Cancel(tick_);
  paxsim::Tally& tally = world.judge().tally(kWaitersWakeName);
  if (tally.ExemptIf(target_.is_pipelined, "the waiter may be behind another one")) return;
  const Operation& waiter = world.history().at(target_.handle);
  const auto fail = [&](const std::string& what) {
    world.judge().Fail(kWaitersWakeName,
                       "node " + ToString(target_.node) + " " + what + ": " + ToString(waiter));
  };
  // A request whose pop is in flight may keep waiting. Its cancellation is not answered at once.
  if (IsCancellation(result) && cancelled_at_ == world.now() &&
      isolated_for_ > IsolationBound().value_or(isolated_for_)) {
    fail("has received nothing from any other node for " + ToString(isolated_for_) +
         ", but keeps a waiter");
  }
  NoteRefusals();
  const bool is_calm = IsFaultFreeSince(world, arrived_at_) && !refused_at_.has_value();
  if (is_calm && result.outcome == Outcome::kRefused && result.reason == kGivenAway) {
    fail("has refused a waiter because its key moves");
  }
  const std::string& object = client_->NameOf(target_.handle.object);
  if (tally.ExemptIf(result.outcome != Outcome::kOk, "the wait has ended with an error") ||
      tally.ExemptIf(ConfigurationOfObject(world, object) != configuration_, kMembersChanged) ||
      tally.ExemptIf(world.options().link.loss.numerator != 0, kLossyLinks) ||
      tally.ExemptIf(world.MayBeLost(object), kMajorityDamaged)) {
    return;
  }
  const bool took = !IsCancellation(result) &&
                    result.replies.at(0).kind != model::Reply::Kind::kNullArray &&
                    waiter.commands[0].MayWrite();
  const Instant from = is_calm ? arrived_at_
                               : std::max(refused_at_.value_or(arrived_at_),
                                          MajorityHealthyFrom(world, target_.node, object));
  if (!Judges(tally, from > world.now() ? kNoHealthyMajority : nullptr)) return;
  const Duration bound =
      is_calm ? WakeBound(world.options()) : WakeBoundAfterFault(world.options());
  const EndedWait wait{from, world.now(), result.version, took};
  if (const Operation* missed =
          FindOverslept(world.history().of(target_.handle.object), wait, bound)) {
    fail("has let a waiter sleep for " + ToString(world.now() - missed->ended_at) + " after " +
         ToString(*missed));
  }
}

}  // namespace paxosstore::sim
