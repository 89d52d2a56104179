#include "core/replica/object_round.h"

#include "core/base/planted_bug.h"

namespace paxosstore {

std::optional<std::string_view> ObjectRound::Next(const StoredObjects& store) {
  if (next_ == 0 || PLANTED_BUG(kRoundChasesNewKeys)) end_ = store.counts().numbered;
  if (next_ < end_) return store.NameOf(next_++);
  next_ = 0;
  return std::nullopt;
}

}  // namespace paxosstore
