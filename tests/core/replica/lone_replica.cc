#include "tests/core/replica/lone_replica.h"

#include "core/base/check.h"

namespace paxosstore {
namespace {

constexpr Ballot kBallotOfNode2{1, n2};

storage::StoreOptions StoreOptionsOf(const LoneOptions& options, uint32_t* data_format) {
  storage::StoreOptions store = storage::SmallOptions();
  store.format_to_write = [data_format] { return *data_format; };
  store.raise_format = [data_format, fails = options.cannot_raise_format](uint32_t format) {
    if (fails) return absl::ResourceExhaustedError("no space left on device");
    *data_format = format;
    return absl::OkStatus();
  };
  store.repair = options.empty_disk;
  return store;
}

std::vector<NodeId> FirstNodes(uint32_t count) {
  std::vector<NodeId> nodes;
  for (uint32_t i = 1; i <= count; ++i) nodes.emplace_back(i);
  return nodes;
}

storage::Machine& Opened(storage::Machine& machine) {
  CHECK(machine.Open().ok());
  return machine;
}

// Tests tell the parts themselves what an engine would.
EngineHooks SilentHooks() {
  EngineHooks hooks;
  hooks.on_durable = [](std::string_view, EntryId) {};
  hooks.on_failure = [](const absl::Status&) {};
  return hooks;
}

ShardContext SeamOf(LoneReplica& replica) {
  ShardContext seam;
  seam.self = n1;
  seam.placement = &replica.placement;
  seam.clock = &replica.clock;
  seam.executor = &replica.process.executor();
  seam.network = &replica.network;
  seam.random = &replica.random;
  seam.store = &replica.store();
  seam.engine = &replica.engine;
  seam.on_failure = [&replica](const absl::Status& status) { replica.failure = status; };
  return seam;
}

}  // namespace

Heartbeat Healthy(WallTime shown) {
  Heartbeat beat;
  beat.hears = beat.votes = beat.has_room = true;
  beat.shown = shown;
  return beat;
}

LoneMachine::LoneMachine(const LoneOptions& options)
    : placement(FirstNodes(options.nodes), 1),
      process(/*seed=*/1, StoreOptionsOf(options, &data_format)),
      clock(&Opened(process).queue()),
      random(&process.decisions(), &process.queue(), process.executor().actor()),
      engine_platter(&process.queue(), process.executor().actor(), &process.decisions()),
      engine_disk(engine_platter.Mount()),
      engine(engine_disk.get(), &process.executor(), SilentHooks(), EngineBug::kNone) {
  CHECK(engine.Start().ok());
}

LoneReplica::LoneReplica(const LoneOptions& options)
    : LoneMachine(options),
      core(SeamOf(*this), options.shard, this),
      members(&core),
      objects(&core, &members) {
  core.scheduler = this;
  objects.SetListeners({this});
}

void LoneReplica::Run(Duration time) { process.queue().RunUntil(process.queue().now() + time); }

void LoneReplica::SetRoom(bool has_room) {
  process.disk().set_free_bytes(has_room ? UINT64_MAX : 0);
  store().LookForRoom();
}

void LoneReplica::HearHealthyOthers() {
  for (const NodeId node : placement.nodes()) {
    if (node != n1) members.Receive(node, Generation(), Healthy(clock.WallNow()));
  }
}

void LoneReplica::MeasureRoundTrip(NodeId node, Duration round_trip) {
  for (const Instant answered_at : {core.Now() - round_trip, core.Now()})
    members.health.detector.OnRoundTrip(node, answered_at - round_trip, answered_at);
}

void LoneReplica::Hear(NodeId from, const PaxosMessage& message) {
  Turn turn(&core);
  Object* object = objects.Get(message.object);
  CHECK(object != nullptr);
  ProtocolStep step;
  object->protocol.Receive(from, message, step);
  objects.CarryOut(*object, std::move(step));
}

void LoneReplica::Hear(NodeId from, const ReadReply& reply) {
  Turn turn(&core);
  Object* object = objects.Get(reply.object);
  CHECK(object != nullptr);
  objects.Receive(*object, from, reply);
  if (object->protocol.reading()) core.scheduler->Advance(*object);
}

Object& LoneReplica::Accept(const std::string& object, uint64_t entry, ValuePtr value) {
  PaxosMessage message;
  message.object = object;
  message.entry = EntryId(entry);
  message.accept_request = SentState{kBallotOfNode2, kBallotOfNode2, std::move(value)};
  Hear(n2, message);
  return *objects.Find(object);
}

Object& LoneReplica::Learn(const std::string& object, uint64_t entry, ValuePtr value) {
  PaxosMessage notice;
  notice.object = object;
  const Ballot ballot = value == nullptr ? kBallotOfNode2 : Ballot();
  notice.chosen = SentChosen{EntryId(entry), ballot, std::move(value)};
  Hear(n2, notice);
  return *objects.Find(object);
}

}  // namespace paxosstore
