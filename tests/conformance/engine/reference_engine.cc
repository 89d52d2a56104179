#include "tests/conformance/engine/reference_engine.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/status_macros.h"
#include "tests/conformance/engine/reference_view.h"

namespace paxosstore {
namespace {

constexpr uint64_t kUnsavedMax = 1500;

std::string FileName(uint64_t number) {
  const std::string digits = std::to_string(number);
  return "reference-" + std::string(8 - std::min<size_t>(8, digits.size()), '0') + digits;
}

std::string EncodeObjects(const ReferenceEngine::Objects& objects) {
  std::string out;
  for (const auto& [name, object] : objects) {
    PutBytes(out, name);
    PutVarint(out, object.applied.value());
    PutVarint(out, object.known_since.value());
    PutBytes(out, object.progress);
    PutVarint(out, object.elements.size());
    for (const auto& [element, state] : object.elements) {
      PutBytes(out, element);
      PutVarint(out, state.changed.value());
      PutVarint(out, state.value.has_value() ? 1 : 0);
      PutBytes(out, state.value.value_or(""));
    }
  }
  PutFixed32(out, Crc32c(out));
  return out;
}

std::optional<ReferenceEngine::Objects> DecodeObjects(std::string_view bytes, bool trusting) {
  if (bytes.size() < 4) return std::nullopt;
  const std::string_view body = bytes.substr(0, bytes.size() - 4);
  if (!trusting && Decoder(bytes.substr(body.size())).Fixed32() != Crc32c(body)) {
    return std::nullopt;
  }
  ReferenceEngine::Objects objects;
  Decoder in(body);
  while (in.ok() && !in.rest().empty()) {
    ReferenceEngine::Object& object = objects[std::string(in.Bytes())];
    object.applied = EntryId(in.Varint());
    object.known_since = EntryId(in.Varint());
    object.progress = std::string(in.Bytes());
    for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) {
      ReferenceEngine::Element& element = object.elements[std::string(in.Bytes())];
      element.changed = EntryId(in.Varint());
      const bool present = in.Varint() == 1;
      std::string value(in.Bytes());
      if (present) element.value = std::move(value);
    }
  }
  return objects;
}

}  // namespace

ReferenceEngine::ReferenceEngine(Disk* disk, Executor* executor, EngineHooks hooks, EngineBug bug)
    : disk_(disk), executor_(executor), hooks_(std::move(hooks)), bug_(bug) {}

absl::Status ReferenceEngine::Start() {
  ASSIGN_OR_RETURN(const std::vector<std::string> names, disk_->List());
  for (auto name = names.rbegin(); name != names.rend(); ++name) {
    if (!name->starts_with("reference-")) continue;
    file_number_ = std::max<uint64_t>(file_number_, std::stoull(name->substr(10)));
    ASSIGN_OR_RETURN(const std::unique_ptr<File> file, disk_->Open(*name, OpenMode::kExisting));
    std::string bytes;
    ASSIGN_OR_RETURN(const uint64_t size, file->Size());
    RETURN_IF_ERROR(file->ReadAt(0, size, &bytes));
    if (auto objects = DecodeObjects(bytes, Is(EngineBug::kTornFileAccepted))) {
      objects_ = *std::move(objects);
      break;
    }
  }
  if (Is(EngineBug::kRecoveredIsDurable)) unsaved_recovery_ = false;
  return absl::OkStatus();
}

absl::Status ReferenceEngine::CheckUsable() const {
  if (error_.ok() || !Is(EngineBug::kStaleErrorChanges)) return error_;
  return absl::Status(error_.code(), "failed " + std::to_string(++errors_given_) + " times");
}

void ReferenceEngine::Later(Work work) {
  executor_->Post([watch = std::weak_ptr<char>(alive_), work = std::move(work)]() mutable {
    if (!watch.expired()) std::move(work)();
  });
}

// --- State ---

EntryId ReferenceEngine::Applied(std::string_view object) const {
  const auto at = objects_.find(object);
  return at == objects_.end() ? EntryId() : at->second.applied;
}

void ReferenceEngine::Change(Object& object, const ElementBatch& batch, EntryId entry) {
  const auto forget = [&](Element& element) { element = {std::nullopt, entry}; };
  object.before_last = object.elements;
  if (batch.clear) {
    if (Is(EngineBug::kClearForgotten)) object.elements.clear();
    for (auto& [name, element] : object.elements) {
      if (element.value.has_value()) forget(element);
    }
  }
  for (const ElementOp& op : batch.ops) {
    object.before_last = object.elements;
    if (op.kind == ElementOp::Kind::kPut) {
      object.elements[op.name] = {op.value, entry};
    } else if (op.kind == ElementOp::Kind::kDelete) {
      if (Is(EngineBug::kAbsentDeleteIgnored) && !object.elements.contains(op.name)) continue;
      forget(object.elements[op.name]);
    } else {
      for (auto at = object.elements.lower_bound(op.name); at != object.elements.end(); ++at) {
        const bool last = Is(EngineBug::kRangeEndIncluded) && at->first == op.value;
        if (!op.value.empty() && at->first >= op.value && !last) break;
        if (at->second.value.has_value()) forget(at->second);
      }
    }
  }
}

