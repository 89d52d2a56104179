#include "sim/store/oracles/shadow/engine_reader.h"

#include <algorithm>
#include <utility>

namespace paxosstore::sim {
namespace {

// These limits keep the cost of reading a large object low.
constexpr size_t kScanStepsMax = 64;
constexpr int kChangePiecesMax = 6;
constexpr int kPointReads = 6;

void StepAtRandom(ElementCursor& cursor, RandomStream& random) {
  for (uint64_t steps = random.Below(4); steps > 0 && cursor.Valid(); --steps) {
    random.Below(2) == 0 ? cursor.Next() : cursor.Previous();
  }
}

// `names` are places to seek to, in addition to the elements that the scans find.
void ReadSnapshot(const ElementView& view, std::vector<std::string> names, RandomStream& random) {
  const std::unique_ptr<ElementCursor> cursor = view.NewCursor();
  const auto scan = [&](void (ElementCursor::*step)()) {
    for (size_t i = 0; i < kScanStepsMax && cursor->Valid(); ++i) {
      names.emplace_back(cursor->name());
      ((*cursor).*step)();
    }
  };
  cursor->SeekToFirst();
  scan(&ElementCursor::Next);
  cursor->SeekToLast();
  scan(&ElementCursor::Previous);
  std::string value;
  for (int i = 0; i < kPointReads && !names.empty(); ++i) {
    std::string name = names[random.Below(names.size())];
    if (random.Below(4) == 0) name.push_back('\0');
    if (random.Below(8) == 0) name[random.Below(name.size())] ^= 1;
    view.Get(name, &value).IgnoreError();
    random.Below(2) == 0 ? cursor->Seek(name) : cursor->SeekBack(name);
    StepAtRandom(*cursor, random);
  }
}

// Appends the names of the changed elements, including deleted ones, to `*names`.
void ReadSomeChanges(const StorageEngine& engine, std::string_view object, EntryId since,
                     RandomStream& random, std::vector<std::string>* names) {
  std::string after;
  for (int i = 0; i < kChangePiecesMax; ++i) {
    const absl::StatusOr<StorageEngine::Changes> piece =
        engine.ReadChanges(object, since, after, size_t{1} << random.Below(13));
    if (!piece.ok() || piece->changes.empty()) return;
    for (const StorageEngine::Change& change : piece->changes) names->push_back(change.name);
    if (piece->finished) return;
    after = names->back();
  }
}

}  // namespace

void ReadObject(const StorageEngine& engine, std::string_view object, RandomStream& random) {
  const EntryId applied = engine.Applied(object);
  if (applied == EntryId()) return;
  // The oldest entry that may be asked for is the most likely one to be wrong.
  uint64_t since =
      std::clamp<uint64_t>(engine.ChangesKnownSince(object).value(), 1, applied.value());
  if (random.Below(2) == 0) since += random.Below(applied.value() - since + 1);
  std::vector<std::string> names;
  ReadSomeChanges(engine, object, EntryId(since), random, &names);
  // The engine must refuse an entry whose changes it has forgotten.
  if (random.Below(4) == 0)
    ReadSomeChanges(engine, object, EntryId(random.Below(since)), random, &names);
  if (random.Below(2) == 0) ReadSomeChanges(engine, object, EntryId(), random, &names);
  std::string value;
  if (!names.empty()) engine.Get(object, names[random.Below(names.size())], &value).IgnoreError();
  ReadSnapshot(*engine.Snapshot(object), std::move(names), random);
}

EngineReader::~EngineReader() {
  for (const auto& [number, held] : held_) executor_->Cancel(held.timer);
}

void EngineReader::OnApplied(std::string_view object, const ElementBatch& batch) {
  if (random_.Below(one_batch_in_) != 0 || engine_->Applied(object) == EntryId()) return;
  if (random_.Below(2) == 0) {
    const std::string_view after = random_.Below(2) == 0 ? object : std::string_view();
    engine_->Visit(after, 1 + random_.Below(4), [](std::string_view, EntryId) {});
    return ReadObject(*engine_, object, random_);
  }
  std::vector<std::string> names;
  for (const ElementOp& op : batch.ops) {
    if (!op.name.empty()) names.push_back(op.name);
  }
  const uint64_t number = ++snapshots_;
  const Duration delay = Milliseconds(int64_t{1} << random_.Below(10));
  Held& held = held_[number];
  held.snapshot = engine_->Snapshot(object);
  held.cursor = held.snapshot->NewCursor();
  if (!names.empty()) held.cursor->Seek(names.front());
  held.timer = executor_->After(delay, [this, number, &held, names = std::move(names)] {
    StepAtRandom(*held.cursor, random_);
    ReadSnapshot(*held.snapshot, names, random_);
    held_.erase(number);
  });
}

}  // namespace paxosstore::sim
