// Draws what remains of a file after a crash or a failed sync, within the rule of
// sim_disk_writeback.h.
#include <algorithm>

#include "core/base/planted_bug.h"
#include "sim/lib/disk/sim_disk_file.h"
#include "sim/lib/disk/sim_disk_writeback.h"

namespace paxosstore::sim {
namespace {

// The possible outcomes for a page with unsynced writes:
//   lost    ....    kept    ####    moment  ##..  the first few writes only
//   sectors #.2#    each sector from a moment of its own
//   inside  ##|.    one moment below some byte, another from there on
enum class CrashShape { kLost, kKept, kMoment, kSectors, kInside };

CrashShape DrawShape(RandomStream& stream, Ratio torn_inside_sector) {
  const uint64_t draw = PLANTED_BUG(kDiskKeepsEverything) ? 5 : stream.Below(10);
  if (draw < 3) return CrashShape::kLost;
  if (draw < 6) return CrashShape::kKept;
  if (draw < 7) return CrashShape::kMoment;
  return stream.Chance(torn_inside_sector) ? CrashShape::kInside : CrashShape::kSectors;
}

std::vector<PageFate::Span> DrawSpans(const PageFate& fate, RandomStream& stream,
                                      Ratio torn_inside_sector) {
  const auto some = [&] { return static_cast<uint32_t>(stream.Below(fate.writes + 1)); };
  switch (DrawShape(stream, torn_inside_sector)) {
    case CrashShape::kLost:
      return {{kPageBytes, 0}};
    case CrashShape::kKept:
      return {{kPageBytes, fate.writes}};
    case CrashShape::kMoment:
      return {{kPageBytes, some()}};
    case CrashShape::kSectors: {
      std::vector<PageFate::Span> spans;
      for (uint64_t end = kSectorBytes; end <= kPageBytes; end += kSectorBytes) {
        spans.push_back({end, some()});
      }
      return spans;
    }
    case CrashShape::kInside: {
      // The cut lies among the written bytes, because elsewhere it would have no effect.
      const uint64_t cut = fate.low + 1 + stream.Below(fate.high - fate.low);
      const uint32_t below = some();
      return {{cut, below}, {kPageBytes, fate.writes - below}};
    }
  }
  return {};
}

void Count(const PageFate& fate, PageFates* fates) {
  const auto all_have = [&](uint32_t n) {
    return std::all_of(fate.spans.begin(), fate.spans.end(),
                       [n](const PageFate::Span& s) { return s.writes == n; });
  };
  ++(all_have(0) ? fates->lost : all_have(fate.writes) ? fates->kept : fates->torn);
}

}  // namespace

void SimDiskFile::ApplyByChance(Writeback* writeback, RandomStream& stream,
                                Ratio torn_inside_sector, PageFates* fates) {
  for (auto& [page, fate] : writeback->pages()) {
    fate.spans = DrawSpans(fate, stream, torn_inside_sector);
    Count(fate, fates);
  }
  // Draw how many operations the journal has committed: all of them in half of the cases, otherwise
  // any number.
  const uint64_t count = writeback->count();
  const uint64_t journal = stream.Chance({1, 2}) ? count : stream.Below(count + 1);
  const Growth& growth = writeback->growth(journal);
  const bool in_part = growth.page_ends() > 0 && stream.Chance({1, 4});
  const uint64_t size = in_part ? growth.PageEnd(stream.Below(growth.page_ends())) : growth.to;
  writeback->Replay(journal, size, [this](const Unsynced& op) { op.ApplyTo(&platter_); });
  platter_size_ = size;
}

void SimDiskFile::ApplyInOrder(Writeback* writeback, RandomStream& stream, PageFates* fates) {
  const auto index = [&](uint64_t number) {
    return std::clamp(number, first_, next_operation()) - first_;
  };
  const uint64_t least = index(journaled_.at_least), most = index(journaled_.at_most);
  const uint64_t journal = stream.Chance({1, 2}) ? most : least + stream.Below(most - least + 1);
  const Growth growth{std::max(writeback->growth(least).to, writeback->growth(journal).from),
                      writeback->growth(journal).to};
  const bool in_part = growth.page_ends() > 0 && stream.Chance({1, 4});
  const uint64_t size = in_part ? growth.PageEnd(stream.Below(growth.page_ends())) : growth.to;
  for (auto& [page, fate] : writeback->pages()) fate.spans = DrawSpans(fate, stream, {});
  writeback->OrderData(journal, index(journaled_.allocated));
  for (const auto& [page, fate] : writeback->pages()) Count(fate, fates);
  writeback->Replay(journal, size, [this](const Unsynced& op) { op.ApplyTo(&platter_); });
  platter_size_ = size;
}

void SimDiskFile::FailCommit(uint64_t upto, RandomStream& stream, Ratio torn_inside_sector,
                             PageFates* fates) {
  if (upto <= first_) return;
  Writeback writeback(*this, upto - first_);
  ApplyByChance(&writeback, stream, torn_inside_sector, fates);
  DropOperations(writeback.count());
  // A truncation is in the journal: the next sync completes it.
  const uint64_t size = writeback.growth(writeback.count()).to;
  if (size < platter_size_) {
    operations_.insert(operations_.begin(), {OpKind::kTruncate, size, 0, bytes_base_});
    --first_;
  }
  diverged_ = true;
}

void SimDiskFile::Crash(RandomStream& stream, Ratio torn_inside_sector, PageFates* fates) {
  LosePower([&](Writeback* all) { ApplyByChance(all, stream, torn_inside_sector, fates); });
}

void SimDiskFile::CrashOnExt4(RandomStream& stream, PageFates* fates) {
  LosePower([&](Writeback* all) { ApplyInOrder(all, stream, fates); });
  journaled_ = {};
}

void SimDiskFile::LosePower(absl::FunctionRef<void(Writeback*)> apply) {
  const bool truncated =
      std::any_of(operations_.begin(), operations_.end(),
                  [](const Operation& op) { return op.kind == OpKind::kTruncate; });
  Writeback writeback(*this);
  if (lied_upto_ > first_) {
    CountLiedAway();  // all later writes are lost too
  } else if (writeback.count() > 0) {
    apply(&writeback);
  }
  DropOperations(writeback.count());
  if (truncated || diverged_) {
    cache_.CopyAll(platter_);
  } else {
    for (const auto& [page, fate] : writeback.pages()) cache_.CopyPage(page, platter_);
  }
  size_ = platter_size_;
  diverged_ = false;
}

}  // namespace paxosstore::sim
