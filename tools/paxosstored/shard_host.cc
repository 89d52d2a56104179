#include "tools/paxosstored/shard_host.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <utility>

#include "core/base/status_macros.h"
#include "storage/log/file_format.h"
#include "storage/log/slot.h"
#include "tools/paxosstored/shard_peers.h"

namespace paxosstore {
namespace {

// For the other nodes' answers, after which this one may vote on everything.
constexpr Duration kAwaitMax = Seconds(1);
constexpr Duration kAwaitPoll = Milliseconds(2);
constexpr Duration kLookForRoom = Seconds(1);
constexpr Duration kLookForVoters = Milliseconds(100);

}  // namespace

ShardHost::ShardHost(const NodeConfig* config, const Placement* placement, ShardId shard,
                     std::shared_ptr<spdlog::logger> log)
    : config_(config),
      placement_(placement),
      id_(shard),
      log_(std::move(log)),
      network_(std::make_unique<net::TcpNetwork>(&loop_.context(), &loop_, &random_, log_,
                                                 config->network)) {}

ShardHost::~ShardHost() = default;

std::string ShardHost::folder() const {
  return config_->data_dir + "/shard-" + std::to_string(id_.value());
}

absl::Status ShardHost::Prepare() {
  ASSIGN_OR_RETURN(disk_, storage::PosixDisk::Open(folder(), &loop_));
  if (absl::Status known = storage::CheckFormats(disk_.get()); !known.ok()) {
    return storage::WithFile(folder(), known);
  }
  return ListenForPeers(*config_, id_, network_.get());
}

void ShardHost::Start(Events events) {
  events_ = std::move(events);
  loop_.Post([this] { OpenStore(); });
  thread_ = std::thread([this] { loop_.Run(); });
}

void ShardHost::OpenStore() {
  opening_since_ = clock_.Now();
  storage::StoreOptions options = config_->store;
  options.salt = random_.Next(Draw::kKnob);
  options.repair = placement_->nodes().size() > 1;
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
      storage::OpenStores(disk_.get(), &loop_, options, engines, std::move(hooks),
                          [this](absl::Status status) { OnStoreOpen(std::move(status)); });
  if (!stores.ok()) return events_.failed(stores.status());
  stores_ = *std::move(stores);
}

void ShardHost::OnStoreOpen(absl::Status status) {
  if (!status.ok()) return events_.failed(std::move(status));
  log_->info("shard {}: {} objects with {} keys recovered from {} in {} ms, incarnation {}",
             id_.value(), stores_.entries->counts().objects, stores_.entries->counts().live_keys,
             folder(), (clock_.Now() - opening_since_).ns / 1'000'000,
             stores_.entries->incarnation().value());
  const Generations& generations = stores_.entries->generations();
  if (!generations.configuration.changed() && !placement_->Holds(config_->self, id_)) {
    log_->info(
        "shard {}: waits to hear that this node is a member; `paxosctl cluster add` makes it one",
        id_.value());
  } else if (generations.blank != 0) {
    log_->info(
        "shard {}: its folder is empty; whether this node is new, or has lost its disk, is known "
        "once all other nodes have answered",
        id_.value());
  } else if (!generations.announced) {
    log_->warn(
        "shard {}: has lost something of what it had on disk; asks the other nodes for it, and "
        "votes on what it may have forgotten once all of them have answered",
        id_.value());
  }
  Serve();
  WatchRoom(true);
  WatchQuarantine(0);
  WatchCopies(0, 0);
  WatchVoters(UINT32_MAX);
  AwaitOthers(clock_.Now() + kAwaitMax);
}

void ShardHost::AwaitOthers(Instant deadline) {
  const bool met = stores_.entries->generations().announced && shard_->KnowsTime();
  if (met || clock_.Now() > deadline) {
    return std::move(events_.opened)();
  }
  loop_.After(kAwaitPoll, [this, deadline] { AwaitOthers(deadline); });
}

void ShardHost::Serve() {
  count_.members = static_cast<uint32_t>(placement_->ReplicasOf(id_).size());
  StartWithPeers(*config_, *placement_, id_, stores_.entries->incarnation(),
                 random_.Next(Draw::kKnob) | 1, network_.get());
  shard_ = std::make_unique<Shard>(
      Shard::Context{config_->self, id_, placement_, &clock_, &loop_, network_.get(), &random_,
                     stores_.entries.get(), stores_.engine.get(), nullptr,
                     [this](absl::Status status) { events_.failed(std::move(status)); },
                     [this](const Configuration& now) { OnMembers(now); },
                     /*may_found=*/!config_->joins},
      config_->shard);
}

void ShardHost::OnMembers(const Configuration& now) {
  log_->info("shard {}: the members are those of {}", id_.value(), ToString(now));
  count_.members = static_cast<uint32_t>(now.members.size());
  count_.voters = UINT32_MAX;  // a new member had none
  FollowMembers(*config_, now, id_, network_.get());
  events_.members(now);
}

// Clients are told by each answer; whoever reads only the log is told once.
void ShardHost::WatchRoom(bool had_room) {
  stores_.entries->LookForRoom();  // a node that waits to be added writes nothing
  const bool has_room = stores_.entries->HasRoom();
  if (had_room && !has_room) {
    log_->error(
        "shard {}: the disk of {} is full: reads and deletions go on, what adds data is refused",
        id_.value(), folder());
  } else if (has_room && !had_room) {
    log_->info("shard {}: the disk has room again", id_.value());
  }
  loop_.After(kLookForRoom, [this, has_room] { WatchRoom(has_room); });
}

void ShardHost::WatchQuarantine(uint64_t files_before) {
  const ShardStats stats = shard_->stats();
  if (stats.quarantine_files > files_before) {
    log_->warn(
        "shard {}: {} damaged file(s), {} bytes, are kept as damaged-* in {} until the other "
        "nodes have given back what was in them",
        id_.value(), stats.quarantine_files, stats.quarantine_bytes, folder());
  } else if (stats.quarantine_files == 0 && files_before > 0) {
    log_->info("shard {}: everything is back that was in damaged files; they are removed",
               id_.value());
  }
  loop_.After(kLookForRoom, [this, files = stats.quarantine_files] { WatchQuarantine(files); });
}

// A node that was away, or has lost files of an engine: said when it is over.
void ShardHost::WatchCopies(uint64_t told, uint64_t before) {
  const uint64_t copies = shard_->stats().copies;
  if (copies == before && copies > told) {
    log_->info("shard {}: {} objects were missing here or behind, and are copied from other nodes",
               id_.value(), copies - told);
    told = copies;
  }
  loop_.After(kLookForRoom, [this, told, copies] { WatchCopies(told, copies); });
}

// Clients are not refused for what may be over in a moment: it has to be seen twice.
void ShardHost::WatchVoters(uint32_t before) {
  const uint32_t now = shard_->stats().voters;
  count_.voters = std::max(before, now);
  loop_.After(kLookForVoters, [this, now] { WatchVoters(now); });
}

void ShardHost::Drain(absl::AnyInvocable<void() &&> drained) {
  loop_.Post([this, drained = std::move(drained)]() mutable {
    if (shard_ == nullptr) return std::move(drained)();
    shard_->Drain(std::move(drained));
  });
}

void ShardHost::Join() {
  if (thread_.joinable()) thread_.join();
}

}  // namespace paxosstore
