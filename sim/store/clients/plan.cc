#include "sim/store/clients/plan.h"

#include <algorithm>
#include <utility>

#include "core/base/object_of_key.h"
#include "core/base/slots.h"
#include "sim/store/clients/workload/lua_clients.h"

namespace paxosstore::sim::resp {
namespace {

// The history has no hints from the log, so these two limits keep its search small. An object with
// this many unknown writes is only read until answers are expected.
constexpr uint32_t kUnknownWritesMax = 12;
// A pipeline ends where an object would have more than this many open operations.
constexpr uint32_t kOpenOperationsMax = 5;

ScriptedOperation DrawOnObject(const Caller& caller, uint32_t object, uint64_t number,
                               RandomStream& random) {
  const SharedState& shared = caller.shared();
  ScriptedOperation operation;
  operation.object = object;
  const bool only_reads = caller.number() <= shared.spec().readers ||
                          shared.loads[object].unknown_writes >= kUnknownWritesMax;
  const uint64_t unique = uint64_t{caller.number()} * 10'000'000 + number;
  operation.commands = only_reads && !shared.answers_expected
                           ? shared.commands.MakeRead(object)
                           : shared.commands.Draw(object, unique, random);
  return operation;
}

OperationKind DrawKind(const WorkloadSpec& spec, RandomStream& random) {
  const RespUse& use = spec.resp;
  const std::pair<Ratio, OperationKind> chances[] = {
      {use.slow_readers, OperationKind::kSlowReader},
      {use.garbage, OperationKind::kGarbage},
      {use.logins, OperationKind::kLogin},
      {use.blocks, OperationKind::kBlock},
      {use.routes, OperationKind::kRoute},
      {use.scripts, OperationKind::kScripts},
      {use.server_commands, OperationKind::kServerCommands},
      {spec.use.listings, OperationKind::kList},
      {use.counts, OperationKind::kCount},
      {use.messages, OperationKind::kPublish},
      {use.split_commands, OperationKind::kSplit},
      {use.jobs, OperationKind::kJob},
      {spec.use.transactions, OperationKind::kExec},
      {spec.use.pipelines, OperationKind::kPipelined}};
  for (const auto& [chance, kind] : chances) {
    if (random.Chance(chance)) return kind;
  }
  return OperationKind::kPlain;
}

// A client that has asked for CLUSTER SLOTS sends a request to the first node of its key's slot.
NodeId FirstNodeOf(Caller& caller, const ScriptedOperation& operation, uint64_t number) {
  const ClientMemory& memory = caller.memory();
  if (!operation.commands.empty()) {
    const auto route =
        memory.routes.lower_bound(SlotOfObject(ObjectOfKey(operation.commands[0].Key(0))));
    // Only every other client follows the routes, so that the other nodes get requests too.
    if (route != memory.routes.end() && caller.number() % 2 == 1) return route->second;
  }
  const ClientDraws& draws = caller.draws();
  if (caller.shared().answers_expected) return draws.FirstNode(number, memory.last_good);
  return draws.FirstNode(number, draws.Preferred(operation.object, memory.last_good));
}

// Draws the object that follows `last` in a pipeline. If objects have homes, it has the same home.
uint32_t DrawNextObject(const SharedState& shared, uint32_t last, RandomStream& random) {
  const uint32_t homes = shared.spec().home_nodes;
  if (random.Below(homes == 0 ? 2 : 8) == 0) return last;
  if (homes == 0) return shared.commands.DrawObject(random);
  return last + homes < shared.spec().objects ? last + homes : last % homes;
}

}  // namespace

std::vector<ScriptedOperation> DrawOperations(Caller& caller, uint64_t number) {
  const SharedState& shared = caller.shared();
  std::vector<ScriptedOperation> plan(1);
  if (shared.context.lua != nullptr && shared.context.lua->Drives(caller.number())) {
    plan[0].kind = OperationKind::kLua;
    return plan;
  }
  RandomStream random = caller.draws().At(purposes::kCommand, number, 0);
  const OperationKind kind =
      shared.answers_expected ? OperationKind::kPlain : DrawKind(shared.spec(), random);
  if (HasCommands(kind))
    plan[0] = DrawOnObject(caller, shared.commands.DrawObject(random), number, random);
  if (kind == OperationKind::kExec) {
    const std::vector<model::Command> reads = shared.commands.MakeRead(plan[0].object);
    plan[0].commands.insert(plan[0].commands.begin(), reads[random.Below(reads.size())]);
  }
  const uint64_t length =
      kind == OperationKind::kPipelined ? 2 + random.Below(shared.spec().pipeline_max - 1) : 1;
  while (plan.size() < length) {
    const uint32_t object = DrawNextObject(shared, plan.back().object, random);
    const auto planned = std::ranges::count(plan, object, &ScriptedOperation::object);
    if (shared.loads[object].open + planned >= kOpenOperationsMax) break;
    plan.push_back(DrawOnObject(caller, object, number + plan.size(), random));
  }
  const NodeId node = FirstNodeOf(caller, plan[0], number);
  for (ScriptedOperation& operation : plan) {
    operation.kind = kind;
    operation.node = node;
  }
  return plan;
}

}  // namespace paxosstore::sim::resp
