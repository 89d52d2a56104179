// The Bitcask engine: what holds between any two events.
#include "core/base/check.h"
#include "storage/bitcask/bitcask_engine.h"

namespace paxosstore::storage {

void bitcask::Object::CheckInvariants() const {
  CHECK_LE(known_since, applied);
  CHECK_LE(cleared, version);
  CHECK_LE(index->newest_held(), version);
  CHECK_LE(elements, index->names().size());
  if (present()) return;
  CHECK_EQ(index->names().size(), 0u);
  // Otherwise a merge forgets the drop at once, and older records restore the object.
  CHECK_GT(origin, SegmentNumber());
}

void bitcask::SegmentMerger::CheckInvariants() const {
  if (phase_ == Phase::kResting) return;
  const bool freeing = phase_ == Phase::kFreeing;
  CHECK_LT(victim_, writer_->whole_before());
  CHECK_EQ(segments_->Find(victim_) == nullptr, freeing);
  if (freeing || phase_ == Phase::kCopied) CHECK(!directory_->Needs(victim_));
  if (freeing) CHECK_LE(free_after_, writer_->durable());
}

void BitcaskEngine::CheckInvariants() const {
  CHECK_LE(directory_->present(), directory_->objects().size());
  merger_.CheckInvariants();
}

}  // namespace paxosstore::storage
