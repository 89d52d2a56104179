#include "sim/store/oracles/probe/load_probe.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "core/base/threshold.h"
#include "sim/store/oracles/probe/engine_costs.h"
#include "sim/store/oracles/probe/engine_damage.h"
#include "sim/store/oracles/probe/engine_limits.h"
#include "sim/store/oracles/probe/engine_probe.h"
#include "sim/store/oracles/probe/engine_writer.h"
#include "sim/store/oracles/probe/image_damage.h"

namespace paxosstore::sim {
namespace {

constexpr int kFaultRounds = 10;
constexpr int kDamageRoundsMax = 4;
// With more data than this, the probe starts on an empty disk, which keeps it fast.
constexpr uint64_t kInheritedBytesMax = 64 << 10;

// Returns `options` with rules that give the writer's objects to the engine `kind`. The other
// objects must stay where they are, although their rules are gone.
storage::EngineOptions WithRulesFor(storage::EngineKind kind, storage::EngineOptions options,
                                    RandomStream& random) {
  const std::string prefix = EngineWriter::kPrefix;
  options.otherwise = static_cast<storage::EngineKind>(random.Below(3));
  options.rules = {
      {prefix, kind}, {prefix.substr(0, 1), options.otherwise}, {prefix + "z", options.otherwise}};
  std::swap(options.rules[0], options.rules[random.Below(3)]);
  return options;
}

class LoadProbe {
 public:
  LoadProbe(const SimDirectory::Names& files, const storage::EngineOptions& options,
            const EngineShadow& shadow, const ShadowContext& context, uint64_t seed)
      : random_(seed, nullptr),
        kind_(static_cast<storage::EngineKind>(random_.Below(3))),
        host_(files, WithRulesFor(kind_, options, random_), shadow,
              {[this, &context](const char* oracle, const std::string& what) {
                 context.fail(oracle, what + "\n  in a probe of " + story_);
               },
               [this] { return is_harmed_; }, nullptr, &reads_},
              SubSeed(seed, "host")),
        writer_(&host_, SubSeed(seed, "writer")) {}

  void Run() {
    host_.Start();
    Settle();
    quarantined_ = host_.Files("damaged-").size();
    for (int i = 0; i < kFaultRounds; ++i) RunFaultRound();
    if (random_.Below(4) == 0) {
      Settle();
      host_.Stop(/*cuts_power=*/false);
      CheckCostOfGets(host_, kind_, writer_.DrawObject());
      host_.Start();
    }
    // The READMEs promise nothing about damage in two files at once.
    for (int i = 0; i < kDamageRoundsMax; ++i) {
      if (!RunDamageRound()) break;
    }
    DropAll();
  }

  // Checks that an engine does no needless work while it is far below all of its limits.
  // REQUIRES: the disk is empty, and the options are the defaults.
  void RunLightLoad() {
    story_ += " and default options";
    host_.Start();
    Settle();
    // An LSM-tree syncs two tables, their names and two manifests. It syncs the manifests again if
    // it drops a table.
    const uint64_t syncs_max = kind_ == storage::EngineKind::kLsm ? 7 : 1;
    for (uint32_t flushes = 2; flushes < host_.options().lsm.level0_tables; ++flushes) {
      const DiskCounters before = host_.disk().counters();
      for (int i = 0; i < 10; ++i) {
        writer_.Write();
        host_.RunFor(Milliseconds(1));
      }
      if (host_.disk().counters().writes > before.writes)
        host_.Fail(kEngineLimitsName, "the engine writes before a flush is due");
      host_.Settle();
      if (host_.disk().counters().syncs - before.syncs > syncs_max || loaded().stats().merges > 0)
        host_.Fail(kEngineLimitsName, "a small flush causes needless syncs or merges");
    }
  }

 private:
  StorageEngine& loaded() { return host_.unchecked().engine(kind_); }

  void Load() {
    // With few events for each batch, the writer is faster than the background work.
    const uint64_t events_max = uint64_t{2} << random_.Below(6);
    for (uint64_t left = random_.Below(uint64_t{16} << random_.Below(4));
         left > 0 && !host_.has_failed(); --left) {
      writer_.Write();
      if (random_.Below(24) == 0) host_.Flush();
      host_.RunEvents(random_.Below(events_max));
    }
  }

