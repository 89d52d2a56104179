// paxosctl export: writes all stored data as client commands.
#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "core/cluster/declaration_record.h"
#include "core/model/key_table.h"
#include "net/admin/newest_objects.h"
#include "net/node/data_identity.h"
#include "net/resp/request_writer.h"
#include "tools/paxosctl/client_commands.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

constexpr char kExportFooter[] = R"(
  paxosctl export /mnt/node-1 /mnt/node-2 > keys.resp      from stopped nodes, or from copies of their data
  redis-cli -p 7001 --pipe < keys.resp                     into a cluster, or into any Redis

Each key is exported with the newest state in any of the directories. With those of a majority of each key's
replicas, that includes every write that was acknowledged before the first of them was stopped. For a running
cluster, use `paxosctl backup`.

Exit codes: 0 done, 1 done, but some data was unreadable or incomplete, 2 failed, and the output is unusable.)";

constexpr char kMinorityRisks[] =
    "these directories are not a majority of the replicas of every key. Acknowledged writes may be "
    "missing, deleted keys may reappear, and a value may be one that was never chosen";
constexpr char kCannotWrite[] = "cannot write to standard output";
constexpr uint64_t kUndecidedNamedMax = 20;
constexpr auto kExportBufferBytes = THRESHOLD(kExportBufferBytes, size_t{64} << 10);

struct ExportFlags {
  std::vector<std::string> paths;
  bool allow_minority = false;
};

// What an export has written so far.
struct Exported {
  int code = kSound;
  uint64_t objects = 0, commands = 0;
  // The number of objects with a value that no data directory records as chosen.
  uint64_t undecided = 0;
  std::string buffer;  // the commands that have not been printed yet
  bool output_failed = false;
  uint32_t database = 0;  // the database that the output has selected

  void Flush(System& system) {
    if (!system.console().Print(buffer)) output_failed = true;
    buffer.clear();
  }
  void NoteDamage(System& system, const std::string& what) {
    code = kDamaged;
    PrintError(system, "paxosctl: %s\n", what);
  }
};

// Returns the initial configuration of each shard. The configurations are empty if no data
// directory has a readable identity.
std::vector<Configuration> InitialMembersOfShards(System& system,
                                                  const std::vector<std::string>& paths,
                                                  size_t shards, Exported& exported) {
  std::vector<Configuration> initial_members(shards);
  for (const std::string& path : paths) {
    const absl::StatusOr<DataIdentity> identity = ReadDataIdentity(system, path);
    if (!identity.ok()) {
      exported.NoteDamage(system, std::string(identity.status().message()) +
                                      "; cannot verify that all keys are present");
      continue;
    }
    const Placement placement = identity->MakePlacement();
    for (uint32_t shard = 0; shard < shards; ++shard)
      initial_members[shard] = placement.InitialMembersOf(ShardId(shard));
  }
  return initial_members;
}

absl::Status ExportObject(System& system, NewestObject object, Exported& exported) {
  for (const std::string& line : DescribeLosses(object)) exported.NoteDamage(system, line);
  if (object.unreadable) return absl::OkStatus();
  if (object.finished && ++exported.undecided <= kUndecidedNamedMax) {
    PrintError(system, "paxosctl: %s: its last write may not have been chosen\n",
               Printable(object.name));
  }
  ++exported.objects;
  if (object.state.stored.count > 0) MoveKeysToHead(object.state, object.elements);
  return ForEachCommand(object, [&](const Words& words) {
    const uint32_t database = DatabaseOfObject(object.name);
    if (std::exchange(exported.database, database) != database)
      net::AppendRequest(Words{"SELECT", std::to_string(database)}, exported.buffer);
    net::AppendRequest(words, exported.buffer);
    if (exported.buffer.size() >= kExportBufferBytes) exported.Flush(system);
    ++exported.commands;
  });
}

