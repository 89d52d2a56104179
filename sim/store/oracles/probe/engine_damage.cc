#include "sim/store/oracles/probe/engine_damage.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "core/base/check.h"
#include "core/base/codec.h"
#include "storage/damaged_object.h"
#include "storage/lsm/table_reader.h"

namespace paxosstore::sim {
namespace {

// The engines' FORMAT.md files specify these sizes.
constexpr size_t kLogHeaderSize = 64, kGroupHeaderSize = 24, kMainHeaderSize = 32,
                 kTableFooterSize = 48, kManifestHeaderSize = 32, kEditHeaderSize = 16;

std::string DrawEngineFile(const EngineHost& host, storage::EngineKind kind, RandomStream& random) {
  // The rows are in the order of EngineKind.
  constexpr const char* kPrefixes[][3] = {{"bitcask-0", "bitcask-0", "bitcask-"},
                                          {"lsm-0", "lsm-0", "lsm-manifest-"},
                                          {"md-log-", "md-main-", "md-"}};
  const std::vector<std::string> files =
      host.Files(kPrefixes[static_cast<size_t>(kind)][random.Below(3)]);
  return files.empty() ? "" : files[random.Below(files.size())];
}

bool HoldsLsmElements(EngineHost& host, const std::string& file) {
  const auto table = host.FindTable(file);
  return table.has_value() && table->family == storage::lsm::Family::kElements;
}

// Returns false if the file has no such offset.
bool FlipRandomBit(EngineHost& host, const std::string& file, uint64_t offset, bool is_bad_sector,
                   RandomStream& random) {
  DiskOptions disk = host.disk().options();
  disk.bad_sectors = {is_bad_sector, 1};
  host.disk().set_options(disk);
  return host.disk().FlipBit(file, offset, static_cast<uint32_t>(random.Below(8))).ok();
}

// If the file is a table, limits `*damage` to the objects between the keys around the block at
// `offset`. Without an index, the end of that range is known only from the next block.
// REQUIRES: the file is not damaged yet.
void ConfineToBlock(EngineHost& host, uint64_t offset, bool loses_index, EngineDamage* damage) {
  const auto table = host.FindTable(damage->file);
  if (!table.has_value()) return;
  const std::unique_ptr<SimDisk> disk = host.disk().Mount();
  storage::lsm::IoCounters io;
  const auto opened = storage::lsm::TableReader::Open(disk.get(), *table, &io);
  CHECK(opened.ok());
  const storage::lsm::TableReader& reader = **opened;
  damage->affected.emplace();
  for (size_t i = 0; i < reader.blocks(); ++i) {
    const storage::lsm::IndexEntry& block = reader.block(i);
    if (offset < block.offset || offset >= block.offset + block.length) continue;
    const size_t last = loses_index ? std::min(i + 1, reader.blocks() - 1) : i;
    const auto from =
        storage::lsm::ObjectOfKey(i == 0 ? table->smallest : reader.block(i - 1).last_key);
    const auto to = storage::lsm::ObjectOfKey(reader.block(last).last_key);
    for (const std::string& object : host.shadow().Objects()) {
      if (*from <= object && object <= *to) damage->affected->insert(object);
    }
  }
  damage->objects_max = damage->affected->size();
}

// Spares the last edit, because damage to it looks like a torn write.
EngineDamage DamageBothManifests(EngineHost& host, RandomStream& random) {
  EngineDamage damage{.file = "lsm-manifest-1",
                      .description = "damage to both manifests",
                      .costs_at_start = true,
                      .quarantined = host.Files("lsm-0")};
  for (const char* copy : {"lsm-manifest-1", "lsm-manifest-2"}) {
    const std::string bytes = host.Read(copy);
    size_t last_edit = kManifestHeaderSize;
    for (size_t at = last_edit; at + kEditHeaderSize <= bytes.size();
         at += kEditHeaderSize + Decoder(bytes.substr(at + 4, 4)).Fixed32()) {
      last_edit = at;
    }
    const uint64_t offset = random.Below(last_edit);
    FlipRandomBit(host, copy, offset, random.Below(4) == 0, random);
    if (!damage.quarantined.empty()) damage.quarantined.emplace_back(copy);
  }
  return damage;
}

EngineDamage DamageAllFilesOfAKind(EngineHost& host, storage::EngineKind kind,
                                   RandomStream& random) {
  if (kind == storage::EngineKind::kLsm) return DamageBothManifests(host, random);
  const bool is_bitcask = kind == storage::EngineKind::kBitcask;
  if (!is_bitcask && random.Below(2) == 0) {
    for (const std::string& file : host.Files("md-log-")) host.disk().Uninstall(file);
    return {.file = "none",
            .description = "the loss of the delta log",
            .costs_at_start = true,
            .quarantined = host.Files("md-main-")};
  }
  // The groups repeat all that an engine needs from the header of their segment.
  for (const std::string& file : host.Files(is_bitcask ? "bitcask-0" : "md-log-0")) {
    std::string bytes = host.Read(file);
    host.disk().Install(file, bytes.replace(0, 1, 1, '?'));
  }
  return {"none", "damage to the headers of all segments"};
}

// One I/O error at the opening of a file costs nothing. If the error persists, the file counts as
// lost, unless it is a table: then the LSM-tree does not open.
EngineDamage FailToOpen(EngineHost& host, const std::string& file, bool has_data,
                        RandomStream& random) {
  const bool is_transient = file.starts_with("lsm-0") || random.Below(3) == 0;
  host.FailOpens(file, is_transient ? 1 : UINT64_MAX);
  if (is_transient) return {"none", "one I/O error at the opening of " + file};
  EngineDamage damage{.file = file,
                      .description = "I/O errors at the opening of " + file,
                      .costs_at_start = has_data,
                      .fails_to_open = true};
  if (file.starts_with("bitcask-") || file.starts_with("md-log-")) damage.quarantined = {file};
  return damage;
}

// Returns the offset of a byte that the file's engine can do without.
size_t DrawRedundantByte(const std::string& file, std::string_view bytes, RandomStream& random) {
  if (file.starts_with("lsm-0")) return bytes.size() - 1 - random.Below(kTableFooterSize + 20);
  if (file.starts_with("md-main-")) return random.Below(kMainHeaderSize);
  // The header of the first group is redundant if another group of the same segment follows. Such a
  // header has the mark at byte 0 and the segment's number at byte 12.
  const size_t next = bytes.find(bytes.substr(16, 8), kLogHeaderSize + 1);
  const bool is_followed =
      next < bytes.size() - kGroupHeaderSize && bytes.substr(next + 12, 4) == bytes.substr(24, 4);
  return is_followed && random.Below(2) == 0 ? kLogHeaderSize + random.Below(kGroupHeaderSize)
                                             : random.Below(kLogHeaderSize);
}

void CheckSalvagedElements(const EngineHost& host, const StorageEngine& engine,
                           std::string_view object) {
  const std::unique_ptr<ElementView> view = engine.Snapshot(object);
  const std::unique_ptr<ElementCursor> cursor = view->NewCursor();
  std::set<std::string> scanned;
  for (cursor->SeekToFirst(); cursor->Valid(); cursor->Next()) scanned.emplace(cursor->name());
  std::string value;
  const auto is_missed = [&](const auto& element) {
    return !scanned.contains(element.first) && view->Get(element.first, &value).value_or(false);
  };
  if (!cursor->status().ok() || std::ranges::any_of(*host.shadow().ElementsOf(object), is_missed))
    host.Fail(kEngineShadowName, "the salvage of " + QuoteBytes(object) + " stops at the damage");
}

}  // namespace

EngineDamage DamageRunningEngine(EngineHost& host, storage::EngineKind kind, RandomStream& random) {
  std::string file = DrawEngineFile(host, kind, random);
  uint64_t size = host.Read(file).size();
  // The newest meta records are a tiny part of the files, but they hide all older ones.
  if (kind == storage::EngineKind::kLsm && random.Below(2) == 0) {
    for (const auto& [number, table] : host.Tables().tables) {
      if (table.info.family != storage::lsm::Family::kMeta) continue;
      file = storage::lsm::TableName(number);
      size = table.info.data_end;
    }
  }
  const uint64_t offset = random.Below(size + 1);
  // The deltas and the meta records are also in memory.
  const bool is_kept = file.starts_with("md-main-") || HoldsLsmElements(host, file);
  EngineDamage damage{
      .file = file,
      .description = "a flipped bit in the open " + file + " at offset " + std::to_string(offset),
      .costs_at_start = true,
      .costs_later = is_kept || file.starts_with("bitcask-0"),
      .is_kept = is_kept,
      .objects_max = 1};
  ConfineToBlock(host, offset, /*loses_index=*/false, &damage);
  // A Bitcask reuses its files, so a bad sector that it never reads would reappear under another
  // name.
  const bool is_bad_sector = kind != storage::EngineKind::kBitcask && random.Below(2) == 0;
  if (!FlipRandomBit(host, file, offset, is_bad_sector, random)) return {"none", "no damage"};
  return damage;
}

EngineDamage DamageStoppedEngine(EngineHost& host, storage::EngineKind kind, RandomStream& random) {
  const std::string file = DrawEngineFile(host, kind, random);
  std::string bytes = host.Read(file);
  if (bytes.size() <= kLogHeaderSize) return {"none", "no damage"};
  const bool is_table = file.starts_with("lsm-0"), is_main = file.starts_with("md-main-");
  const bool is_segment = file.starts_with("bitcask-0");
  // Hints, free files and one copy of the manifest hold no data of their own.
  const bool has_data = is_table || is_main || is_segment || file.starts_with("md-log-");
  const std::string hint = is_segment ? "bitcask-hint" + file.substr(file.find('-')) : "";
  if (is_segment && random.Below(2) == 0) host.disk().Uninstall(hint);
  const bool has_hint = !host.Read(hint).empty();
  if (random.Below(8) == 0) return DamageAllFilesOfAKind(host, kind, random);
  if (random.Below(8) == 0 && !file.starts_with("bitcask-hint-") && !HoldsLsmElements(host, file))
    return FailToOpen(host, file, has_data, random);
  const uint64_t choice = random.Below(8);
  if (choice == 0) {
    host.disk().Uninstall(file);
    return {.file = file, .description = "the loss of " + file, .costs_at_start = has_data};
  }
  const bool is_redundant = has_data && choice >= 6;
  const size_t offset =
      is_redundant ? DrawRedundantByte(file, bytes, random) : random.Below(bytes.size());
  const std::string place = file + " at offset " + std::to_string(offset);
  if (choice == 1) {
    host.disk().Install(file, bytes.substr(0, offset));
    return {.file = file,
            .description = "the truncation of " + place,
            .costs_at_start = has_data && !has_hint,
            .costs_later = has_hint,
            .is_kept = is_table};
  }
  EngineDamage damage{file, "a flipped bit in " + place};
  if (file.starts_with("lsm-manifest-")) {
    FlipRandomBit(host, file, offset, /*is_bad_sector=*/choice >= 5, random);
    return damage;
  }
  if (is_main || has_hint) damage.objects_max = 1;
  ConfineToBlock(host, offset, /*loses_index=*/choice == 2, &damage);
  bytes[offset] = static_cast<char>(bytes[offset] ^ 1 << random.Below(8));
  // Without its footer, a table's index is rebuilt around the damage.
  if (is_table && choice == 2) bytes.back() = '?';
  host.disk().Install(file, bytes);
  if (is_redundant) {
    damage.is_kept = !is_table && !has_hint && offset >= kLogHeaderSize;
  } else if (has_data) {
    // A start reads neither main files, nor segments with hints, nor tables with elements.
    damage.costs_later = is_main || has_hint || HoldsLsmElements(host, file);
    damage.costs_at_start = !damage.costs_later;
    damage.is_kept = is_main || is_table;
  }
  return damage;
}

void CheckSalvage(EngineHost& host) {
  std::map<std::string, EntryId, std::less<>> usual, complete;
  uint64_t given_up = 0, marked = 0;
  storage::EngineOptions options = host.options();
  absl::Status status = host.Inspect(options, [&](const StorageEngine& engine) {
    given_up = engine.stats().damaged_objects;
    engine.Visit({}, SIZE_MAX,
                 [&](std::string_view object, EntryId applied) { usual.emplace(object, applied); });
  });
  options.bitcask.keep_damaged = options.lsm.keep_damaged = options.main_delta.keep_damaged = true;
  status.Update(host.Inspect(options, [&](const StorageEngine& engine) {
    engine.Visit({}, SIZE_MAX, [&](std::string_view object, EntryId applied) {
      CheckSalvagedElements(host, engine, object);
      if (engine.ImportProgress(object).ends_with(storage::kDamagedProgress)) {
        ++marked;
      } else {
        complete.emplace(object, applied);
      }
    });
  }));
  if (!status.ok()) host.Fail(kEngineShadowName, "the engines do not open: " + status.ToString());
  if (complete != usual || marked != given_up)
    host.Fail(kEngineShadowName, "a salvage and a start disagree on the damaged objects");
}

}  // namespace paxosstore::sim
