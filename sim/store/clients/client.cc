#include "sim/store/clients/client.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/operations.h"
#include "sim/store/clients/plan.h"
#include "sim/store/clients/workload/lua_clients.h"

namespace paxosstore::sim::resp {
namespace {

// The operations at the end of a run have this number, so that their random choices do not depend
// on the operations before them.
constexpr uint64_t kNumberAtEnd = uint64_t{1} << 40;

}  // namespace

Client::Client(SharedState* shared, uint32_t number)
    : shared_(shared), caller_(shared, number, [this] {
        open_.clear();
        ScheduleNext();
      }) {
  for (const ScriptedOperation& operation : shared->spec().script) {
    if (operation.client == number) script_.push_back(operation);
  }
}

void Client::ScheduleNext() {
  const bool is_scripted = !shared_->spec().script.empty();
  if (shared_->stopped || (is_scripted && script_.empty())) return;
  caller_.After(
      is_scripted ? script_.front().at - shared_->now() : caller_.draws().Think(last_number_ + 1),
      [this] { BeginNext(); });
}

void Client::Resume() {
  if (std::exchange(is_parked_, false)) ScheduleNext();
}

void Client::RunAtEnd(std::string what, void (*operation)(Caller&)) {
  open_ = std::move(what);
  caller_.Begin(kNumberAtEnd);
  operation(caller_);
}

// Pipelined operations that begin at the same time form one pipeline.
std::vector<ScriptedOperation> Client::TakeFromScript() {
  std::vector<ScriptedOperation> taken;
  do {
    taken.push_back(std::move(script_.front()));
    script_.pop_front();
  } while (!script_.empty() && taken[0].kind == OperationKind::kPipelined &&
           script_.front().kind == OperationKind::kPipelined && script_.front().at == taken[0].at);
  return taken;
}

void Client::BeginNext() {
  if (shared_->stopped) return;
  const bool is_scripted = !shared_->spec().script.empty();
  is_parked_ = shared_->paused && !is_scripted;
  if (is_parked_) return;
  std::vector<ScriptedOperation> operations =
      is_scripted ? TakeFromScript() : DrawOperations(caller_, last_number_ + 1);
  for (ScriptedOperation& operation : operations) {
    operation.client = caller_.number();
    operation.number = last_number_ = is_scripted ? operation.number : last_number_ + 1;
    operation.at = shared_->now();
    if (operation.node == NodeId()) {
      operation.node = caller_.draws().FirstNode(operation.number, caller_.memory().last_good);
    }
    if (shared_->context.tape != nullptr) shared_->context.tape->push_back(operation);
  }
  const ScriptedOperation& first = operations[0];
  open_ = absl::StrCat("operation ", first.number, " (",
                       std::string(kOperationKindNames[static_cast<size_t>(first.kind)]),
                       ") of client ", first.client, ", begun at ", ToString(first.at), " at node ",
                       first.node.value());
  caller_.Begin(first.number);
  Run(operations);
}

void Client::ContinueLuaStep(const Operation* ended) {
  const LuaClients::Wait wait =
      shared_->context.lua->Resume(caller_.number(), ended, shared_->now());
  if (shared_->stopped) return caller_.End();
  if (wait.pause.has_value())
    return caller_.After(*wait.pause, [this] { ContinueLuaStep(nullptr); });
  if (!wait.request.has_value()) return caller_.End();
  caller_.Begin(wait.request->number);
  RunPlain(caller_, *wait.request, [this](const Operation& request) { ContinueLuaStep(&request); });
}

void Client::Run(const std::vector<ScriptedOperation>& operations) {
  const ScriptedOperation& first = operations[0];
  switch (first.kind) {
    case OperationKind::kExec:
      return RunTransaction(caller_, first);
    case OperationKind::kPipelined:
      return RunPipeline(caller_, operations);
    case OperationKind::kList:
      return RunScan(caller_, first.node);
    case OperationKind::kCount:
      return RunCount(caller_, first.node);
    case OperationKind::kSplit:
      return RunSplit(caller_, first.node);
    case OperationKind::kJob:
      return RunJob(caller_, first.node);
    case OperationKind::kBlock:
      return RunBlock(caller_, first.node);
    case OperationKind::kPublish:
      return RunPublish(caller_, first.node);
    case OperationKind::kScripts:
      return caller_.Details().Below(2) == 1 ? RunScriptMessages(caller_, first.node)
                                             : RunScripts(caller_, first.node);
    case OperationKind::kRoute:
      return RunRoute(caller_, first.node);
    case OperationKind::kServerCommands:
      return RunServerCommands(caller_, first.node);
    case OperationKind::kLogin:
      return caller_.Details().Below(2) == 1 ? RunFlood(caller_, first.node)
                                             : RunLogin(caller_, first.node);
    case OperationKind::kGarbage:
      return RunGarbage(caller_, first.node);
    case OperationKind::kSlowReader:
      return RunSlowReader(caller_, first.node);
    case OperationKind::kLua:
      if (shared_->context.lua == nullptr) return caller_.End();
      shared_->context.lua->Begin(first, caller_.draws().At(purposes::kCommand, first.number, 0));
      return ContinueLuaStep(nullptr);
    default:
      // The remaining kinds differ from a plain operation only at the interface of a shard.
      return RunPlain(caller_, first, [this](const Operation&) { caller_.End(); });
  }
}

}  // namespace paxosstore::sim::resp
