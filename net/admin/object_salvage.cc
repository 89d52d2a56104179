#include "net/admin/object_salvage.h"

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/codec.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "core/elements/double_buffered_engine.h"
#include "core/model/command_table.h"
#include "core/model/element_name.h"
#include "core/model/key_table.h"
#include "core/model/lists/list_span.h"
#include "core/model/rebuild.h"
#include "core/paxoslog/request_window.h"
#include "core/replica/requests/writer.h"
#include "storage/damaged_object.h"

namespace paxosstore::admin {
namespace {

constexpr auto kImagePieceBytes = THRESHOLD(kOfflineElementBytes, size_t{1} << 20);

// Copies the readable elements that `engine` stores under `name` over `elements`.
absl::Status CopyReadable(const StorageEngine& engine, const std::string& name,
                          ElementOverlay* elements) {
  // Up to its first damage or the end of its import, a copy also shows which elements are deleted.
  const std::string progress = engine.ImportProgress(name);
  if (!progress.ends_with(storage::kDamagedProgress)) {
    ElementOverlay intact;
    if (ReadImage(engine, name, &intact).ok() && progress.empty()) {
      *elements = std::move(intact);
      return absl::OkStatus();
    }
    if (intact.changed()) elements->DeleteRange({}, intact.changes().rbegin()->first);
  }
  const std::unique_ptr<ElementView> view = engine.Snapshot(name);
  const std::unique_ptr<ElementCursor> cursor = view->NewCursor();
  for (cursor->SeekToFirst(); cursor->Valid(); cursor->Next())
    elements->Put(cursor->name(), std::string(cursor->value()));
  return absl::IsDataLoss(cursor->status()) ? absl::OkStatus() : cursor->status();
}

// Returns an entry that no element of an unfinished import is older than. `progress` begins with
// that entry for the finished passes, and with that for the current one (ElementCopy::Progress).
EntryId OldestEntryOfImport(std::string_view progress) {
  Decoder in(progress);
  const uint64_t of_finished_passes = in.Varint();
  return EntryId(of_finished_passes != 0 ? of_finished_passes : in.Varint());
}

// What the copies have of one entry of an object.
struct Remains {
  ValuePtr value;                                                    // the chosen value, or null
  std::vector<std::pair<const StorageEngine*, std::string>> stored;  // engines, and names in them
  AcceptorState vote = {};  // the highest vote whose value may or may not have been chosen
};

uint64_t LastCollectionOf(const ValuePtr& value) {
  if (value == nullptr) return 0;
  return model::DecodeObjectState(value->payload).value_or(model::ObjectState()).last_collection;
}

// Adds the pending vote of an old copy, which may be all that is left of an acknowledged write.
// Each later value names the newest chosen proposal of the vote's proposer. That tells whether the
// vote was chosen, unless the proposer has written again in between.
absl::Status AddOldVote(const LogState& state, std::map<EntryId, Remains>* by_entry) {
  const ValuePtr& value = state.pending.value;
  const EntryId entry = state.chosen.Next();
  const auto later = std::find_if(by_entry->lower_bound(entry), by_entry->end(),
                                  [](const auto& one) { return one.second.value != nullptr; });
  if (value == nullptr || later == by_entry->end() || later->first == entry)
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const RequestWindow window, RequestWindow::Decode(later->second.value->window));
  const ProposalId* const newest = window.FindProposer(value->id.proposer);
  if (newest == nullptr || *newest < value->id) return absl::OkStatus();
  Remains& remains = (*by_entry)[entry];
  if (*newest == value->id) {
    remains.value = value;
  } else if (LastCollectionOf(value) == LastCollectionOf(state.chosen_value)) {
    // If the vote had created a collection and lost, another key would have that id.
    if (state.pending.accepted > remains.vote.accepted) remains.vote = state.pending;
  }
  return absl::OkStatus();
}

// Applies the changes of `value` except for its deletions, because it may not have been chosen.
absl::Status ApplyPuts(const Value& value, ElementOverlay* elements) {
  ElementOverlay written;
  RETURN_IF_ERROR(ApplyEffects(value, &written));
  for (const auto& [name, content] : written.changes()) {
    if (content.has_value()) elements->Put(name, *content);
  }
  return absl::OkStatus();
}

// Lays all engines, log entries and votes over each other, from the oldest to the newest. Returns
// whether the log entry of the newest layer has survived.
absl::StatusOr<bool> MergeRemains(const CopiesOfShard& copies, NewestObject* object) {
  const std::string& name = object->name;
  std::map<EntryId, Remains> by_entry = {{object->entry, {object->value, {}}}};
  for (const auto& copy : copies) {
    const StorageEngine& engine = copy->engine_set();
    for (const std::string& stored_as : {name, AlternateNameOf(name)}) {
      if (const std::string progress = engine.ImportProgress(stored_as); !progress.empty()) {
        by_entry[OldestEntryOfImport(progress)].stored.emplace_back(&engine, stored_as);
      } else if (engine.Applied(stored_as) != EntryId()) {
        by_entry[engine.Applied(stored_as)].stored.emplace_back(&engine, stored_as);
      }
    }
    for (const EntryId entry : copy->entries().HeldEntries(name)) {
      ValuePtr& value = by_entry[entry].value;
      if (value == nullptr) value = copy->entries().LoadEntry(name, entry).value_or(nullptr);
    }
  }
  for (const auto& copy : copies)
    RETURN_IF_ERROR(AddOldVote(copy->entries().Load(name).value_or(LogState()), &by_entry));
  for (const auto& [entry, remains] : by_entry) {
    if (remains.value != nullptr) {
      RETURN_IF_ERROR(ApplyEffects(*remains.value, &object->elements));
      object->value = remains.value;
    } else if (remains.vote.value != nullptr) {
      RETURN_IF_ERROR(ApplyPuts(*remains.vote.value, &object->elements));
    }
    for (const auto& [engine, stored_as] : remains.stored) {
      RETURN_IF_ERROR(CopyReadable(*engine, stored_as, &object->elements));
    }
    object->entry = entry;
  }
  return by_entry.rbegin()->second.value != nullptr;
}

// A list records the places of its ends, so the elements beyond them are known to be removed.
void DropPoppedElements(const model::KeyEntry& list, ElementOverlay* elements) {
  const model::ListSpan span = model::DecodeListSpan(list.value, list.elements).value();
  const uint64_t id = list.collection;
  elements->DeleteRange(model::CollectionBegin(id), model::ElementName(id, span.first));
  elements->DeleteRange(model::ElementName(id, span.last + '\0'), model::CollectionEnd(id));
}

bool HasAllChunks(const model::KeyEntry& string, ElementOverlay* elements) {
  uint64_t chunks = 0;
  elements->Scan(model::CollectionBegin(string.collection), model::CollectionEnd(string.collection),
                 [&](std::string_view, std::string_view) { return ++chunks < string.elements; });
  return chunks == string.elements;
}

// Creates each key again from its remaining elements, and records the losses. If the object's head
// is older than its elements, it does not show where a list ends.
void RebuildKeys(NewestObject* object, bool head_is_current) {
  model::ObjectState old = object->state;
  ElementOverlay remains = std::exchange(object->elements, {});
  const uint64_t keys_before = model::CountKeys(old).count;
  if (old.keys.empty()) {
    old.stored.count = 1;  // The keys are elements, even if the state that counted them is lost.
    MoveKeysToHead(old, remains);
  }
  object->unnamed_keys_lost = keys_before - std::min<uint64_t>(keys_before, old.keys.size());
  old.stamp_ms = model::kNoTime;  // No key expires while it is read.
  model::ObjectState& state = object->state;
  state.keys.clear();
  state.stored = {};
  state.versions.reset();
  for (auto& [key, before] : old.keys) {
    // The remains of a hash may be from before and after its conversion.
    if (before.type == model::KeyType::kHash) before.layout = model::KeyLayout::kConverting;
    if (before.type == model::KeyType::kList && head_is_current)
      DropPoppedElements(before, &remains);
    // A string that has lost a chunk is dropped, because the gap would read as zeros.
    const bool is_chunked = before.layout == model::KeyLayout::kChunked;
    if (is_chunked && !HasAllChunks(before, &remains)) {
      object->damaged_keys.push_back({key, before.elements, 0});
      continue;
    }
    model::Keyspace source(old, remains);
    // A command that contradicts the other remains fails, and changes nothing.
    model::VisitRebuild(source, key, [&](const model::Words& words) {
      model::Evaluate({model::FindCommand(words[0]), {words.begin() + 1, words.end()}}, state,
                      object->elements, object->name);
      return true;
    });
    model::KeyEntry* const after = state.keys.Find(key);
    if (after != nullptr) after->expires_at_ms = before.expires_at_ms;
    const uint64_t left = after == nullptr ? 0 : after->elements;
    if (left != before.elements && !is_chunked)
      object->damaged_keys.push_back({key, before.elements, left});
  }
  if (state.keys.size() > 1) MoveKeysToElements(state, object->elements);
}

}  // namespace