absl::Status ReferenceEngine::Apply(std::string_view object, EntryId entry,
                                    const ElementBatch& batch) {
  CHECK(entry > Applied(object));
  RETURN_IF_ERROR(CheckUsable());
  Object& state = objects_[std::string(object)];
  const bool first = state.applied == EntryId();
  const bool hides = batch.clear && entry != state.applied.Next();
  if (hides && !Is(EngineBug::kKnowsBeforeClear)) state.known_since = entry;
  Change(state, batch, entry);
  state.applied = entry;
  if (first) state.known_since = Is(EngineBug::kKnowsBeforeImport) ? EntryId(1) : entry;
  if (!Is(EngineBug::kApplyEndsNoImport)) state.progress.clear();
  Changed(object, BytesOf(batch));
  return absl::OkStatus();
}

absl::Status ReferenceEngine::Import(std::string_view object, const ElementBatch& piece,
                                     std::string_view progress) {
  CHECK(Applied(object) == EntryId() && !progress.empty());
  RETURN_IF_ERROR(CheckUsable());
  Object& state = objects_[std::string(object)];
  const auto before = state.elements;
  Change(state, piece, EntryId());
  state.before_last = before;
  state.progress = std::string(progress);
  Changed(object, BytesOf(piece));
  return absl::OkStatus();
}

absl::Status ReferenceEngine::Drop(std::string_view object) {
  RETURN_IF_ERROR(CheckUsable());
  const std::string name(object);
  if (Is(EngineBug::kDropIsNotKept) && objects_.contains(name)) dropped_[name] = objects_[name];
  objects_.erase(name);
  if (Is(EngineBug::kDropTakesPrefix)) {
    std::erase_if(objects_, [&](const auto& other) { return other.first.starts_with(name); });
  }
  Changed(object, name.size());
  return absl::OkStatus();
}

std::string ReferenceEngine::ImportProgress(std::string_view object) const {
  const auto at = objects_.find(object);
  return at == objects_.end() ? std::string() : at->second.progress;
}

// --- Reading ---

absl::StatusOr<bool> ReferenceEngine::Get(std::string_view object, std::string_view name,
                                          std::string* value) const {
  ++gets_;
  if (!next_get_.ok()) return std::exchange(next_get_, absl::OkStatus());
  const auto at = objects_.find(object);
  CHECK(at != objects_.end() && at->second.applied > EntryId());
  const auto element = at->second.elements.find(std::string(name));
  if (element == at->second.elements.end() || !element->second.value.has_value()) return false;
  if (Is(EngineBug::kEmptyValueIsNone) && element->second.value->empty()) return false;
  *value = *element->second.value;
  return true;
}

std::unique_ptr<ElementView> ReferenceEngine::Snapshot(std::string_view object) const {
  const auto at = objects_.find(object);
  CHECK(at != objects_.end() && at->second.applied > EntryId());
  std::map<std::string, std::string> live;
  for (const auto& [name, element] : at->second.elements) {
    if (element.value.has_value()) live[name] = *element.value;
  }
  const ReferenceEngine* reader = Is(EngineBug::kSnapshotMoves) ? this : nullptr;
  return MakeReferenceView(std::move(live), bug_, reader, std::string(object));
}

EntryId ReferenceEngine::ChangesKnownSince(std::string_view object) const {
  const auto at = objects_.find(object);
  return at == objects_.end() ? EntryId() : at->second.known_since;
}

absl::StatusOr<StorageEngine::Changes> ReferenceEngine::ReadChanges(std::string_view object,
                                                                    EntryId since,
                                                                    std::string_view after,
                                                                    size_t bytes_max) const {
  const auto at = objects_.find(object);
  CHECK(at != objects_.end() && at->second.applied > EntryId());
  if (since != EntryId() && since < at->second.known_since) {
    return absl::FailedPreconditionError("what was deleted since then is forgotten");
  }
  Changes piece;
  piece.version = at->second.applied;
  size_t bytes = 0;
  auto element = at->second.elements.upper_bound(std::string(after));
  if (after.empty()) element = at->second.elements.begin();
  if (Is(EngineBug::kPieceSkipsOne) && !after.empty() && element != at->second.elements.end()) {
    ++element;
  }
  for (; element != at->second.elements.end(); ++element) {
    const auto& [name, state] = *element;
    const bool is_told = since == EntryId() ? state.value.has_value() : state.changed > since;
    if (!is_told || (Is(EngineBug::kDeletionsForgotten) && !state.value.has_value())) continue;
    if (!piece.changes.empty() && bytes >= bytes_max) return piece;
    bytes += name.size() + state.value.value_or("").size();
    piece.changes.push_back({name, state.value});
  }
  piece.finished = true;
  return piece;
}

