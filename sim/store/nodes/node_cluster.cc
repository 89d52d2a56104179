#include "sim/store/nodes/node_cluster.h"

#include <algorithm>
#include <utility>

#include "absl/strings/match.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/nodes/no_secrets.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {
namespace {

ORACLE_PROMISE(kExitsName, "nodes exit only for a reason",
               "A node exits only after a signal, its removal or an error of its disk, and it does "
               "exit after SIGTERM.");
constexpr char kSecret[] = "only for the nodes of one simulated cluster\n";
constexpr uint32_t kProcessors = 2;
// The default of `resp { drain_max }`, and the time that a node may need beyond that limit.
constexpr Duration kDrainMaxByDefault = Seconds(5), kExitWithin = Seconds(3);

std::string_view WithoutTimeStamp(std::string_view line) {
  constexpr std::string_view kSample = "2024-01-01 00:00:00.000 ";
  return line.starts_with(kSample.substr(0, 2)) && line.size() > kSample.size()
             ? line.substr(kSample.size())
             : line;
}

uint64_t FaultsShownBy(const DiskModel& disk) {
  return disk.errors_given() + disk.counters().refused_writes;
}

bool HasAcknowledged(const History& history) {
  for (uint32_t object = 0; object < history.objects(); ++object) {
    if (std::ranges::count(history.of(object), Fate::kOk, &Operation::fate) > 0) return true;
  }
  return false;
}

}  // namespace

NodeCluster::NodeCluster(uint64_t seed, WorldOptions world, NodeOptions options,
                         NodePrograms programs, paxsim::SimSetup setup)
    : Sim(seed, world.link, world.disk, std::move(setup)),
      world_(std::move(world)),
      options_(std::move(options)),
      programs_(std::move(programs)),
      history_(static_cast<uint32_t>(world_.objects.size())),
      replicas_(std::make_unique<NodeReplicas>(this, world_)) {
  hash_.CoverContents();
  options_.server.has_limited_users = true;
  options_.server.removes_tombstones =
      world_.shard->tombstone_lifetime < ShardOptions().tombstone_lifetime;
  options_.server.is_upgraded = world_.old_data_format == 0;
  for (uint32_t i = 1; i <= world_.nodes; ++i) AddStation(AddNode(), "n" + std::to_string(i));
  for (const NodeId node : nodes()) {
    for (const NodeId other : nodes()) {
      if (InDifferentRegions(world_, node, other))
        network_.SetDistance(node, other, world_.between_regions);
    }
    if (UsesTls(options_))
      computer(node).WriteTree(kConfigDirectory, NodeCertificates().FilesOf(node));
    if (world_.initial_members > 0 && node.value() > world_.initial_members) continue;
    computer(node).WriteTree(kConfigDirectory,
                             {{kConfigFile, TextOf(InitialFile(node))},
                              {kSecretFile, options_.has_secret ? kSecret : "unproven\n"}});
    InstallNode(node);
    status_.SetSettled(node, true);
  }
  replicas_->Begin();
}

NodeCluster::~NodeCluster() = default;

NodeCluster::Station& NodeCluster::AddStation(NodeId machine, std::string name) {
  StreamOptions streams;
  streams.send_buffer_bytes = streams.receive_buffer_bytes = options_.socket_buffer_bytes;
  stations_.push_back(
      {std::make_unique<Computer>(this, machine, std::move(name), kProcessors, streams)});
  if (options_.host_names) addresses().SetName(HostOf(machine), {DefaultAddress(machine)});
  return stations_.back();
}

Computer& NodeCluster::computer(NodeId machine) {
  return *stations_.at(machine.value() - 1).computer;
}

Computer& NodeCluster::AddComputer(std::string name) {
  return *AddStation(AddClientMachine(), std::move(name)).computer;
}

std::string NodeCluster::HostOf(NodeId machine) const {
  return options_.host_names ? "machine-" + ToString(machine) : status_.AddressOf(machine).address;
}

std::string NodeCluster::ZoneOf(NodeId node) const {
  return HasZones(world_) ? ZonesOf(world_).at(node) : "";
}

NodeFile NodeCluster::InitialFile(NodeId node) const {
  NodeFile file{"paxsim", node, {}};
  const uint32_t members = world_.initial_members > 0 ? world_.initial_members : world_.nodes;
  for (NodeId member(1); member.value() <= members; member = member.Next()) {
    file.nodes.push_back(
        {member, options_.host_names ? HostOf(member) : DefaultAddress(member), ZoneOf(member)});
  }
  return file;
}

