#include "core/replica/objects/object_round.h"

#include "core/base/planted_bug.h"

namespace paxosstore {

std::optional<std::string_view> ObjectRound::Next(const StoredObjects& store) {
  const uint64_t objects = store.counts().objects;
  if (next_ == 0 || objects < end_ || PLANTED_BUG(kRoundChasesNewKeys)) end_ = objects;
  if (next_ < end_) return store.NameOf(next_++);
  next_ = 0;
  return std::nullopt;
}

}  // namespace paxosstore
