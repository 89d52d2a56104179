#include "core/replica/objects/resident_objects.h"

#include "absl/hash/hash.h"
#include "core/base/check.h"
#include "core/base/prefetch.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// One call of Shrink examines at most this many objects, which bounds its work.
constexpr int kLooksMax = 8;

}  // namespace

// In Debian's build absl::string_view differs from std::string_view.
ResidentObjects::Wanted::Wanted(std::string_view its_name)
    : hash(absl::HashOf(absl::string_view(its_name.data(), its_name.size()))), name(its_name) {}

Object* ResidentObjects::Find(std::string_view name) {
  auto* const object = const_cast<Object*>(Peek(name));
  if (object == nullptr) return nullptr;
  Prefetch(object);
  Prefetch(object->log().chosen_value().get());
  Prefetch(object->log().pending().actual().value.get());
  __builtin_prefetch(object->host.in_store.place);
  object->host.used = true;
  Touch(*object);
  return object;
}

const Object* ResidentObjects::Peek(std::string_view name) const {
  if (size_ == 0) return nullptr;
  const Wanted wanted(name);
  const auto& table = by_name_[wanted.table()];
  const auto found = table.find(wanted);
  return found == table.end() ? nullptr : found->object.get();
}

Object& ResidentObjects::Add(std::unique_ptr<Object> object) {
  Object& added = *object;
  const Wanted wanted(added.name);
  const bool inserted =
      by_name_[wanted.table()].insert(Cell{wanted.hash, std::move(object)}).second;
  CHECK(inserted);
  ++size_;
  by_recency_.push_front(added);
  Weigh(added);
  Touch(added);
  return added;
}

void ResidentObjects::Remove(Object& object) {
  CHECK(object.Idle());
  bytes_ -= object.host.weight;
  const Wanted wanted(object.name);
  size_ -= by_name_[wanted.table()].erase(wanted);
}

void ResidentObjects::Weigh(Object& object) {
  bytes_ -= object.host.weight;
  object.host.weight = object.Weigh();
  bytes_ += object.host.weight;
}

void ResidentObjects::Shrink(size_t keep, uint64_t keep_bytes,
                             absl::FunctionRef<void(Object&)> leaving) {
  const auto too_much = [&] {
    return CROSSES(kResidentObjects, size_ > keep) || CROSSES(kResidentBytes, bytes_ > keep_bytes);
  };
  for (int looks = kLooksMax; size_ > 0 && too_much() && looks > 0; --looks) {
    Object& object = by_recency_.back();
    by_recency_.pop_back();
    // An object stays in memory while another replica claims its next entry. Eviction would forget
    // the claim, and this replica would keep writing ahead of the claimant.
    if (object.host.used || !object.Idle() || object.IsClaimed()) {
      SOMETIMES(kSecondChance);
      SOMETIMES_IF(!object.host.used && object.Idle(), kClaimPreventedEviction);
      object.host.used = false;
      by_recency_.push_front(object);
      continue;
    }
    SOMETIMES(kLeftMemory);
    leaving(object);
    Remove(object);
  }
}

void ResidentObjects::ForEach(absl::FunctionRef<void(Object&)> visit) {
  for (Object& object : by_recency_) visit(object);
}

}  // namespace paxosstore