  void Restart() {
    const bool cuts_power = random_.Below(2) == 0;
    story_ += cuts_power ? ", a power cut" : ", a restart";
    host_.Stop(cuts_power);
    at_start_ = host_.disk().counters();
    quarantined_ = host_.Files("damaged-").size();
    host_.Start();
    if (cuts_power) ReadAll();
  }

  // Finishes all background work. This takes an empty batch, because an engine releases the data of
  // ended snapshots only at its next batch.
  void Settle() {
    host_.RunUntilIdle();
    const std::string& object = writer_.DrawObject();
    if (host_.unchecked().KindOf(object) != kind_)
      host_.Fail(kEngineLimitsName,
                 QuoteBytes(object) + " is not in the engine that the rules name");
    writer_.Apply(object, {});
    host_.Settle();
  }

  // Injects a random fault, or none. If the fault is the failure of one call, returns that call.
  std::optional<IoCall> ArmFault() {
    const uint64_t choice = random_.Below(10);
    if (choice < 5) {
      const auto any =
          static_cast<IoCall>(random_.Below(static_cast<uint64_t>(IoCall::kSyncDirectory) + 1));
      const IoCall call = choice == 0 ? IoCall::kSync : any;
      story_ += ", a failed " + std::string(ToString(call));
      host_.io_errors().Arm(call, 1 + random_.Below(uint64_t{2} << random_.Below(5)));
      return call;
    }
    if (choice == 5) {
      story_ += ", a full disk";
      host_.disk().SetFull(true);
    } else if (choice == 6) {
      story_ += ", little space";
      host_.disk().set_free_bytes(uint64_t{256} << random_.Below(8));
      host_.SetShortOfRoom(true);
    } else if (choice == 7 && random_.Below(3) == 0) {
      story_ += ", a failed log";
      host_.FailNextBarrier();
    } else if (choice == 7) {
      story_ += ", a misdirected read";
      host_.disk().MisdirectNextReads(1);
    }
    return std::nullopt;
  }

  void RunFaultRound() {
    const std::optional<IoCall> call = ArmFault();
    if (random_.Below(4) == 0) Restart();
    const uint64_t failed_before = host_.io_errors().failed();
    Load();
    const bool has_failed_sync =
        call == IoCall::kSyncDirectory && host_.io_errors().failed() > failed_before;
    host_.ClearFaults();
    if (random_.Below(4) == 0) {
      Restart();
      if (random_.Below(4) == 0) RunWithoutRequests();
      return;
    }
    RunWithoutRequests();
    // An engine may ignore the failure of the sync that follows a move into quarantine.
    if (has_failed_sync && !host_.has_failed() && host_.Files("damaged-").empty())
      host_.Fail(kEngineReportsName, "an engine ignores a failed sync of the directory");
    // An LSM-tree flushes by size, not by a timer. Its count of unflushed bytes may be several
    // times the size of the memtable.
    const bool is_lsm = kind_ == storage::EngineKind::kLsm;
    if (!host_.has_failed() &&
        loaded().stats().unflushed_bytes > (is_lsm ? 4 * host_.options().lsm.memtable_bytes : 0))
      host_.Fail(kEngineLimitsName, "the engine does not flush by itself");
    Settle();
    const DiskCounters& now = host_.disk().counters();
    if (host_.has_failed() || now.failed_calls > at_start_.failed_calls) return Restart();
    const bool was_full = now.refused_writes > at_start_.refused_writes;
    CheckEngineLimits(host_, kind_, was_full);
    if (now.failed_reads + now.misreads == at_start_.failed_reads + at_start_.misreads &&
        host_.Files("damaged-").size() > quarantined_)
      host_.Fail(kEngineLimitsName, "an undamaged file is in quarantine");
    CheckScanSkipsRemovals(writer_.DrawObject());
    if (!host_.is_short_of_room()) {
      if (!was_full && random_.Below(6) == 0) CheckMergingWithLittleSpace(host_, kind_);
      return;
    }
    CheckDeletionFreesSpace(writer_.DrawObject());
    host_.SetShortOfRoom(false);
  }

  void RunWithoutRequests() {
    host_.RunUntilIdle();
    host_.has_failed() ? CheckFailureIsFinal() : CheckNoMergeIsDue(host_, kind_);
  }

