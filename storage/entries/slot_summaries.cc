#include "storage/entries/slot_summaries.h"

namespace paxosstore::storage {

[[gnu::noinline]] void SlotSummaries::Replace(ObjectId object, const RangeSummary& before,
                                              const RangeSummary& after) {
  std::unique_ptr<Block>& block = blocks_[object.slot / kSlotsInBlock];
  if (block == nullptr) block = std::make_unique<Block>();
  HashSlot& slot = block->slots[object.slot % kSlotsInBlock];
  // Unsigned numbers wrap around, so adding a negative difference works too.
  const RangeSummary difference = {after.fingerprint - before.fingerprint,
                                   after.objects - before.objects,
                                   after.votes - before.votes,
                                   after.promises - before.promises,
                                   after.recovering - before.recovering,
                                   after.unknown - before.unknown,
                                   after.with_elements - before.with_elements};
  block->sum += difference;
  slot.sum += difference;
  if (before.settled() == after.settled()) return;
  if (after.settled()) return Unlink(slot, object.index);
  Link(slot, object.index);
}

void SlotSummaries::Link(HashSlot& slot, uint32_t index) {
  links_[index] = {kNoIndex, slot.first_unsettled};
  if (slot.first_unsettled != kNoIndex) links_[slot.first_unsettled].previous = index;
  slot.first_unsettled = index;
}

void SlotSummaries::Unlink(HashSlot& slot, uint32_t index) {
  const auto [previous, next] = links_[index];
  if (next != kNoIndex) links_[next].previous = previous;
  if (previous != kNoIndex) {
    links_[previous].next = next;
  } else {
    slot.first_unsettled = next;
  }
}

RangeSummary SlotSummaries::Sum(Slots slots) const {
  RangeSummary sum;
  for (uint32_t slot = slots.first; slot <= slots.last;) {
    const Block* const block = blocks_[slot / kSlotsInBlock].get();
    const uint32_t offset = slot % kSlotsInBlock;
    const bool is_whole = offset == 0 && slot + kSlotsInBlock - 1 <= slots.last;
    if (block != nullptr) sum += is_whole ? block->sum : block->slots[offset].sum;
    slot += is_whole || block == nullptr ? kSlotsInBlock - offset : 1;
  }
  return sum;
}

uint32_t SlotSummaries::FirstUnsettled(Slots slots) const {
  for (uint32_t slot = slots.first; slot <= slots.last;) {
    const Block* const block = blocks_[slot / kSlotsInBlock].get();
    const uint32_t offset = slot % kSlotsInBlock;
    const bool has_some = block != nullptr && !block->sum.settled();
    if (has_some && block->slots[offset].first_unsettled != kNoIndex) return slot;
    slot += has_some ? 1 : kSlotsInBlock - offset;
  }
  return kSlots;
}

std::vector<uint32_t> SlotSummaries::UnsettledIn(uint32_t slot) const {
  std::vector<uint32_t> indexes;
  uint32_t index = blocks_[slot / kSlotsInBlock]->slots[slot % kSlotsInBlock].first_unsettled;
  for (; index != kNoIndex; index = links_[index].next) indexes.push_back(index);
  return indexes;
}

}  // namespace paxosstore::storage
