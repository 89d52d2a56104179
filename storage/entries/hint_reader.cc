#include "storage/entries/hint_reader.h"

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "storage/entries/hint_format.h"
#include "storage/log/segment_reader.h"

namespace paxosstore::storage {
namespace {

// More than any hint of a segment can be: each of its objects has a record there that is longer
// than what the hint says of it, give or take.
uint64_t BytesMax(const Slot& slot) { return 4 * slot.bytes + (1 << 20); }

std::optional<std::string> ReadWhole(Disk* disk, const Slot& slot) {
  const absl::StatusOr<std::unique_ptr<File>> file =
      disk->Open(HintName(slot.number), OpenMode::kExisting);
  if (!file.ok()) return std::nullopt;
  const absl::StatusOr<uint64_t> size = (*file)->Size();
  if (!size.ok() || *size > BytesMax(slot)) return std::nullopt;
  std::string bytes;
  if (!(*file)->ReadAt(0, *size, &bytes).ok()) return std::nullopt;
  return bytes;
}

bool IsOf(const HintHeader& hint, const Slot& slot, const SegmentHeader& segment, Sequence last) {
  if (PLANTED_BUG(kHintOfEarlierUse)) return true;
  return hint.slot == slot.number && hint.segment == segment.segment &&
         hint.first == segment.first && hint.last == last &&
         hint.first_incarnation == segment.incarnation;
}

// The segment still ends as it did: after damage its end may have been cut and written anew.
bool EndsAsHinted(const HintHeader& hint, const Slot& slot) {
  if (PLANTED_BUG(kHintOfEarlierUse)) return true;
  SegmentReader reader(&slot, hint.mark);
  const absl::StatusOr<std::optional<GroupHeader>> group = reader.ReadHeader(hint.last_group);
  return group.ok() && group->has_value() && (*group)->segment == hint.segment &&
         (*group)->last() == hint.last && (*group)->incarnation == hint.last_incarnation &&
         (*group)->end() == hint.end;
}

using Blocks = std::vector<std::string_view>;

std::optional<Blocks> SoundBlocks(const HintHeader& hint, std::string_view bytes) {
  Blocks blocks;
  bytes.remove_prefix(kHintHeaderBytes);
  for (uint32_t index = 0; index < hint.blocks; ++index) {
    const std::optional<std::string_view> block =
        TakeHintBlock({hint.segment, hint.writer, index}, &bytes);
    if (!block.has_value()) return std::nullopt;
    blocks.push_back(*block);
  }
  return blocks;
}

// Calls `visit` for each entry, until it returns false. Returns whether all were sound and visited.
// A few entries at a time are decoded, so that `directory` can fetch their places side by side.
bool ForEachEntry(const HintHeader& hint, const Blocks& blocks, const Directory& directory,
                  absl::FunctionRef<bool(const HintEntry&)> visit) {
  constexpr auto kAtOnce = THRESHOLD(kHintEntries, size_t{16});
  std::vector<HintEntry> entries;
  uint64_t count = 0;
  for (const std::string_view block : blocks) {
    for (Decoder in(block); !in.rest().empty(); count += entries.size()) {
      entries.clear();
      while (entries.size() < kAtOnce && !in.rest().empty()) {
        std::optional<HintEntry> entry = DecodeHintEntry(hint.segment, in);
        if (!entry.has_value()) return false;
        directory.Expect(entry->state.object);
        entries.push_back(*std::move(entry));
      }
      if (!std::ranges::all_of(entries, visit)) return false;
    }
  }
  return count == hint.objects;
}

}  // namespace

bool HasUsableHint(Disk* disk, const LiveSegment& segment) {
  const Slot& slot = segment.slot;
  std::string bytes;
  if (slot.salvaged_bytes > 0 || !slot.file->ReadAt(0, kFirstGroupAt, &bytes).ok() ||
      !DecodeSlotHeader(bytes).has_value())
    return false;
  const auto file = disk->Open(HintName(slot.number), OpenMode::kExisting);
  if (!file.ok() || !(*file)->ReadAt(0, kHintHeaderBytes, &bytes).ok()) return false;
  const std::optional<HintHeader> hint = DecodeHintHeader(bytes);
  return hint.has_value() && hint->segment == segment.number && EndsAsHinted(*hint, slot);
}

std::optional<SegmentSummary> HintReader::Replay(const Slot& slot, const SegmentHeader& segment,
                                                 Sequence last) {
  const std::optional<std::string> bytes = ReadWhole(disk_, slot);
  if (!bytes.has_value()) return std::nullopt;
  const std::optional<HintHeader> hint = DecodeHintHeader(*bytes);
  if (!hint.has_value() || !IsOf(*hint, slot, segment, last)) return std::nullopt;
  if (!EndsAsHinted(*hint, slot)) return std::nullopt;
  const std::optional<Blocks> blocks = SoundBlocks(*hint, *bytes);
  if (!blocks.has_value()) return std::nullopt;
  const auto may_apply = [this](const HintEntry& entry) { return MayApply(entry, *directory_); };
  if (wary_ && !ForEachEntry(*hint, *blocks, *directory_, may_apply)) return std::nullopt;
  DECISION(kWholeNode, "recovers log segment {} from the hint for segment {}, records {} to {}",
           segment.segment, hint->segment, hint->first, hint->last);
  lacked_fingerprints_ = false;
  const auto apply = [this](const HintEntry& entry) {
    lacked_fingerprints_ = lacked_fingerprints_ || LacksFingerprint(entry);
    return ApplyHintEntry(entry, *directory_);
  };
  misled_ = misled_ || !ForEachEntry(*hint, *blocks, *directory_, apply);
  return SegmentSummary{AlignGroup(hint->end), hint->last_incarnation, hint->oldest};
}

}  // namespace paxosstore::storage
