#include "net/node/shard_host.h"

#include <algorithm>
#include <utility>

#include "core/base/status_macros.h"
#include "net/node/shard_peers.h"
#include "storage/log/file_format.h"
#include "storage/log/slot.h"
#include "storage/log/store_files.h"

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

ShardHost::ShardHost(const NodeConfig* config, ShardId shard, net::AsioExecutor* loop,
                     std::shared_ptr<spdlog::logger> log, Events events)
    : config_(config),
      loop_(loop),
      news_(shard, config->data_dir + "/shard-" + ToString(shard), log),
      events_(std::move(events)),
      owner_(config, news_.folder(), [this](const std::string& line) { news_.Warn(line); }),
      network_(&loop->context(), loop, &random_, log, config->network) {}

absl::Status ShardHost::Prepare(Route first, bool had_folder) {
  for (const NodeConfig::Node& node : config_->nodes) first.zones[node.id] = node.zone;
  RETURN_IF_ERROR(owner_.Inspect(had_folder));
  ASSIGN_OR_RETURN(disk_, storage::PosixDisk::Open(news_.folder(), loop_));
  if (absl::Status known = storage::CheckFormats(disk_.get()); !known.ok()) {
    return storage::WithFile(news_.folder(), known);
  }
  RETURN_IF_ERROR(owner_.Claim(first.shard, random_.Next(Draw::kKnob)));
  const auto on_members = [this](const Configuration& now) {
    news_.OnMembers(now);
    FollowRoute();
    events_.members(now);
  };
  router_.emplace(
      first, Router::Context{&clock_, loop_, &network_, &random_, disk_.get()}, config_->shard,
      ReplicaLifecycle::Hooks{[this] { OpenStore(); }, [this] { CloseStore(); }, on_members,
                              [this] { return network_.Reachable(); }, storage::IsStoreFile});
  return network_.Listen(config_->peer_listen,
                         static_cast<uint16_t>(config_->Self().peer_port + route().shard.value()));
}

void ShardHost::Start(Nodes nodes) {
  loop_->Post([this, nodes = std::move(nodes)] {
    nodes_ = nodes;
    router_->lifecycle().Start();
    if (router_->lifecycle().opening()) return;
    Connect(Incarnation());
    std::move(events_.ready)(Incarnation());
  });
}

void ShardHost::SetNodes(Nodes nodes) {
  loop_->Post([this, nodes = std::move(nodes)] {
    nodes_ = nodes;
    FollowRoute();
  });
}

void ShardHost::BeginStop() {
  loop_->Post([this] { router_->BeginStop(); });
}

void ShardHost::Drain(Work drained) {
  loop_->Post(
      [this, drained = std::move(drained)]() mutable { router_->Drain(std::move(drained)); });
}

// --- the replica

void ShardHost::OpenStore() {
  news_.OnOpening(clock_.Now());
  storage::StoreOptions options = config_->store;
  options.salt = random_.Next(Draw::kKnob);
  options.repair = config_->CountInitialMembers() > 1;
  if (is_connected_)
    options.memory_lost = false;  // the flag applies only to the store opened at start-up
  storage::EngineOptions engines = config_->engines;
  engines.bitcask.salt = engines.main_delta.salt = random_.Next(Draw::kKnob);
  EngineHooks hooks;
  hooks.on_durable = [this](std::string_view object, EntryId entry) {
    if (shard_ != nullptr) shard_->OnEngineDurable(object, entry);
  };
  hooks.on_failure = [this](absl::Status status) {
    if (shard_ != nullptr) return shard_->OnEngineFailure(std::move(status));
    events_.failed(std::move(status));
  };
  auto stores =
      storage::OpenStores(disk_.get(), loop_, options, engines, std::move(hooks),
                          [this](absl::Status status) { OnStoreOpen(std::move(status)); });
  if (!stores.ok()) return events_.failed(stores.status());
  stores_ = *std::move(stores);
}

void ShardHost::OnStoreOpen(absl::Status status) {
  if (!status.ok()) return events_.failed(std::move(status));
  const bool at_start = !is_connected_;
  if (at_start) Connect(stores_.entries->incarnation());
  ShardContext context{config_->self,
                       route().shard,
                       route().placement,
                       &clock_,
                       loop_,
                       router_->network_of_replica(),
                       &random_,
                       stores_.entries.get(),
                       stores_.engine.get(),
                       nullptr,
                       [this](absl::Status why) { events_.failed(std::move(why)); }};
  context.may_found = owner_.may_found();
  shard_ =
      std::make_unique<Shard>(router_->lifecycle().Complete(std::move(context)), config_->shard);
  router_->lifecycle().Attach(shard_.get());
  reach_.Poll(router_->lifecycle(), /*has_met=*/false);
  news_.OnOpened(*stores_.entries, route().NamesSelf(), clock_.Now());
  news_.Poll(shard_->stats());
  if (at_start) AwaitOthers(clock_.Now() + kAwaitMax);
}

void ShardHost::AwaitOthers(Instant deadline) {
  if (!route().NamesSelf()) return std::move(events_.ready)(Incarnation());
  const bool met =
      shard_ != nullptr && stores_.entries->generations().announced && shard_->KnowsTime();
  if (met || clock_.Now() > deadline)
    return std::move(events_.ready)(shard_ == nullptr ? Incarnation()
                                                      : stores_.entries->incarnation());
  loop_->After(kAwaitPoll, [this, deadline] { AwaitOthers(deadline); });
}

void ShardHost::CloseStore() {
  news_.OnGivenAway();
  shard_.reset();
  stores_.engine.reset();
  stores_.entries.reset();
}

void ShardHost::WatchNews() {
  if (shard_ != nullptr) {
    stores_.entries->LookForRoom();  // a replica that waits to be added writes nothing
    news_.Poll(shard_->stats());
  }
  loop_->After(kLookForNews, [this] { WatchNews(); });
}

// --- the other nodes

void ShardHost::Connect(Incarnation incarnation) {
  is_connected_ = true;
  net::Identity me =
      IdentityOf(*config_, route().shard, incarnation, random_.Next(Draw::kKnob) | 1);
  me.bootstrap = owner_.bootstrap();
  network_.Start(me, {});
  FollowRoute();
  WatchVoters(0, clock_.Now());
  WatchNews();
}

void ShardHost::FollowRoute() {
  const Configuration& initial_members = route().placement->InitialMembersOf(route().shard);
  owner_.bootstrap()->SetMembers(route().members.Nodes(), initial_members.members.front().id);
  if (is_connected_) network_.SetPeers(PeersOf(route(), nodes_.all, nodes_.may_have_moved));
  reach_.Poll(router_->lifecycle(), /*has_met=*/false);
}

// A node that has just connected has not announced yet whether it votes, so it gets kTimeToMeet.
void ShardHost::WatchVoters(uint32_t connected, Instant since) {
  if (std::exchange(connected, network_.peers_up()) < network_.peers_up()) since = clock_.Now();
  reach_.Poll(router_->lifecycle(), clock_.Now() - since >= kTimeToMeet);
  if (shard_ != nullptr && stores_.entries->generations().knows_all)
    owner_.bootstrap()->SettleIfFirst();
  loop_->After(kLookForVoters, [=, this] { WatchVoters(connected, since); });
}

}  // namespace paxosstore
