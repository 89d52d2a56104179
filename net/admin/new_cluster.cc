#include "net/admin/new_cluster.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "core/elements/element_batch.h"
#include "core/runtime/files.h"
#include "storage/stores.h"

namespace paxosstore::admin {
namespace {

// After this many bytes were written to a shard, the writer waits until they are durable.
constexpr auto kWrittenAtOnce = THRESHOLD(kRecoveredBytes, uint64_t{16} << 20);
// Elements above this total size go into an engine, in pieces of this size. A log entry has to fit
// into one message, whereas replicas copy from an engine piece by piece.
constexpr auto kElementBytesAtOnce = THRESHOLD(kRecoveredElementBytes, uint64_t{1} << 20);
constexpr auto kCopiedAtOnce = THRESHOLD(kCopiedFileBytes, size_t{1} << 20);
constexpr uint64_t kSegmentBytesMin = 2 << 20;

// Returns the kind of engine that held the object in the old cluster, or else the default kind.
storage::EngineKind OldEngineOf(const CopiesOfShard& copies, const std::string& object) {
  const auto applied = [&](const auto& copy) { return copy->engine().Applied(object); };
  return (*std::ranges::max_element(copies, {}, applied))->KindOf(object);
}

// The newly created store of one shard.
class NewShard {
 public:
  absl::Status Open(System& system, const std::string& folder, uint64_t segment_bytes) {
    folder_ = folder;
    loop_ = system.NewLoop();
    ASSIGN_OR_RETURN(disk_, system.files().OpenDisk(folder, loop_.get()));
    storage::StoreOptions options;
    options.segment_bytes = segment_bytes;
    // A node makes its own spares, so they need not be written and copied.
    options.spare_segments = 0;
    options.salt = system.NewRandom()->Next(Draw::kKnob);
    ASSIGN_OR_RETURN(stores_,
                     storage::OpenStores(disk_.get(), loop_.get(), options, {}, {},
                                         [this](absl::Status status) { End(std::move(status)); }));
    return Run();
  }

  absl::Status Write(const NewestObject& object,
                     storage::EngineKind kind = storage::EngineKind::kLsm) {
    EntryRecord record;
    record.kind = EntryRecord::Kind::kChosen;
    record.object = object.name;
    record.entry = object.entry;
    auto value = std::make_shared<Value>(*object.value);
    if (value->elements != Value::Elements::kNone)
      RETURN_IF_ERROR(
          WriteElements(object, stores_.engine->engine(kind), &record.entry, value.get()));
    const uint64_t bytes = value->payload.size() + value->effects.size() + object.name.size();
    record.value = std::move(value);
    stores_.entries->Write(record, Done());
    return CountWritten(bytes);
  }

  absl::Status Finish(const Generations& generations) {
    RETURN_IF_ERROR(
        Await([&](Done done) { stores_.entries->WriteGenerations(generations, std::move(done)); }));
    return Flush();
  }

 private:
  // Puts the object's elements into `value` if they are few, and otherwise into `engine`.
  absl::Status WriteElements(const NewestObject& object, StorageEngine& engine, EntryId* entry,
                             Value* value) {
    ElementBatch piece;
    uint64_t bytes = 0;
    for (const auto& [name, content] : object.elements.changes()) {
      piece.ops.push_back({ElementOp::Kind::kPut, name, *content});
      bytes += name.size() + content->size();
      if (bytes <= kElementBytesAtOnce) continue;
      RETURN_IF_ERROR(engine.Import(object.name, std::exchange(piece, {}), "recover"));
      RETURN_IF_ERROR(CountWritten(std::exchange(bytes, 0)));
    }
    if (engine.ImportProgress(object.name).empty()) {
      value->elements = Value::Elements::kAll;
      value->effects = Encode(piece);
      return absl::OkStatus();
    }
    value->elements = Value::Elements::kChanged;
    value->effects.clear();
    // An empty replica would apply entry 1 to its empty engine, instead of copying the elements.
    *entry = std::max(*entry, EntryId(2));
    return engine.Apply(object.name, *entry, piece);
  }

  absl::Status CountWritten(uint64_t bytes) {
    written_ += bytes;
    return written_ < kWrittenAtOnce ? absl::OkStatus() : Flush();
  }

  absl::Status Flush() {
    written_ = 0;
    RETURN_IF_ERROR(Await([&](Done done) { stores_.entries->Barrier(std::move(done)); }));
    return Await([&](Done done) { stores_.engine->Flush(std::move(done)); });
  }

  // Runs the loop until the operation that `start` begins has ended, and returns its result.
  absl::Status Await(absl::FunctionRef<void(Done)> start) {
    start([this](absl::Status status) { End(std::move(status)); });
    return Run();
  }

  // Runs the loop until End is called.
  absl::Status Run() {
    WatchSpace();
    loop_->Run();
    loop_->Cancel(space_timer_);
    return result_;
  }

  void End(absl::Status result) {
    result_ = std::move(result);
    loop_->Stop();
  }

  // The stores report no error on a full disk, but wait for space without a limit.
  void WatchSpace() {
    space_timer_ = loop_->After(Seconds(10), [this] {
      if (disk_->FreeBytes() >= storage::StoreOptions().free_bytes_min) return WatchSpace();
      SOMETIMES(kRecoverFoundDiskFull);
      End(absl::ResourceExhaustedError(folder_ + ": the disk is full; delete the new directories, "
                                                 "free some space and run the command again"));
    });
  }