absl::Status ReadImage(const StorageEngine& engine, std::string_view object,
                       ElementOverlay* elements) {
  std::string after;
  for (bool finished = false; !finished;) {
    ASSIGN_OR_RETURN(StorageEngine::Changes piece,
                     engine.ReadChanges(object, EntryId(), after, kImagePieceBytes));
    for (StorageEngine::Change& change : piece.changes) {
      after = change.name;
      if (change.value.has_value()) elements->Put(change.name, *std::move(change.value));
    }
    finished = !CROSSES(kOfflineElementBytes, !piece.finished);
  }
  return absl::OkStatus();
}

absl::Status ApplyEffects(const Value& value, ElementOverlay* elements) {
  ASSIGN_OR_RETURN(const ElementBatch batch, DecodeElementBatch(value.effects));
  if (batch.clear || value.elements != Value::Elements::kChanged) elements->DeleteRange({}, {});
  for (const ElementOp& op : batch.ops) {
    if (op.kind == ElementOp::Kind::kPut) elements->Put(op.name, op.value);
    if (op.kind == ElementOp::Kind::kDelete) elements->Delete(op.name);
    if (op.kind == ElementOp::Kind::kDeleteRange) elements->DeleteRange(op.name, op.value);
  }
  return absl::OkStatus();
}

absl::Status SalvageObject(const CopiesOfShard& copies, NewestObject* object) {
  ASSIGN_OR_RETURN(const bool head_is_current, MergeRemains(copies, object));
  const auto value = std::make_shared<Value>();
  value->id = {copies.front()->node(), Incarnation(1), 1};
  if (object->value != nullptr) *value = *object->value;
  ASSIGN_OR_RETURN(object->state, model::DecodeObjectState(value->payload));
  RebuildKeys(object, head_is_current);
  const model::StoredKeys keys = model::CountKeys(object->state);
  if (keys.count > 0) object->unreadable = false;
  object->incomplete = !object->unreadable;
  value->live_keys = static_cast<uint32_t>(keys.count);
  value->expiry = ExpiryOf(keys);
  value->payload = model::Encode(object->state);
  value->elements =
      model::HasElements(object->state) ? Value::Elements::kChanged : Value::Elements::kNone;
  value->effects.clear();
  object->value = value;
  return absl::OkStatus();
}

}  // namespace paxosstore::admin
