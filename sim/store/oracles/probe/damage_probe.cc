#include "sim/store/oracles/probe/damage_probe.h"

#include <algorithm>
#include <bit>
#include <utility>
#include <vector>

#include "core/cluster/members_object.h"
#include "sim/store/oracles/probe/engine_probe.h"
#include "sim/store/oracles/probe/inspection_probe.h"
#include "sim/store/oracles/shadow/store_shadow.h"
#include "storage/entries/memory_file.h"
#include "storage/log/format.h"

namespace paxosstore::sim {
namespace {

constexpr int kDamagedEngineImages = 4;
constexpr int kDamagedLogImages = 3;
constexpr uint64_t kInspectedLogBytesMax = 128 << 10;
constexpr Duration kSampleEvery = Milliseconds(100);
// A log records its end in the file `memory` within a second (storage/FORMAT.md). The rest allows
// for a slow clock and for the syncs.
constexpr Duration kSettledAfter = Milliseconds(2500);

std::vector<std::string> NamesInLog(const EntryStore& store) {
  std::vector<std::string> names;
  store.Visit({}, SIZE_MAX,
              [&names](const EntryStore::Summary& one) { names.emplace_back(one.object); });
  return names;
}

// Returns what is wrong with a log that has just been salvaged, or nullopt. If `keeps_all` is true,
// no segment is damaged.
std::optional<std::string> JudgeSalvaged(ImageRecovery& damaged, const EntryStore& intact,
                                         const storage::StoreOptions& options, bool keeps_all) {
  damaged.RunFor({});
  const EntryStore& store = damaged.store();
  if (store.counts().recovering != store.counts().objects) return "the salvaged log trusts votes";
  for (const std::string& name : NamesInLog(intact)) {
    if (!keeps_all || IsInternalObject(name)) continue;
    const auto found = store.SummaryOf(name);
    if (!found.has_value() || found->chosen < intact.SummaryOf(name)->chosen)
      return "the log does not salvage the intact entry of " + name;
  }
  Quarantine aside;
  for (const auto& [name, file] : damaged.image()) {
    if (!name.starts_with("damaged-")) continue;
    aside.files.push_back(name);
    aside.bytes += file->size();
  }
  if (const Quarantine told = store.quarantine();
      told.files != aside.files || told.bytes != aside.bytes)
    return "the log reports other damaged files than it keeps";
  storage::StoreOptions without_repair = options;
  without_repair.repair = false;
  ImageRecovery again(damaged.image(), without_repair);
  if (!again.status().ok())
    return "the next start finds damage again: " + again.status().ToString();
  if (again.store().generations() != store.generations()) return "the next start forgets the loss";
  if (!std::ranges::includes(NamesInLog(again.store()), NamesInLog(store)))
    return "the next start lacks a salvaged object";
  return std::nullopt;
}

}  // namespace

void DamageProbe::Observe(RandomStream& random) {
  // The earlier state is replaced less and less often, so its age is a random part of the run.
  if (std::has_single_bit(++boundaries_) && boundaries_ >= 16 && random.Below(2) == 0) {
    earlier_.clear();
    for (const auto& [name, file] : host().disk().directory().durable()) {
      earlier_.emplace(name, file->ClonePlatter());
    }
  }
  if (!host().holds() || host().shadow() == nullptr) return;
  if (std::exchange(life_, host().starts()) != life_) samples_.clear();
  if (!samples_.empty() && world_->now() - samples_.back().at < kSampleEvery) return;
  samples_.push_back({world_->now(), host().shadow()->last_log_record(), host().generations()});
  while (samples_.size() > 1 && world_->now() - samples_[1].at >= kSettledAfter) {
    samples_.pop_front();
  }
}

const DamageProbe::Sample* DamageProbe::Settled() const {
  const DiskModel& disk = host().disk();
  if (!host().holds() || life_ != host().starts()) return nullptr;
  // If the write of the file `memory` fails, the log tries again only after its next record.
  if (disk.errors_given() + disk.counters().refused_writes > 0) return nullptr;
  const Instant healthy_from = world_->health().HealthyFrom(node_).value_or(Instant());
  const Sample* settled = nullptr;
  for (const Sample& sample : samples_) {
    if (sample.at >= healthy_from && world_->now() - sample.at >= kSettledAfter) settled = &sample;
  }
  return settled;
}

void DamageProbe::Probe(RandomStream& random) {
  const StoreShadow* const shadow = host().shadow();
  if (shadow == nullptr) return;
  if (!world_->tally(kDamageNoticedName).JudgedUnless(shadow->harmed(), kDiskIsHarmed)) return;
  const std::vector<ShardId> shards = world_->shards();
  const ReplicaHost& other = world_->host(world_->nodes()[random.Below(world_->nodes().size())],
                                          shards[random.Below(shards.size())]);
  const DamageSources sources{earlier_, other.disk().directory().durable()};
  for (int i = 0; i < kDamagedEngineImages && !shadow->falsified(); ++i) {
    DiskImage image = ImageOfPlatters(host().disk().directory().durable());
    const std::optional<ImageDamage> damage = DamageEngineFile(sources, random, &image);
    if (!damage.has_value()) continue;
    const auto fail = [&](const char*, const std::string& what) {
      world_->judge().Fail(kDamageNoticedName,
                           shadow->name() + ": " + what + "\n  after " + ToString(*damage));
    };
    ProbeEngines(std::move(image), world_->options().engines, shadow->engine(),
                 {fail, [] { return true; }}, random);
  }
  ProbeLog(sources, random);
}

void DamageProbe::ProbeLog(const DamageSources& sources, RandomStream& random) {
  // The log on a suspect disk discards its votes at each power cut, whatever its files say.
  if (world_->options().suspect_disk == node_.value()) return;
  const SimDirectory::Names& files = host().disk().directory().durable();
  ImageRecovery intact(ImageOfPlatters(files), world_->options().store);
  if (!intact.status().ok()) return;  // PowerCutProbe reports this.
  const Attested attested = host().WhatIsAttested();
  ProbeInspection(sources, attested, random);
  for (int i = 0; i < kDamagedLogImages; ++i) {
    DiskImage image = ImageOfPlatters(files);
    const std::optional<ImageDamage> damage = DamageLogFile(sources, attested, random, &image);
    if (!damage.has_value()) continue;
    // Without its header, a file cannot be attributed to a replica. It may be the only copy of its
    // data.
    const bool is_unidentified = damage->kind < ImageDamage::Kind::kLostFile &&
                                 storage::ParseSlotName(damage->file).has_value() &&
                                 damage->offset < storage::kSegmentHeaderAt;
    const bool is_memory = damage->kind < ImageDamage::Kind::kLostFile &&
                           damage->file == "memory" &&
                           !storage::DecodeMemory(image.at("memory")->Contents()).ok();
    const std::shared_ptr<ImageFile> kept =
        is_unidentified || is_memory ? image.at(damage->file) : nullptr;
    ImageRecovery damaged(std::move(image), world_->options().store);
    std::optional<std::string> wrong = JudgeLog(*damage, damaged, intact.store());
    const auto is_kept = [&kept](const auto& file) {
      return file.second == kept || (file.first.starts_with("damaged-memory") &&
                                     file.second->Contents() == kept->Contents());
    };
    if (kept != nullptr && std::ranges::none_of(damaged.image(), is_kept)) {
      wrong = "the start deletes the file before anything is repaired";
    }
    if (!wrong.has_value() && i == 0 && damaged.status().ok() &&
        intact.store().generations().knows_all && !damaged.store().generations().knows_all) {
      // A salvaged log may contain more than the intact one: records that a restart had cut off,
      // and records of hash slots that have moved to other nodes.
      const bool keeps_all = damage->file == "memory" && attested.incarnation() == Incarnation(1) &&
                             !world_->NewestOf(shard_).changed();
      wrong = JudgeSalvaged(damaged, intact.store(), world_->options().store, keeps_all);
    }
    if (!wrong.has_value()) continue;
    world_->judge().Fail(kDamageNoticedName, host().shadow()->name() + ": " + *wrong +
                                                 "\n  after " + ToString(*damage));
  }
}

void DamageProbe::ProbeInspection(const DamageSources& sources, const Attested& attested,
                                  RandomStream& random) {
  const auto fail = [&](const std::string& what) {
    world_->judge().Fail(kDamageNoticedName, host().shadow()->name() + ": " + what);
  };
  const DiskImage intact = ImageOfPlatters(host().disk().directory().durable());
  if (const auto wrong = JudgeNewerFormat(intact, random)) fail(*wrong);
  // A salvaged segment has no chain of groups that a report could be compared with.
  if (LogBytesOf(intact) > kInspectedLogBytesMax || host().shadow()->log().has_lost()) return;
  for (int i = 0; i < 4; ++i) {
    DiskImage image = ImageOfPlatters(host().disk().directory().durable());
    const std::optional<ImageDamage> damage = DamageLogFile(sources, attested, random, &image);
    // Flipped bits get more attempts, because they allow the most exact check.
    if (!damage.has_value() || (i > 0 && damage->kind != ImageDamage::Kind::kFlippedBit)) continue;
    if (const auto wrong = JudgeVerification(intact, attested, *damage, image))
      fail("`log verify` " + *wrong + "\n  after " + ToString(*damage));
  }
}

std::optional<std::string> DamageProbe::JudgeLog(const ImageDamage& damage, ImageRecovery& damaged,
                                                 EntryStore& intact) const {
  if (!damaged.status().ok()) {
    if (!world_->options().store.repair || damage.kind == ImageDamage::Kind::kForeignFile) {
      return std::nullopt;
    }
    return "the log does not open for repair: " + std::string(damaged.status().message());
  }
  EntryStore& store = damaged.store();
  for (const std::string& name : NamesInLog(store)) {
    const EntryId chosen = store.SummaryOf(name)->chosen;
    if (chosen <= host().shadow()->log().Of(name).highest) continue;
    return "the log has entry " + ToString(chosen) + " of " + name + ", which it was never given";
  }
  // A log that knows of a loss recovers every object from the other replicas.
  if (!store.generations().knows_all && !store.generations().announced) return std::nullopt;
  return CompareLogs(damage, store, intact);
}

std::optional<std::string> DamageProbe::CompareLogs(const ImageDamage& damage, EntryStore& damaged,
                                                    EntryStore& intact) const {
  // An old copy of the last file is noticed only if the file `memory` names a later record.
  const Sample* const settled = Settled();
  if (damage.kind == ImageDamage::Kind::kOldFile &&
      damage.file == host().WhatIsAttested().last_file()) {
    if (settled == nullptr || damaged.durable_upto() > settled->last_record) return std::nullopt;
    return "the log ends before record " + std::to_string(settled->last_record) +
           ", which was durable long ago, and does not notice it";
  }
  const auto is_unchanged = [&](const Sample& sample) {
    return sample.at < settled->at || sample.generations == intact.generations();
  };
  if (settled != nullptr && std::ranges::all_of(samples_, is_unchanged) &&
      damaged.generations() != intact.generations()) {
    return "the log has forgotten its generations, and does not notice it";
  }
  const std::vector<std::string> names = NamesInLog(intact);
  if (NamesInLog(damaged) != names) return "the log has other objects, and does not notice it";
  for (const std::string& name : names) {
    const absl::StatusOr<LogState> found = damaged.Load(name), right = intact.Load(name);
    if (!found.ok() || !right.ok() || HaveSameContent(*found, *right)) continue;
    return "the log has " + DescribeLogState(*found) + " of " + name + " instead of " +
           DescribeLogState(*right) + ", and does not notice it";
  }
  return std::nullopt;
}

}  // namespace paxosstore::sim
