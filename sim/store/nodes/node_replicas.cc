#include "sim/store/nodes/node_replicas.h"

#include <algorithm>
#include <deque>
#include <set>
#include <utility>

#include "sim/store/nodes/node_cluster.h"
#include "sim/store/oracles/probe/aside.h"
#include "sim/store/shards/attested.h"
#include "sim/store/shards/wire_size.h"
#include "storage/entries/memory_file.h"

namespace paxosstore::sim {

namespace {

// Nodes dial each other at least once a second.
constexpr Duration kRedialWithin = Milliseconds(1500);
// After a fault of the network, a connection may be silent for three seconds before it is replaced.
constexpr Duration kReconnectWithin = Milliseconds(3500) + kRedialWithin;
// A blocking request waits until the server cancels it.
constexpr Duration kBlocksAtMost = Seconds(3600);

WorldOptions AsWholeNodesRun(WorldOptions options) {
  options.store.repair = PlacementOf(options).nodes().size() > 1;
  // The history of the RESP clients does not name the requests that the servers give to shards.
  options.objects.clear();
  options.read_one_batch_in = 0;  // Reading batches back would add events to the run.
  return options;
}

std::string FolderOfShard(ShardId shard) { return "shard-" + ToString(shard) + "/"; }

FileTree FilesOfShard(const FileTree& data, ShardId shard) {
  const std::string folder = FolderOfShard(shard);
  return {data.lower_bound(folder), data.lower_bound(folder + '\x7f')};
}

// Makes `*hook` call `first` before it does its own work.
template <typename Hook>
void CallFirst(Hook first, Hook* hook) {
  *hook = [first = std::move(first), then = std::move(*hook)](auto... arguments) {
    first(arguments...);
    if (then != nullptr) then(arguments...);
  };
}

}  // namespace

// Collects the names of the objects on which a process with Role::kTwin votes.
struct TwinVotes final : ShardObserver {
  void OnState(std::string_view object, EntryId, const AcceptorState&) override {
    objects.emplace(object);
  }
  void OnChosen(std::string_view, EntryId, const Value&) override {}
  void OnRecovering(std::string_view, EntryId) override {}
  void OnAnnounced() override {}
  void OnElementsDiffer(std::string_view, EntryId) override {}
  void OnElementsDropped(std::string_view) override {}

  std::set<std::string> objects;
};

// The replica in one shard's directory. Faults and the operator change that directory while the
// node is down, so this class finds out at each start which log it has.
class NodeReplicas::Folder final : public ObservedReplica {
 public:
  Folder(NodeReplicas* all, NodeId node, ShardId shard, DiskModel* disk)
      : ObservedReplica(all, node, shard, disk,
                        std::string(kDataDirectory).substr(1) + "/" + FolderOfShard(shard), 0),
        all_(*all) {}

  void OnDurablePath(std::string_view path, uint64_t offset, std::string_view bytes) {
    if (path.starts_with(folder_)) OnDurableBytes(path.substr(folder_.size()), offset, bytes);
  }

  void OnReplacedBy(const FileTree& files) {
    OnReplaced();
    is_old_copy_ = !files.empty();
    if (files.empty()) OnWiped();
  }

  void OnOpening(const storage::StoreOptions& options) {
    // The operator, a twin, or the stale directory of another shard may make an intact store
    // distrust its votes.
    if (options.memory_lost && !has_found_itself_stale_) OnReplaced();
    const uint64_t salt = SaltOnDisk().value_or(options.salt);
    const uint32_t number = disk_numbers_.try_emplace(salt, disk_number()).first->second;
    if (salt != salt_) FollowLog(salt);
    const DiskCounters before = std::exchange(counters_, disk().counters());
    if (std::exchange(is_old_copy_, false) || counters_.rollbacks > before.rollbacks) {
      FollowNewLog();
      if (!options.memory_lost) OnFencedDisk(number);
    } else if (counters_.lost_files > before.lost_files) {
      const uint64_t end = Attested(disk(), folder_).last().value();
      if (end < StoredLogEnd()) FollowNewLog();
      const std::string memory = folder_ + std::string(storage::MemoryFile::kName);
      if (end == 0 && !disk().DurableSize(memory).ok()) OnOldDisk();
    }
  }

