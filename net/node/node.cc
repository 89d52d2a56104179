#include "net/node/node.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/runtime/files.h"
#include "core/runtime/system.h"
#include "net/node/data_identity.h"
#include "net/node/shard_owner.h"
#include "net/tls/node_tls.h"
#include "storage/log/file_format.h"

namespace paxosstore {
namespace {

absl::Status MakeTreePrivate(FileSystem& files, const std::string& path) {
  ASSIGN_OR_RETURN(const FileInfo info, files.Stat(path));
  if (info.is_private) return absl::OkStatus();
  absl::Status status = files.MakePrivate(path);
  if (!info.is_directory) return status;
  ASSIGN_OR_RETURN(const std::vector<std::string> names, files.List(path));
  for (const std::string& name : names) status.Update(MakeTreePrivate(files, path + "/" + name));
  return status;
}

// Closes a data directory to other users of the machine. New files are always private, but an older
// version, or an operator who made or copied the directory, may have left it open.
// Does nothing if `data_dir` is private. Otherwise makes the node's files in it private, and then
// the directory itself, unless it also holds files of others, as /tmp would. Continues after an
// error, and returns the first one.
absl::Status MakeDataPrivate(FileSystem& files, const std::string& data_dir) {
  ASSIGN_OR_RETURN(const FileInfo info, files.Stat(data_dir));
  if (info.is_private) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<std::string> names, files.List(data_dir));
  absl::Status status;
  bool is_shared = false;
  for (const std::string& name : names) {
    if (name.starts_with("shard-") || name.starts_with(kIdentityFile) ||
        name.starts_with(kStartedFile) || name.starts_with(kDeclaresFile)) {
      status.Update(MakeTreePrivate(files, data_dir + "/" + name));
    } else if (name != "lost+found") {
      is_shared = true;
    }
  }
  if (!is_shared) status.Update(files.MakePrivate(data_dir));
  return status;
}

constexpr Duration kJoinMax = Seconds(1);
constexpr Duration kJoinPoll = Milliseconds(2);
// A removed node keeps running this long, because the members may not know of the removal yet.
constexpr Duration kAnnounceRemovalFor = Milliseconds(2500);
// How long a removed node waits to learn the members of all shards. Members redial and identify
// themselves once a second.
constexpr Duration kAwaitAllShardsFor = Seconds(5);
constexpr Duration kLookForNewerPrograms = Seconds(1);
// A new data directory has the oldest format, in which some commands are refused. So the node looks
// more often until it has heard from all others.
constexpr Duration kLookForFirstContact = Milliseconds(50);
// Clients are redirected away from a node that has been unreachable for kDownAfter, or that was
// never reached within kFirstContactMax.
constexpr Duration kDownAfter = Milliseconds(200), kFirstContactMax = Seconds(3);

template <typename T, typename Owners>
std::vector<T*> PointersTo(const Owners& owners) {
  std::vector<T*> pointers;
  for (const auto& owner : owners) pointers.push_back(owner.get());
  return pointers;
}

// Returns the node ids that two processes use at once, in the form of NodeFacts::twins. Shard s
// listens on its node's peer port + s.
std::vector<std::string> TwinsOf(const net::TcpNetwork& network, ShardId shard) {
  const auto address = [shard](const Place& place) {
    return place.host + ":" + std::to_string(place.peer_port - shard.value());
  };
  std::vector<std::string> twins;
  for (const auto& [node, pair] : network.twins()) {
    const std::string one = address(pair.connected), other = address(pair.other);
    twins.push_back(ToString(node) + "=" + std::min(one, other) + "/" + std::max(one, other));
  }
  return twins;
}

void ReloadCertificates(net::NodeTls* tls, spdlog::logger& log) {
  if (tls == nullptr) {
    log.info("SIGHUP: there are no certificates to reload; other changes need a restart");
  } else if (const absl::Status status = tls->Reload(); status.ok()) {
    log.info("SIGHUP: reloaded the certificates; other changes need a restart");
  } else {
    log.error("SIGHUP: keeping the previous certificates: {}", std::string(status.message()));
  }
}

}  // namespace

Node::Node(System* system, NodeConfig config, std::shared_ptr<spdlog::logger> log)
    : system_(system),
      config_(std::move(config)),
      log_(std::move(log)),
      placement_(config_.MakePlacement()),
      data_format_(system, &config_, log_) {
  config_.store.format_to_write = [this] { return data_format_.now(); };
  config_.store.raise_format = [this](uint32_t format) { return data_format_.Claim(format); };
  MakeHosts();
}