  void CheckFailureIsFinal() {
    // The flush succeeds if it is one of the other engines that has failed.
    loaded().Flush([this](const absl::Status& flushed) {
      const std::string object = EngineWriter::kPrefix;
      if (!flushed.ok() && (loaded().Drop(object).ok() || loaded().Import(object, {}, "1").ok() ||
                            loaded().Apply(object, EntryId(1), {}).ok()))
        host_.Fail(kEngineReportsName, "an engine accepts a change after its failure");
    });
    host_.RunUntilIdle();
  }

  // A second scan skips the runs of eight or more removed elements (storage/README.md).
  void CheckScanSkipsRemovals(const std::string& object) {
    if (host_.engine().Applied(object) == EntryId() || IS_LOWERED(kEmptyRangeBytes)) return;
    const bool back = random_.Below(2) == 0;
    uint64_t most = 0;
    for (int scan = 0; scan < 2; ++scan) {
      const std::unique_ptr<ElementView> view = host_.engine().Snapshot(object);
      const std::unique_ptr<ElementCursor> cursor = view->NewCursor();
      most = 0;
      for (bool first = true; first || cursor->Valid(); first = false) {
        const uint64_t before = host_.unchecked().entries_visited();
        if (first) {
          back ? cursor->SeekToLast() : cursor->SeekToFirst();
        } else {
          back ? cursor->Previous() : cursor->Next();
        }
        most = std::max(most, host_.unchecked().entries_visited() - before);
      }
    }
    if (most > 16)
      host_.Fail(kEngineLimitsName,
                 "each scan of " + QuoteBytes(object) + " passes its removed elements");
  }

  // On a nearly full disk a shard takes no further writes, so a deletion must suffice to free
  // space.
  void CheckDeletionFreesSpace(const std::string& object) {
    const std::shared_ptr<const ElementMap> elements = host_.shadow().ElementsOf(object);
    // The live bytes are counted before compression. The values must go, but the names may stay.
    uint64_t expected = loaded().stats().live_bytes + 256;
    for (const auto& [name, value] : *elements) expected += name.size() - value.size();
    // An LSM-tree turns a range over a few elements into single deletions, which may wait.
    const uint64_t choice =
        random_.Below(elements->size() > host_.options().lsm.range_deletes_max ? 3 : 2);
    if (choice == 0) host_.OnResult(host_.engine().Drop(object));
    if (choice == 1) writer_.Apply(object, {true, {}});
    if (choice == 2) writer_.Apply(object, {false, {{ElementOp::Kind::kDeleteRange, {'\0'}, {}}}});
    host_.RunUntilIdle();
    if (loaded().stats().live_bytes > expected)
      host_.Fail(kSpaceGivenBackName, "the deleted elements of " + QuoteBytes(object) + " stay");
  }

  // Returns true if the engine has got rid of the damage.
  bool RunDamageRound() {
    // If damage hides a recent drop, the object must not return unnoticed.
    if (random_.Below(2) == 0) host_.OnResult(host_.engine().Drop(writer_.DrawObject()));
    writer_.set_single_object(random_.Below(2) == 0);
    Settle();
    const bool keeps_running = random_.Below(kind_ == storage::EngineKind::kLsm ? 2 : 4) == 0;
    const uint64_t given_up = keeps_running ? loaded().stats().damaged_objects : 0;
    if (!keeps_running) host_.Stop(/*cuts_power=*/false);
    const EngineDamage damage =
        (keeps_running ? DamageRunningEngine : DamageStoppedEngine)(host_, kind_, random_);
    story_ += ", " + damage.description;
    damaged_file_ = damage.file;
    is_harmed_ = damage.costs_later;
    if (!keeps_running) StartAfter(damage);
    ReadAll(damage);
    Load();
    // A lack of space makes the engine merge, so that it meets the damage.
    host_.SetShortOfRoom(random_.Below(2) == 0);
    Load();
    Settle();
    writer_.set_single_object(false);
    if (loaded().stats().damaged_objects - given_up > damage.objects_max)
      host_.Fail(kEngineShadowName, "the engine gives up objects that the damage does not affect");
    if (damage.is_kept && (!damage.may_cost() || loaded().stats().damaged_objects > 0) &&
        !IsKept(damage.file)) {
      host_.Fail(kEngineShadowName, "the damaged file is deleted instead of put in quarantine");
    }
    // Each start writes the manifest again.
    const bool is_gone =
        (host_.Files(damage.file).empty() && !host_.FindTable(damage.file).has_value()) ||
        damage.file.starts_with("lsm-manifest");
    // The objects that the last merges have given up may not be flushed yet.
    host_.Settle();
    // This check reads the headers of new files, and all tables of an LSM-tree.
    if (!keeps_running && (is_gone || kind_ != storage::EngineKind::kLsm))
      CheckEngineLimits(host_, kind_, /*was_full=*/false);
    host_.Stop(/*cuts_power=*/false);
    StartAfter(is_gone ? EngineDamage() : damage);
    ReadAll(damage);
    return is_gone;
  }

