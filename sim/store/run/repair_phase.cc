#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/check.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/oracles/probe/aside.h"
#include "sim/store/oracles/probe/image_damage.h"
#include "sim/store/oracles/probe/image_recovery.h"
#include "sim/store/oracles/shadow/store_shadow.h"
#include "sim/store/run/background_times.h"
#include "sim/store/run/end_phases.h"
#include "sim/store/shards/world.h"
#include "storage/log/format.h"

namespace paxosstore::sim {
namespace {

// Generates write load for the repair phase (end_phases.h). It sends one request at a time,
// directly to one node. It writes other objects than the clients do, and its writes are not
// recorded in the history.
class BackgroundWriter {
 public:
  // One write command as a list of words, such as {"SET", key, value}. The key must not contain a
  // `{tag}`.
  using Write = std::vector<std::string>;
  // A generator that returns the write with the given number, counted from 0. An empty write ends
  // the sequence.
  using Writes = std::function<Write(uint64_t number)>;

  // Starts to send the writes to `node`, which must not crash meanwhile. A write is repeated until
  // it succeeds. The writer waits for `pause` after each answer, and stops when it is destroyed.
  BackgroundWriter(World* world, NodeId node, Duration pause, Writes writes);

  // Returns true once all writes have succeeded.
  bool finished() const { return state_->finished; }

 private:
  struct State {
    World* world;
    NodeId node;
    Duration pause;
    Writes writes;
    uint64_t succeeded = 0;
    bool finished = false;
  };

  static void SendAfter(Duration delay, const std::shared_ptr<State>& state);
  static void Send(const std::shared_ptr<State>& state);

  // The writer's state. Events and callbacks hold weak pointers to it, so they do nothing after the
  // writer is destroyed.
  const std::shared_ptr<State> state_;
};

constexpr Duration kRepeatWriteAfter = Milliseconds(20);

BackgroundWriter::BackgroundWriter(World* world, NodeId node, Duration pause, Writes writes)
    : state_(std::make_shared<State>(State{world, node, pause, std::move(writes)})) {
  SendAfter(Duration(), state_);
}

void BackgroundWriter::SendAfter(Duration delay, const std::shared_ptr<State>& state) {
  state->world->queue().Schedule(state->world->now() + delay, kWorld, EventKind::kWorld,
                                 [weak = std::weak_ptr(state)] {
                                   if (const auto alive = weak.lock()) Send(alive);
                                 });
}

void BackgroundWriter::Send(const std::shared_ptr<State>& state) {
  Write write = state->writes(state->succeeded);
  state->finished = write.empty();
  if (state->finished) return;
  Request request;
  request.object = write[1];
  request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(write))));
  ReplicaHost& host = state->world->HostOf(state->node, request.object);
  if (!host.serves()) return SendAfter(kRepeatWriteAfter, state);
  host.Submit(std::move(request), [weak = std::weak_ptr(state)](const Result& result) {
    const auto alive = weak.lock();
    if (alive == nullptr) return;
    if (result.outcome != Outcome::kOk) return SendAfter(kRepeatWriteAfter, alive);
    ++alive->succeeded;
    SendAfter(alive->pause, alive);
  });
}

using Damage = RepairSpec::Damage;
using Load = RepairSpec::Load;
using Write = BackgroundWriter::Write;

constexpr Duration kRepairCheckEvery = Milliseconds(25);
// This time is allowed in addition to the background rounds, for connections and retries.
constexpr Duration kRepairSlack = Seconds(5);
constexpr Duration kLogCleaningMax = Seconds(30);
constexpr char kDamageStays[] = "a nearly full disk keeps its damaged bytes";

// The objects that are damaged. Nobody uses them after the damage.
constexpr char kColdString[] = "cold:string";
constexpr char kColdHash[] = "cold:hash";
// No other value on a disk contains this text.
constexpr char kColdValue[] = "nobody reads this value";
constexpr char kHotHash[] = "hot:hash";
constexpr uint64_t kHotFields = 24;

Write HotWrite(uint64_t number) {
  return {"HSET", kHotHash, "field" + std::to_string(number % kHotFields), std::to_string(number)};
}

Write NewKeyWrite(uint64_t number) {
  constexpr uint64_t kEqualLength = 10'000'000;
  return {"SET", "~new" + std::to_string(kEqualLength + number), "1"};
}

