// Keeps a RangeSummary of each hash slot, and a list of the slot's unsettled objects: those that
// have a promise or a vote, or are recovering. A change of an object takes constant time.
//
// The slots form blocks, each with its own summary, so a sum over any range of slots has at most a
// few hundred terms. All blocks together take 660 KB, and the lists take 8 bytes for each object.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_SLOT_SUMMARIES_H_
#define PAXOSSTORE_STORAGE_ENTRIES_SLOT_SUMMARIES_H_

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "core/base/slots.h"
#include "core/paxoslog/fingerprint.h"
#include "storage/entries/block_vector.h"
#include "storage/entries/object_log_state.h"

namespace paxosstore::storage {

// Returns the summary of a range that holds only an object with this state.
[[gnu::always_inline]] inline RangeSummary SummaryOfState(const ObjectLogState& state) {
  const bool voted = state.accepted_value.present();
  return {.fingerprint = state.fingerprint,
          .objects = state.chosen != EntryId() || state.pending() || state.recovering,
          .votes = voted,
          .promises = !voted && state.pending(),
          .recovering = state.recovering,
          .unknown = state.LacksFingerprint(),
          .with_elements = state.newest_value().elements != Value::Elements::kNone};
}

class SlotSummaries {
 public:
  struct ObjectId {
    uint32_t slot;
    uint32_t index;  // This is the object's index in the directory.
  };

  // Replaces the SummaryOfState of an object. An empty summary stands for an absent object.
  void Replace(ObjectId object, const RangeSummary& before, const RangeSummary& after);
  // A faster form of Replace, for a change that affects only the fingerprint of an existing object.
  void AddToFingerprint(uint32_t slot, uint64_t difference) {
    Block& block = *blocks_[slot / kSlotsInBlock];
    block.sum.fingerprint += difference;
    block.slots[slot % kSlotsInBlock].sum.fingerprint += difference;
  }
  // Call AddIndex when the directory grows by one object, and RemoveIndex when it shrinks. Before
  // RemoveIndex, the summary of the object at the last index must have been replaced by an empty
  // one.
  void AddIndex() { links_.emplace_back(); }
  void RemoveIndex() { links_.pop_back(); }

  RangeSummary Sum(Slots slots) const;
  // Returns the first of `slots` that has an unsettled object, or kSlots if there is none.
  uint32_t FirstUnsettled(Slots slots) const;
  // Returns the indexes of the unsettled objects of a slot. REQUIRES: it has some.
  std::vector<uint32_t> UnsettledIn(uint32_t slot) const;

 private:
  static constexpr uint32_t kSlotsInBlock = 128;
  static constexpr uint32_t kNoIndex = UINT32_MAX;

  struct HashSlot {
    RangeSummary sum;
    uint32_t first_unsettled = kNoIndex;
  };
  struct Block {
    RangeSummary sum;
    std::array<HashSlot, kSlotsInBlock> slots;
  };
  struct Links {
    uint32_t previous = kNoIndex, next = kNoIndex;
  };

  void Link(HashSlot& slot, uint32_t index);
  void Unlink(HashSlot& slot, uint32_t index);

  // A block is null until one of its slots has had an object.
  std::array<std::unique_ptr<Block>, kSlots / kSlotsInBlock> blocks_;
  // For the unsettled object with index i, links_[i] has its neighbours in its slot's list.
  BlockVector<Links> links_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_SLOT_SUMMARIES_H_