void ReferenceEngine::Visit(
    std::string_view after, size_t limit,
    absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const {
  auto at = after.empty() ? objects_.begin() : objects_.upper_bound(after);
  for (; at != objects_.end() && limit > 0; ++at, --limit) visit(at->first, at->second.applied);
}

EngineStats ReferenceEngine::stats() const {
  EngineStats stats = stats_;
  stats.objects = objects_.size();
  for (const auto& [name, object] : objects_) stats.elements += object.elements.size();
  stats.unflushed_bytes = unsaved_bytes_;
  stats.file_bytes = file_bytes_;
  return stats;
}

// --- Making it durable ---

void ReferenceEngine::Changed(std::string_view object, uint64_t bytes) {
  unsaved_.insert(std::string(object));
  unsaved_bytes_ += bytes + 1;
  stats_.applied_bytes += bytes;
  if (unsaved_bytes_ > kUnsavedMax) SaveSoon();
}

void ReferenceEngine::Flush(Done durable) {
  if (!error_.ok()) {
    return Later(
        [this, durable = std::move(durable)]() mutable { std::move(durable)(CheckUsable()); });
  }
  if (Is(EngineBug::kFlushInsideCall)) return std::move(durable)(absl::OkStatus());
  waiting_.push_back(std::move(durable));
  SaveSoon();
}

void ReferenceEngine::SaveSoon() {
  if (asked_) return;
  asked_ = true;
  if (!saving_) Later([this] { Save(); });
}

void ReferenceEngine::Save() {
  if (saving_ || !asked_ || !error_.ok()) return;
  asked_ = false;
  saving_ = true;
  being_saved_ = objects_;
  names_being_saved_ = std::exchange(unsaved_, {});
  waiting_for_this_ = std::exchange(waiting_, {});
  unsaved_bytes_ = 0;
  if (!hooks_.barrier || Is(EngineBug::kBarrierIgnored)) return Write();
  hooks_.barrier([this, watch = std::weak_ptr<char>(alive_)](const absl::Status& ready) {
    if (watch.expired()) return;
    ready.ok() ? Write() : Fail(ready);
  });
}

void ReferenceEngine::Write() {
  if (names_being_saved_.empty() && !unsaved_recovery_) return OnSaved(absl::OkStatus());
  for (const auto& [name, object] : dropped_) being_saved_.emplace(name, object);
  for (auto& [name, object] : being_saved_) {
    const bool half = Is(EngineBug::kHalfBatch) || Is(EngineBug::kProgressBehind);
    if (half && (object.applied == EntryId()) == Is(EngineBug::kProgressBehind)) {
      object.elements = object.before_last;
    }
  }
  const std::string bytes = EncodeObjects(being_saved_);
  if (Is(EngineBug::kOldFileRemovedFirst)) {
    static_cast<void>(disk_->Remove(FileName(file_number_)));
  }
  auto file = disk_->Open(FileName(++file_number_), OpenMode::kCreate);
  if (!file.ok()) return Fail(file.status());
  file_ = *std::move(file);
  if (absl::Status written = file_->WriteAt(0, bytes); !written.ok()) return Fail(written);
  file_bytes_ = bytes.size();
  stats_.written_bytes += bytes.size();
  if (Is(EngineBug::kToldBeforeSync)) return OnSaved(absl::OkStatus());
  file_->Sync([this](const absl::Status& synced) {
    if (!synced.ok() && !Is(EngineBug::kSyncErrorForgotten)) return Fail(synced);
    if (Is(EngineBug::kNameNotSynced)) return OnSaved(absl::OkStatus());
    disk_->SyncDirectory([this, watch = std::weak_ptr<char>(alive_)](const absl::Status& named) {
      if (!watch.expired()) OnSaved(named);
    });
  });
}

void ReferenceEngine::OnSaved(const absl::Status& saved) {
  if (!saved.ok()) return Fail(saved);
  const absl::StatusOr<std::vector<std::string>> names = disk_->List();
  for (const std::string& name : names.ok() ? *names : std::vector<std::string>()) {
    if (name.starts_with("reference-") && name != FileName(file_number_)) {
      static_cast<void>(disk_->Remove(name));
    }
  }
  saving_ = false;
  unsaved_recovery_ = false;
  for (const std::string& name : names_being_saved_) {
    const auto at = being_saved_.find(name);
    const bool tells = at != being_saved_.end() && at->second.applied > EntryId();
    if (tells && !Is(EngineBug::kNeverTold)) hooks_.on_durable(name, at->second.applied);
  }
  for (Done& done : std::exchange(waiting_for_this_, {})) std::move(done)(absl::OkStatus());
  Save();
}

void ReferenceEngine::Fail(const absl::Status& error) {
  if (!error_.ok()) return;
  error_ = error;
  Later([this] {
    hooks_.on_failure(error_);
    for (Done& done : std::exchange(waiting_for_this_, {})) std::move(done)(error_);
    for (Done& done : std::exchange(waiting_, {})) std::move(done)(error_);
  });
}

}  // namespace paxosstore