// Assigns the shards to the threads round-robin. Shard 0 runs on the home loop with the relay,
// because it carries pub/sub. It is connected to all nodes.
void Node::MakeHosts() {
  const uint32_t threads = std::min(config_.threads, placement_.shards());
  while (loops_.size() < threads) loops_.push_back(system_->NewLoop());
  hosts_.resize(placement_.shards());
  for (uint32_t i = 0; i < placement_.shards(); ++i) {
    const ShardId shard(i);
    NodeShard::Events events{[this](Incarnation incarnation) {
                               home().Post([this, incarnation] { OnShardReady(incarnation); });
                             },
                             [this](absl::Status status) {
                               home().Post([this, status = std::move(status)] { Fail(status); });
                             },
                             [this, shard](const Configuration& now) {
                               home().Post([this, shard, now] { OnMembers(shard, now); });
                             }};
    hosts_[shard.value()] = std::make_unique<NodeShard>(
        system_, &config_, shard, loops_[i % threads].get(), log_, declarations_.gate(shard),
        declarations_.use(), std::move(events));
  }
  hosts_.front()->network().OnMoved(std::bind_front(&Node::OnMoved, this, ShardId(0)));
}

absl::Status Node::Prepare() {
  FileSystem& files = system_->files();
  if (const absl::Status made = MakeDirectories(files, config_.data_dir); !made.ok()) {
    return absl::UnavailableError("cannot create the data directory " + config_.data_dir + ": " +
                                  ReasonOf(made));
  }
  RETURN_IF_ERROR(data_format_.ClaimDirectory());
  RETURN_IF_ERROR(declarations_.Prepare());
  declarations_.use()->data_format = data_format_.now();
  if (const absl::Status closed = MakeDataPrivate(files, config_.data_dir); !closed.ok()) {
    log_->warn("other users may be able to read the data ({}): run chmod -R go= {}",
               std::string(closed.message()), config_.data_dir);
  }
  const std::string started_file = config_.data_dir + "/" + kStartedFile;
  const absl::Status marker = files.Stat(started_file).status();
  if (!marker.ok() && !absl::IsNotFound(marker)) return marker;
  const bool has_started = marker.ok();
  for (uint32_t s = 0; s < hosts_.size(); ++s)
    RETURN_IF_ERROR(hosts_[s]->Prepare({config_.self, ShardId(s), &placement_}, has_started));
  if (!has_started) ReplaceFile(files, started_file, "").IgnoreError();  // the disk may be full
  log_->info("paxosstored {}: node {} of cluster '{}', {} nodes, {} shard(s), data in {}",
             config_.version, config_.self.value(), config_.cluster, config_.nodes.size(),
             hosts_.size(), config_.data_dir);
  net::NodeFacts facts;
  facts.self = config_.self;
  facts.placement = &placement_;
  facts.cluster = config_.cluster;
  facts.data_dir = config_.data_dir;
  facts.config_file = config_.file;
  facts.version = config_.version;
  facts.all = book_.Peers();
  facts.idle = book_.Idle();
  facts.reads_declarations = &declarations_.use()->reads_record;
  server_ = std::make_unique<net::Server>(system_, PointersTo<EventLoop>(loops_), log_,
                                          config_.server, facts);
  server_->relay().Attach(&hosts_.front()->network());
  RETURN_IF_ERROR(server_->Listen(config_.resp_listen, config_.Self().resp_port));
  if (const uint16_t port = config_.Self().metrics_port; port != 0) {
    RETURN_IF_ERROR(server_->ListenForMetrics(config_.resp_listen, port));
  }
  signals_ = system_->WatchSignals(home(), [this](Signal signal) {
    if (signal == Signal::kHangup) return ReloadCertificates(config_.server.tls.get(), *log_);
    BeginShutdown(signal == Signal::kTerminate ? "SIGTERM" : "SIGINT");
  });
  return absl::OkStatus();
}

std::optional<int> Node::Run() {
  shards_.joining_since = system_->clock().Now();
  for (const auto& host : hosts_) host->Start(NodesToDial());
  std::vector<std::unique_ptr<Thread>> threads;
  for (size_t i = 1; i < loops_.size(); ++i)
    threads.push_back(system_->StartThread([loop = loops_[i].get()] { loop->Run(); }));
  home().Run();
  threads.clear();  // This waits until the other loops have stopped.
  return exit_code_;
}

