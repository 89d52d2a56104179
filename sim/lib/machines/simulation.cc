#include <paxsim/check_guard.h>
#include <paxsim/judge.h>
#include <paxsim/sim_disk.h>
#include <paxsim/sim_network.h>
#include <paxsim/simulation.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/cleanup/cleanup.h"
#include "absl/functional/function_ref.h"
#include "absl/strings/str_cat.h"
#include "core/base/check.h"

namespace paxsim {
namespace {

// Describes what a power cut does to the files of a disk.

// A file as a process would read it. `bytes` leaves out the preallocated zeros at its end.
struct CachedFile {
  explicit CachedFile(SimDirectory::FilePtr file) : inode(std::move(file)), size(inode->size()) {
    constexpr uint64_t kReadMin = 1 << 20;
    uint64_t end = std::max(kReadMin, inode->platter_data_end());
    inode->ForEachUnsynced([&end](const SimDiskFile::Unsynced& one) {
      if (!one.bytes.empty()) end = std::max(end, one.offset + one.length);
    });
    inode->Read(0, std::min(end, size), &bytes);
    bytes.erase(bytes.find_last_not_of('\0') + 1);
  }

  SimDirectory::FilePtr inode;
  uint64_t size;
  std::string bytes;
};

// Calls `cut`, which cuts the power of `disk`. Returns a line for each file that differs
// afterwards, such as "loses the file a in the power cut: its name was not synced".
std::vector<std::string> DescribePowerCut(const DiskModel& disk, absl::FunctionRef<void()> cut) {
  std::map<std::string, CachedFile> before;
  for (const auto& [name, file] : disk.directory().cached()) before.emplace(name, file);
  cut();
  std::vector<std::string> lines;
  for (const auto& [name, file] : disk.directory().cached()) {
    const auto found = before.extract(name);
    if (found.empty() || found.mapped().inode != file) {
      lines.push_back("gets back the old file " + name +
                      " in the power cut: its removal or renaming was not synced");
      continue;
    }
    const CachedFile& old = found.mapped();
    const CachedFile now(file);
    if (old.size == now.size && old.bytes == now.bytes) continue;
    const auto same = std::ranges::mismatch(now.bytes, old.bytes).in1 - now.bytes.begin();
    lines.push_back(absl::StrCat("loses unsynced changes of ", name,
                                 " in the power cut, from byte ", same, " on; it had ", old.size,
                                 " bytes, and has ", now.size));
  }
  for (const auto& [name, file] : before)
    lines.push_back("loses the file " + name + " in the power cut: its name was not synced");
  return lines;
}

}  // namespace

Simulation::Simulation(uint64_t seed, const LinkOptions& link, const DiskOptions& disk)
    : seed_(seed), normal_link_(link), normal_disk_(disk) {
  network_.SetAllLinks(link);
  network_.set_on_send([this](NodeId from, ShardNumber shard, NodeId to, const Frame& frame) {
    if (hash_.covers_contents()) {
      if (const auto* const described = dynamic_cast<const DescribedPayload*>(frame.get()))
        hash_.MixContents(queue_.running(), described->contents(), to.value());
    }
    OnSend(from, shard, to, frame);
  });
}

Simulation::~Simulation() = default;

NodeId Simulation::AddNode() {
  CHECK_MSG(ids_.size() == machines_.size(), "all nodes must be added before the first client");
  CHECK_MSG(ids_.size() < 31, "a cluster has at most 31 nodes");
  return ids_.emplace_back(AddClientMachine());
}

NodeId Simulation::AddClientMachine() {
  CHECK_MSG(machines_.size() < 255, "a simulation has at most 255 machines");
  machines_.push_back({SimClock(&queue_)});
  const NodeId id(static_cast<uint32_t>(machines_.size()));
  addresses_.Assign(id, DefaultAddress(id));
  return id;
}

std::vector<NodeId> Simulation::client_machines() const {
  std::vector<NodeId> clients;
  for (size_t i = ids_.size(); i < machines_.size(); ++i)
    clients.emplace_back(static_cast<uint32_t>(i + 1));
  return clients;
}

ShardNumber Simulation::Attach(NodeId node, Host* host) {
  MachineOf(node).hosts.push_back(host);
  return ShardNumber(static_cast<uint32_t>(hosts(node).size() - 1));
}

void Simulation::Notify(NodeId node, NodeChange change, std::string_view why) {
  if (node.value() > ids_.size()) return;  // Starts and stops of clients are not reported.
  if (tracing()) Trace("n" + ToString(node) + " " + InWords(change, why));
  if (node_observer_ != nullptr) node_observer_->OnNode(node, change, why);
  OnNodeChange(node, change);
}

void Simulation::set_node_observer(NodeObserver* observer) {
  node_observer_ = observer;
  UpdateObserved();
}

void Simulation::set_trace(TraceHook hook) {
  trace_ = std::move(hook);
  UpdateObserved();
}

void Simulation::UpdateObserved() {
  if (!tracing() && node_observer_ == nullptr) return sink_.reset();
  if (observed()) return;
  sink_.emplace(static_cast<DecisionSink*>(this));
  for (const Machine& machine : machines_) {
    for (Host* host : machine.hosts) ObserveDisk(host);
  }
}

void Simulation::ObserveDisk(Host* host) {
  host->disk().set_on_operation(
      [this, host](std::string text) { RemarkOnDisk(*host, std::move(text), Topic::kFile); });
}

void Simulation::RemarkOnDisk(const Host& host, std::string text, Topic topic) {
  if (hosts(host.node()).size() > 1) text += " (shard " + ToString(host.shard_) + ")";
  Remark(host.node(), std::move(text), topic);
}

void Simulation::CutPower(const Host& host, absl::FunctionRef<void()> cut) {
  if (!observed()) return cut();
  for (std::string& line : DescribePowerCut(host.disk(), cut))
    RemarkOnDisk(host, std::move(line), Topic::kPowerCut);
}

std::string Simulation::NameOfMachine(NodeId machine) const {
  if (machine == NodeId()) return "the simulator";
  if (machine.value() <= ids_.size()) return "n" + ToString(machine);
  const auto actor = std::ranges::find(actor_machines_, machine) - actor_machines_.begin();
  return queue_.NameOf(ActorId(static_cast<uint32_t>(actor)));
}

void Simulation::Remark(NodeId machine, std::string text, Topic topic) {
  if (tracing()) Trace(machine == NodeId() ? text : NameOfMachine(machine) + " " + text);
  if (node_observer_ != nullptr) node_observer_->OnRemark(machine, topic, std::move(text));
}

void Simulation::Decide(NodeId machine, const DecisionSite& site, std::string_view object,
                        std::string text) {
  if (!observed()) return;
  // An absolute path would make the story depend on where the program was built.
  std::string_view file = site.file;
  if (file.starts_with('/')) file.remove_prefix(file.rfind('/') + 1);
  if (file.starts_with("./")) file.remove_prefix(2);
  std::string source = std::string(file) + ":" + std::to_string(site.line);
  if (tracing()) {
    Trace(NameOfMachine(machine) + (object.empty() ? " " : " [" + std::string(object) + "] ") +
          text + "  (" + source + ")");
  }
  if (node_observer_ != nullptr)
    node_observer_->OnDecision(machine, object, std::move(text), std::move(source));
}

void Simulation::OnDecision(const DecisionSite& site, std::string_view object, std::string text) {
  Decide(acting(), site, object, std::move(text));
}

NodeId Simulation::acting() const {
  const size_t actor = queue_.running().value();
  return acting_as_ != NodeId() || actor >= actor_machines_.size() ? acting_as_
                                                                   : actor_machines_[actor];
}

void Simulation::ActAs(NodeId machine, absl::FunctionRef<void()> work) {
  const absl::Cleanup restore = [this, outer = std::exchange(acting_as_, machine)] {
    acting_as_ = outer;
  };
  try {
    work();
  } catch (CheckFailed& failed) {
    if (failed.node == NodeId()) failed.node = machine;
    throw;
  }
}

void Simulation::InThisLife(NodeId node, Duration delay, Work work) {
  queue_.Schedule(now() + delay, kWorld, EventKind::kWorld,
                  [this, node, life = MachineOf(node).lives, work = std::move(work)]() mutable {
                    if (MachineOf(node).lives == life) std::move(work)();
                  });
}

void Simulation::Exit(NodeId node, std::string_view why, bool refused, bool supervised) {
  if (refused) ++refusals_;
  MachineOf(node).last_exit = {now(), std::string(why)};
  Notify(node, refused ? NodeChange::kRefusesToStart : NodeChange::kStops, why);
  InThisLife(node, {}, [this, node, refused, supervised] {
    KillProcess(node);
    if (!supervised) return;
    const std::optional<Duration> pause = MachineOf(node).supervisor.OnStopped(now(), refused);
    if (!pause.has_value()) return;
    if (pause->ns == 0) return Start(node);
    InThisLife(node, *pause, [this, node] { Start(node); });
  });
}

bool Simulation::serving(NodeId node) const {
  return std::ranges::all_of(hosts(node), &Host::serves);
}

void Simulation::Isolate(NodeId node) {
  for (const NodeId other : nodes()) {
    if (other == node) continue;
    BlockOneWay(node, other);
    BlockOneWay(other, node);
  }
}

bool Simulation::RunOneBefore(Instant deadline) {
  if (queue_.dispatched() >= last_event_) throw LastEventReached();
  if (queue_.dispatched() + 1 == paxsim_stop_event) paxsim_before_event();
  if (!queue_.RunOneBefore(deadline)) return false;
  CallWatchers();
  OnEventEnded();
  return true;
}

void Simulation::WatchEvents(const Host* host, absl::AnyInvocable<void()> callback) {
  std::erase_if(watchers_, [host](const auto& watcher) { return watcher.first == host; });
  if (callback != nullptr) watchers_.emplace_back(host, std::move(callback));
}

void Simulation::StartAll() {
  for (const NodeId node : nodes()) Start(node);
}

void Simulation::Start(NodeId node) {
  if (std::exchange(MachineOf(node).replace_at_start, false)) KillProcess(node);
  if (running(node)) return;
  Notify(node, NodeChange::kStarts);
  Reach(node, milestones::kStarts);
  ++MachineOf(node).lives;
  for (Host* host : hosts(node)) ActAs(node, [host] { host->Start(); });
}

void Simulation::Crash(NodeId node) {
  if (!running(node)) {
    for (Host* host : hosts(node)) {
      if (host->loses_power_while_stopped_) CutPower(*host, [host] { host->disk().Crash(); });
    }
    return;
  }
  Notify(node, NodeChange::kLosesPower);
  ++MachineOf(node).lives;
  for (Host* host : hosts(node)) CutPower(*host, [host] { host->Crash(); });
}

void Simulation::KillProcess(NodeId node) {
  if (!running(node)) return;
  Notify(node, NodeChange::kIsKilled);
  ++MachineOf(node).lives;
  for (Host* host : hosts(node)) host->KillProcess();
}

void Simulation::Restart(NodeId node) {
  Crash(node);
  Start(node);
}

void Simulation::Pause(NodeId node) {
  if (!running(node) || paused(node)) return;
  Notify(node, NodeChange::kPauses);
  for (Host* host : hosts(node)) host->Pause();
  network_.BeginSilence(node);
}

void Simulation::Resume(NodeId node) {
  if (!paused(node)) return;
  Notify(node, NodeChange::kResumes);
  for (Host* host : hosts(node)) ActAs(node, [host] { host->Resume(); });
}

void Simulation::Partition(const std::vector<std::vector<NodeId>>& sides) {
  const auto side_of = [&sides](NodeId node) {
    for (size_t i = 0; i < sides.size(); ++i) {
      if (std::find(sides[i].begin(), sides[i].end(), node) != sides[i].end()) return i + 1;
    }
    return size_t{0};
  };
  std::vector<NodeId> split = nodes();
  for (const NodeId client : client_machines()) {
    if (thorough_ && side_of(client) != 0) split.push_back(client);
  }
  for (const NodeId from : split) {
    for (const NodeId to : split) {
      if (from == to) continue;
      const bool together = side_of(from) != 0 && side_of(from) == side_of(to);
      network_.SetBlocked(from, to, !together);
    }
  }
}

void Simulation::HealNetwork() {
  network_.UnblockAll();
  network_.ClearModifiers();
  network_.SetAllLinks(normal_link_);
}

void Simulation::SetSlowness(NodeId machine, uint32_t factor) {
  for (const Host* host : hosts(machine)) queue_.SetSlowness(host->actor(), factor);
}

void Simulation::StallDisk(NodeId node, Duration length) {
  const Instant until = now() + length;
  for (Host* host : hosts(node)) host->disk().StallUntil(until);
}

void Simulation::SetDisk(NodeId node, const DiskOptions& options) {
  for (Host* host : hosts(node)) host->disk().set_options(options);
}

void Simulation::FailNextSync(NodeId node) {
  for (Host* host : hosts(node)) host->disk().FailNextSyncs(1);
}

void Simulation::HealAll() {
  HealNetwork();
  for (const NodeId node : nodes()) {
    SetDrift(node, PartsPerMillion(0));
    SetDisk(node, normal_disk_);
    for (Host* host : hosts(node)) host->disk().ClearFaults();
    io_errors(node).Clear();
    MachineOf(node).supervisor.Reset();
    Resume(node);
    Start(node);
  }
}

bool Simulation::RunTo(Instant deadline) {
  CallWatchers();  // The caller may have changed what a host waits for.
  while (!judge_.failed() && RunOneBefore(deadline)) {
  }
  if (judge_.failed()) return false;
  queue_.RunUntil(deadline);  // No earlier event is left, so this only advances the time.
  return true;
}

bool Simulation::RunUntil(absl::FunctionRef<bool()> condition, Duration limit) {
  const Instant deadline = now() + limit;
  CallWatchers();
  while (!condition()) {
    if (judge_.failed() || !RunOneBefore(deadline)) return false;
  }
  return !judge_.failed();
}

DiskCounters Simulation::disk_counters() const {
  DiskCounters sum;
  for (const NodeId node : nodes()) {
    for (const Host* host : hosts(node)) {
      AddAll(kDiskWork, host->disk().counters(), &sum);
      AddAll(kDiskFaults, host->disk().counters(), &sum);
    }
  }
  return sum;
}

uint64_t Simulation::starts() const {
  uint64_t sum = 0;
  for (const NodeId node : nodes()) {
    for (const Host* host : hosts(node)) sum += host->starts();
  }
  return sum;
}

}  // namespace paxsim
