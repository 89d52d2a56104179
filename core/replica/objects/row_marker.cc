#include "core/replica/objects/row_marker.h"

#include <algorithm>
#include <utility>

#include "core/base/threshold.h"

namespace paxosstore {
namespace {

constexpr auto kRowsPerMarkStep = THRESHOLD(kExaminedRecords, uint64_t{512});
// The rows are visited only if at least one in this many objects has a vote.
constexpr uint64_t kObjectsPerVote = 64;

void MarkRowsBefore(ShardCore* core, RowTable* rows, uint64_t end, Work done) {
  core->repair.Run([core, rows, end, done = std::move(done)]() mutable {
    EntryStore& store = *core->seam.store;
    end = std::min(end, store.counts().objects);
    const uint64_t begin = end - kRowsPerMarkStep.Cap(end);
    for (uint64_t number = begin; number < end; ++number) {
      StoreHandle handle;
      if (store.RowAt(number).learned) rows->Mark(rows->Find(store.NameOf(number), &handle));
    }
    begin == 0 ? std::move(done)() : MarkRowsBefore(core, rows, begin, std::move(done));
  });
}

}  // namespace

void MarkManyRows(ShardCore* core, RowTable* rows, Work done) {
  const RangeSummary all = core->seam.store->SummaryOfRange(Places());
  if (all.votes < kRowsPerMarkStep || all.votes < all.objects / kObjectsPerVote)
    return std::move(done)();
  MarkRowsBefore(core, rows, all.objects, std::move(done));
}

}  // namespace paxosstore
