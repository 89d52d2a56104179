#include "sim/store/clients/resp/resp_client.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "core/base/object_of_key.h"
#include "core/base/slots.h"

namespace paxosstore::sim::resp {
namespace {

// The operations at the end of a run have this number, so that their random choices do not depend
// on the operations before them.
constexpr uint64_t kNumberAtEnd = uint64_t{1} << 40;
// A patient client waits longer than a node works on a request by default.
constexpr Duration kPatientTimeout = Seconds(4);
constexpr uint64_t kCutsMax = 8;
// The history has no hints from the log, so these two limits keep its search small. An object with
// this many unknown writes is only read until answers are expected.
constexpr uint32_t kUnknownWritesMax = 12;
// A pipeline ends where an object would have more than this many open operations.
constexpr uint32_t kOpenOperationsMax = 5;

ScriptedOperation DrawOnObject(const RespClient& client, uint32_t object, uint64_t number,
                               RandomStream& random) {
  const SharedState& shared = client.shared();
  ScriptedOperation operation;
  operation.object = object;
  const bool only_reads = client.number() <= shared.spec.readers ||
                          shared.loads[object].unknown_writes >= kUnknownWritesMax;
  const uint64_t unique = client.UniqueValue(number);
  operation.commands = only_reads && !shared.answers_expected
                           ? shared.commands.MakeRead(object)
                           : shared.commands.Draw(object, unique, random);
  return operation;
}

// The operations without commands, in the order in which their chances are tried.
struct OperationRow {
  OperationKind kind;
  Ratio RespUse::*chance;  // null for InterfaceUse::listings
  void (*run)(RespClient&, NodeId);
};
constexpr OperationRow kOperationRows[] = {
    {OperationKind::kSlowReader, &RespUse::slow_readers, RunSlowReader},
    {OperationKind::kGarbage, &RespUse::garbage, RunGarbage},
    {OperationKind::kLogin, &RespUse::logins, RunLogin},
    {OperationKind::kBlock, &RespUse::blocks, RunBlock},
    {OperationKind::kRoute, &RespUse::routes, RunRoute},
    {OperationKind::kScripts, &RespUse::scripts, RunScripts},
    {OperationKind::kServerCommands, &RespUse::server_commands, RunConversation},
    {OperationKind::kList, nullptr, RunScan},
    {OperationKind::kCount, &RespUse::counts, RunCount},
    {OperationKind::kPublish, &RespUse::messages, RunPublish},
    {OperationKind::kSplit, &RespUse::split_commands, RunSplit},
    {OperationKind::kJob, &RespUse::jobs, RunJob}};

OperationKind DrawKind(const WorkloadSpec& spec, RandomStream& random) {
  for (const OperationRow& row : kOperationRows) {
    if (random.Chance(row.chance == nullptr ? spec.use.listings : spec.resp.*row.chance))
      return row.kind;
  }
  if (random.Chance(spec.use.transactions)) return OperationKind::kExec;
  return random.Chance(spec.use.pipelines) ? OperationKind::kPipelined : OperationKind::kPlain;
}

// Faults excuse missing replies, so clients hold a few more conversations after the faults end.
OperationKind DrawCalmKind(const WorkloadSpec& spec, RandomStream& random) {
  const bool converses = spec.resp.server_commands.numerator > 0 && random.Below(32) == 1;
  return converses ? OperationKind::kServerCommands : OperationKind::kPlain;
}

// A client that has asked for CLUSTER SLOTS sends a request to the first node of its key's slot.
NodeId FirstNodeOf(RespClient& client, const ScriptedOperation& operation, uint64_t number) {
  const ClientMemory& memory = client.memory();
  if (!operation.commands.empty()) {
    const auto route =
        memory.routes.lower_bound(SlotOfObject(ObjectOfKey(operation.commands[0].Key(0))));
    // Only every other client follows the routes, so that the other nodes get requests too.
    if (route != memory.routes.end() && client.number() % 2 == 1) return route->second;
  }
  const ClientDraws& draws = client.draws();
  if (client.shared().answers_expected) return draws.FirstNode(number, memory.last_good);
  return draws.FirstNode(number, draws.Preferred(operation.object, memory.last_good));
}

// Draws the object that follows `last` in a pipeline. If objects have homes, it has the same home.
uint32_t DrawNextObject(const SharedState& shared, uint32_t last, RandomStream& random) {
  const uint32_t homes = shared.spec.home_nodes;
  if (random.Below(homes == 0 ? 2 : 8) == 0) return last;
  if (homes == 0) return shared.commands.DrawObject(random);
  return last + homes < shared.spec.objects ? last + homes : last % homes;
}

}  // namespace

RespClient::RespClient(SharedState* shared, uint32_t number)
    : StoreClient(shared, number,
                  {shared->context.decisions, &shared->spec, shared->context.actors.at(number - 1),
                   static_cast<uint32_t>(shared->cluster().Nodes().size())}),
      shared_(shared) {}

RespClient::Plan RespClient::DrawPlan(uint64_t first) {
  const SharedState& shared = *shared_;
  Plan plan(1);
  RandomStream random = draws().At(purposes::kCommand, first, 0);
  const OperationKind kind =
      shared.answers_expected ? DrawCalmKind(shared.spec, random) : DrawKind(shared.spec, random);
  if (HasCommands(kind))
    plan[0] = DrawOnObject(*this, shared.commands.DrawObject(random), first, random);
  if (kind == OperationKind::kExec) {
    const std::vector<model::Command> reads = shared.commands.MakeRead(plan[0].object);
    plan[0].commands.insert(plan[0].commands.begin(), reads[random.Below(reads.size())]);
  }
  const uint64_t length =
      kind == OperationKind::kPipelined ? 2 + random.Below(shared.spec.pipeline_max - 1) : 1;
  while (plan.size() < length) {
    const uint32_t object = DrawNextObject(shared, plan.back().object, random);
    const auto planned = std::ranges::count(plan, object, &ScriptedOperation::object);
    if (shared.loads[object].open + planned >= kOpenOperationsMax) break;
    plan.push_back(DrawOnObject(*this, object, first + plan.size(), random));
  }
  const NodeId node = FirstNodeOf(*this, plan[0], first);
  for (ScriptedOperation& operation : plan) {
    operation.kind = kind;
    operation.node = node;
  }
  return plan;
}

bool RespClient::RunNext() {
  const Instant planned_at = plan_.front().at;
  ScriptedOperation next = TakeNext();
  open_ =
      absl::StrCat("operation ", next.number, " (",
                   std::string(kOperationKindNames[static_cast<size_t>(next.kind)]), ") of client ",
                   next.client, ", begun at ", ToString(next.at), " at node ", next.node.value());
  DrawFor(next.number);
  if (next.kind == OperationKind::kPipelined) {
    Pipeline(std::move(next));
    // Pipelined operations that are planned for the same time form one pipeline.
    while (!plan_.empty() && plan_.front().kind == OperationKind::kPipelined &&
           plan_.front().at == planned_at) {
      Pipeline(TakeNext());
    }
    WritePipeline(*this, pipeline_);
    Await([this] { return pipeline_.empty(); });
  } else if (HasCommands(next.kind)) {
    RunCommands(std::move(next));
  } else if (next.kind != OperationKind::kLua) {
    std::ranges::find(kOperationRows, next.kind, &OperationRow::kind)->run(*this, next.node);
  } else if (shared_->lua != nullptr) {
    RunLuaStep(next);
  }
  EndOperation();
  return !shared_->stopped;
}

// An EXEC needs the connection of its WATCH, so both are one operation. The other kinds differ from
// a plain operation only at the interface of a shard.
void RespClient::RunCommands(ScriptedOperation operation) {
  if (operation.kind == OperationKind::kExec && operation.commands.size() > 1 &&
      !operation.commands[0].MayWrite()) {
    Perform({number(),
             operation.number,
             operation.at,
             operation.object,
             {operation.commands[0]},
             operation.node,
             OperationKind::kWatch});
    if (!IsWatching(*calls_.back())) return;
  } else {
    operation.kind = OperationKind::kPlain;
  }
  Perform(std::move(operation));
}

void RespClient::RunAtEnd(std::string what, void (*run)(RespClient&)) {
  open_ = std::move(what);
  DrawFor(kNumberAtEnd);
  RunOnFiber([this, run] {
    run(*this);
    EndOperation();
  });
}

std::unique_ptr<Call> RespClient::NewCall(Call::Terms terms) {
  // Each request of a Lua step has a number of its own.
  if (terms.behind == 0 && terms.number != operation_) DrawFor(terms.number);
  return NewRespCall(this, std::move(terms));
}

void RespClient::DrawFor(uint64_t operation) {
  operation_ = operation;
  details_ = manners_ = 0;
}

void RespClient::EndOperation() {
  for (const TimerId timer : std::exchange(timers_, {})) Cancel(timer);
  own_.clear();
  calls_.clear();
  open_.clear();
}

Greeting RespClient::DrawGreeting() {
  RandomStream random = draws().At(purposes::kClientManner, operation_, manners_++);
  return random.Chance(shared_->spec.resp.resp2) ? Greeting::kResp2 : Greeting::kResp3;
}

Connection& RespClient::Usual(NodeId node) {
  std::unique_ptr<Connection>& usual = usual_[node];
  if (usual == nullptr || usual->closed()) {
    usual = std::make_unique<Connection>(this, node, DrawGreeting());
  }
  return *usual;
}

Connection& RespClient::Own(NodeId node, Greeting greeting) {
  return *own_.emplace_back(std::make_unique<Connection>(this, node, greeting));
}

Answers RespClient::Ask(NodeId node, Queries queries) {
  Connection& connection = Usual(node);
  return connection.Exchange(std::move(queries), AnyManner());
}

TimerId RespClient::After(Duration delay, Work work) {
  return timers_.emplace_back(shared_->context.loop->After(delay, std::move(work)));
}

Manner RespClient::GoodManner() {
  const WorkloadSpec& spec = shared_->spec;
  RandomStream random = draws().At(purposes::kClientManner, operation_, manners_++);
  Manner manner;
  manner.timeout = spec.attempt_timeout;
  if (spec.patient || shared_->answers_expected) {
    manner.timeout = std::max(manner.timeout, kPatientTimeout);
  }
  manner.is_inline = random.Chance(spec.resp.inline_commands);
  if (!random.Chance(spec.resp.split_bytes)) return manner;
  for (uint64_t i = 1 + random.Below(kCutsMax); i > 0; --i) {
    manner.cuts.push_back(random.Below(Manner::kWhole));
  }
  manner.gap = random.Between({}, Milliseconds(2));
  return manner;
}

Manner RespClient::AnyManner() {
  Manner manner = GoodManner();
  if (shared_->answers_expected) return manner;
  const RespUse& use = shared_->spec.resp;
  RandomStream random = draws().At(purposes::kClientManner, operation_, manners_++);
  if (random.Chance(use.late_reads)) manner.read_after = random.Between({}, Milliseconds(400));
  if (!random.Chance(use.hangups)) return manner;
  constexpr Hangup kHangups[] = {Hangup::kClose, Hangup::kHalfClose, Hangup::kReset};
  manner.hangup = kHangups[random.Below(std::size(kHangups))];
  if (random.Below(2) == 1) manner.hangup_at = random.Below(Manner::kWhole);
  const Duration gap_max = Microseconds(int64_t{100} << random.Below(9));
  manner.gap = random.Between({}, gap_max);
  return manner;
}

RandomStream RespClient::Details() {
  return draws().At(purposes::kOperationDetails, operation_, details_++);
}

NodeId RespClient::DrawNode() {
  const std::vector<NodeId>& nodes = cluster().Nodes();
  return Eligible(nodes[Details().Below(nodes.size())]);
}

NodeId RespClient::Eligible(NodeId node) const {
  if (!shared_->answers_expected) return node;
  const std::vector<NodeId>& nodes = cluster().Nodes();
  for (size_t i = 0; i < nodes.size(); ++i) {
    const NodeId next = nodes[(node.value() - 1 + i) % nodes.size()];
    if (cluster().IsSettledMember(next)) return next;
  }
  return node;
}

std::string RespClient::Unique() const { return absl::StrCat(number(), ".", operation_); }

}  // namespace paxosstore::sim::resp
