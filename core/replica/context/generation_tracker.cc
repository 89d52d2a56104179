#include "core/replica/context/generation_tracker.h"

#include <algorithm>

#include "core/base/check.h"

namespace paxosstore {

void GenerationTracker::BeginRejoining() {
  CHECK(!rejoining_);
  NumberEmptyDisk();
  state_.announced = false;
  rejoining_ = true;
}

void GenerationTracker::Announce(Generation generation) {
  CHECK(rejoining_);
  CHECK_GT(generation, state_.own);
  state_.Begin(core_->seam.self, std::max(generation, state_.Of(core_->seam.self)));
}

void GenerationTracker::Rejoin(Generation generation, bool lost_more) {
  CHECK(rejoining_);
  CHECK_GT(generation, state_.own);
  state_.own = generation;
  state_.announced = !lost_more;
  state_.blank = 0;
  state_.met_blank.clear();
}

void GenerationTracker::Bootstrap(bool lost_more) {
  CHECK(rejoining_);
  CHECK_NE(state_.blank, 0u);
  bootstrapping_ = true;
  state_.announced = !lost_more;
  state_.knows_all = true;
  state_.blank = 0;
}

void GenerationTracker::EndRejoining() {
  CHECK(rejoining_);
  rejoining_ = bootstrapping_ = false;
}

void GenerationTracker::EndInventory() {
  CHECK_EQ(state_.blank, 0u);
  state_.knows_all = true;
}

void GenerationTracker::LearnGeneration(NodeId node, Generation generation) {
  CHECK_GT(generation, state_.Of(node));
  state_.Begin(node, generation);
}

void GenerationTracker::JoinAsNew(Generation generation) {
  CHECK_NE(state_.blank, 0u);
  state_.announced = state_.knows_all = true;
  state_.blank = 0;
  state_.own = generation;
}

void GenerationTracker::Adopt(const Configuration& newer) {
  CHECK_GT(newer.id, state_.configuration.id);
  state_.configuration = newer;
}

void GenerationTracker::EndStateTransfer(ConfigurationId id) {
  CHECK_GE(id, state_.taken_over);
  state_.taken_over = id;
}

}  // namespace paxosstore
