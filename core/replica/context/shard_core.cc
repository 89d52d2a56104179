#include "core/replica/context/shard_core.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/sometimes.h"

namespace paxosstore {
namespace {

constexpr Duration kPieceMax = Milliseconds(20);

}  // namespace

ShardCore::ShardCore(ShardContext context, const ShardOptions& settings, ShardEvents* listener)
    : engine(context.engine),
      seam(std::move(context)),
      options(settings),
      pace{settings.resend_after, settings.backoff},
      events(listener),
      alive(std::make_shared<bool>(true)) {
  seam.engine = &engine;
}

Duration ShardCore::RestAfterRepair(Duration took, Duration least) {
  // A long repair step has mostly waited for a disk or a node, so at most kPieceMax of `took`
  // counts as work.
  const Duration work = std::max(std::min(took, kPieceMax), least);
  const Duration more = repair.TimeFor(Now(), work) - work;
  if (more > Duration()) ++stats.repairs_slowed;
  return std::max(least - took, Duration()) + more;
}

SliceQueue ShardCore::NewSliceQueue() {
  return SliceQueue([this](Duration delay, std::function<void()> slice) {
    seam.executor->After(delay, Guarded(std::move(slice)));
  });
}

void ShardCore::Fail(absl::Status status) {
  if (failed) return;
  SOMETIMES(kStoreFailed);
  DECISION(kWholeNode, "stops shard {}: {}", seam.shard, status);
  failed = true;
  events->OnFailure();
  if (seam.on_failure == nullptr) return;
  seam.executor->Post([this, watch = alive, status = std::move(status)] {
    if (*watch) seam.on_failure(status);
  });
}

}  // namespace paxosstore