void NodeCluster::InstallNode(NodeId machine, std::vector<std::string> flags, bool supervised) {
  flags.insert(flags.begin(), {"--config", kConfigPath, "--any-size"});
  const auto program = [this, machine](System& system, std::vector<std::string> arguments) {
    if (damage_.IsRestored(machine)) arguments.emplace_back("--disk-restored");
    return programs_.paxosstored(system, arguments, replicas_->TapOf(machine));
  };
  computer(machine).set_command(
      {.name = "paxosstored",
       .program = program,
       .arguments = std::move(flags),
       .restarts = [supervised](int code) { return supervised && code == 1; },
       .on_log = [this, machine](std::string_view line) { OnLog(machine, line); },
       .on_end = [this, machine](const ProcessEnd& end) { OnEnd(machine, end); }});
}

void NodeCluster::Terminate(NodeId machine) {
  Computer& target = computer(machine);
  if (!target.busy()) return;
  stations_[machine.value() - 1].terminated = target.starts();
  Remark(target.id(), "gets SIGTERM");
  target.Send(Signal::kTerminate);
  const Duration drain_max = options_.server.drain_max;
  const Duration limit = (drain_max.ns > 0 ? drain_max : kDrainMaxByDefault) + kExitWithin;
  queue_.Schedule(now() + limit, kWorld, EventKind::kWorld,
                  [this, &target, limit, start = target.starts(), sent = now()] {
                    Tally& stops = tally(kExitsName + std::string(": after SIGTERM"));
                    if (!stops.JudgedUnless(!status_.FaultFreeSince(sent), "a fault is in effect"))
                      return;
                    if (target.busy() && target.starts() == start)
                      judge_.Fail(kExitsName, target.name() + " still runs " + ToString(limit) +
                                                  " after SIGTERM");
                  });
}

const std::vector<std::string>& NodeCluster::LogOf(NodeId machine) const {
  return stations_.at(machine.value() - 1).log;
}

void NodeCluster::SetMisconfigured(NodeId machine, bool misconfigured) {
  stations_.at(machine.value() - 1).misconfigured = misconfigured;
}

bool NodeCluster::ClaimDataLoss() {
  if (has_lost_data_ || status_.settled_members().size() < 3 || !HasAcknowledged(history_))
    return false;
  return has_lost_data_ = true;
}

void NodeCluster::OnNodeChange(NodeId node, NodeChange change) {
  damage_.OnNodeChange(node, change);
  replicas_->OnNodeChange(node, change);
}

void NodeCluster::OnEventEnded() {
  replicas_->OnEventEnded();
  Sim::OnEventEnded();
}

void NodeCluster::OnLog(NodeId machine, std::string_view line) {
  if (line.empty()) return;
  line = WithoutTimeStamp(line);
  stations_[machine.value() - 1].log.emplace_back(line);
  if (observed()) Remark(machine, "logs: " + std::string(line));
  CheckNoSecret(*this, computer(machine).name(), line);
  if (line.find(" ready: ") != line.npos) computer(machine).MarkServing();
  if (line.ends_with(": finishing the requests in progress")) replicas_->OnStopBegun(machine);
}

void NodeCluster::OnEnd(NodeId machine, const ProcessEnd& end) {
  Station& station = stations_[machine.value() - 1];
  const DiskModel& disk = station.computer->disk_model();
  const uint64_t disk_faults = FaultsShownBy(disk) + io_errors(machine).failed();
  const bool disk_has_failed = std::exchange(station.disk_faults, disk_faults) < disk_faults ||
                               disk.armed().full || disk.damaged();
  const bool was_terminated = std::exchange(station.terminated, 0) != 0;
  if (!end.code.has_value()) return;
  if (!tally(kExitsName).JudgedUnless(station.misconfigured, "the node is set up wrongly")) return;
  const bool may_leave = was_terminated || !status_.IsSettledMember(machine);
  if ((*end.code == 0 && may_leave) || (*end.code == 1 && disk_has_failed)) return;
  judge_.Fail(kExitsName, station.computer->name() + " exits with " + std::to_string(*end.code) +
                              (station.log.empty() ? "" : " after logging: " + station.log.back()));
}

void NodeCluster::SetDrift(NodeId node, PartsPerMillion drift) {
  if (drift.value() != 0) status_.DisturbClocks();
  Simulation::SetDrift(node, drift);
  replicas_->ObserveClockFault(node, {}, drift.value());
}

void NodeCluster::JumpWall(NodeId node, Duration by) {
  status_.DisturbClocks();
  Simulation::JumpWall(node, by);
  replicas_->ObserveClockFault(node, by, 0);
}

}  // namespace paxosstore::sim
