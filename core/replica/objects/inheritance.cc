#include "core/replica/objects/inheritance.h"

#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {
namespace {

// An empty record means "removed". So an object without any state is recorded with this promise,
// which is below every ballot that a proposer uses.
constexpr Ballot kLowestBallot{Ballot::kUnanimous, NodeId(1)};

}  // namespace

const Object* Inheritance::DefaultOf(std::string_view name) {
  const EntryStore& store = *core_->seam.store;
  if (store.counts().defaults == 0 || IsDefaultObject(name)) return nullptr;
  const std::string default_name = DefaultObjectOf(SlotOfObject(name));
  if (!store.SummaryOf(default_name).has_value() || PLANTED_BUG(kDefaultNotInherited))
    return nullptr;
  return objects_->Get(default_name);
}

void Inheritance::OnLoaded(Object& object, const Object* from) {
  if (IsDefaultObject(object.name)) return;
  ListOf(SlotOfObject(object.name)).push_back(object);
  if (from == nullptr)
    return DECISION_IF(core_->seam.store->counts().defaults > 0, object.name,
                       "has no record, and inherits nothing (default objects in the store: {})",
                       core_->seam.store->counts().defaults);
  DECISION(object.name, "has no record, and inherits entry {} from {}", from->log().chosen(),
           from->name);
  object.host.inherited.emplace(StateOf(object.log()));
  const Instance& pending = from->log().pending();
  if (pending.durable() == pending.actual()) return;
  // The object must not reveal the inherited vote before a record of it is durable.
  SOMETIMES(kInheritedUnsyncedVote);
  const DecisionScope scope(object.name);
  object.protocol.SetDurable(pending.durable());
  Record(object);
}

void Inheritance::BeforeWrite(Object& object) {
  if (IsDefaultObject(object.name)) return Detach(SlotOfObject(object.name));
  Unlink<UnrecordedTag>(object);
  if (!object.host.inherited.has_value()) return;
  core_->seam.store->WriteState(object.name, *object.host.inherited, Done());
  object.host.inherited.reset();
}

void Inheritance::Exclude(const std::vector<std::string>& names) {
  if (names.empty() || PLANTED_BUG(kExcludedNotRecorded)) return;
  // The names are usually this replica's own records of one slot, in the same order. One pass over
  // the slot is much cheaper than a lookup for each.
  std::vector<bool> recorded(names.size());
  size_t next = 0;
  core_->seam.store->VisitByPlace(PlaceOfObject(names[0]), [&](const EntryStore::Summary& own) {
    if (IsDefaultObject(own.object)) return SlotOfObject(own.object) == SlotOfObject(names[0]);
    recorded[next] = own.object == names[next];
    return ++next < names.size();
  });
  for (size_t i = 0; i < names.size(); ++i) {
    const std::string& name = names[i];
    if (recorded[i] || core_->failed || core_->seam.store->SummaryOf(name).has_value()) continue;
    SOMETIMES(kExcludedRecorded);
    DECISION(name, "gives the object a record: a peer has excluded it from the default object");
    if (Object* object = objects_->Get(name)) Record(*object);
  }
}

void Inheritance::Record(Object& object) {
  const LogState state = StateOf(object.log());
  if (state.chosen == EntryId() && state.pending.promised.IsNone() && !state.recovering) {
    const DecisionScope scope(object.name);
    ProtocolStep step;
    object.protocol.Promise(kLowestBallot, step);
    return objects_->Do(object, step);
  }
  if (!IsLinked<UnrecordedTag>(object)) return;
  Unlink<UnrecordedTag>(object);
  object.host.inherited.reset();
  core_->seam.store->WriteState(object.name, state, objects_->writer.AwaitPending(object));
}

// Idle objects of other slots in the same list are evicted too, so that the list is short next
// time.
void Inheritance::Detach(uint32_t slot) {
  ObjectList<UnrecordedTag>& list = ListOf(slot);
  for (auto next = list.begin(); next != list.end() && !core_->failed;) {
    Object& object = *next++;
    if (object.Idle()) {
      objects_->Evict(object.name);
    } else if (SlotOfObject(object.name) == slot) {
      SOMETIMES(kRecordedWhileInUse);
      Record(object);
    }
  }
}

}  // namespace paxosstore
