#include "sim/store/oracles/probe/engine_damage.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "storage/damaged_object.h"

namespace paxosstore::sim {
namespace {

// These sizes are those of the files FORMAT.md.
constexpr size_t kLogHeaderSize = 64, kGroupHeaderSize = 24, kMainHeaderSize = 32,
                 kTableFooterSize = 48;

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
  return std::ranges::any_of(host.Tables().tables, [&file](const auto& table) {
    return storage::lsm::TableName(table.first) == file &&
           table.second.info.family == storage::lsm::Family::kElements;
  });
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
  const std::string file = DrawEngineFile(host, kind, random);
  const uint64_t offset = random.Below(host.Read(file).size() + 1);
  // A Bitcask reuses its files, so a bad sector that it never reads would reappear under another
  // name.
  DiskOptions disk = host.disk().options();
  disk.bad_sectors = {kind != storage::EngineKind::kBitcask, 2};
  host.disk().set_options(disk);
  if (!host.disk().FlipBit(file, offset, static_cast<uint32_t>(random.Below(8))).ok())
    return {"none", "no damage"};
  // The deltas and the meta records are also in memory.
  const bool is_kept = file.starts_with("md-main-") || HoldsLsmElements(host, file);
  return {
      .file = file,
      .description = "a flipped bit in the open " + file + " at offset " + std::to_string(offset),
      .costs_at_start = true,
      .costs_later = is_kept || file.starts_with("bitcask-0"),
      .is_kept = is_kept};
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
  if (file.starts_with("lsm-manifest-") && random.Below(8) == 0) {
    for (const std::string& copy : host.Files("lsm-manifest-"))
      host.disk().Install(copy, host.Read(copy).replace(0, 1, 1, '?'));
    return {.file = file, .description = "damage to both manifests", .costs_at_start = true};
  }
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
  bytes[offset] = static_cast<char>(bytes[offset] ^ 1 << random.Below(8));
  // Without its footer, a table's index is rebuilt around the damage.
  if (is_table && choice == 2) bytes.back() = '?';
  host.disk().Install(file, bytes);
  EngineDamage damage{file, "a flipped bit in " + place};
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
