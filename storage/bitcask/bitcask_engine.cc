#include "storage/bitcask/bitcask_engine.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "storage/log/slot.h"

namespace paxosstore::storage {

using bitcask::Directory;
using bitcask::Element;
using bitcask::GroupWriter;
using bitcask::Loaded;
using bitcask::Object;
using bitcask::RecordFoot;
using bitcask::RecordWriter;

// --- Opening ---

absl::StatusOr<std::unique_ptr<BitcaskEngine>> BitcaskEngine::Open(Disk* disk, Executor* executor,
                                                                   const BitcaskOptions& options,
                                                                   EngineHooks hooks) {
  auto directory = std::make_unique<Directory>();
  ASSIGN_OR_RETURN(Loaded loaded, bitcask::Load(disk, options, directory.get()));
  return std::unique_ptr<BitcaskEngine>(new BitcaskEngine(disk, executor, options, std::move(hooks),
                                                          std::move(directory), std::move(loaded)));
}

BitcaskEngine::BitcaskEngine(Disk* disk, Executor* executor, const BitcaskOptions& options,
                             EngineHooks hooks, std::unique_ptr<Directory> directory, Loaded loaded)
    : executor_(executor),
      hooks_(std::move(hooks)),
      directory_(std::move(directory)),
      loaded_(std::move(loaded)),
      segments_(std::move(loaded_.segments)),
      writer_(segments_.get(), executor, bitcask::LogOptions(options), WriterEvents(),
              loaded_.tail.place.segment, loaded_.next),
      reader_(segments_.get(), &writer_, options.cache_bytes),
      recorder_(directory_.get(), &writer_),
      hints_(disk, segments_.get(), &writer_, executor, options, std::move(loaded_.hints)),
      merger_(directory_.get(), segments_.get(), &writer_, &reader_, &hints_, executor, options,
              [this](Object& object) { GiveUp(object); }) {
  for (const std::string& name : loaded_.given_up) GiveUp(*directory_->Find(name));
}

GroupWriter::Events BitcaskEngine::WriterEvents() {
  GroupWriter::Events events;
  if (hooks_.barrier) {
    events.barrier = [this](Done ready) { hooks_.barrier(std::move(ready)); };
  }
  events.durable = [this](const bitcask::Group& group) { OnDurable(group); };
  events.failed = [this](const absl::Status& error) {
    if (hooks_.on_failure) hooks_.on_failure(error);
  };
  return events;
}

void BitcaskEngine::Start() {
  writer_.Start(std::exchange(loaded_, Loaded()).tail, [this] {
    hints_.Kick();
    merger_.Kick();
  });
}

void BitcaskEngine::SetShortOfRoom(bool is_short) {
  merger_.SetShortOfRoom(is_short);
  if (!is_short) writer_.OnRoom();
}

// --- Changing ---

absl::Status BitcaskEngine::Apply(std::string_view name, EntryId entry, const ElementBatch& batch) {
  CHECK(entry > Applied(name));
  RETURN_IF_ERROR(writer_.error());
  Change(directory_->FindOrAdd(name), batch, entry, {});
  return absl::OkStatus();
}

absl::Status BitcaskEngine::Import(std::string_view name, const ElementBatch& piece,
                                   std::string_view progress) {
  CHECK(Applied(name) == EntryId() && !progress.empty());
  RETURN_IF_ERROR(writer_.error());
  Change(directory_->FindOrAdd(name), piece, EntryId(), progress);
  return absl::OkStatus();
}

void BitcaskEngine::Change(Object& object, const ElementBatch& batch, EntryId entry,
                           std::string_view progress) {
  const bitcask::FoldedBatch folded = bitcask::Fold(object, batch);
  const uint64_t live = directory_->total_live_bytes();
  directory_->TakeFoot(object);
  const bool fresh = !object.present();
  const bool first = object.applied == EntryId();
  // So of any two entries that are still told apart, the versions differ by as much.
  const uint64_t entries = first ? 1 : entry.value() - object.applied.value();
  object.version += entries;
  object.applied = entry;
  object.progress = std::string(progress);
  if (folded.clear || fresh) {
    directory_->Clear(object);
    object.cleared = object.version;
  }
  if (first || folded.clear) object.ForgetDeletions();
  OweMerging(live, recorder_.RecordBatch(object, folded));
  applied_bytes_ += folded.bytes();
  BurySoon();
}

absl::Status BitcaskEngine::Drop(std::string_view name) {
  RETURN_IF_ERROR(writer_.error());
  Object* object = directory_->Find(name);
  if (object != nullptr && object->present()) DropObject(*object);
  return absl::OkStatus();
}

void BitcaskEngine::OweMerging(uint64_t live_before, uint64_t written) {
  const uint64_t held = live_before + written;
  merger_.Owe(written, held - std::min(held, directory_->total_live_bytes()));
}

void BitcaskEngine::DropObject(Object& object) {
  const uint64_t live = directory_->total_live_bytes();
  directory_->TakeFoot(object);
  directory_->Clear(object);
  ++object.version;
  object.cleared = object.version;
  object.applied = EntryId();
  object.ForgetDeletions();
  object.progress.clear();
  object.origin = SegmentNumber();
  recorder_.Begin(RecordWriter::FootBytesMax(object));
  OweMerging(live, recorder_.Finish(object, RecordFoot::Type::kDrop));
  BurySoon();
}

void BitcaskEngine::GiveUp(Object& object) {
  if (!object.present()) return;
  ++damaged_objects_;
  DropObject(object);
}

// --- Durable ---

void BitcaskEngine::Flush(Done durable) { writer_.Flush(std::move(durable)); }

void BitcaskEngine::OnDurable(const bitcask::Group& group) {
  hints_.Add(group.segment, group.notes);
  CheckInvariants();
  const std::weak_ptr<char> watch = alive_.Watch();
  for (const auto& [object, entry] : group.newest) {
    if (entry > EntryId() && hooks_.on_durable) hooks_.on_durable(object, entry);
    if (watch.expired()) return;
  }
  merger_.Kick();
  hints_.Kick();
}

void BitcaskEngine::BurySoon() {
  if (burying_) return;
  burying_ = true;
  executor_->Post(alive_.Guard([this] {
    burying_ = false;
    const uint64_t live = directory_->total_live_bytes();
    const bool more = directory_->BuryStep();
    buried_bytes_ += live - std::min(live, directory_->total_live_bytes());
    if (more) return BurySoon();
    if (buried_bytes_ == 0) return;
    merger_.Owe(0, std::exchange(buried_bytes_, 0));
    merger_.Kick();
  }));
}

EngineStats BitcaskEngine::stats() const {
  EngineStats stats;
  stats.objects = directory_->present();
  stats.elements = directory_->elements();
  stats.file_bytes = segments_->file_bytes() + hints_.file_bytes();
  stats.live_bytes = directory_->total_live_bytes();
  stats.unflushed_bytes = writer_.pending_bytes();
  stats.applied_bytes = applied_bytes_;
  stats.written_bytes = segments_->written_bytes() + hints_.written_bytes();
  stats.read_bytes = segments_->read_bytes();
  stats.merges = merger_.merges();
  stats.damaged_objects = damaged_objects_;
  return stats;
}

// The following functions answer reads.

EntryId BitcaskEngine::Applied(std::string_view object) const {
  const Object* found = directory_->Find(object);
  return found == nullptr ? EntryId() : found->applied;
}

Object& BitcaskEngine::Existing(std::string_view name) const {
  Object* object = directory_->Find(name);
  CHECK(object != nullptr && (object->applied > EntryId() || !object->progress.empty()));
  return *object;
}

absl::StatusOr<bool> BitcaskEngine::Get(std::string_view object, std::string_view name,
                                        std::string* value) const {
  const Element* element = Existing(object).index->Find(name);
  if (element == nullptr || !element->state().live) return false;
  RETURN_IF_ERROR(reader_.Read(name, element->state(), value));
  return true;
}

std::unique_ptr<ElementView> BitcaskEngine::Snapshot(std::string_view object) const {
  const Object& existing = Existing(object);
  return std::make_unique<bitcask::Snapshot>(existing.index, existing.version, &reader_,
                                             loaded_.keeps_damaged);
}

EntryId BitcaskEngine::ChangesKnownSince(std::string_view object) const {
  const Object* found = directory_->Find(object);
  return found == nullptr ? EntryId() : found->known_since;
}

absl::StatusOr<StorageEngine::Changes> BitcaskEngine::ReadChanges(std::string_view name,
                                                                  EntryId since,
                                                                  std::string_view after,
                                                                  size_t bytes_max) const {
  const Object& object = Existing(name);
  const bool image = since == EntryId();
  if (!image && since < object.known_since) {
    return absl::FailedPreconditionError("deletions since entry " + ToString(since) +
                                         " are not known");
  }
  Changes piece;
  piece.version = object.applied;
  const bitcask::Version known = image ? 0 : object.VersionOf(since);
  size_t bytes = 0;
  const auto& names = object.index->names();
  for (auto at = after.empty() ? names.begin() : names.Behind(after); at != names.end(); ++at) {
    const Element::State& state = (*at)->state();
    if (image ? !state.live : state.version <= known) continue;
    if (!piece.changes.empty() && bytes >= bytes_max) return piece;
    StorageEngine::Change change{std::string((*at)->name()), std::nullopt};
    if (state.live) {
      RETURN_IF_ERROR(reader_.ReadFromDisk(change.name, state, &change.value.emplace()));
    }
    bytes += change.name.size() + (state.live ? change.value->size() : 0);
    piece.changes.push_back(std::move(change));
  }
  piece.finished = true;
  return piece;
}

std::string BitcaskEngine::ImportProgress(std::string_view object) const {
  const Object* found = directory_->Find(object);
  return found == nullptr ? std::string() : found->progress;
}

void BitcaskEngine::Visit(
    std::string_view after, size_t limit,
    absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const {
  const auto& objects = directory_->objects();
  auto at = after.empty() ? objects.begin() : objects.Behind(after);
  for (; at != objects.end() && limit > 0; ++at) {
    if (!(*at)->present()) continue;
    visit((*at)->name(), (*at)->applied);
    --limit;
  }
}

}  // namespace paxosstore::storage