  // After a loss, the decoding of the platter continues where the store says. But a whole node
  // hears of a sync a moment late, so the next records may be durable already.
  absl::Status OnOpened() override {
    const absl::Status status = ObservedReplica::OnOpened();
    if (generations().announced) return status;
    for (const std::string& path : disk().DurableNames()) {
      if (IsOfLog(path))
        OnDurablePath(path, 0, *disk().DurableContents(path, 0, *disk().DurableSize(path)));
    }
    return status;
  }

  void OnStopped(const absl::Status& status, bool refused) override {
    has_found_itself_stale_ |= absl::IsAborted(status) && !all_.has_accepted_twin_;
    ObservedReplica::OnStopped(status, refused);
  }

  void OnAnnounced() override {
    const Aside aside;
    ObservedReplica::OnAnnounced();
  }

  void MarkActive() {
    if (std::ranges::count(all_.active_, this) == 0) all_.active_.push_back(this);
  }

  void CheckInvariants() const {
    if (running() && !stopping() && process().serves()) host->router().CheckInvariants();
  }

  const Network* network = nullptr;  // null unless running()
  ShardHost* host = nullptr;         // valid while running()

 private:
  bool IsOfLog(std::string_view path) const {
    return path.starts_with(folder_) &&
           storage::ParseSlotName(path.substr(folder_.size())).has_value();
  }

  // Returns the salt of the log in the page cache, or nullopt if there is no log.
  std::optional<uint64_t> SaltOnDisk() const {
    for (const auto& [path, file] : disk().directory().cached()) {
      if (!IsOfLog(path)) continue;
      std::string bytes;
      file->Read(0, std::min<uint64_t>(file->size(), storage::kHeaderBytes), &bytes);
      if (const auto header = storage::DecodeSlotHeader(bytes))
        return header->mark.value() ^ storage::MarkFromSalt(0).value();
    }
    return std::nullopt;
  }

  NodeReplicas& all_;
  bool is_old_copy_ = false;
  bool has_found_itself_stale_ = false;
  DiskCounters counters_;                      // as of the last start
  std::map<uint64_t, uint32_t> disk_numbers_;  // by the salt of the log
};

// The link between one shard of a process and its Folder, which is null for Role::kTwin. It takes
// the place of the shard's network.
class NodeReplicas::Link final : public Network {
 public:
  Link(NodeReplicas* all, Folder* folder, ShardHost* host, Router::Context* runtime,
       ShardHost::Hooks* hooks)
      : all_(*all), folder_(folder), network_(*std::exchange(runtime->network, this)) {
    if (folder == nullptr) {
      hooks->on_opened = [this, own = hooks->on_opened](ShardContext* context) {
        const absl::Status status = own(context);
        context->observer = &twin_votes_;
        return status;
      };
      return;
    }
    ReplicaSeam seam{};
    seam.executor = runtime->executor;
    seam.shadow = folder->shadow();
    folder->OnProcessStart(&replica_.emplace(seam, folder, host));
    folder->network = &network_;
    folder->host = host;
    runtime->on_submit = [folder, bound = RequestBoundOf(all->options())](const Request& request,
                                                                          ResultFn* done) {
      folder->MarkActive();
      // A request may wait for the earlier ones of its connection.
      const auto ahead = static_cast<int64_t>(request.connection == 0 ? 0 : folder->open_calls());
      *done = folder->OnRequest(request, std::move(*done),
                                MayWait(request) ? kBlocksAtMost : bound * ahead);
    };
    const ShardHost::Hooks own = replica_->MakeHooks();
    hooks->on_opening = [folder, choose = hooks->on_opening] {
      ShardHost::StorageOptions options = choose();
      folder->OnOpening(options.store);
      return options;
    };
    hooks->on_opened = [observe = own.on_opened, then = hooks->on_opened](ShardContext* context) {
      const absl::Status status = then(context);
      const Aside aside;
      return status.ok() ? observe(context) : status;
    };
    CallFirst(own.on_started, &hooks->on_started);
    CallFirst(own.on_closing, &hooks->on_closing);
    CallFirst(own.on_failure, &hooks->on_failure);
    CallFirst(own.on_engine_durable, &hooks->on_engine_durable);
  }

