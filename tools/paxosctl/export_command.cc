// paxosctl export: everything as commands.
#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/status_macros.h"
#include "core/model/key_table.h"
#include "tools/paxosctl/client_commands.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/data_folder.h"
#include "tools/paxosctl/newest_objects.h"
#include "tools/paxosctl/output.h"
#include "tools/paxosstored/data_identity.h"

namespace paxosstore::paxosctl {
namespace {

constexpr char kExportFooter[] = R"(
  paxosctl export /var/lib/paxosstore > keys.resp          from a stopped node, or from a copy of its folder
  redis-cli -p 7001 --pipe < keys.resp                     into a cluster, or into any Redis

Each key is exported with a state that it had at some moment. With the data of several nodes, paxosctl takes
the newest state. The cluster keeps serving while you stop one node for this, so this is a backup without
downtime.

Exit codes: 0 done, 1 done, but some data was unreadable or incomplete, 2 what was written, if anything, is of no use.)";

absl::StatusOr<int> Export(const std::vector<std::string>& paths) {
  ASSIGN_OR_RETURN(const std::vector<CopiesOfShard> shards, OpenCopies(paths));
  int code = kSound;
  uint64_t objects = 0, commands = 0;
  std::optional<Placement> placement;
  for (const std::string& path : paths) {
    const absl::StatusOr<DataIdentity> identity = ReadDataIdentity(path);
    if (identity.ok()) {
      placement = identity->MakePlacement();
      continue;
    }
    code = kDamaged;
    std::fprintf(stderr, "paxosctl: %s; so nobody can tell whether all keys are here\n",
                 std::string(identity.status().message()).c_str());
  }
  for (uint32_t shard = 0; shard < shards.size(); ++shard) {
    const CopiesOfShard& copies = shards[shard];
    if (!AreWhole(copies, placement ? placement->FoundersOf(ShardId(shard)) : Configuration())) {
      code = kDamaged;
      std::fprintf(
          stderr,
          "paxosctl: %s: is damaged, or the node had not got everything back yet: keys may be "
          "missing, or old\n",
          copies[0]->folder().c_str());
    }
    RETURN_IF_ERROR(ForEachNewest(copies, [&](NewestObject object) {
      if (object.incomplete || object.unreadable) {
        code = kDamaged;
        std::fprintf(stderr, "paxosctl: %s: %s\n", Printable(object.name).c_str(),
                     object.unreadable ? "cannot be read" : "fields or rows are missing");
      }
      if (object.unreadable) return absl::OkStatus();
      ++objects;
      if (object.state.stored.count > 0) MoveKeysToHead(object.state, object.elements);
      return ForEachCommand(object, [&](const Words& words) {
        const std::string text = InProtocol(words);
        std::fwrite(text.data(), 1, text.size(), stdout);
        ++commands;
      });
    }));
  }
  // An earlier write may have failed, even if this one does not.
  if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0)
    return absl::UnavailableError("cannot write to standard output");
  std::fprintf(stderr, "%lu objects, %lu commands\n", static_cast<unsigned long>(objects),
               static_cast<unsigned long>(commands));
  return code;
}

}  // namespace

void AddExport(const Command& paxosctl) {
  const auto paths = std::make_shared<std::vector<std::string>>();
  const Command command =
      paxosctl.Add("export", "Writes all keys as commands that any Redis client can send");
  command.Texts("DATA_DIR", paths.get(), "The data_dir of one or more nodes").Required();
  command.Footer(kExportFooter);
  command.Runs([paths] { return ExitCode(Export(*paths)); });
}

}  // namespace paxosstore::paxosctl
