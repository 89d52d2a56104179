// The invariants of the classes in this folder. They hold between any two events of a shard that
// has not failed. The headers state them in words.
#include "core/base/check.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/repair/anti_entropy.h"
#include "core/replica/repair/collector.h"
#include "core/replica/repair/damaged_files.h"
#include "core/replica/repair/inventory.h"
#include "core/replica/repair/recovery.h"
#include "core/replica/repair/rejoining.h"
#include "core/replica/repair/scrubber.h"

namespace paxosstore {

void Rejoining::CheckInvariants() const {
  const GenerationTracker& generations = members_->generations;
  CHECK_EQ(attempt_ != nullptr, generations.rejoining());
  CHECK(attempt_ != nullptr || generations->announced || members_->groups.all().empty());
  if (attempt_ == nullptr) return;
  CHECK(!attempt_->confirmed || attempt_->generation != Generation());
  CHECK(attempt_->finished || attempt_->generation == Generation() ||
        attempt_->generation > generations->own);
  CHECK(attempt_->finished || !generations.bootstrapping());
  for (const auto& [node, reply] : attempt_->replies) CHECK(members_->spoken_as.contains(node));
}

void Inventory::CheckInvariants() const {
  if (!pass_.has_value()) return;
  CHECK_EQ(has_begun_second_pass_, members_->generations->knows_all);
  pass_->CheckInvariants();
}

void Recovery::CheckInvariants() const {
  CHECK_LE(forced_until_, core_->Now() + kForcedRecoveryFor);
}

void AntiEntropy::CheckInvariants() const {
  CHECK(!step_.reading || step_.awaited == 0);
  comparer_.CheckInvariants();
  scrubber_.CheckInvariants();
}

void RangeComparer::CheckInvariants() const {
  if (pass_ == nullptr) return;
  CHECK(pass_->copy != nullptr);
  CHECK(pass_->digest_round == 0 || !pass_->copy->busy());
}

void Scrubber::CheckInvariants() const { CHECK_LE(left_, core_->options.scrub_objects); }

void DamagedFiles::CheckInvariants() const {
  CHECK_EQ(phase_ == Phase::kNothing, files_.files.empty());
  CHECK(phase_ != Phase::kNothing || missing_.empty());
}

void Collector::CheckInvariants() const {
  CHECK_EQ(plans_.size(), by_due_.size());
  if (!removable_.empty()) CHECK(!IsDefaultObject(removable_.begin()->first));
  if (by_due_.empty()) return;
  const auto& [due, slot] = *by_due_.begin();
  CHECK_EQ(plans_.at(slot).due, due);
  CHECK(!plans_.at(slot).proposed || plans_.at(slot).summary.has_value());
}

}  // namespace paxosstore