  ~Link() override {
    if (folder_ == nullptr) return;
    folder_->network = nullptr;
    folder_->OnProcessEnd();
    // A node may also start anew within its process, after it has found its directory stale.
    all_.health().BeginFault(folder_->node(), NodeFault::kDown);
    all_.oracles().Notify<&Oracle::OnStart>(folder_->node());
  }

  void Send(NodeId to, Frame frame) override {
    if (folder_ != nullptr) {
      ObserveSend(to, static_cast<const Message&>(*frame));
    } else if (Connected(to)) {
      ExemptTwin();
    }
    network_.Send(to, std::move(frame));
  }

  void SetHandler(Handler handler) override {
    if (folder_ == nullptr || handler == nullptr) return network_.SetHandler(std::move(handler));
    network_.SetHandler([this, handler = std::move(handler)](NodeId from, Frame frame) mutable {
      folder_->MarkActive();
      SpendOnMessage(static_cast<const Message&>(*frame));
      all_.ObserveDelivery({from, folder_->shard_id(), folder_->node()}, frame);
      handler(from, std::move(frame));
      all_.ObserveEventEnd();
    });
  }

  bool Connected(NodeId to) const override { return network_.Connected(to); }
  uint64_t Underway(NodeId to) const override { return network_.Underway(to); }
  void SetBreakHandler(BreakHandler handler) override {
    network_.SetBreakHandler(std::move(handler));
  }

 private:
  void ObserveSend(NodeId to, const Message& message) {
    folder_->MarkActive();
    SpendOnMessage(message);
    // A bitmap may answer a bundle of the twin, which nobody has recorded.
    if (all_.has_accepted_twin_ && std::holds_alternative<RowMessage>(message.body)) return;
    const Hop hop{folder_->node(), folder_->shard_id(), to};
    for (const Message& single : all_.ObserveFrame(hop, message)) folder_->OnSend(to, single);
  }

  void ExemptTwin() {
    Oracles& oracles = all_.oracles();
    all_.has_accepted_twin_ = true;
    oracles.ExemptInterval("a node has two processes");
    for (const std::string& object : std::exchange(twin_votes_.objects, {}))
      oracles.ExemptObject(oracles.ledger().Of(object), "a second process has voted on the object");
  }

  NodeReplicas& all_;
  Folder* const folder_;
  Network& network_;
  std::optional<NativeReplica> replica_;
  TwinVotes twin_votes_;
};

struct NodeReplicas::Machine final : ShardTap {
  explicit Machine(NodeReplicas* replicas) : all(replicas) {}

  std::shared_ptr<void> Attach(ShardId shard, ShardHost* host, Router::Context* runtime,
                               ShardHost::Hooks* hooks) override {
    Folder* const folder = role == Role::kMember ? &folders.at(shard.value()) : nullptr;
    return std::make_shared<Link>(all, folder, host, runtime, hooks);
  }

