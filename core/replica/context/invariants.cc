// The invariants of the classes in this folder. They hold between any two events of a shard that
// has not failed. The headers state them in words.
#include "core/base/check.h"
#include "core/replica/context/backlog.h"
#include "core/replica/context/generation_tracker.h"
#include "core/replica/context/heartbeats.h"
#include "core/replica/context/members.h"
#include "core/replica/context/peer_health.h"
#include "core/replica/context/read_queries.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/context/unanimity.h"

namespace paxosstore {

void ShardCore::CheckInvariants() const {
  CHECK_EQ(turn_depth, 0);
  backlog.CheckInvariants();
  repair.CheckInvariants();
}

void RepairShare::CheckInvariants() const {
  CHECK_EQ(meters_, 0);
  CHECK_EQ(is_active_, !steps_.empty());
}

void Backlog::CheckInvariants() const {
  CHECK(flushing_ || of_engine_ <= core_->options.backlog_bytes_max / 4);
  CHECK(!flushing_ || of_engine_ > 0);
}

void GenerationTracker::CheckInvariants() const {
  CHECK(state_.blank == 0 || !state_.knows_all);
  CHECK(state_.blank == 0 || !state_.announced);
  CHECK(rejoining_ || !bootstrapping_);
  CHECK_LE(state_.taken_over, state_.configuration.id);
  const Generations& written = core_->seam.store->generations();
  CHECK_LE(written.own, state_.own);
  CHECK_LE(written.configuration.id, state_.configuration.id);
  for (const auto& [node, generation] : written.others) CHECK_LE(generation, state_.Of(node));
}

void Members::CheckInvariants() const {
  for (const Group* group : groups.all()) {
    CHECK_EQ(group->SelfId(), core_->seam.self);
    CHECK(configuration.changed() || group->size % 2 == 1);
  }
  // A new configuration counts only once it is durable.
  CHECK_LE(configuration.id, generations->configuration.id);
  for (const NodeId node : groups.neighbours()) CHECK(spoken_as.contains(node));
  CHECK(!spoken_as.contains(core_->seam.self));
  generations.CheckInvariants();
  health.CheckInvariants();
}

void PeerHealth::CheckInvariants() const {
  CHECK(!peers_.contains(core_->seam.self));
  for (const NodeId node : groups_->neighbours()) CHECK(peers_.contains(node));
  detector.CheckInvariants();
}

void Heartbeats::CheckInvariants() const {
  for (const auto& [node, polled] : polled_) {
    if (polled.in != members_->configuration.id) continue;
    CHECK(members_->spoken_as.contains(node));
    CHECK(!members_->groups.IsNeighbour(node));
  }
}

void ReadQueries::CheckInvariants() const {
  for (const auto& [to, queries] : unsent_) CHECK(queries.empty());
}

void Unanimity::CheckInvariants() const { CHECK_GE(lag_.value_or(Duration()), Duration()); }

}  // namespace paxosstore
