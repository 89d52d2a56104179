// paxosctl engine stats: what the storage engines hold.
#include <cstdint>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "core/elements/storage_engine.h"
#include "net/admin/data_directory.h"
#include "net/admin/no_executor.h"
#include "storage/bitcask/bitcask_engine.h"
#include "storage/engines/engine_kind.h"
#include "storage/lsm/lsm_engine.h"
#include "storage/main_delta/main_delta_engine.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

using storage::EngineKind;

constexpr char kStatsFooter[] =
    R"(Objects are hashes and tables; elements are their fields and rows. `live` is the size of the names and values
of the elements. The rest of the files is indexes, and garbage that a later merge removes. The node discards a
damaged object at its next start and copies it from another node.

paxosctl opens an engine as a node does, but read-only. It needs as much memory.)";

constexpr char kAskNode[] = R"(
A node is running here (process %d) and changes the files while paxosctl reads them. The node itself has better
numbers, which include what is only in memory: redis-cli -p PORT info engines
)";

struct EngineReport {
  EngineKind kind;
  EngineStats stats;
  uint64_t files = 0;
  uint64_t bytes = 0;  // The total size of these files.
};

absl::StatusOr<std::unique_ptr<StorageEngine>> OpenEngine(EngineKind kind, Disk* disk,
                                                          Executor* executor) {
  switch (kind) {
    case EngineKind::kBitcask:
      return storage::BitcaskEngine::Open(disk, executor, {}, {});
    case EngineKind::kLsm:
      return storage::LsmEngine::Open(disk, executor, {}, {});
    case EngineKind::kMainDelta:
      break;
  }
  return storage::MainDeltaEngine::Open(disk, executor, {}, {});
}

std::string_view FilePrefix(EngineKind kind) {
  if (kind == EngineKind::kBitcask) return "bitcask-";
  return kind == EngineKind::kLsm ? "lsm-" : "md-";
}

absl::StatusOr<EngineReport> Look(EngineKind kind, Disk* disk) {
  EngineReport report{kind, {}};
  ASSIGN_OR_RETURN(const std::vector<std::string> names, disk->List());
  for (const std::string& name : names) {
    if (name.rfind(FilePrefix(kind), 0) != 0) continue;
    const auto file = disk->Open(name, OpenMode::kExisting);
    if (absl::IsNotFound(file.status())) continue;  // A running node has removed the file.
    RETURN_IF_ERROR(file.status());
    ASSIGN_OR_RETURN(const uint64_t size, (*file)->Size());
    ++report.files;
    report.bytes += size;
  }
  NoExecutor executor;
  ASSIGN_OR_RETURN(const std::unique_ptr<StorageEngine> engine, OpenEngine(kind, disk, &executor));
  report.stats = engine->stats();
  return report;
}

std::string JsonText(const std::string& folder, const EngineReport& report) {
  return JsonLine({{"folder", folder},
                   {"engine", std::string(ToString(report.kind))},
                   {"objects", report.stats.objects},
                   {"elements", report.stats.elements},
                   {"files", report.files},
                   {"file_bytes", report.bytes},
                   {"live_bytes", report.stats.live_bytes},
                   {"damaged_objects", report.stats.damaged_objects}});
}

absl::StatusOr<int> Stats(System& system, const Flags& flags, const ShardFiles& shard) {
  if (!shard.file.empty()) {
    return absl::InvalidArgumentError(flags.path +
                                      ": is a file; specify the directory that contains it");
  }
  TextTable table({"engine", "objects", "elements", "files", "on disk", "live", "damaged objects"});
  int code = kSound;
  for (const EngineKind kind : {EngineKind::kBitcask, EngineKind::kLsm, EngineKind::kMainDelta}) {
    ASSIGN_OR_RETURN(const EngineReport report, Look(kind, shard.disk));
    const EngineStats& stats = report.stats;
    if (stats.damaged_objects > 0) code = kDamaged;
    if (flags.json) Print(system, "%s", JsonText(shard.folder, report));
    table.Add({std::string(ToString(kind)), std::to_string(stats.objects),
               std::to_string(stats.elements), std::to_string(report.files), Size(report.bytes),
               Size(stats.live_bytes), std::to_string(stats.damaged_objects)});
  }
  if (flags.json) return code;
  Print(system, "%s", table.Text());
  if (const auto node = system.files().LockHolder(shard.folder); node.has_value())
    Print(system, kAskNode, *node);
  return code;
}

}  // namespace

void AddEngineStats(System& system, const CliCommand& engine) {
  const auto flags = std::make_shared<Flags>();
  const CliCommand stats =
      engine.Add("stats", "Shows what each storage engine holds, and how much space it takes");
  AddFlags(stats, flags.get());
  stats.Footer(kStatsFooter);
  stats.Runs([&system, flags] {
    return ForEachShard(system, *flags,
                        [&](const ShardFiles& shard) { return Stats(system, *flags, shard); });
  });
}

}  // namespace paxosstore::admin