void Node::OnShardReady(Incarnation incarnation) {
  shards_.incarnation = std::max(shards_.incarnation, incarnation);
  if (++shards_.ready < hosts_.size() || stopping_) return;
  std::vector<net::ShardBackend::Slice> slices;
  for (const auto& host : hosts_) slices.push_back(host->slice());
  for (const auto& loop : loops_) {
    backends_.push_back(
        std::make_unique<net::ShardBackend>(&placement_, loop.get(), slices, *config_.shard));
  }
  declarations_.Start({&home(), backends_.front().get(), server_.get(), &placement_, &book_,
                       [this] { return NodesUnreadyForDeclarations(); },
                       shards_.incarnation <= Incarnation(1)});
  LeaveIfRemoved();
  JoinThenServe();
}

// Delays serving briefly, so that the first clients do not get CLUSTERDOWN while the peers are
// still being dialled.
void Node::JoinThenServe() {
  if (stopping_) return;
  const bool waited_enough = system_->clock().Now() - shards_.joining_since > kJoinMax;
  const bool has_joined = backends_.front()->QuorumReachable() && server_->relay().IsCaughtUp();
  declarations_.Poll();
  if ((has_joined || waited_enough) && !declarations_.IsWorthWaitingFor()) return Serve();
  home().After(kJoinPoll, [this] { JoinThenServe(); });
}

void Node::Serve() {
  if (!backends_.front()->QuorumReachable()) {
    log_->warn("no quorum is reachable yet: commands on keys are refused until one is");
  }
  WatchDataFormat();
  WatchOthers(FailureDetector({kDownAfter, kDownAfter}));
  DECISION(kWholeNode, "begins to serve clients as incarnation {}", shards_.incarnation);
  server_->Start(PointersTo<net::Backend>(backends_), shards_.incarnation);
  log_->info("ready: clients are served at {}:{}, peers at {}:{}", config_.resp_listen,
             config_.Self().resp_port, config_.peer_listen, config_.Self().peer_port);
}

void Node::OnMoved(ShardId shard, NodeId node, const Place& place) {
  const net::NodeFacts::Peer peer{node, place.host, static_cast<uint16_t>(place.resp_port),
                                  static_cast<uint16_t>(place.peer_port - shard.value())};
  if (!book_.Move(peer)) return;
  server_->SetNodes(book_.Peers(), book_.Idle(), book_.Holders());
  if (config_.Find(node) == nullptr) return;
  log_->info("node {} has moved: its client address is now {}:{}", node.value(), peer.host,
             peer.port);
}

void Node::OnMembers(ShardId shard, const Configuration& now) {
  book_.SetMembers(shard, now);
  shards_.have_moved = true;
  server_->SetNodes(book_.Peers(), book_.Idle(), book_.Holders());
  const NodeShard::Nodes nodes = NodesToDial();
  for (const auto& host : hosts_) host->SetNodes(nodes);
  declarations_.Poll();
  LeaveIfRemoved();
}

// Shards remove a node one by one, and the remaining shards may still need it. So every shard must
// have read its directory first. After a lost disk, only the other nodes know the members.
void Node::LeaveIfRemoved() {
  if (shards_.ready < hosts_.size() || !book_.WasRemoved(config_.self)) return;
  DECISION(kWholeNode, "finds that it was removed from the cluster");
  if (PLANTED_BUG(kRemovedNodeKeepsRunning)) return;
  home().After(book_.HaveAllChanged() ? Duration() : kAwaitAllShardsFor, [this] {
    if (book_.WasRemoved(config_.self))
      BeginShutdown("this node was removed from the cluster, and cannot serve again");
  });
}

NodeShard::Nodes Node::NodesToDial() const {
  return {book_.ToDial(), shards_.have_moved || !config_.initial_members.empty()};
}

DirectoryFormat::Announced Node::DataFormatsOfOthers() const {
  std::map<NodeId, uint32_t> formats;
  for (const NodeId node : book_.Members()) {
    if (node != config_.self) formats[node] = 0;
  }
  for (const auto& [node, format] : hosts_.front()->network().DataFormats()) {
    if (formats.contains(node)) formats[node] = format;
  }
  return {formats.begin(), formats.end()};
}

