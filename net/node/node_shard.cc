#include "net/node/node_shard.h"

#include <utility>

#include "core/base/status_macros.h"
#include "net/node/shard_peers.h"
#include "storage/log/file_format.h"
#include "storage/log/slot.h"

namespace paxosstore {
namespace {

// The longest wait at start-up for the other nodes' replies, after which this node may vote on
// everything.
constexpr Duration kAwaitMax = Seconds(1);
constexpr Duration kAwaitPoll = Milliseconds(2);
constexpr Duration kLookForNews = Seconds(1);
constexpr Duration kLookForVoters = Milliseconds(100);
constexpr Duration kTimeToMeet = Milliseconds(500);

}  // namespace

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
  host_.Init(std::move(first), runtime, &config_->shard, std::move(hooks));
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