class RepairPhase {
 public:
  RepairPhase(World& world, StoreInjector& injector, const RepairSpec& spec)
      : world_(world), injector_(injector), spec_(spec) {}

  ~RepairPhase() { world_.set_on_message(nullptr); }

  void Run();

 private:
  using Problem = std::optional<std::string>;

  void Await(Duration limit, absl::FunctionRef<Problem()> find_problem);
  void WriteAll(const std::vector<Write>& writes);
  void WriteColdObjects();
  void StartLoad();
  void InflictDamage();
  void LoseFirstQueries();
  void LoseRandomMessages();
  void ResetConnectionsSoon(NodeId node);
  void RotColdValue();
  void AlterColdElement();
  void ChangeMembers();
  void DivergeColdValue();
  Duration RepairTimeMax();
  Problem FindDifference(const std::string& object);
  Problem FindRejoining();
  Problem FindUnrepaired();
  Problem FindRecovering();
  Problem FindDamagedLog();
  bool IsVictimShortOfRoom() { return VictimOf(cold_).entries().ShortOfRoom(); }
  ReplicaHost& VictimOf(const std::string& object) { return world_.HostOf(victim_, object); }

  World& world_;
  StoreInjector& injector_;
  const RepairSpec& spec_;
  RandomStream random_{SubSeed(world_.seed(), "repair phase"), nullptr};
  const std::string cold_ = spec_.damage == Damage::kWrongElement ? kColdHash : kColdString;
  // The phase damages or removes `victim_`, and submits its background writes at `writer_`. Both
  // nodes hold a replica of `cold_`, the object that no client reads.
  NodeId victim_, writer_;
  std::optional<BackgroundWriter> load_;
  std::map<ShardId, ConfigurationId> configurations_;  // the configurations before the damage
  EntryId hot_version_;  // the version of the hot key before the damage
  // All time limits are extended by this much, because messages have been lost.
  Duration for_retries_;
};

void RepairPhase::Run() {
  std::vector<NodeId> holders = world_.HoldersOf(cold_);
  const uint64_t drawn = random_.Below(holders.size());
  victim_ = holders[drawn];
  writer_ = holders[(drawn + 1) % holders.size()];
  WriteColdObjects();
  Await(RepairTimeMax(), [&] { return world_.FindDivergence(); });
  const auto is_other_damaged = [&](NodeId node) {
    return node != victim_ && !world_.replica(node, cold_).KeepsWrites();
  };
  // A nearly full disk keeps its damaged bytes (storage/log/README.md), so the restarts of a later
  // phase could find damage on a majority.
  if (spec_.damage == Damage::kLogRot && IsVictimShortOfRoom() &&
      std::ranges::any_of(world_.nodes(), is_other_damaged))
    return world_.tally(kRepairEndsName).Exempt(kDamageStays);
  StartLoad();
  const bool had_intact_files = world_.replica(victim_, cold_).KeepsWrites();
  InflictDamage();
  // A node that has lost its disk must fetch every key that exists when it rejoins. So the time
  // limit for its repair is computed only after it has rejoined.
  if (spec_.damage == Damage::kLostDisk) Await(RepairTimeMax(), [&] { return FindRejoining(); });
  Await(RepairTimeMax(), [&] { return FindUnrepaired(); });
  // The objects that were created during an inventory are recovered right after it. The bound
  // leaves no time to wait for anti-entropy, whose rounds may take minutes.
  const BackgroundTimes times = BackgroundTimesOf(world_);
  const Duration after_inventory = Seconds(1) + (times.inventory + times.copy) * 4;
  Await(spec_.damage == Damage::kLostDisk ? after_inventory : RepairTimeMax(),
        [&] { return FindRecovering(); });
  world_.set_on_message(nullptr);
  // Earlier damage may be in places that only a start reads.
  if (spec_.damage == Damage::kLogRot && had_intact_files &&
      !world_.tally(kRepairEndsName).ExemptIf(IsVictimShortOfRoom(), kDamageStays))
    Await(RepairTimeMax() + kLogCleaningMax, [&] { return FindDamagedLog(); });
  if (spec_.damage != Damage::kMemberChange && spec_.load != Load::kNewKeys) DivergeColdValue();
}

