#include "sim/store/clients/shard_client.h"

#include <algorithm>
#include <functional>
#include <optional>

#include "core/model/command_table.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/clients/client_pool.h"
#include "sim/store/oracles/fault_free.h"

namespace paxosstore::sim {
namespace {

using ClientPlan = std::deque<ScriptedOperation>;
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

// Draws the per-object operations that complete a KEYS or FLUSHALL. `objects` are the objects that
// the listing with operation number `number` has found.
ClientPlan DrawAfterListing(const ShardClient& client, uint64_t number,
                            const std::vector<uint32_t>& objects) {
  RandomStream random = client.draws().At(purposes::kCommand, number, 3);
  const bool flushes = random.Chance(client.spec().use.flushes);
  ClientPlan plan;
  for (const uint32_t object : objects) {
    if (object >= client.spec().objects) continue;  // The user's keys are left alone.
    if (!flushes && !random.Chance({kObjectsReadMax, objects.size()})) continue;
    Commands types;
    model::Command del = {model::FindCommand("del"), {}};
    for (const model::Command& read : client.group().commands.MakeRead(object)) {
      types.push_back({model::FindCommand("type"), {del.args.emplace_back(read.Key(0))}});
    }
    plan.push_back(flushes ? Planned(OperationKind::kClear, object, {del})
                           : Planned(OperationKind::kKeys, object, std::move(types)));
  }
  return plan;
}

std::vector<uint32_t> ObjectsOfShard(const World& world, ShardId shard) {
  std::vector<uint32_t> objects;
  for (uint32_t i = 0; i < world.options().objects.size(); ++i) {
    if (world.placement().ShardOfObject(world.options().objects[i]) == shard) objects.push_back(i);
  }
  return objects;
}

// Returns true if all nodes know the newest configuration and its members have completed their
// state transfer.
bool AreMembersSettled(World& world, ShardId shard) {
  if (!world.NewestOf(shard).changed()) return true;
  return std::ranges::all_of(world.nodes(), [&](NodeId node) {
    if (!world.host(node, shard).serves()) return false;
    const Replica::Standing seen = world.host(node, shard).replica().standing();
    return seen.members.id == world.ConfigurationOf(shard) &&
           (seen.members.Find(node) == nullptr || std::ranges::count(seen.taken_over, node) > 0);
  });
}

bool AreAllDisksIntact(World& world, ShardId shard) {
  return std::ranges::none_of(
      world.nodes(), [&](NodeId node) { return world.host(node, shard).disk().damaged(); });
}

// Asks `host` for a page of `shard`, and waits for it or for `is_gone`. Returns nullopt if there is
// no page that can be judged. REQUIRES: the fiber runs in an event of `host`.
std::optional<ObjectPage> AskForPage(ShardClient& client, ReplicaHost& host, ShardId shard,
                                     const ListFrom& from, uint32_t size, const bool& is_gone) {
  if (is_gone || host.router() == nullptr) return std::nullopt;
  ++client.group().counters.attempts;
  World& world = client.world();
  const Instant asked_at = world.now();
  const ConfigurationId among = world.ConfigurationOf(shard);
  const bool was_settled = AreMembersSettled(world, shard);
  std::optional<ObjectPage> page;
  host.ListObjects(from, size, [&](ObjectPage answer) {
    if (!answer.types.empty()) std::ranges::sort(answer.objects);
    page = std::move(answer);
    client.Wake();
  });
  client.Await([&] { return page.has_value() || is_gone; });
  if (is_gone) return std::nullopt;
  const bool is_intact = AreAllDisksIntact(world, shard);
  // A replica that cannot repair its disk may have lost objects without knowing it.
  if (page->refused.empty()) return is_intact || world.options().store.repair ? page : std::nullopt;
  // A node may refuse at once, for example because it does not know all objects yet.
  if (was_settled && among == world.ConfigurationOf(shard) && is_intact &&
      IsFaultFreeSince(world, asked_at) &&
      world.now() - asked_at > LongestRoundTrip(world.options()) * 4) {
    world.judge().Fail(kListingsName, "a page is refused: " + page->refused +
                                          "\n  expected: a page of shard " + ToString(shard) +
                                          ", because there was no fault");
  }
  return std::nullopt;
}

}  // namespace

ShardClient::ShardClient(World* world, ClientGroup* group, uint32_t number, ActorId actor)
    : StoreClient(group, number,
                  {&world->decisions(), &group->spec, actor, world->options().nodes}),
      world_(world),
      actor_(actor),
      known_(group->history.objects()),
      must_read_(known_.size()) {
  EnsureName();
  std::erase_if(plan_, [](const ScriptedOperation& next) { return NeedsResp(next.kind); });
}

ClientPlan ShardClient::DrawPlan(uint64_t operation) {
  const uint64_t unique = UniqueValue(operation);
  const CommandMaker& maker = group().commands;
  RandomStream random = draws().At(purposes::kCommand, operation, 0);
  const uint32_t object = maker.DrawObject(random);
  if (must_read_[object]) return {Planned(OperationKind::kPlain, object, maker.MakeRead(object))};
  ScriptedOperation next =
      Planned(OperationKind::kPlain, object, maker.Draw(object, unique, random));
  if (spec().readers > 0 && !group().answers_expected) {
    const uint32_t others = world().options().nodes - 1;
    const bool reads = number() <= spec().readers;
    if (reads) next.commands = maker.MakeRead(object);
    next.node = NodeId(reads && others > 0 ? 2 + number() % others : 1);
    return {next};
  }
  if (group().answers_expected || world().options().guests != nullptr) return {next};
  const InterfaceUse& use = spec().use;
  if (random.Chance(use.listings)) return {Planned(OperationKind::kList, object, {})};
  if (number() % 2 == 0 && random.Chance(use.long_waits)) {
    return {PlanLongWait(maker, std::move(next), unique, random)};
  }
  if (random.Chance(use.transactions)) return PlanTransaction(maker, std::move(next), random);
  if (random.Chance(use.pipelines)) return PlanPipeline(maker, next, unique, random);
  if (Writes(next.commands) && !Blocks(next.commands) && random.Chance(use.future_tokens)) {
    next.kind = OperationKind::kFutureToken;
  }
  return {next};
}

bool ShardClient::JoinsPipeline(const ScriptedOperation& next) const {
  const History::Handle last = calls_.back()->terms.handle;
  return next.kind == OperationKind::kPipelined && next.object == last.object &&
         !Blocks(group().history.at(last).commands);
}

bool ShardClient::RunNext() {
  ScriptedOperation next = TakeNext();
  if (next.kind == OperationKind::kLua) return RunLuaStep(next);
  if (next.kind == OperationKind::kPipelined) {
    Pipeline(std::move(next));
  } else if (next.kind == OperationKind::kList) {
    const std::vector<uint32_t> found = List(next);
    if (!is_scripted() && !group().answers_expected)
      plan_ = DrawAfterListing(*this, next.number, found);
  } else {
    Perform(std::move(next));
  }
  return true;
}

std::unique_ptr<Call> ShardClient::NewCall(Call::Terms terms) {
  return NewShardCall(this, std::move(terms));
}

// Like KEYS in the server, the whole listing runs at one node, in the order of names or of hashes.
// It is not retried.
std::vector<uint32_t> ShardClient::List(const ScriptedOperation& operation) {
  ++open_;
  const ShardId shard = world_->placement().ShardOfObject(NameOf(operation.object));
  ReplicaHost& host = world_->host(operation.node, shard);
  std::vector<uint32_t> objects = ObjectsOfShard(*world_, shard);
  const ListedShard truth(&world_->oracles().ledger(), objects);
  RandomStream random = draws().At(purposes::kCommand, operation.number, 2);
  const uint32_t page_size = 1u << random.Below(6);
  const bool by_place = random.Below(2) == 0;

  bool has_arrived = false, is_gone = false;
  AfterAt(host, spec().latency.base, [&] {
    has_arrived = true;
    Wake();
  });
  // The end of the node's process drops its events, so the client polls for it.
  TimerId timer;
  const std::function<void()> poll = [&, life = world_->queue().life(host.actor())] {
    timer = After(spec().attempt_timeout, [&, life] {
      is_gone = world_->queue().life(host.actor()) != life;
      is_gone ? Wake() : poll();
    });
  };
  poll();
  Await([&] { return has_arrived || is_gone; });

  const bool with_types = page_size % 2 == 0;
  ListFrom from = by_place ? ListFrom(FromPlace{0, with_types}) : ListFrom("");
  const auto next_page = [&]() -> std::optional<Page> {
    const std::optional<ObjectPage> page = AskForPage(*this, host, shard, from, page_size, is_gone);
    if (!page.has_value()) return std::nullopt;
    const bool is_stable = !world_->NewestOf(shard).changed() && AreAllDisksIntact(*world_, shard);
    group().Report(kListingsName, truth.FindWrongPage(from, *page, is_stable));
    if (page->finished) return Page{page->objects, std::nullopt};
    from = by_place ? ListFrom(FromPlace{page->next_place, with_types}) : ListFrom(page->upto);
    return Page{page->objects, by_place ? std::to_string(page->next_place) : page->upto};
  };
  const std::vector<std::string> found =
      Scan("a listing of shard " + ToString(shard), next_page, [&] { return truth.Expected(); });
  Cancel(timer);
  Sleep(spec().latency.base);
  --open_;
  std::erase_if(objects,
                [&](uint32_t object) { return std::ranges::count(found, NameOf(object)) == 0; });
  return objects;
}

ClientPool::ClientPool(World* world, const WorkloadSpec& spec,
                       std::vector<ScriptedOperation>* record, ClientObserver* observer,
                       LuaClients* lua, const ClientCuts* cuts)
    : spec_(spec),
      group_(
          new ClientGroup{spec_, world->history(), world->judge(), record, observer, lua, cuts}) {
  for (uint32_t i = 1; i <= spec_.clients; ++i) {
    const ActorId actor = world->queue().AddActor("client " + std::to_string(i));
    clients_.push_back(std::make_unique<ShardClient>(world, group_.get(), i, actor));
  }
}

ClientPool::~ClientPool() = default;

void ClientPool::Begin() {
  for (auto& client : clients_) client->Begin();
}

void ClientPool::Stop() { group_->stopped = true; }

void ClientPool::PauseUntil(Instant until) { group_->paused_until = until; }

void ClientPool::ResetProgress() {
  for (auto& client : clients_) client->progress_ = 0;
}

bool ClientPool::AllProgressed(uint32_t operations) const {
  return std::ranges::all_of(clients_,
                             [&](auto& client) { return client->progress_ >= operations; });
}

bool ClientPool::idle() const {
  return std::ranges::all_of(clients_, [](auto& client) { return client->open_ == 0; });
}

void ClientPool::ExpectAnswers() {
  spec_.loss = {};
  spec_.links = {};
  spec_.abandon = {};
  spec_.home_nodes = 0;  // A home may be down for good.
  spec_.wave_every = {};
  group_->answers_expected = true;
  for (auto& client : clients_) {
    if (!client->is_scripted()) client->plan_.clear();
    if (!client->calls_.empty())
      client->calls_.back()->free_attempts = client->calls_.back()->attempts;
  }
}

const ClientCounters& ClientPool::counters() const { return group_->counters; }

}  // namespace paxosstore::sim