  NodeReplicas* const all;
  Role role = Role::kStranger;
  std::deque<Folder> folders;  // by shard; empty unless the machine is that of a node
  std::optional<FileTree> set_aside;
  Instant paused_at;
};

NodeReplicas::NodeReplicas(NodeCluster* cluster, const WorldOptions& options)
    : ObservedCluster(&cluster->judge(), AsWholeNodesRun(options)), cluster_(*cluster) {
  bounds_.has_narrow_connections = true;
}

NodeReplicas::~NodeReplicas() = default;

void NodeReplicas::Begin() {
  for (const NodeId node : all_nodes()) {
    Machine& machine = MachineOf(node);
    machine.role = Role::kMember;
    DiskModel& disk = cluster_.computer(node).disk_model();
    for (const ShardId shard : shards()) machine.folders.emplace_back(this, node, shard, &disk);
    disk.set_on_durable([this, node, &machine](auto... range) {
      for (Folder& folder : machine.folders) {
        if (machine.role == Role::kMember) folder.OnDurablePath(range...);
      }
      cluster_.Reach(node, milestones::kSyncs);
    });
    if (!cluster_.status().IsSettledMember(node)) health().BeginFault(node, NodeFault::kDown);
  }
  oracles().Enable(Needs::kKnownFaults);
}

NodeReplicas::Machine& NodeReplicas::MachineOf(NodeId id) {
  std::unique_ptr<Machine>& machine = machines_[id];
  if (machine == nullptr) machine = std::make_unique<Machine>(this);
  return *machine;
}

ShardTap* NodeReplicas::TapOf(NodeId machine) {
  return MachineOf(machine).role == Role::kStranger ? nullptr : &MachineOf(machine);
}

void NodeReplicas::SetRole(NodeId id, Role role) {
  Machine& machine = MachineOf(id);
  if (std::exchange(machine.role, role) == Role::kMember)
    machine.set_aside = cluster_.computer(id).ReadTree(kDataDirectory);
}

void NodeReplicas::BeforeReplacing(NodeId id, const FileTree& data) {
  Machine& machine = MachineOf(id);
  if (machine.role != Role::kMember) return;
  const FileTree before = machine.set_aside.has_value()
                              ? *std::exchange(machine.set_aside, {})
                              : cluster_.computer(id).ReadTree(kDataDirectory);
  for (Folder& folder : machine.folders) {
    const FileTree files = FilesOfShard(data, folder.shard_id());
    if (files != FilesOfShard(before, folder.shard_id())) folder.OnReplacedBy(files);
  }
}

void NodeReplicas::OnNodeChange(NodeId node, NodeChange change) {
  Machine& machine = MachineOf(node);
  if (machine.role != Role::kMember) return;
  if (change == NodeChange::kServes)
    health().EndFault(node, NodeFault::kDown, Now() + kRedialWithin);
  ObserveNodeChange(node, change);
  if (change == NodeChange::kPauses) machine.paused_at = Now();
  if (change != NodeChange::kResumes) return;
  health().EndFault(node, NodeFault::kPaused, Now() + kRedialWithin);
  for (Folder& folder : machine.folders)
    oracles().Notify<&Oracle::OnPauseEnd>(folder, Now() - machine.paused_at);
}

void NodeReplicas::OnStopBegun(NodeId node) {
  if (MachineOf(node).role != Role::kMember) return;
  health().BeginFault(node, NodeFault::kDown);
  for (Folder& folder : MachineOf(node).folders) folder.OnStopBegun();
}

void NodeReplicas::OnEventEnded() {
  for (const Folder* folder : active_) folder->CheckInvariants();
  active_.clear();
  ObserveEventEnd();
  if (has_accepted_twin_ && !cluster_.status().is_disturbed_by_operator()) {
    has_accepted_twin_ = false;
    oracles().ExemptInterval(nullptr);
  }
  if (is_operator_disturbing_ != cluster_.status().is_disturbed_by_operator()) {
    is_operator_disturbing_ = !is_operator_disturbing_;
    for (const NodeId node : all_nodes()) {
      health().BeginFault(node, NodeFault::kSeveral);
      if (!is_operator_disturbing_) health().EndFault(node, NodeFault::kSeveral, Now());
    }
  }
  if (Now() < next_tick_) return;
  next_tick_ = Now() + ObservedReplica::kTickEvery;
  for (const NodeId node : all_nodes()) {
    for (Folder& folder : MachineOf(node).folders) folder.OnTick(cluster_.paused(node));
  }
}

Instant NodeReplicas::Now() const { return cluster_.now(); }

bool NodeReplicas::Serves(NodeId node) const {
  const ObservedReplica& first = replica(node, ShardId());
  return cluster_.serving(node) && first.running() && !first.stopping();
}

uint64_t NodeReplicas::Underway(const Hop& hop) {
  const Network* const network = static_cast<Folder&>(replica(hop.from, hop.shard)).network;
  return network == nullptr ? 0 : network->Underway(hop.to);
}

Instant NodeReplicas::ConnectedFrom(NodeId) { return Now() + kReconnectWithin; }

}  // namespace paxosstore::sim
