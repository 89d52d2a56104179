// The final reads of a run of shards (end_phases.h).
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/replica/context/shard_options.h"
#include "sim/store/clients/oracle_names.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/right_to_stall.h"
#include "sim/store/run/background_times.h"
#include "sim/store/run/end_phases.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kReadAgainAfter = Milliseconds(100);

// Reads all keys of an object, and adds the read to the history. Returns nullopt if the node does
// not answer.
std::optional<Result> ReadOnce(World& world, ReplicaHost& host, const CommandMaker& maker,
                               uint32_t object) {
  const auto request = std::make_shared<Request>();
  request->object = world.options().objects[object];
  request->commands = maker.MakeRead(object);
  const History::Handle handle =
      world.history().Start(object, ClientId(0), object + 1, request->commands, world.now());
  const auto answer = std::make_shared<std::optional<Result>>();
  // The request arrives in an event of the replica, as those of clients do.
  world.queue().Schedule(world.now(), host.actor(), EventKind::kClient, [&host, answer, request] {
    if (!host.serves()) return;
    host.Submit(std::move(*request), [answer](Result got) { *answer = std::move(got); });
  });
  // These reads also complete the history of a run that RunSettings::until would stop now.
  world.Simulation::RunUntil([&] { return answer->has_value(); }, RequestBoundOf(world.options()));
  if (const std::optional<Result>& result = *answer; result && result->outcome == Outcome::kOk)
    world.history().EndOk(handle, result->replies, result->version, world.now());
  return *answer;
}

Exemption FindReasonNotToAnswer(World& world, NodeId node, const std::string& object) {
  if (world.MayBeLost(object)) return kMajorityDamaged;
  if (MayStall(world.Abilities(world.HoldersOf(object)))) return kNoHealthyMajority;
  return world.undamaged(node) && world.HostOf(node, object).serves() ? nullptr : kRecentFault;
}

// Repeats the read until it succeeds. The run fails if that takes longer than `limit`.
void InsistOnRead(World& world, NodeId node, const CommandMaker& maker, uint32_t object,
                  Duration limit) {
  paxsim::Tally& tally =
      world.judge().tally(std::string(resp::kClientsProgressName) + ": final reads");
  const std::string& name = world.options().objects[object];
  std::string last_answer;
  for (const Instant deadline = world.now() + limit; !world.judge().failed();) {
    if (const Exemption exemption = FindReasonNotToAnswer(world, node, name))
      return tally.Exempt(exemption);
    if (world.now() > deadline) {
      return world.judge().Fail(resp::kClientsProgressName, "n" + ToString(node) + " cannot read " +
                                                                name + " for " + ToString(limit) +
                                                                ": " + last_answer);
    }
    const std::optional<Result> result = ReadOnce(world, world.HostOf(node, name), maker, object);
    if (result.has_value() && (result->outcome == Outcome::kOk || result->for_good))
      return tally.Judged();
    last_answer = result.has_value() ? result->reason : "no answer";
    world.Simulation::RunTo(world.now() + kReadAgainAfter);
  }
}

}  // namespace

void ReadAllKeys(World& world, const WorkloadSpec& spec, bool at_every_replica) {
  const CommandMaker maker(&spec);
  // A replica may have to copy the object first. The limit leaves no time for anti-entropy.
  const Duration limit =
      BoundsOf(world.bounds().timing).request * 2 + BackgroundTimesOf(world).copy * 2;
  for (uint32_t object = 0; object < world.history().objects(); ++object) {
    if (world.history().of(object).empty()) continue;
    const std::vector<NodeId> holders = world.HoldersOf(world.options().objects[object]);
    for (size_t i = 0; i < (at_every_replica ? holders.size() : 1); ++i)
      InsistOnRead(world, holders[(object + i) % holders.size()], maker, object, limit);
  }
}

}  // namespace paxosstore::sim