  // A segment of a log is renamed to a free file before it goes to quarantine.
  bool IsKept(const std::string& file) const {
    const std::string freed = std::string(file).insert(file.rfind('-'), "-free");
    return !host_.Files(file).empty() || !host_.Files("damaged-" + file).empty() ||
           !host_.Files("damaged-" + freed).empty();
  }

  void StartAfter(const EngineDamage& damage) {
    const EngineShadow before = host_.shadow();
    if (damage.may_cost()) CheckSalvage(host_);
    is_harmed_ = damage.costs_at_start;
    host_.Start();
    is_harmed_ = damage.costs_later;
    host_.unchecked()
        .engine(storage::EngineKind::kLsm)
        .Visit({}, SIZE_MAX, [&](std::string_view object, EntryId applied) {
          if (applied != before.LabelOf(object).applied)
            host_.Fail(kEngineShadowName,
                       "an LSM-tree goes back to an older state of " + QuoteBytes(object));
        });
    host_.Settle();
    for (const std::string& file : damage.quarantined) {
      if (host_.Files("damaged-" + file).empty())
        host_.Fail(kEngineShadowName, file + " is not put in quarantine");
    }
    host_.ClearFaults();
    // Main/Delta ignores a main file that it cannot open, so the operator has to remove it.
    if (damage.fails_to_open && damage.file.starts_with("md-main-"))
      host_.disk().Uninstall(damage.file);
  }

  // Drops all objects, and checks that their space is freed without a restart.
  void DropAll() {
    Load();
    Settle();
    story_ += ", the drop of all objects";
    for (const std::string& object : host_.shadow().Objects())
      host_.OnResult(host_.engine().Drop(object));
    host_.Settle();
    if (loaded().stats().elements > 0) host_.Fail(kSpaceGivenBackName, "some elements stay");
    host_.SetShortOfRoom(true);
    host_.Settle();
    // CheckEngineLimits requires undamaged tables. The drops remove all tables with elements, but a
    // table with meta records may stay.
    const auto damaged = host_.FindTable(damaged_file_);
    if (damaged.has_value() && damaged->family == storage::lsm::Family::kMeta) return;
    CheckEngineLimits(host_, kind_, /*was_full=*/false);
  }

  void ReadAll(const EngineDamage& damage = {}) {
    const bool is_harmed = is_harmed_;
    host_.engine().Visit({}, SIZE_MAX, [&](std::string_view object, EntryId applied) {
      if (applied == EntryId() || host_.unchecked().KindOf(object) != kind_) return;
      is_harmed_ = is_harmed && (!damage.affected.has_value() || damage.affected->contains(object));
      host_.engine().ReadChanges(object, EntryId(), {}, SIZE_MAX).IgnoreError();
      if (is_harmed) ReadObject(host_.engine(), object, random_);
    });
    is_harmed_ = is_harmed;
  }

  RandomStream random_;
  const storage::EngineKind kind_;
  std::string damaged_file_;  // the file of the latest round of damage
  std::string story_ = std::string(ToString(kind_)) + " with random batches";
  bool is_harmed_ = false;
  Tally reads_;
  EngineHost host_;
  EngineWriter writer_;
  DiskCounters at_start_;
  size_t quarantined_ = 0;
};

}  // namespace

void ProbeEnginesUnderLoad(const SimDirectory::Names& files, const storage::EngineOptions& options,
                           const EngineShadow& shadow, const ShadowContext& context,
                           uint64_t seed) {
  if (seed % 4 == 0) LoadProbe({}, {}, {}, context, seed).RunLightLoad();
  if (seed % 8 == 1) ProbeEngineCosts(context, seed);
  uint64_t bytes = 0;
  for (const auto& [name, file] : files) bytes += IsEngineFile(name) ? file->platter_size() : 0;
  if (bytes > kInheritedBytesMax) return LoadProbe({}, options, {}, context, seed).Run();
  LoadProbe(files, options, shadow, context, seed).Run();
}

}  // namespace paxosstore::sim
