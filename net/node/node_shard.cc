#include "net/node/node_shard.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/escaping.h"
#include "core/base/status_macros.h"
#include "core/cluster/route.h"
#include "core/replica/context/shard_stats.h"
#include "net/node/config.h"
#include "net/server/node_facts.h"
#include "net/transport/handshake.h"
#include "net/transport/tcp_network.h"
#include "storage/log/file_format.h"
#include "storage/log/slot.h"

namespace paxosstore {
namespace {

// The identity that the network of one shard announces, and the nodes that it connects to: the
// members and, as guests, the nodes that only forward requests.

// Returns the identity that `shard` announces when it connects to other nodes. Shard s uses the
// node's peer_port + s. `process` is a random number that identifies this run of the process.
net::Identity IdentityOf(const NodeConfig& config, ShardId shard, Incarnation incarnation,
                         uint64_t process) {
  // The suffix is part of the protocol: all versions have to compute the same hash.
  const std::string name = config.cluster + (config.BootstrappedInZones() ? "\n1" : "");
  const NodeConfig::Node& self = config.Self();
  return {net::ClusterHash(name, config.InitialMembersByZone(), config.shards),
          config.self,
          shard,
          incarnation,
          process,
          config.reads_upto,
          {self.host, self.peer_port + shard.value(), self.resp_port},
          config.secret,
          /*members_change=*/config.CountInitialMembers() > 1};
}

// Returns the peers that the shard connects to: its members, and the other `nodes` as guests (nodes
// that only forward requests). If this node is not a member, guests are included only if
// `may_have_moved`, to learn where the shard is now, and in shard 0, whose connections carry
// pub/sub between all nodes.
std::vector<net::PeerAddress> PeersOf(const Route& route,
                                      const std::vector<net::NodeFacts::Peer>& nodes,
                                      bool may_have_moved) {
  std::map<NodeId, net::PeerAddress> by_node;
  for (const Member& member : route.members.members)
    by_node[member.id] = {member.id, member.host, member.peer_port};
  for (const net::NodeFacts::Peer& node : nodes) {
    const bool guest = route.members.Find(node.id) == nullptr;
    if (!guest || may_have_moved || route.NamesSelf() || route.shard == ShardId(0))
      by_node[node.id] = {node.id, node.host, node.peer_port, guest};
  }
  std::vector<net::PeerAddress> peers;
  for (auto& [node, peer] : by_node) {
    if (peer.port != 0) peer.port += static_cast<uint16_t>(route.shard.value());
    if (node != route.self) peers.push_back(peer);
  }
  return peers;
}

// The longest wait at start-up for the other nodes' replies, after which this node may vote on
// everything.
constexpr Duration kAwaitMax = Seconds(1);
constexpr Duration kAwaitPoll = Milliseconds(2);
constexpr Duration kLookForNews = Seconds(1);
constexpr Duration kLookForVoters = Milliseconds(100);
constexpr Duration kTimeToMeet = Milliseconds(500);

}  // namespace

void ShardLog::OnOpened(const EntryStore& store, bool is_member, Instant now) {
  before_ = {};
  copies_told_ = 0;
  log_->info("shard {}: {} objects with {} keys recovered from {} in {} ms, incarnation {}", shard_,
             store.counts().objects, store.counts().live_keys, folder_,
             (now - opening_since_).ns / 1'000'000, store.incarnation().value());
  const Generations& generations = store.generations();
  if (!is_member) {
    if (generations.blank != 0)
      log_->info("shard {}: an empty replica is waiting to be added", shard_);
  } else if (generations.blank != 0) {
    log_->info(
        "shard {}: its directory is empty; waiting for all other nodes, to learn whether this node "
        "is new or has lost its disk",
        shard_);
  } else if (!generations.announced) {
    log_->warn(
        "shard {}: has lost data on disk; restoring it from the other nodes, and not voting on the "
        "affected objects until all of them have answered",
        shard_);
  }
}

void ShardLog::Warn(const std::string& line) { log_->warn("shard {}: {}", shard_, line); }

void ShardLog::OnMembers(const Configuration& now) {
  log_->info("shard {}: the membership is now {}", shard_, ToString(now));
}

void ShardLog::OnGivenAway() {
  log_->info(
      "shard {}: the state transfer to the new members is complete; deleting this node's replica "
      "in {}",
      shard_, folder_);
}

void ShardLog::Poll(const ShardStats& now) {
  if (now.disk_full && !before_.disk_full) {
    log_->error(
        "shard {}: the disk of {} is full: commands that add data are refused; reads and deletions "
        "still work",
        shard_, folder_);
  } else if (before_.disk_full && !now.disk_full) {
    log_->info("shard {}: the disk has free space again", shard_);
  }
  if (now.shards_stalled > before_.shards_stalled) {
    log_->error("shard {}: the disk of {} is too slow: votes are late or missing", shard_, folder_);
  } else if (now.shards_stalled < before_.shards_stalled) {
    log_->info("shard {}: the disk has caught up", shard_);
  }
  if (now.quarantine_files > before_.quarantine_files) {
    log_->warn(
        "shard {}: {} damaged file(s), {} bytes, are kept as damaged-* in {} until their content "
        "is restored from the other nodes",
        shard_, now.quarantine_files, now.quarantine_bytes, folder_);
  } else if (now.quarantine_files == 0 && before_.quarantine_files > 0) {
    log_->info("shard {}: the content of the damaged files is restored; they are removed", shard_);
  }
  for (const ShardStats::Divergence& one : now.diverged) {
    if (std::ranges::binary_search(before_.diverged, one)) continue;
    log_->error(
        "shard {}: replicas have diverged: node {} has a different value for version {} of \"{}\"; "
        "see PaxosStoreReplicasDiverged in docs/MONITORING.md",
        shard_, one.peer.value(), one.entry.value(), absl::CHexEscape(one.object));
  }
  // A node copies objects after it was down or lost files of an engine. Log once, when copying
  // ends.
  if (now.copies == before_.copies && now.copies > copies_told_) {
    log_->info("shard {}: {} objects were missing or stale, and are copied from other nodes",
               shard_, now.copies - copies_told_);
    copies_told_ = now.copies;
  }
  before_ = now;
}

NodeShard::NodeShard(System* system, const NodeConfig* config, ShardId shard, EventLoop* loop,
                     std::shared_ptr<spdlog::logger> log, ObjectGate* gate,
                     DeclarationUse* declarations, Events events)
    : system_(system),
      config_(config),
      loop_(loop),
      declarations_{gate, declarations},
      shard_log_(shard, config->data_dir + "/shard-" + ToString(shard), log),
      events_(std::move(events)),
      random_(system->NewRandom()),
      owner_(system, config, shard_log_.folder(),
             [this](const std::string& line) { shard_log_.Warn(line); }),
      network_(system, loop, random_.get(), log, config->network) {}

absl::Status NodeShard::Prepare(Route first, bool had_directory) {
  for (const NodeConfig::Node& node : config_->nodes) first.zones[node.id] = node.zone;
  RETURN_IF_ERROR(owner_.Inspect(had_directory));
  ASSIGN_OR_RETURN(disk_, system_->files().OpenDisk(shard_log_.folder(), loop_));
  if (absl::Status known = storage::CheckFormats(disk_.get()); !known.ok()) {
    return storage::WithFile(shard_log_.folder(), known);
  }
  RETURN_IF_ERROR(owner_.Claim(first.shard, random_->Next(Draw::kKnob)));
  ShardHost::Hooks hooks;
  hooks.on_opening = [this] { return OnOpening(); };
  hooks.on_opened = [this](ShardContext* context) {
    opens_at_start_ = !is_connected_;
    if (opens_at_start_) Connect(entries().incarnation());
    context->gate = declarations_.gate;
    context->may_bootstrap = owner_.may_bootstrap();
    return absl::OkStatus();
  };
  hooks.on_started = [this] { OnStarted(); };
  hooks.on_closing = [this] { shard_log_.OnGivenAway(); };
  hooks.on_failure = [this](absl::Status why, bool) { events_.failed(std::move(why)); };
  hooks.on_members = [this](const Configuration& now) {
    shard_log_.OnMembers(now);
    FollowRoute();
    events_.members(now);
  };
  hooks.audience = [this] { return network_.Reachable(); };
  Router::Context runtime{&system_->clock(), loop_, &network_, random_.get(), disk_.get()};
  if (config_->tap != nullptr) tap_ = config_->tap->Attach(first.shard, &host_, &runtime, &hooks);
  host_.Init(std::move(first), runtime, &*config_->shard, std::move(hooks));
  return network_.Listen(config_->peer_listen,
                         static_cast<uint16_t>(config_->Self().peer_port + route().shard.value()));
}

void NodeShard::Start(Nodes nodes) {
  loop_->Post([this, nodes = std::move(nodes)] {
    nodes_ = nodes;
    host_.lifecycle().Start();
    if (host_.lifecycle().opening()) return;
    Connect(Incarnation());
    std::move(events_.ready)(Incarnation());
  });
}

void NodeShard::SetNodes(Nodes nodes) {
  loop_->Post([this, nodes = std::move(nodes)] {
    nodes_ = nodes;
    FollowRoute();
  });
}

void NodeShard::BeginStop() {
  loop_->Post([this] { host_.router().BeginStop(); });
}

void NodeShard::Drain(Work drained) {
  loop_->Post(
      [this, drained = std::move(drained)]() mutable { host_.router().Drain(std::move(drained)); });
}

// --- the replica

ShardHost::StorageOptions NodeShard::OnOpening() {
  shard_log_.OnOpening(Now());
  storage::StoreOptions options = config_->store;
  if (disk_->FreeBytes() < options.segment_bytes) {
    shard_log_.Warn("the disk of " + shard_log_.folder() +
                    " has no room for a log segment: if the log needs one, this node does not "
                    "serve until space is freed");
  }
  options.salt = random_->Next(Draw::kKnob);
  options.repair = config_->CountInitialMembers() > 1;
  if (is_connected_)
    options.memory_lost = false;  // the flag applies only to the store opened at start-up
  storage::EngineOptions engines = config_->engines;
  engines.bitcask.salt = engines.main_delta.salt = random_->Next(Draw::kKnob);
  return {options, engines};
}

void NodeShard::OnStarted() {
  reach_.Poll(host_.lifecycle(), /*has_met=*/false);
  shard_log_.OnOpened(entries(), route().NamesSelf(), Now());
  shard_log_.Poll(host_.shard()->stats());
  if (opens_at_start_) AwaitOthers(Now() + kAwaitMax);
}

void NodeShard::AwaitOthers(Instant deadline) {
  if (!route().NamesSelf()) return std::move(events_.ready)(Incarnation());
  const bool met =
      host_.shard() != nullptr && entries().generations().announced && host_.shard()->KnowsTime();
  if (met || Now() > deadline)
    return std::move(events_.ready)(host_.shard() == nullptr ? Incarnation()
                                                             : entries().incarnation());
  loop_->After(kAwaitPoll, [this, deadline] { AwaitOthers(deadline); });
}

void NodeShard::WatchShardLog() {
  if (host_.shard() != nullptr) {
    entries().LookForRoom();  // a replica that waits to be added writes nothing
    shard_log_.Poll(host_.shard()->stats());
  }
  loop_->After(kLookForNews, [this] { WatchShardLog(); });
}

// --- the other nodes

void NodeShard::Connect(Incarnation incarnation) {
  is_connected_ = true;
  net::Identity me =
      IdentityOf(*config_, route().shard, incarnation, random_->Next(Draw::kKnob) | 1);
  me.bootstrap = owner_.bootstrap();
  me.declarations = declarations_.use;
  if (config_->tls.peers != net::TlsMode::kOff) me.tls = config_->server.tls.get();
  network_.Start(me, {});
  FollowRoute();
  WatchVoters(0, Now());
  WatchShardLog();
}

void NodeShard::FollowRoute() {
  declarations_.gate->SetMember(route().NamesSelf());
  const Configuration& initial_members = route().placement->InitialMembersOf(route().shard);
  owner_.bootstrap()->SetMembers(route().members.Nodes(), initial_members.members.front().id);
  if (is_connected_) network_.SetPeers(PeersOf(route(), nodes_.all, nodes_.may_have_moved));
  reach_.Poll(host_.lifecycle(), /*has_met=*/false);
}

// A node that has just connected has not announced yet whether it votes, so it gets kTimeToMeet.
void NodeShard::WatchVoters(uint32_t connected, Instant since) {
  if (std::exchange(connected, network_.peers_up()) < network_.peers_up()) since = Now();
  reach_.Poll(host_.lifecycle(), Now() - since >= kTimeToMeet);
  if (host_.shard() != nullptr && entries().generations().knows_all)
    owner_.bootstrap()->SettleIfFirst();
  loop_->After(kLookForVoters, [=, this] { WatchVoters(connected, since); });
}

}  // namespace paxosstore
