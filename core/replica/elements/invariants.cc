// The invariants of the classes in this folder. They hold between any two events of a shard that
// has not failed. The headers state them in words.
#include <utility>

#include "core/base/check.h"
#include "core/replica/elements/applier.h"
#include "core/replica/elements/comparer.h"
#include "core/replica/elements/copier.h"
#include "core/replica/elements/donor.h"
#include "core/replica/elements/object_elements.h"
#include "core/replica/elements/open_copies.h"

namespace paxosstore {

void ObjectElements::CheckInvariants() const {
  CHECK(armed_ || unapplied_.empty());
  CHECK(copies_next_ || !copies.HasNext());
  copies.CheckInvariants();
  copier.CheckInvariants();
  donor.CheckInvariants();
  comparer.CheckInvariants();
}

void Applier::CheckInvariants(const Object& object) const {
  const EntryId applied = core_->seam.engine->Applied(object.name);
  CHECK_LE(applied, object.log().chosen());
  CHECK(applied == EntryId() || object.IsInEngine());
  CHECK(!IsLinked<ApplyTag>(object) || !object.engine.unapplied.empty());
  // An entry that the engine lacks is about to be applied or copied. This is not so if the engine
  // has dropped the object as damaged, or if the object has moved to other nodes and back.
  const bool is_behind = !object.IsAsLoaded() && HasElements(object.log().chosen_value()) &&
                         applied != EntryId() && applied < object.log().chosen();
  if (is_behind && object.log().group().configuration == ConfigurationId())
    CHECK_MSG(IsLinked<ApplyTag>(object) || object.IsApplying() || copies_->Contains(object),
              object.name);
  CHECK(!object.IsApplying() || !slices_.empty());
  EntryId previous;
  for (const auto& [entry, value] : object.engine.unapplied) {
    // The two are equal if the engine has shown, after a restart, that the entry is chosen.
    CHECK_LE(applied, entry);
    CHECK_LT(std::exchange(previous, entry), entry);
  }
  CHECK_LE(previous, object.log().chosen());
}

void OpenCopies::CheckInvariants() const {
  CHECK_EQ(count_, list_.size());
  for (const Object& object : list_) CHECK(!waiting_.contains(object.name));
}

void Copier::CheckInvariants() const {
  for (const Object& object : copies_->list()) {
    CHECK_LT(object.engine.copying->donor, object.log().group().size);
    CHECK(timer_ != TimerId());
  }
  for (const Object* object : copied_) CHECK_GT(object->engine.unflushed_copies, 0u);
}

void Donor::CheckInvariants() const { CHECK(waiting_.empty() || !core_->repair.MayRunNow()); }

void Comparer::CheckInvariants() const {
  if (piece_.round == 0) return;
  CHECK_NE(piece_.entry, EntryId());
  for (const std::optional<uint64_t>& digest : piece_.told) CHECK(digest != piece_.digest);
}

}  // namespace paxosstore
