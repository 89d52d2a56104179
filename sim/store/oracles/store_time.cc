// Oracle "the time is right": the times by which a replica evaluates commands are what
// docs/OPERATIONS.md promises under "Clocks".
//
// - No key expires early because of a single wrong clock: the time up to which keys have expired
//   is not after the second highest clock.
// - A single wrong clock neither moves the beginning of a time to live nor keeps a key alive.
// - With correct clocks, a time to live begins at the true time.
// - With correct clocks in a healthy cluster, the time is known, and keys expire soon after their
//   deadline.
#include <algorithm>
#include <map>

#include "core/model/object_state.h"
#include "core/replica/context/shard_options.h"
#include "core/runtime/runtime.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

constexpr int64_t kNanosInMs = 1'000'000;
// A node that cannot distinguish a delay from a wrong clock trusts its own clock only this far.
constexpr int64_t kTrustedAheadMs = 10'000;
// Clocks show whole milliseconds.
constexpr int64_t kRoundingMs = 2;

class StoreTime final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  void OnClockFault(NodeId node, Duration jump, int64_t drift) override {
    drift_max_ = std::max(drift_max_, drift);
    has_drifted_ |= drift != 0;
    if (jump != Duration()) jumped_at_[node] = Now();
    WallError& error = errors_[node.value()];
    error.offset = error.offset + jump;
    error.offset_max = std::max(error.offset_max, error.offset);
    std::vector<Duration> all;
    for (const WallError& one : errors_) all.push_back(one.offset_max);
    std::sort(all.rbegin(), all.rend());
    // Changes of members keep at least three replicas.
    ahead_max_ = all[options_.nodes == 1 ? 0 : 1];
  }

  void OnMembers(NodeId, ShardId, const Configuration&) override { members_changed_at_ = Now(); }

  void OnEvaluating(NodeId node, std::string_view object,
                    const model::ObjectState& state) override {
    tally().Judged();
    const bool wrong = cluster().clocks_were_wrong();
    const int64_t elapsed_ms = Now().ns / kNanosInMs,
                  true_ms = SimClock::kWallStart.ms + elapsed_ms;
    const int64_t expired_ms = state.expired_upto_ms();
    const auto fail = [&](const std::string& what) {
      Fail("node " + ToString(node) + " evaluates " + std::string(object) + " " + what);
    };
    // A replica extrapolates the clock readings that it has received with its monotonic clock,
    // which may be fast.
    const int64_t ahead_ms =
        expired_ms - true_ms - elapsed_ms * drift_max_ / 1'000'000 - (wrong ? kRoundingMs : 0);
    if (ahead_ms > ahead_max_.ns / kNanosInMs) {
      return fail("and expires keys " + std::to_string(expired_ms - true_ms) +
                  " ms early, although at most one clock is so far ahead");
    }
    if (wrong) {
      if (const char* what = JudgeWithWrongClock(cluster().replica(node, object), state, true_ms))
        fail(std::string(what) + ", although only one clock is wrong");
    }
    if (!true_time_.JudgedUnless(wrong, "a clock has been wrong")) return;
    const char* const unsettled = WhyUnsettled(cluster().replica(node, object));
    const bool is_settled = unsettled == nullptr;
    is_settled ? prompt_.Judged() : prompt_.Exempt(unsettled);
    if (state.stamp_ms == model::kNoTime) {
      if (is_settled) fail("without knowing the time, although all nodes are healthy");
    } else if (state.stamp_ms > true_ms + kRoundingMs ||
               state.stamp_ms < std::min(true_ms, expired_ms + kTrustedAheadMs)) {
      fail("at a time that is off by " + std::to_string(state.stamp_ms - true_ms) +
           " ms, although all clocks are correct");
    } else if (true_ms - expired_ms > lag_max_.ns / kNanosInMs && is_settled) {
      fail("and expires keys " + std::to_string(true_ms - expired_ms) +
           " ms late, although all nodes are healthy");
    }
  }

 private:
  struct WallError {
    Duration offset;
    // The furthest that this node's wall clock has ever been ahead. It matters because the other
    // nodes remember the clock readings that they have received.
    Duration offset_max;
  };

  // Returns what is wrong with the times of `state`, or null.
  const char* JudgeWithWrongClock(const ObservedReplica& self, const model::ObjectState& state,
                                  int64_t true_ms) {
    if (one_wrong_.ExemptIf(has_drifted_ || jumped_at_.size() > 1 || options_.nodes == 1,
                            "a clock has drifted, or too many have jumped"))
      return nullptr;
    // A reading of another clock may have been under way since the run began.
    if (state.stamp_ms != model::kNoTime &&
        state.stamp_ms < SimClock::kWallStart.ms - kTrustedAheadMs - kRoundingMs)
      return "at a time that is long past";
    const bool is_settled =
        Now() >= jumped_at_.begin()->second + Settling() && WhyUnsettled(self) == nullptr;
    if (!one_wrong_.JudgedUnless(!is_settled, "the node may lack recent readings of the clocks"))
      return nullptr;
    const int64_t lag_ms = lag_max_.ns / kNanosInMs;
    if (state.stamp_ms == model::kNoTime) return "without knowing the time";
    if (state.stamp_ms > true_ms + lag_ms) return "at a time in the future";
    return state.expired_upto_ms() < true_ms - lag_ms ? "and expires keys late" : nullptr;
  }

  Duration Settling() const { return options_.shard->heartbeat_every * 2 + lag_max_; }

  // Returns why `self` may lack recent clock readings of the other members, or null.
  const char* WhyUnsettled(const ObservedReplica& self) const {
    if (options_.link.loss.numerator != 0 || !cluster().faults_are_known())
      return "the links may lose any number of messages";
    const Duration settling = Settling();
    const Configuration& newest = cluster().NewestOf(self.shard_id());
    if (newest.Find(self.node()) == nullptr || Now() < members_changed_at_ + settling)
      return "the members are new";
    for (const Member& member : newest.members) {
      if (self.book().Of(member.id).counts_by != newest.id) return "the members are new";
      if (Now() < cluster().health().HealthyFrom(member.id).value_or(Instant()) + settling ||
          !cluster().Serves(member.id))
        return "a member has had a recent fault";
    }
    return nullptr;
  }

  Tally& true_time_ = tally("a time to live begins at the true time");
  Tally& prompt_ = tally("keys expire soon");
  Tally& one_wrong_ = tally("one wrong clock");
  std::map<NodeId, Instant> jumped_at_;  // when each wall clock has last jumped
  bool has_drifted_ = false;
  Instant members_changed_at_;
  const WorldOptions& options_ = cluster().options();
  const LatencyModel& link_ = options_.link.latency;
  // The longest delay until a healthy node receives the clock readings of the other nodes.
  const Duration lag_max_ =
      Seconds(1) + (link_.base + link_.jitter + link_.tail_max + options_.between_regions) * 2;
  // The error of each node's wall clock, indexed by node id. Element 0 is unused.
  std::vector<WallError> errors_ = std::vector<WallError>(options_.nodes + 1);
  // How far the store's time may be ahead of the true time: the second greatest `offset_max` of all
  // nodes, or the greatest if a node may be the only replica.
  Duration ahead_max_;
  int64_t drift_max_ = 0;
};
STORE_ORACLE(StoreTime, "the time is right",
             "A single wrong clock expires no key early. With correct clocks, a time to live "
             "begins at the true time and ends soon after its deadline.");

}  // namespace
}  // namespace paxosstore::sim