// Lets the victim read another value for a chosen entry, as if its data directory were a clone.
// Another replica must report that, and the reports must end some time after the difference.
void RepairPhase::DivergeColdValue() {
  constexpr Duration kReportedFor = Seconds(60);
  load_.reset();
  const BackgroundTimes times = BackgroundTimesOf(world_);
  const Duration limit = kRepairSlack + (times.anti_entropy_round + times.scrub_round) * 4;
  const std::vector<NodeId> holders = world_.HoldersOf(kColdString);
  if (std::ranges::count(holders, victim_) == 0 || limit > kReportedFor) return;
  const ShardId shard = world_.placement().ShardOfObject(kColdString);
  LogShadow& log = world_.replica(victim_, shard).shadow()->log();
  // Only the comparison of values reads single entries of an object without elements.
  log.falsify = [field = random_.Below(4)](std::string_view object, Value& value) {
    if (object != kColdString) return;
    if (field == 0) value.payload += '!';
    if (field == 1) value.id.proposer = value.id.proposer.Next();
    if (field == 2) value.id.incarnation = value.id.incarnation.Next();
    if (field == 3) ++value.id.number;
  };
  const EntryId entry = VictimOf(kColdString).replica().Inspect(kColdString).chosen;
  const auto is_reported = [&] {
    return std::ranges::any_of(holders, [&](NodeId node) {
      const ShardStats stats = world_.host(node, shard).replica().stats();
      CHECK_EQ(stats.objects_diverged, stats.diverged.size());
      return stats.diverged.size() == 1 && stats.diverged[0].object == kColdString &&
             stats.diverged[0].peer == victim_ && stats.diverged[0].entry == entry;
    });
  };
  Await(limit, [&] { return is_reported() ? Problem() : "nobody reports a different value"; });
  // A minute costs too many events in a large or busy cluster.
  const ShardOptions& options = *world_.options().shard;
  const bool waits =
      world_.nodes().size() * world_.shards().size() <= 6 &&
      std::min(options.anti_entropy_every, options.heartbeat_every) >= Seconds(1) / 2;
  const auto expect_report_after = [&](Duration time) {
    world_.RunFor(time);
    if (!is_reported()) world_.Abort(kRepairEndsName, "the report of a different value ends early");
  };
  const bool lasts = waits && random_.Below(2) == 0;
  if (lasts) expect_report_after(kReportedFor + options.anti_entropy_every * 2);
  log.falsify = nullptr;
  if (!waits) return;
  if (random_.Below(2) == 0) WriteAll({{"SET", kColdString, "overwritten"}});
  if (!lasts) expect_report_after(kReportedFor / 2);
  // Each checksum goes to a random peer, so it may take many rounds to reach the reporting one.
  Await(kReportedFor + limit * 32,
        [&] { return is_reported() ? "equal values are reported as different" : Problem(); });
}

void RepairPhase::Await(Duration limit, absl::FunctionRef<Problem()> find_problem) {
  const Instant begun = world_.now();
  while (world_.now() - begun < limit + for_retries_ && find_problem().has_value())
    world_.RunFor(kRepairCheckEvery);
  world_.Await(kRepairEndsName, Duration(), kRepairCheckEvery, [&] {
    const Problem problem = find_problem();
    return problem.has_value() ? "after " + ToString(limit + for_retries_) + ", " + *problem : "";
  });
}

void RepairPhase::WriteAll(const std::vector<Write>& writes) {
  const BackgroundWriter writer(&world_, writer_, Duration(), [&writes](uint64_t number) {
    return number < writes.size() ? writes[number] : Write();
  });
  Await(kRepairSlack + world_.options().shard->request_timeout * 4,
        [&] { return writer.finished() ? Problem() : "a healthy majority accepts no write"; });
}

void RepairPhase::WriteColdObjects() {
  std::vector<Write> writes = {{"SET", kColdString, kColdValue},
                               {"HSET", kColdHash, "first", "1", "second", "2"}};
  for (uint64_t field = 0; spec_.load == Load::kHotKey && field < kHotFields; ++field)
    writes.push_back(HotWrite(field));
  WriteAll(writes);
}

// With new keys, the damage comes after the background rounds have passed the old objects. A round
// that chased the new keys would never return to them.
void RepairPhase::StartLoad() {
  if (spec_.load == Load::kNone) return;
  load_.emplace(&world_, writer_, spec_.pause,
                spec_.load == Load::kHotKey ? HotWrite : NewKeyWrite);
  if (spec_.load == Load::kHotKey) return;
  const BackgroundTimes times = BackgroundTimesOf(world_);
  if (spec_.damage == Damage::kMissedWrites) world_.RunFor(times.anti_entropy_round);
  if (spec_.damage == Damage::kLogRot) world_.RunFor(times.scrub_round);
}

