#include "sim/store/oracles/shadow/checked_engine.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/status_macros.h"
#include "core/elements/double_buffered_engine.h"

namespace paxosstore::sim {
namespace {

// Only the last change may exceed the limit, and only the last piece may be much smaller.
bool HasRequestedSize(const StorageEngine::Changes& piece, size_t bytes_max) {
  size_t bytes = 0;
  for (const StorageEngine::Change& change : piece.changes) {
    if (bytes > bytes_max) return false;
    bytes += change.name.size() + (change.value.has_value() ? change.value->size() : 0);
  }
  return piece.finished || bytes >= bytes_max / 2;
}

// Returns true if a replica would list each object of `engine` once, with the entry of its newer
// copy. The oracle checks this directly, because runs rarely list an object that has two copies.
bool ListsNewerCopies(StorageEngine* engine) {
  std::map<std::string, EntryId> expected;
  engine->Visit({}, SIZE_MAX, [&](std::string_view name, EntryId applied) {
    EntryId& newest = expected[std::string(ObjectStoredAs(name))];
    newest = std::max(newest, applied);
  });
  constexpr size_t kPageObjects = 2;
  const DoubleBufferedEngine copies(engine);
  std::vector<std::pair<const std::string, EntryId>> listed;
  for (size_t asked = 0; asked == listed.size() && asked <= expected.size();
       asked += kPageObjects) {
    const std::string after = listed.empty() ? "" : listed.back().first;
    copies.Visit(after, kPageObjects, [&](std::string_view object, EntryId applied) {
      listed.emplace_back(object, applied);
    });
  }
  return std::ranges::equal(listed, expected);
}

}  // namespace

CheckedEngine::CheckedEngine(StorageEngine* engine, EngineShadow* shadow,
                             const ShadowContext* context, Hooks hooks)
    : engine_(engine), shadow_(shadow), context_(context), hooks_(std::move(hooks)) {
  for (const std::string& object : shadow_->Objects()) {
    const EngineShadow::Label found{engine_->Applied(object), engine_->ImportProgress(object)};
    if (shadow_->OnRecovered(object, found, context_->harmed())) continue;
    Expected(object).Fail("a restart finds " + ToString(found) + ", but " +
                          ToString(shadow_->OldestPossible(object)) + " was durable and " +
                          ToString(shadow_->LabelOf(object)) + " was the newest state");
  }
  Visit({}, SIZE_MAX, [](std::string_view, EntryId) {});
}

ExpectedElements CheckedEngine::Expected(std::string_view object) const {
  return {context_, std::string(object), shadow_->ElementsOf(object)};
}

EngineShadow::Label CheckedEngine::CheckLabel(std::string_view object) const {
  EngineShadow::Label label{engine_->Applied(object), engine_->ImportProgress(object)};
  const EngineShadow::Label expected = shadow_->LabelOf(object);
  if (label == expected) return label;
  if (label == EngineShadow::Label() && context_->harmed()) {
    shadow_->Drop(object);
  } else {
    Expected(object).Fail("the engine has " + ToString(label) + " instead of " +
                          ToString(expected));
  }
  return label;
}

EntryId CheckedEngine::Applied(std::string_view object) const { return CheckLabel(object).applied; }

std::string CheckedEngine::ImportProgress(std::string_view object) const {
  return CheckLabel(object).progress;
}

absl::Status CheckedEngine::Apply(std::string_view object, EntryId entry,
                                  const ElementBatch& batch) {
  const EntryId before = CheckLabel(object).applied;
  RETURN_IF_ERROR(engine_->Apply(object, entry, batch));
  // A copy of an object that keeps changing ends only if its donor knows the latest changes.
  const bool names_its_changes =
      !batch.clear &&
      std::ranges::count(batch.ops, ElementOp::Kind::kDeleteRange, &ElementOp::kind) == 0;
  if (before != EntryId() && names_its_changes && engine_->ChangesKnownSince(object) >= entry)
    Expected(object).Fail("the changes of entry " + ToString(entry) + " are forgotten at once");
  shadow_->Change(object, {entry, {}}, batch);
  const bool has_alternate = ObjectStoredAs(object) != object;
  if (has_alternate && (before == EntryId() || entry.value() % 64 == 0) &&
      !ListsNewerCopies(engine_))
    Expected(object).Fail("the list of objects is wrong while this copy exists");
  if (hooks_.after_apply) hooks_.after_apply(object, batch);
  return absl::OkStatus();
}

absl::Status CheckedEngine::Import(std::string_view object, const ElementBatch& piece,
                                   std::string_view progress) {
  CheckLabel(object);
  RETURN_IF_ERROR(engine_->Import(object, piece, progress));
  shadow_->Change(object, {EntryId(), std::string(progress)}, piece);
  return absl::OkStatus();
}

absl::Status CheckedEngine::Drop(std::string_view object) {
  if (hooks_.before_drop) hooks_.before_drop(object);
  RETURN_IF_ERROR(engine_->Drop(object));
  shadow_->Drop(object);
  return absl::OkStatus();
}

absl::StatusOr<bool> CheckedEngine::Get(std::string_view object, std::string_view name,
                                        std::string* value) const {
  absl::StatusOr<bool> found = engine_->Get(object, name, value);
  Expected(object).CheckGet(name, found, *value);
  return found;
}

std::unique_ptr<ElementView> CheckedEngine::Snapshot(std::string_view object) const {
  return NewCheckedView(engine_->Snapshot(object), Expected(object));
}

EntryId CheckedEngine::ChangesKnownSince(std::string_view object) const {
  const EntryId since = engine_->ChangesKnownSince(object);
  if (since > Applied(object)) {
    Expected(object).Fail("changes are known only since the future entry " + ToString(since));
  }
  return since;
}

absl::StatusOr<StorageEngine::Changes> CheckedEngine::ReadChanges(std::string_view object,
                                                                  EntryId since,
                                                                  std::string_view after,
                                                                  size_t bytes_max) const {
  absl::StatusOr<Changes> piece = engine_->ReadChanges(object, since, after, bytes_max);
  if (piece.ok()) {
    CheckChanges(Expected(object), since, after, *piece);
    if (!HasRequestedSize(*piece, bytes_max))
      Expected(object).Fail("a piece does not have about " + std::to_string(bytes_max) + " bytes");
  } else if (since == EntryId() || since >= ChangesKnownSince(object)) {
    Expected(object).CheckError(piece.status());
  }
  return piece;
}

void CheckedEngine::CheckChanges(const ExpectedElements& expected, EntryId since,
                                 std::string_view after, const Changes& piece) const {
  const auto fail = [&](const std::string& what) {
    expected.Fail("a piece of the changes since entry " + ToString(since) + " " + what);
  };
  if (piece.version != Applied(expected.object)) return fail("has the wrong version");
  if (piece.changes.empty() && !piece.finished) return fail("is empty, but not the last one");
  if (since != EntryId() && since == piece.version && !piece.changes.empty())
    return fail("is not empty, although that is the last entry");
  std::string_view last = after;
  for (const Change& change : piece.changes) {
    if (change.name <= last) return fail("is out of order at " + QuoteBytes(change.name));
    if (since == EntryId() && !change.value.has_value()) return fail("contains a deletion");
    expected.CheckElement(change.name, change.value.has_value() ? &*change.value : nullptr);
    last = change.name;
  }
  // Returns whether the names after this one need to be checked too.
  const auto require = [&](const std::string& name) {
    if (!piece.finished && name > last) return false;
    if (std::ranges::binary_search(piece.changes, name, {}, &Change::name)) return true;
    fail("lacks " + QuoteBytes(name));
    return false;
  };
  if (since == EntryId()) {
    auto at = expected.elements->upper_bound(after);
    while (at != expected.elements->end() && require(at->first)) ++at;
    return;
  }
  const std::optional<std::set<std::string>> changed =
      shadow_->ChangedSince(expected.object, since);
  if (!changed.has_value()) return fail("is returned, although the engine cannot know them");
  auto at = changed->upper_bound(std::string(after));
  while (at != changed->end() && require(*at)) ++at;
}

void CheckedEngine::Visit(
    std::string_view after, size_t limit,
    absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const {
  using Listing = std::vector<std::pair<std::string, EntryId>>;
  Listing listed, expected;
  engine_->Visit(after, limit, [&listed](std::string_view object, EntryId applied) {
    listed.emplace_back(object, applied);
  });
  for (const std::string& object : shadow_->Objects(after)) {
    if (expected.size() == limit) break;
    const EngineShadow::Label label = CheckLabel(object);
    if (label != EngineShadow::Label()) expected.emplace_back(object, label.applied);
  }
  if (listed != expected) {
    context_->fail(kEngineShadowName, "the list of objects after " + QuoteBytes(after) +
                                          " is wrong: it has " + std::to_string(listed.size()) +
                                          " objects, and " + std::to_string(expected.size()) +
                                          " are expected");
  }
  for (const auto& [object, applied] : listed) visit(object, applied);
}

void CheckedEngine::Flush(Done durable) {
  if (!durable) return engine_->Flush({});
  engine_->Flush([shadow = shadow_, count = shadow_->versions(),
                  durable = std::move(durable)](absl::Status status) mutable {
    if (status.ok()) shadow->OnFlushed(count);
    std::move(durable)(std::move(status));
  });
}

}  // namespace paxosstore::sim
