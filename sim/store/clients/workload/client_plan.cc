#include "sim/store/clients/workload/client_plan.h"

#include <algorithm>
#include <string>
#include <utility>

#include "sim/store/clients/workload/internal_commands.h"

namespace paxosstore::sim {
namespace {

using Commands = std::vector<model::Command>;

constexpr uint64_t kPipelineLengthMax = 8;
// A client draws at most this many times in search of a blocking command.
constexpr int kDrawsForWaitMax = 24;
// On average, KEYS reads at most this many of the objects that a listing has found.
constexpr size_t kObjectsReadMax = 4;

ScriptedOperation Planned(OperationKind kind, uint32_t object, Commands commands) {
  ScriptedOperation operation;
  operation.kind = kind;
  operation.object = object;
  operation.commands = std::move(commands);
  return operation;
}

bool Blocks(const Commands& commands) {
  return commands.size() == 1 && commands[0].WaitMs().has_value();
}

// Sets the time-out of a blocking command. The commands differ in the place and the unit of that
// argument, so this tries each one.
void SetWait(model::Command& command, int64_t seconds) {
  for (size_t i = 0; i < command.args.size(); ++i) {
    for (const int64_t per_second : {1, 1000}) {
      model::Command changed = command;
      changed.args[i] = std::to_string(seconds * per_second);
      if (changed.WaitMs() != seconds * 1000) continue;
      command = std::move(changed);
      return;
    }
  }
}

ClientPlan PlanTransaction(const CommandMaker& maker, ScriptedOperation exec,
                           RandomStream& random) {
  const Commands reads = maker.MakeRead(exec.object);
  const model::Command& read = reads[random.Below(reads.size())];
  exec.kind = OperationKind::kExec;
  exec.commands.insert(exec.commands.begin(), read);
  return {Planned(OperationKind::kWatch, exec.object, {read}), exec};
}

// A connection is blocked while it waits, so a blocking command ends the pipeline.
ClientPlan PlanPipeline(const CommandMaker& maker, const ScriptedOperation& first, uint64_t unique,
                        RandomStream& random) {
  ClientPlan plan = {Planned(OperationKind::kPipelined, first.object, first.commands)};
  const uint64_t length = 2 + random.Below(kPipelineLengthMax - 1);
  while (plan.size() < length && !Blocks(plan.back().commands)) {
    plan.push_back(Planned(OperationKind::kPipelined, first.object,
                           maker.Draw(first.object, unique + plan.size(), random)));
  }
  return plan;
}

// Returns `usual` if the workload seems to have no blocking commands.
ScriptedOperation PlanLongWait(const CommandMaker& maker, ScriptedOperation usual, uint64_t unique,
                               RandomStream& random) {
  for (int i = 0; i < kDrawsForWaitMax; ++i) {
    const uint32_t object = maker.DrawObject(random);
    Commands commands = maker.Draw(object, unique, random);
    if (!Blocks(commands)) continue;
    constexpr int64_t kSeconds[] = {0, 0, 0, 1, 2};  // 0 means for ever.
    SetWait(commands[0], kSeconds[random.Below(std::size(kSeconds))]);
    return Planned(OperationKind::kLongWait, object, std::move(commands));
  }
  return usual;
}

}  // namespace

ClientPlan DrawPlan(const ClientSession& session, uint64_t number, uint64_t unique,
                    const std::vector<bool>& must_read) {
  const CommandMaker& maker = *session.context.commands;
  RandomStream random = session.draws().At(purposes::kCommand, number, 0);
  const uint32_t object = maker.DrawObject(random);
  if (must_read[object]) return {Planned(OperationKind::kPlain, object, maker.MakeRead(object))};
  ScriptedOperation next =
      Planned(OperationKind::kPlain, object, maker.Draw(object, unique, random));
  if (session.spec().readers > 0 && !session.answers_expected) {
    const uint32_t others = session.world().options().nodes - 1;
    const bool reads = session.number <= session.spec().readers;
    if (reads) next.commands = maker.MakeRead(object);
    next.node = NodeId(reads && others > 0 ? 2 + session.number % others : 1);
    return {next};
  }
  if (session.answers_expected || session.world().options().guests != nullptr) return {next};
  const InterfaceUse& use = session.spec().use;
  if (random.Chance(use.listings)) return {Planned(OperationKind::kList, object, {})};
  if (session.number % 2 == 0 && random.Chance(use.long_waits)) {
    return {PlanLongWait(maker, std::move(next), unique, random)};
  }
  if (random.Chance(use.transactions)) return PlanTransaction(maker, std::move(next), random);
  if (random.Chance(use.pipelines)) return PlanPipeline(maker, next, unique, random);
  const bool writes = std::ranges::any_of(next.commands, &model::Command::MayWrite);
  if (writes && !Blocks(next.commands) && random.Chance(use.future_tokens)) {
    next.kind = OperationKind::kFutureToken;
  }
  return {next};
}

ClientPlan DrawAfterListing(const ClientSession& session, uint64_t number,
                            const std::vector<uint32_t>& objects) {
  RandomStream random = session.draws().At(purposes::kCommand, number, 3);
  const bool flushes = random.Chance(session.spec().use.flushes);
  ClientPlan plan;
  for (const uint32_t object : objects) {
    if (object >= session.spec().objects) continue;  // The user's keys are left alone.
    if (!flushes && !random.Chance({kObjectsReadMax, objects.size()})) continue;
    Commands types;
    std::vector<std::string> del = {"del"};
    for (const model::Command& read : session.context.commands->MakeRead(object)) {
      types.push_back(PublicCommand({"type", del.emplace_back(read.Key(0))}));
    }
    plan.push_back(flushes ? Planned(OperationKind::kClear, object, {PublicCommand(std::move(del))})
                           : Planned(OperationKind::kKeys, object, std::move(types)));
  }
  return plan;
}

}  // namespace paxosstore::sim