void RepairPhase::InflictDamage() {
  const auto inject = [this](FaultKind kind, NodeId node) {
    injector_.Inject({.at = world_.now(), .kind = kind, .node = node});
  };
  switch (spec_.damage) {
    case Damage::kMissedWrites:
      inject(faults::kIsolate, victim_);
      WriteAll({{"SET", kColdString, "missed"}, {"HSET", kColdHash, "third", "3"}});
      // Without a reset, messages that are queued in a connection would still arrive.
      inject(faults::kResetConnections, victim_);
      inject(faults::kUnblock, NodeId());
      break;
    case Damage::kLogRot:
      RotColdValue();
      break;
    case Damage::kWrongElement:
      AlterColdElement();
      break;
    case Damage::kLostDisk:
      if (VictimOf(kHotHash).holds()) hot_version_ = VictimOf(kHotHash).replica().Applied(kHotHash);
      inject(faults::kWipeDisk, victim_);
      inject(faults::kRestart, victim_);
      if (spec_.load == Load::kHotKey && random_.Below(2) == 0) {
        LoseFirstQueries();
      } else {
        LoseRandomMessages();
      }
      break;
    case Damage::kMemberChange:
      LoseRandomMessages();
      ChangeMembers();
      break;
    case Damage::kNone:
      break;
  }
}

// Resets the victim's connections when it sends its first read query. It then has to repeat the
// query, although each write to the hot key could postpone its timer.
void RepairPhase::LoseFirstQueries() {
  world_.set_on_message([this, lost = false](const Hop& hop, const Message& message) mutable {
    const bool asks = std::holds_alternative<ReadQuery>(message.body) ||
                      std::holds_alternative<ReadBundle>(message.body);
    if (!asks || hop.from != victim_ || std::exchange(lost, true)) return;
    ResetConnectionsSoon(victim_);
  });
}

// Loses the first message of about half of the message types, so that each step of a repair has to
// be repeated in some runs. No message is lost while clients create keys, which would pile up.
void RepairPhase::LoseRandomMessages() {
  if (spec_.load == Load::kNewKeys || random_.Below(4) == 0) return;
  world_.set_on_message([this, seen = std::set<size_t>()](const Hop& hop,
                                                          const Message& message) mutable {
    const NodeId node = spec_.damage == Damage::kLostDisk ? victim_ : hop.from;
    if (hop.from != node && hop.to != node) return;
    if (!seen.insert(message.body.index()).second || random_.Below(2) == 0) return;
    const ShardOptions& options = *world_.options().shard;
    for_retries_ = for_retries_ + Seconds(1) + options.request_timeout +
                   options.anti_entropy_every * 2 + BackgroundTimesOf(world_).anti_entropy_round;
    ResetConnectionsSoon(node);
  });
}

void RepairPhase::ResetConnectionsSoon(NodeId node) {
  world_.queue().Schedule(world_.now(), kWorld, EventKind::kFault, [injector = &injector_, node] {
    injector->Inject({.kind = faults::kResetConnections, .node = node});
  });
}

void RepairPhase::RotColdValue() {
  world_.health().BeginFault(victim_, NodeFault::kDamagedDisk);
  DiskModel& disk = VictimOf(kColdString).disk();
  for (const std::string& file : disk.DurableNames()) {
    if (!storage::ParseSlotName(file).has_value()) continue;
    const std::string bytes = *disk.DurableContents(file, 0, disk.DurableDataEnd(file));
    for (size_t at = 0; (at = bytes.find(kColdValue, at)) != std::string::npos; ++at)
      CHECK(disk.FlipBit(file, at, 0).ok());
  }
}

// Changes the name or the value of the last element.
void RepairPhase::AlterColdElement() {
  world_.health().BeginFault(victim_, NodeFault::kDamagedDisk);
  ElementBatch batch{.clear = true, .ops = {}};
  for (auto& [name, value] : VictimOf(kColdHash).replica().InspectElements(kColdHash).elements)
    batch.ops.push_back({ElementOp::Kind::kPut, name, *value});
  (random_.Below(2) == 0 ? batch.ops.back().name : batch.ops.back().value) += '!';
  VictimOf(kColdHash).FalsifyElements(kColdHash, batch);
}

