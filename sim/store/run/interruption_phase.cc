// The phase of a run that interrupts single requests (end_phases.h). Among busy clients, the next
// request for an object makes up for a forgotten timer or answer. Here nothing does.
#include <algorithm>
#include <string>
#include <vector>

#include "core/replica/context/shard_options.h"
#include "sim/store/run/end_phases.h"

namespace paxosstore::sim {
namespace {

class InterruptionPhase {
 public:
  InterruptionPhase(World& world, StoreInjector& injector) : world_(world), injector_(injector) {}

  void Run() {
    const auto all_vote = [this] {
      return std::ranges::all_of(world_.nodes(), [this](NodeId node) {
        return HasAllVotes(world_.replica(node, ShardId()));
      });
    };
    world_.RunUntil(all_vote, Seconds(60));
    world_.RunFor(settings_.heartbeat_every);
    for (int i = 0; i < kInterruptions; ++i) {
      world_.judge().tally(kInterruptionsName).Judged();
      key_ = "interrupted:" + std::to_string(i);
      is_hash_ = random_.Below(2) == 0;
      value_bytes_ = random_.Below(4) == 0 ? settings_.small_value_bytes_max : 0;
      replicas_ = world_.HoldersOf(key_);
      if (random_.Below(2) == 0) Ask(DrawReplica(), /*writes=*/true, "before the interruption");
      world_.RunFor(Milliseconds(5));
      random_.Below(3) == 0 ? PauseProposer() : LoseMessages();
    }
  }

 private:
  static constexpr int kInterruptions = 48;

  NodeId DrawReplica() { return replicas_[random_.Below(replicas_.size())]; }

  // Returns the time at which some step of a write that begins now is under way.
  Instant DrawMoment() { return world_.now() + random_.Between(Duration(), one_way_ * 4); }

  void InjectLater(const Fault& fault) {
    world_.queue().Schedule(fault.at, kWorld, EventKind::kWorld,
                            [&injector = injector_, fault] { injector.Inject(fault); });
  }

  std::vector<std::string> DrawCommand(bool writes) {
    if (!writes) return {is_hash_ ? "HGETALL" : "GET", key_};
    const std::string value = std::string(value_bytes_, '.') + std::to_string(random_.Next());
    if (is_hash_) return {"HSET", key_, "field", value};
    return {"SET", key_, value};
  }

  // A large value is repeated at the second resend, and the interval between resends doubles.
  void Ask(NodeId node, bool writes, const std::string& occasion) {
    const Duration took = TimeCommands(world_, node, {DrawCommand(writes)});
    if (took <= settings_.resend_after * (value_bytes_ > 0 ? 8 : 4)) return;
    world_.Abort(kInterruptionsName, std::string(writes ? "a write of " : "a read of ") + key_ +
                                         " at n" + ToString(node) + " takes " + ToString(took) +
                                         " " + occasion);
  }

  // The links lose all or half of the messages of one step. A second request may then meet a
  // replica that has missed the first.
  void LoseMessages() {
    const Instant from = DrawMoment();
    LinkOptions lossy = world_.options().link;
    lossy.loss = {1, 1 + random_.Below(2)};
    InjectLater({.at = from, .kind = faults::kLinks, .links = lossy});
    InjectLater({.at = from + one_way_, .kind = faults::kLinks, .links = world_.options().link});
    for (int i = 0; i < 2; ++i) {
      const NodeId node = DrawReplica();
      Ask(node, /*writes=*/random_.Below(3) != 0, "after a loss of messages");
    }
    world_.RunFor(one_way_ * 5);
  }

  // The entry of the paused proposer is finished by a request at another replica, or else by each
  // replica that has accepted its value.
  void PauseProposer() {
    const NodeId proposer = DrawReplica();
    std::erase(replicas_, proposer);
    Request write;
    write.object = key_;
    write.commands.push_back(std::get<model::Command>(model::ParseCommand(DrawCommand(true))));
    world_.HostOf(proposer, key_).Submit(std::move(write), [](const Result&) {});
    world_.RunTo(DrawMoment());
    injector_.Inject({.at = world_.now(), .kind = faults::kPause, .node = proposer});
    world_.RunFor(one_way_ * 2);
    if (const uint64_t next = random_.Below(3); next < 2) {
      Ask(DrawReplica(), /*writes=*/next == 0, "after its proposer has stopped");
    } else {
      world_.RunFor(settings_.settle_after + settings_.resend_after * 8);
      for (const NodeId node : replicas_) {
        if (world_.replica(node, key_).process().Inspect(key_).pending.value != nullptr)
          world_.Abort(kInterruptionsName, "n" + ToString(node) + " has not settled " + key_);
      }
    }
    injector_.Inject({.at = world_.now(), .kind = faults::kResume, .node = proposer});
    world_.RunTo(std::max(world_.now(), world_.network().ConnectedFrom(proposer)) + one_way_ * 8);
  }

  World& world_;
  StoreInjector& injector_;
  const ShardOptions& settings_ = *world_.options().shard;
  const Duration one_way_ = world_.options().link.latency.base;
  RandomStream random_{SubSeed(world_.seed(), "interruption phase"), nullptr};
  // These members describe the key of the current interruption.
  std::string key_;
  bool is_hash_ = false;
  size_t value_bytes_ = 0;
  std::vector<NodeId> replicas_;
};

}  // namespace

void RunInterruptionPhase(World& world, StoreInjector& injector) {
  InterruptionPhase(world, injector).Run();
}

}  // namespace paxosstore::sim
