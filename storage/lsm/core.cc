#include "storage/lsm/core.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/threshold.h"
#include "storage/log/quarantine.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr auto kRemovedAtOnce = THRESHOLD(kLsmRemovedFiles, size_t{8});

}  // namespace

Core::Core(Disk* the_disk, Executor* the_executor, const LsmOptions& the_options,
           EngineHooks the_hooks)
    : disk(the_disk),
      executor(the_executor),
      options(the_options),
      hooks(std::move(the_hooks)),
      cache(the_disk, the_options.open_tables, the_options.cache_bytes, &io),
      manifest(the_disk, the_executor, the_options, &io),
      version(std::make_shared<Version>()),
      memtable(std::make_shared<MemTable>()) {}

SnapshotState Core::SnapshotOf(std::string_view object, const DirectoryEntry& state) const {
  SnapshotState snapshot;
  snapshot.cache = &cache;
  snapshot.memtables.push_back(memtable);
  for (auto it = frozen.rbegin(); it != frozen.rend(); ++it) snapshot.memtables.push_back(*it);
  snapshot.version = version;
  snapshot.upto = last;
  snapshot.prefix = ObjectPrefix(object);
  snapshot.cleared = state.meta.cleared;
  snapshot.ranges = state.ranges;
  return snapshot;
}

void Core::InstallVersion() {
  version = Version::Make(manifest.tables(), version.get(), &released);
  version->CheckInvariants();
}

FileNumber Core::NewFile() {
  const FileNumber number = next_file;
  next_file = next_file.Next();
  return number;
}

BatchSeq Core::Unflushed() const {
  if (memtable->last() > BatchSeq()) return memtable->last();
  return frozen.empty() ? BatchSeq() : frozen.back()->last();
}

void Core::Rotate() {
  if (memtable->last() == BatchSeq()) return;
  new_ranges = new_wide_deletions = 0;
  frozen.push_back(std::exchange(memtable, std::make_shared<MemTable>()));
}

void Core::Fail(const absl::Status& status) {
  if (!error.ok()) return;
  error = status;
  executor->Post(alive.Guard([this] {
    on_latched();
    if (hooks.on_failure) hooks.on_failure(error);
  }));
}

// A file that cannot be removed now is removed at the next start.
void Core::RemoveReleased() {
  for (size_t i = 0; i < kRemovedAtOnce && !released.empty(); ++i) {
    const FileNumber number = released.back();
    released.pop_back();
    CHECK(!manifest.tables().tables.contains(number));
    // Its last reader releases it, and nobody else.
    CHECK(std::find(released.begin(), released.end(), number) == released.end());
    cache.Forget(number);
    if (damaged.erase(number) > 0) {
      PutInQuarantine(disk, TableName(number));
    } else {
      static_cast<void>(disk->Remove(TableName(number)));
    }
  }
  if (!released.empty()) executor->Post(alive.Guard([this] { RemoveReleased(); }));
}

VersionEdit Core::NewEdit() const {
  VersionEdit edit;
  edit.next_file = next_file;
  return edit;
}

}  // namespace paxosstore::storage::lsm
