#include "core/replica/context/shard_core.h"

#include <utility>

#include "core/base/decision.h"
#include "core/base/sometimes.h"

namespace paxosstore {

ShardCore::ShardCore(ShardContext context, const ShardOptions& settings, ShardEvents* listener)
    : engine(context.engine),
      seam(std::move(context)),
      options(settings),
      pace{settings.resend_after, settings.backoff},
      events(listener),
      alive(std::make_shared<bool>(true)) {
  seam.engine = &engine;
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