// An older version counts even if it is not a member, because it could be added later.
std::set<NodeId> Node::NodesUnreadyForDeclarations() {
  data_format_.Follow(DataFormatsOfOthers(), system_->clock().Now());
  declarations_.use()->data_format = data_format_.now();
  std::set<NodeId> unready = book_.Members();
  unready.erase(config_.self);
  for (const auto& [node, format] : hosts_.front()->network().DataFormats()) {
    if (format >= kDataFormatOfDeclarations) {
      unready.erase(node);
    } else if (format != 0) {
      unready.insert(node);
    }
  }
  if (unready.empty() && data_format_.now() < kDataFormatOfDeclarations)
    unready.insert(config_.self);
  return unready;
}

void Node::WatchDataFormat() {
  const DirectoryFormat::Announced others = DataFormatsOfOthers();
  data_format_.Follow(others, system_->clock().Now());
  declarations_.use()->data_format = data_format_.now();
  server_->SetDataFormats({data_format_.now(), config_.reads_upto, data_format_.Awaited(others)});
  const bool is_new =
      data_format_.now() == storage::kOldestDataFormat &&
      std::ranges::any_of(others, [](const auto& other) { return other.second == 0; });
  home().After(is_new ? kLookForFirstContact : kLookForNewerPrograms,
               [this] { WatchDataFormat(); });
}

void Node::WatchOthers(FailureDetector detector) {
  const Instant now = system_->clock().Now();
  std::set<NodeId> down;
  for (const NodeId node : book_.Members()) {
    if (node == config_.self || hosts_.front()->network().Connected(node))
      detector.OnMessage(node, now);
    detector.ExpectAnswer(node, now);
    const Duration allowed = detector.LastMessage(node).has_value() ? kDownAfter : kFirstContactMax;
    if (now >= *detector.Deadline(node, allowed)) down.insert(node);
  }
  server_->SetDown(std::move(down));
  declarations_.Poll();
  server_->SetTwins(TwinsOf(hosts_.front()->network(), ShardId(0)));
  home().After(kDownAfter / 2,
               [this, known = std::move(detector)]() mutable { WatchOthers(std::move(known)); });
}

void Node::BeginShutdown(const std::string& why) {
  if (stopping_) return;
  stopping_ = true;
  DECISION(kWholeNode, "begins to shut down: {}", why);
  log_->info("{}: finishing the requests in progress", why);
  if (PLANTED_BUG(kStopsWithoutDraining)) return StopAll();
  // The shards serve until the clients are done: one command may consist of many requests.
  // A removed node takes no new commands, because the other nodes are about to disconnect from it.
  server_->Drain(/*keeps_serving=*/!book_.WasRemoved(config_.self), [this] {
    for (const auto& host : hosts_) host->Drain([this] { home().Post([this] { OnDrained(); }); });
  });
  for (const auto& host : hosts_) host->BeginStop();
  home().After(config_.server.drain_max, [this] {
    if (shards_.drained == hosts_.size()) return;
    log_->warn(
        "some requests have not finished, or their replies were not read, within resp {{ drain_max "
        "}} ({}); stopping without them",
        ToString(config_.server.drain_max));
    StopAll();
  });
}

void Node::OnDrained() {
  if (++shards_.drained < placement_.shards()) return;
  log_->info("stopped");
  if (!book_.WasRemoved(config_.self)) return StopAll();
  home().After(kAnnounceRemovalFor, [this] { StopAll(); });
}

void Node::Fail(const absl::Status& status) {
  if (stopping_ && !exit_code_.has_value()) return;
  DECISION(kWholeNode, "stops after a failure: {}", status);
  if (!absl::IsAborted(status)) {
    exit_code_ = 1;
    log_->critical("stopping: {}", std::string(status.message()));
  } else if (stopping_) {
    log_->warn("{}; the next start will handle this", std::string(status.message()));
  } else {
    exit_code_ = std::nullopt;
    log_->warn("{}; restarting with recovery, as after a lost disk", std::string(status.message()));
  }
  stopping_ = true;
  StopAll();
}

void Node::StopAll() {
  DECISION(kWholeNode, "closes all connections and stops, with {} of {} shards drained",
           shards_.drained, hosts_.size());
  server_->CloseAll();
  // Post the stop, because the other loops still have to send their last replies.
  for (const auto& loop : loops_) loop->Post([&loop] { loop->Stop(); });
  home().Stop();
}

}  // namespace paxosstore