// Requests a membership change that affects the cold object. The operator drops a change that is
// not possible.
void RepairPhase::ChangeMembers() {
  for (const ShardId shard : world_.shards())
    configurations_[shard] = world_.ConfigurationOf(shard);
  const Configuration& members = world_.NewestOf(world_.placement().ShardOfObject(cold_));
  std::vector<NodeId> others = world_.nodes();
  std::erase_if(
      others, [&](NodeId node) { return members.Holds(node, cold_) || members.WasRemoved(node); });
  Fault change{.at = world_.now(), .kind = faults::kRemoveMember, .node = victim_};
  const uint32_t movables = CountMovables(world_.options());
  if (!others.empty() && (movables > 0 || members.members.size() < kReplicasMax)) {
    change.kind = movables > 0 ? faults::kMoveSlots : faults::kAddMember;
    change.node = others[random_.Below(others.size())];
    change.amount = static_cast<int64_t>(random_.Below(std::max(movables, 1u)));
  } else if (movables > 0 || members.members.size() == kMembersMin) {
    return;
  }
  injector_.Inject(change);
}

// Returns the time limit for the repair. A round that has just passed an object has to end, and the
// next one has to reach the object.
Duration RepairPhase::RepairTimeMax() {
  const BackgroundTimes times = BackgroundTimesOf(world_);
  Duration rounds = times.anti_entropy_round;
  if (spec_.damage == Damage::kLogRot) rounds = rounds + times.scrub_round;
  if (spec_.damage == Damage::kWrongElement) rounds = rounds + times.compare_round;
  return kRepairSlack + rounds * 2 + (times.inventory + times.copy) * 4;
}

RepairPhase::Problem RepairPhase::FindDifference(const std::string& object) {
  const auto replicas = world_.Replicas(object);
  return replicas.has_value() ? FindDivergence(object, *replicas) : "a node does not serve";
}

RepairPhase::Problem RepairPhase::FindRejoining() {
  const ReplicaHost& host = VictimOf(cold_);
  if (host.holds() && host.generations().announced) return std::nullopt;
  return "n" + ToString(victim_) + " has not rejoined";
}

RepairPhase::Problem RepairPhase::FindUnrepaired() {
  if (spec_.damage == Damage::kMemberChange) {
    // A second step shows that the state transfer of the first one is complete. Each further step
    // would have more objects to transfer than the time limit allows for.
    const bool took_two_steps = std::ranges::any_of(configurations_, [this](const auto& before) {
      return world_.ConfigurationOf(before.first) > before.second.Next();
    });
    return took_two_steps ? Problem() : injector_.FindUnfinishedChange();
  }
  if (auto difference = FindDifference(kColdString)) return difference;
  if (auto difference = FindDifference(kColdHash)) return difference;
  const std::string victim = "n" + ToString(victim_);
  if (!VictimOf(cold_).holds()) return victim + " does not serve";
  if (!VictimOf(cold_).replica().Load(cold_).ok())
    return victim + " has not repaired its damaged record of " + cold_;
  for (const ShardId shard : world_.shards()) {
    if (world_.NewestOf(shard).Find(victim_) == nullptr) continue;
    const ReplicaHost& host = world_.host(victim_, shard);
    if (!host.holds() || !host.generations().knows_all) return victim + " does not vote";
  }
  if (hot_version_ != EntryId() && VictimOf(kHotHash).replica().Applied(kHotHash) < hot_version_)
    return victim + " has not copied the elements of " + kHotHash;
  return std::nullopt;
}

RepairPhase::Problem RepairPhase::FindRecovering() {
  for (const ShardId shard : world_.shards()) {
    const ReplicaHost& host = world_.host(victim_, shard);
    if (host.holds() && host.replica().stats().objects_recovering > 0)
      return "n" + ToString(victim_) + " still has recovering objects";
  }
  return std::nullopt;
}

RepairPhase::Problem RepairPhase::FindDamagedLog() {
  const Aside aside;
  const auto end = FindEndOfLog(ImageOfPlatters(VictimOf(cold_).disk().directory().durable()),
                                world_.options().store.hints);
  if (end.ok()) return std::nullopt;
  return "a restart of n" + ToString(victim_) + " would still find " + end.status().ToString();
}

}  // namespace

void RunRepairPhase(World& world, StoreInjector& injector, const RepairSpec& spec) {
  RepairPhase(world, injector, spec).Run();
}

}  // namespace paxosstore::sim
