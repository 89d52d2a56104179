#include "tools/paxosstored/node.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <functional>
#include <map>
#include <utility>

#include "core/base/status_macros.h"
#include "tools/paxosstored/data_identity.h"
#include "tools/paxosstored/version.h"

namespace paxosstore {

namespace {

constexpr Duration kJoinMax = Seconds(1);
constexpr Duration kJoinPoll = Milliseconds(2);
constexpr Duration kDrainMax = Seconds(3);
// The members may not know it yet.
constexpr Duration kTellOfRemovalFor = Milliseconds(2500);
constexpr Duration kLookForNewerPrograms = Seconds(1);

}  // namespace

Node::Node(NodeConfig config, std::shared_ptr<spdlog::logger> log)
    : config_(std::move(config)),
      log_(std::move(log)),
      placement_(config_.MakePlacement()),
      data_format_(&config_, log_) {
  config_.store.format_to_write = [this] { return data_format_.now(); };
  config_.store.raise_format = [this](uint32_t format) { return data_format_.Claim(format); };
  const auto holds = [this](uint32_t shard) {
    return !placement_.HasZones() || placement_.Holds(config_.self, ShardId(shard));
  };
  for (uint32_t s = 0; s < placement_.shards(); ++s) {
    if (!holds(s)) continue;
    hosts_.push_back(std::make_unique<ShardHost>(&config_, &placement_, ShardId(s), log_));
  }
  const auto moved = [this](ShardId shard) { return std::bind_front(&Node::OnMoved, this, shard); };
  hosts_.front()->network().OnMoved(moved(hosts_.front()->id()));
  for (uint32_t s = 0; s < placement_.shards(); ++s) {
    const bool held = holds(s);
    forwards_.push_back(
        held ? nullptr
             : std::make_unique<ForwardHost>(&config_, &placement_, ShardId(s), &home(), log_));
    if (!held) forwards_.back()->network().OnMoved(moved(ShardId(s)));
  }
}

Node::~Node() {
  for (const auto& host : hosts_) host->Join();
}

absl::Status Node::Prepare() {
  std::error_code error;
  std::filesystem::create_directories(config_.data_dir, error);
  if (error) {
    return absl::UnavailableError("cannot make the data folder " + config_.data_dir + ": " +
                                  error.message());
  }
  RETURN_IF_ERROR(data_format_.ClaimFolder());
  for (const auto& host : hosts_) RETURN_IF_ERROR(host->Prepare());
  for (const auto& forward : forwards_) {
    if (forward != nullptr) RETURN_IF_ERROR(forward->Prepare());
  }
  log_->info("paxosstored {}: node {} of cluster '{}', {} nodes, {} shard(s), data in {}",
             FullVersion(), config_.self.value(), config_.cluster, config_.nodes.size(),
             hosts_.size(), config_.data_dir);
  RETURN_IF_ERROR(data_format_.LeaveUnwritable());
  net::NodeFacts facts;
  facts.self = config_.self;
  facts.placement = &book_.routes();
  facts.cluster = config_.cluster;
  facts.data_dir = config_.data_dir;
  facts.config_file = config_.file;
  facts.version = FullVersion();
  facts.all = book_.peers();
  server_ = std::make_unique<net::Server>(&home(), &clock_, log_, config_.server, facts);
  RETURN_IF_ERROR(server_->Listen(config_.resp_listen, config_.Self().resp_port));
  if (const uint16_t port = config_.Self().metrics_port; port != 0) {
    RETURN_IF_ERROR(server_->ListenForMetrics(config_.resp_listen, port));
  }
  WatchSignals();
  return absl::OkStatus();
}

std::optional<int> Node::Run() {
  joining_since_ = clock_.Now();
  for (const auto& host : hosts_) {
    host->Start({[this] { home().Post([this] { OnShardOpen(); }); },
                 [this](absl::Status status) {
                   home().Post([this, status = std::move(status)] { Fail(status); });
                 },
                 [this, shard = host->id()](const Configuration& now) {
                   home().Post([this, shard, now] { OnMembers(shard, now); });
                 }});
  }
  for (const auto& host : hosts_) host->Join();
  return exit_code_;
}

void Node::WatchSignals() {
  signals_ = std::make_unique<boost::asio::signal_set>(home().context(), SIGTERM, SIGINT);
  signals_->async_wait([this](const boost::system::error_code& error, int number) {
    if (!error) BeginShutdown(number == SIGTERM ? "SIGTERM" : "SIGINT");
  });
}

void Node::OnShardOpen() {
  if (++shards_.opened < hosts_.size() || stopping_) return;
  std::vector<net::ShardBackend::Slice> slices(placement_.shards());
  for (const auto& host : hosts_) {
    slices[host->id().value()] = {&host->shard(),  &host->network(), &host->loop(),
                                  &host->shard(),  &host->engines(), &host->voters(),
                                  &host->members()};
  }
  for (uint32_t s = 0; s < placement_.shards(); ++s) {
    if (forwards_[s] == nullptr) continue;
    forwards_[s]->Start(hosts_.front()->incarnation());
    slices[s] = {&forwards_[s]->forwarder(), &forwards_[s]->network(), &home()};
  }
  backend_ = std::make_unique<net::ShardBackend>(&placement_, &home(), std::move(slices));
  JoinThenServe();
}

// Clients that come with the first breath need not hear CLUSTERDOWN while the peers are being
// dialled.
void Node::JoinThenServe() {
  if (stopping_) return;
  const bool waited_enough = clock_.Now() - joining_since_ > kJoinMax;
  if (backend_->QuorumReachable() || waited_enough) return Serve();
  home().After(kJoinPoll, [this] { JoinThenServe(); });
}

void Node::Serve() {
  if (!backend_->QuorumReachable()) {
    log_->warn(
        "no majority of the nodes is reachable yet: commands on keys are refused until then");
  }
  WatchDataFormat();
  server_->Start(backend_.get(), hosts_.front()->incarnation());
  log_->info("ready: clients are served at {}:{}, peers at {}:{}", config_.resp_listen,
             config_.Self().resp_port, config_.peer_listen, config_.Self().peer_port);
}

void Node::OnMoved(ShardId shard, NodeId node, const Place& place) {
  const net::NodeFacts::Peer peer{node, place.host, static_cast<uint16_t>(place.resp_port),
                                  static_cast<uint16_t>(place.peer_port - shard.value())};
  if (!book_.Move(peer)) return;
  server_->SetNodes(book_.peers());
  if (config_.Find(node) == nullptr) return;
  log_->info("node {} has moved: clients find it at {}:{}", node.value(), peer.host, peer.port);
}

void Node::OnMembers(ShardId shard, const Configuration& now) {
  if (shard == ShardId(0)) {
    book_.SetMembers(now);
    server_->SetNodes(book_.peers());
  }
  if (!now.WasRemoved(config_.self) || ++shards_.removed < hosts_.size()) return;
  BeginShutdown("this node was removed from the cluster, and never serves again");
}

// The connections on the home loop reach all other nodes.
FolderFormat::Announced Node::DataFormatsOfOthers() const {
  std::map<NodeId, uint32_t> formats;
  const auto add = [&formats](const net::TcpNetwork& network) {
    for (const auto& [node, format] : network.DataFormats()) {
      uint32_t& known = formats[node];
      known = std::max(known, format);
    }
  };
  add(hosts_.front()->network());
  for (const auto& forward : forwards_) {
    if (forward != nullptr) add(forward->network());
  }
  return {formats.begin(), formats.end()};
}

void Node::WatchDataFormat() {
  const FolderFormat::Announced others = DataFormatsOfOthers();
  data_format_.Follow(others, clock_.Now());
  server_->SetDataFormats({data_format_.now(), config_.reads_upto, data_format_.Awaited(others)});
  home().After(kLookForNewerPrograms, [this] { WatchDataFormat(); });
}

void Node::BeginShutdown(const std::string& why) {
  if (stopping_) return;
  stopping_ = true;
  log_->info("{}: finishing what is under way", why);
  server_->StopAccepting();
  for (const auto& host : hosts_) {
    host->Drain([this] { home().Post([this] { OnDrained(); }); });
  }
  for (const auto& forward : forwards_) {
    if (forward != nullptr) forward->forwarder().Drain([this] { OnDrained(); });
  }
  home().After(kDrainMax, [this] {
    log_->warn("some requests have not ended within {} s; stopping without them",
               kDrainMax.ns / 1'000'000'000);
    StopAll();
  });
}

void Node::OnDrained() {
  if (++shards_.drained < placement_.shards()) return;
  log_->info("stopped");
  if (shards_.removed < hosts_.size()) return StopAll();
  server_->CloseAll();
  home().After(kTellOfRemovalFor, [this] { StopAll(); });
}

void Node::Fail(const absl::Status& status) {
  if (stopping_ && !exit_code_.has_value()) return;
  stopping_ = true;
  if (absl::IsAborted(status)) {
    exit_code_ = std::nullopt;
    log_->warn("{}; beginning anew, as after a lost disk", std::string(status.message()));
  } else {
    exit_code_ = 1;
    log_->critical("stopping: {}", std::string(status.message()));
  }
  StopAll();
}

void Node::StopAll() {
  server_->CloseAll();
  for (const auto& host : hosts_) host->Stop();
}

}  // namespace paxosstore