absl::StatusOr<DeclaredObjects> AgreedDeclarations(const std::vector<CopiesOfShard>& shards) {
  ASSIGN_OR_RETURN(const std::optional<NewestObject> object, NewestDeclarations(shards));
  if (!object.has_value() || object->state.keys.empty()) return DeclaredObjects();
  const std::string& bytes = object->state.keys.begin()->second.value;
  return DecodeDeclarationRecord(bytes).value_or(DeclarationRecord()).agreed;
}

absl::StatusOr<int> Export(System& system, const ExportFlags& flags) {
  ASSIGN_OR_RETURN(
      const std::vector<CopiesOfShard> shards,
      OpenCopies(system, MUTATE(kExportTrustsOneNode, flags.paths, std::vector{flags.paths[0]})));
  Exported exported;
  const std::vector<Configuration> initial_members =
      InitialMembersOfShards(system, flags.paths, shards.size(), exported);
  if (!std::ranges::equal(shards, initial_members, AreMajority) &&
      !PLANTED_BUG(kExportTrustsOneNode)) {
    if (!flags.allow_minority) {
      return absl::FailedPreconditionError(std::string(kMinorityRisks) +
                                           ". Specify more directories, use `paxosctl backup`, or "
                                           "accept this with --allow-minority");
    }
    PrintError(system, "paxosctl: warning: %s\n", kMinorityRisks);
  }
  ASSIGN_OR_RETURN(const DeclaredObjects declared, AgreedDeclarations(shards));
  for (size_t shard = 0; shard < shards.size(); ++shard) {
    const CopiesOfShard& copies = shards[shard];
    DECISION(kWholeNode, "exports shard {} from {} of {} directories", shard, copies.size(),
             flags.paths.size());
    if (!AreWhole(copies, initial_members[shard])) {
      exported.NoteDamage(system, copies[0]->folder() +
                                      ": is damaged, or the node had not finished recovering: keys "
                                      "may be missing or stale");
    }
    const Configuration members = LastMembers(copies, initial_members[shard]);
    const auto write = [&](NewestObject object) {
      // SIGPIPE is ignored, so nothing else ends an export whose reader has gone.
      if (exported.output_failed) return absl::UnavailableError(kCannotWrite);
      // An object that the declarations have abandoned holds only unacknowledged writes. A minority
      // may not know the newest declarations.
      if (DatabaseOfObject(object.name) == 0 && !declared.Uses(object.name) &&
          !flags.allow_minority) {
        if (model::CountKeys(object.state).count > 0) {
          PrintError(
              system,
              "paxosctl: %s: is left out, because the cluster's single_objects do not use it\n",
              Printable(object.name));
        }
        return absl::OkStatus();
      }
      return ExportObject(system, std::move(object), exported);
    };
    RETURN_IF_ERROR(ForEachNewest(copies, write, &members));
  }
  exported.Flush(system);
  if (exported.output_failed) return absl::UnavailableError(kCannotWrite);
  if (exported.undecided > 0) {
    PrintError(system,
               "paxosctl: %u objects have a last write that no directory records as chosen. It "
               "is exported, because it may have been acknowledged\n",
               exported.undecided);
  }
  PrintError(system, "%u objects, %u commands\n", exported.objects, exported.commands);
  return exported.code;
}

}  // namespace

void AddExport(System& system, const CliCommand& paxosctl) {
  const auto flags = std::make_shared<ExportFlags>();
  const CliCommand command =
      paxosctl.Add("export", "Writes the keys of stopped nodes as commands for any Redis client");
  command.Texts("DATA_DIR", &flags->paths, "The data_dir of one or more nodes").Required();
  command.Flag(
      "--allow-minority", &flags->allow_minority,
      "Export from fewer than a majority of the replicas, although the result may be wrong");
  command.Footer(kExportFooter);
  command.Runs([&system, flags] { return ExitCode(system, Export(system, *flags)); });
}

}  // namespace paxosstore::admin
