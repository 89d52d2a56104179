// The part of LogEntryStore that reads the log at a start, and decides what may have been lost.
#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"
#include "storage/entries/hint_reader.h"
#include "storage/entries/log_entry_store.h"
#include "storage/entries/replay.h"
#include "storage/log/log_recovery.h"

namespace paxosstore::storage {

namespace {

absl::Status CheckNothingIsGone(const Directory& directory, const RecoveredLog& log) {
  const uint64_t oldest = log.segments.empty() ? 1 : log.segments.front().number.value();
  const SegmentNumber first_used = directory.usage().first_live();
  if (first_used == SegmentNumber() || first_used.value() >= oldest) return absl::OkStatus();
  return absl::DataLossError("segment " + ToString(first_used) + " is missing but still needed");
}

// What rests on a segment that could not be found is not there.
void ForgetWhatIsGone(const std::vector<LiveSegment>& segments, Directory& directory) {
  const auto is_here = [&segments](SegmentNumber number) {
    return std::ranges::binary_search(segments, number, {}, &LiveSegment::number);
  };
  for (uint64_t i = 0; i < directory.size(); ++i) {
    Directory::Object& object = directory.object(i);
    for (const KeptEntry& kept : std::vector<KeptEntry>(directory.kept(object).list())) {
      if (!is_here(kept.at.segment)) directory.ReleaseIn(object, kept.at.segment);
    }
    // If the log holds only old entries of an object and no record of its state, that record was
    // lost.
    bool whole = object.state().written();
    ForEachRecordOf(object.state(),
                    [&](const Location& at) { whole = whole && is_here(at.segment); });
    if (whole) continue;
    DECISION(object.name(), "forgets its state, which was in a lost segment");
    ObjectLogState nothing;
    nothing.recovering = true;
    directory.Update(object, nothing);
  }
}

}  // namespace

absl::StatusOr<LogEntryStore::Found> LogEntryStore::Read(Disk* disk, const StoreOptions& options,
                                                         SegmentNumber whole_from, bool wary) {
  Found found;
  found.directory = std::make_unique<Directory>();
  HintReader hints(disk, found.directory.get(), wary);
  auto salvage = [&](const RecordView& record) {
    return ReplayRecovering(record, *found.directory, options.keep_votes);
  };
  auto replay = [&](const RecordView& record) { return Replay(record, *found.directory); };
  auto replay_whole = [&](const Slot& slot, const SegmentHeader& segment, Sequence last) {
    std::optional<SegmentSummary> summary;
    if (options.hints) summary = hints.Replay(slot, segment, last);
    if (summary.has_value()) found.hinted.insert(segment.segment);
    return summary;
  };
  auto begin_anew = [&] {
    if (!PLANTED_BUG(kRemovedComesBack)) *found.directory = Directory();
    DECISION(kWholeNode, "finds a gap in the log, and continues with {} objects",
             found.directory->size());
  };
  absl::StatusOr<RecoveredLog> log = RecoverLog(
      disk, MarkFromSalt(options.salt), {whole_from, salvage}, replay, replay_whole, begin_anew);
  if (hints.misled()) {
    found.directory.reset();
    StoreOptions again = options;
    again.hints = !wary;  // The last attempt reads the log without its hint files.
    return Read(disk, again, whole_from, /*wary=*/true);
  }
  ASSIGN_OR_RETURN(found.log, std::move(log));
  const std::vector<LiveSegment>& segments = found.log.segments;
  found.directory->FinishLoading(segments.empty() ? SegmentNumber() : segments.front().number);
  if (whole_from != SegmentNumber()) ForgetWhatIsGone(segments, *found.directory);
  for (const LiveSegment& segment : segments) {
    if (segment.number < whole_from) found.hinted.insert(segment.number);  // never to have one
  }
  const absl::Status whole = CheckNothingIsGone(*found.directory, found.log);
  const bool may_differ = PLANTED_BUG(kTornTailAccepted) || PLANTED_BUG(kStaleGroupAccepted);
  if (!whole.ok() && !may_differ) return whole;
  return found;
}

absl::StatusOr<std::unique_ptr<LogEntryStore>> LogEntryStore::Recover(Disk* disk,
                                                                      Executor* executor,
                                                                      const StoreOptions& options) {
  CHECK_GE(options.format_to_write(), kOldestDataFormat);
  absl::StatusOr<StoredMemory> memory = MemoryFile(disk).Read();
  const bool memory_damaged = !memory.ok();
  if (!memory.ok() && !(absl::IsDataLoss(memory.status()) && options.repair)) {
    return memory.status();
  }
  absl::StatusOr<Found> found =
      memory.ok() ? Read(disk, options, memory->whole_from) : memory.status();
  if (!found.ok() && !(absl::IsDataLoss(found.status()) && options.repair)) return found.status();
  if (!found.ok() && memory.ok())
    found = Read(disk, options, memory->whole_from);  // not on one reading
  // An older file, or none, is as good as a damaged one: what it said of losses is forgotten.
  const MemoryNumber named = found.ok() ? found->log.memory : MemoryNumber();
  DECISION_IF(memory.ok(), kWholeNode,
              "reads version {} of the file `memory`, by which the log reaches record {}; the log "
              "names version {}",
              memory->number, memory->log_end.upto, named);
  if (memory.ok() && memory->number < named && !PLANTED_BUG(kOldMemoryBelieved)) {
    SOMETIMES(kMemoryWasOlder);
    memory = absl::DataLossError(
        "memory: " + std::string(memory->number == MemoryNumber() ? "is missing" : "is stale") +
        ": the log refers to a newer one");
    if (!options.repair) return memory.status();
    found = memory.status();
  }
  if (found.ok() && memory.ok() && !PLANTED_BUG(kLogEndNotMissed) &&
      !PLANTED_BUG(kAttestedDamageCut)) {
    const absl::Status ends = CheckLogEnd(disk, memory->log_end, found->log);
    if (!ends.ok()) {
      if (!absl::IsDataLoss(ends) || !options.repair) return ends;
      SOMETIMES(kLogEndMissed);
      found = ends;
    }
  }
  if (!found.ok() || options.memory_lost) {
    DECISION(kWholeNode, "salvages its log and distrusts its votes (restored disk: {}): {}",
             options.memory_lost, found.status());
    if (!memory.ok()) memory = StoredMemory();
    memory->log_end = {};
    memory->number = std::max(memory->number, named);
    memory->generations.announced = memory->generations.knows_all = false;
    memory->generations.blank = 0;
    ASSIGN_OR_RETURN(found, Read(disk, options, kNothingIsWhole));
    memory->whole_from = found->log.next_segment;
  } else if (options.repair && found->log.incarnation == Incarnation()) {
    memory->generations.announced = memory->generations.knows_all = false;
    // Never opened before, or nothing is left of it.
    uint64_t& blank = memory->generations.blank;
    blank = std::max(blank, Generations::kBlankWithoutNumber);
  } else if (found->directory->size() > found->directory->some().recovering) {
    // A replica that may have voted must not restart as a new member of a new cluster. Records that
    // are marked as recovering hold no votes, so they do not count: a new member writes them when
    // it learns chosen entries before it has met all of its neighbours.
    memory->generations.blank = 0;
  }
  if (!memory->generations.knows_all) memory->generations.taken_over = {};
  DECISION(kWholeNode,
           "recovers {} objects up to record {} ({} may have lost votes; knows all objects: {})",
           found->directory->size(), found->log.last, found->directory->some().recovering,
           memory->generations.knows_all);
  std::unique_ptr<LogEntryStore> store(
      new LogEntryStore(disk, executor, options, *std::move(found), *std::move(memory)));
  store->memory_damaged_ = memory_damaged;
  return store;
}

}  // namespace paxosstore::storage
