// The phase of a run that checks when repair slows down for clients (end_phases.h). A replica needs
// thousands of requests to learn their usual latency, which the clients of a run do not send.
#include <algorithm>
#include <string>
#include <vector>

#include "absl/cleanup/cleanup.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/run/end_phases.h"

namespace paxosstore::sim {
namespace {

class ThrottlePhase {
 public:
  ThrottlePhase(World& world, StoreInjector& injector) : world_(world), injector_(injector) {}

  void Run() {
    std::vector<std::vector<std::string>> writes;
    for (int i = 0; i < kLostKeys; ++i) writes.push_back({"SET", "pace:" + std::to_string(i), ""});
    TimeCommands(world_, kReader, std::move(writes));
    world_.set_on_message([this](const Hop& hop, const Message& message) {
      const auto* beat = std::get_if<Heartbeat>(&message.body);
      if (beat == nullptr) return;
      if (hop.from == kReader) slowdown_ = beat->repair.slowdown;
      if (beat->repair.is_under_way) repaired_at_ = world_.now();
    });
    const absl::Cleanup stop_listening = [this] { world_.set_on_message(nullptr); };

    const Instant began = world_.now();
    Read(kLearningTime, /*slow=*/random_.Below(2) == 0);
    Read(kReactionTime, /*slow=*/true);
    if (tally_.ExemptIf(repaired_at_ >= began, "an earlier repair has not ended"))
      return Read({}, /*slow=*/false);
    Expect(slowdown_ == 1, "nothing is being repaired");
    Read(kLearningTime, /*slow=*/false);
    ReadDuringRepair();
  }

 private:
  static constexpr NodeId kReader{1}, kRepaired{3};
  static constexpr int kLostKeys = 128, kReadsAtOnce = 14;
  static constexpr Duration kReadEvery = Milliseconds(10);
  // A replica forgets an earlier latency within the first time, and changes the slowdown within the
  // second.
  static constexpr Duration kLearningTime = Milliseconds(1700), kReactionTime = Milliseconds(700);

  void ReadDuringRepair() {
    for (const FaultKind kind : {faults::kWipeDisk, faults::kRestart})
      injector_.Inject({.at = world_.now(), .kind = kind, .node = kRepaired});
    const ObservedReplica& repaired = world_.replica(kRepaired, ShardId());
    world_.RunUntil([&] { return repaired.holds() && repaired.generations().announced; },
                    Seconds(10));
    Read(kReactionTime, /*slow=*/false);
    Expect(slowdown_ == 1 && repaired.process().stats().repairs_slowed == 0,
           "its clients are as fast as usual");
    Read(kLearningTime, /*slow=*/true);
    const uint32_t most = world_.options().shard->repair_slowdown_max;
    if (tally_.ExemptIf(repaired.generations().knows_all, "the repair has ended early"))
      return Read({}, /*slow=*/false);
    Expect(slowdown_ == most, "its clients have long been slow during a repair");
    Expect(repaired.process().stats().repairs_slowed > 0, "the repair goes on at full speed");
    Read(kReactionTime, /*slow=*/false);
    Expect(slowdown_ < most, "its clients are fast again");
    Expect(slowdown_ > 1, "its clients were slow a moment ago");
  }

  // Sets the speed of the links, and then keeps reading for `length`.
  void Read(Duration length, bool slow) {
    LinkOptions links = world_.options().link;
    if (slow) links.latency.base = links.latency.base * slow_factor_;
    world_.SetAllLinks(links);
    const std::vector<std::string> read = {"GET", "pace:0"};
    for (const Instant end = world_.now() + length; world_.now() < end;) {
      const Duration took = TimeCommands(world_, kReader, std::vector(kReadsAtOnce, read));
      world_.RunFor(std::max(Duration(), kReadEvery - took));
    }
  }

  void Expect(bool holds, const std::string& objection) {
    tally_.Judged();
    if (holds) return;
    world_.Abort(kThrottleName, "n" + ToString(kReader) + " asks for a slowdown of " +
                                    std::to_string(slowdown_) + ", but " + objection);
  }

  World& world_;
  StoreInjector& injector_;
  paxsim::Tally& tally_ = world_.judge().tally(kThrottleName);
  RandomStream random_{SubSeed(world_.seed(), "throttle phase"), nullptr};
  const int64_t slow_factor_ = static_cast<int64_t>(3 + random_.Below(3));
  uint32_t slowdown_ = 1;  // what the last heartbeat of kReader has asked for
  Instant repaired_at_;    // when a heartbeat last reported a repair
};

}  // namespace

void RunThrottlePhase(World& world, StoreInjector& injector) {
  ThrottlePhase(world, injector).Run();
}

}  // namespace paxosstore::sim