  std::string folder_;
  absl::Status result_;
  TimerId space_timer_;
  std::unique_ptr<EventLoop> loop_;
  std::unique_ptr<Disk> disk_;
  storage::Stores stores_;
  uint64_t written_ = 0;
};

// Returns a generation that no node of the old cluster ever had. All nodes begin in it, so no
// proposal id of the old cluster is reused, and statements about earlier generations do not count.
Generations NextGeneration(const std::vector<CopiesOfShard>& copies, const DataIdentity& identity) {
  Generation newest;
  for (const CopiesOfShard& shard : copies) {
    for (const auto& copy : shard) {
      const Generations& known = copy->entries().generations();
      newest = std::max(newest, known.own);
      for (const auto& [node, generation] : known.others) newest = std::max(newest, generation);
    }
  }
  Generations generations;
  generations.own = newest.Next();
  for (const NodeId node : identity.members) generations.others[node] = generations.own;
  return generations;
}

// Returns the size of the new log segments. Segments are preallocated, so they are smaller than
// the default if all files of the old cluster were.
uint64_t SegmentBytesFor(FileSystem& files, const std::vector<CopiesOfShard>& copies) {
  uint64_t largest = kSegmentBytesMin;
  for (const CopiesOfShard& shard : copies) {
    for (const auto& copy : shard) {
      for (const std::string& name :
           files.List(copy->folder()).value_or(std::vector<std::string>()))
        largest =
            std::max(largest, files.Stat(copy->folder() + "/" + name).value_or(FileInfo()).size);
    }
  }
  return std::min(largest, storage::StoreOptions().segment_bytes);
}

std::string NodeFolder(const std::string& to, NodeId node) {
  return to + "/node-" + ToString(node);
}

// Copies a file, or a directory with all its contents. The copy is durable on return, but the
// caller must sync the directory that holds the name `to`.
absl::Status CopyTree(FileSystem& files, const std::string& from, const std::string& to) {
  ASSIGN_OR_RETURN(const FileInfo info, files.Stat(from));
  if (info.is_directory) {
    RETURN_IF_ERROR(files.MakeDirectory(to));
    ASSIGN_OR_RETURN(const std::vector<std::string> names, files.List(from));
    for (const std::string& name : names)
      RETURN_IF_ERROR(CopyTree(files, from + "/" + name, to + "/" + name));
    return files.SyncDirectory(to);
  }
  ASSIGN_OR_RETURN(const auto source, files.Open(from, FileSystem::Access::kRead));
  ASSIGN_OR_RETURN(const auto copy, files.Open(to, FileSystem::Access::kOverwrite));
  for (;;) {
    ASSIGN_OR_RETURN(const std::string piece, source->Read(kCopiedAtOnce));
    if (piece.empty()) return copy->Sync();
    (void)CROSSES(kCopiedFileBytes, piece.size() == kCopiedAtOnce.value());
    RETURN_IF_ERROR(copy->Append(piece));
  }
}

absl::Status CopyToOthers(System& system, const DataIdentity& identity, const std::string& to) {
  FileSystem& files = system.files();
  const std::string first = NodeFolder(to, identity.members[0]);
  RETURN_IF_ERROR(files.SyncDirectory(first));  // The stores have synced their own directories.
  for (const NodeId node : identity.members) {
    const std::string folder = NodeFolder(to, node);
    if (folder != first) RETURN_IF_ERROR(CopyTree(files, first, folder));
  }
  RETURN_IF_ERROR(files.SyncDirectory(to));
  // Write the identities last: no node accepts a directory that has data but no identity.
  for (const NodeId node : identity.members) {
    DataIdentity its = identity;
    its.node = node;
    RETURN_IF_ERROR(WriteDataIdentity(system, NodeFolder(to, node), its));
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<NewClusterReport> MakeNewCluster(System& system,
                                                const std::vector<CopiesOfShard>& copies,
                                                const DataIdentity& identity,
                                                const std::string& to) {
  const std::string first = NodeFolder(to, identity.members[0]);
  RETURN_IF_ERROR(MakeDirectories(system.files(), first));
  if (PLANTED_BUG(kRecoverWritesIdentityFirst))
    RETURN_IF_ERROR(WriteDataIdentity(system, first, identity));
  const Generations generations = NextGeneration(copies, identity);
  NewClusterReport report;
  const Placement placement = identity.MakePlacement();
  const uint64_t segment_bytes = SegmentBytesFor(system.files(), copies);
  std::vector<NewShard> shards(placement.shards());
  for (size_t i = 0; i < shards.size(); ++i)
    RETURN_IF_ERROR(shards[i].Open(system, first + "/shard-" + std::to_string(i), segment_bytes));
  for (const CopiesOfShard& old : copies) {
    RETURN_IF_ERROR(ForEachNewest(old, [&](const NewestObject& object) {
      if (object.unreadable) return absl::OkStatus();
      ++report.objects;
      if (object.finished) ++report.finished;
      return shards[placement.ShardOfObject(object.name).value()].Write(
          object, OldEngineOf(old, object.name));
    }));
  }
  ASSIGN_OR_RETURN(const std::optional<NewestObject> declarations, NewestDeclarations(copies));
  if (declarations.has_value() && !declarations->unreadable) {
    RETURN_IF_ERROR(
        shards[placement.ShardOfObject(declarations->name).value()].Write(*declarations));
    RETURN_IF_ERROR(ReplaceFile(system.files(), first + "/" + kDeclaresFile, ""));
  }
  for (NewShard& shard : shards) RETURN_IF_ERROR(shard.Finish(generations));
  shards.clear();
  RETURN_IF_ERROR(CopyToOthers(system, identity, to));
  return report;
}

}  // namespace paxosstore::admin
