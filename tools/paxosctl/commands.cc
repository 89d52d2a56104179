#include "tools/paxosctl/commands.h"

#include <algorithm>
#include <memory>

#include "net/admin/data_directory.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {

int ExitCode(System& system, const absl::StatusOr<int>& code) {
  if (code.ok()) return *code;
  PrintError(system, "paxosctl: %s\n", code.status().message());
  return kUnreadable;
}

bool SomebodyAgrees(System& system) {
  if (!system.console().IsTerminal(Console::Channel::kInput)) {
    PrintError(system, "paxosctl: cannot ask for confirmation without a terminal; use --yes\n");
    return false;
  }
  Print(system, "Go on? (yes/no) ");
  return system.console().ReadLine(/*secret=*/false) == "yes";
}

void AddFlags(const CliCommand& command, Flags* flags) {
  command
      .Text("PATH", &flags->path,
            "The data_dir of a node, the directory of a shard in it, or a file in that directory")
      .Required();
  command.Flag("--json", &flags->json, "Print JSON, one object per line");
}

int ForEachShard(System& system, const Flags& flags,
                 absl::FunctionRef<absl::StatusOr<int>(const ShardFiles&)> look) {
  const absl::StatusOr<DataPath> path = ResolveDataPath(system, flags.path);
  if (!path.ok()) return ExitCode(system, path.status());
  int worst = kSound;
  for (const std::string& folder : path->shards) {
    const std::unique_ptr<Disk> disk = system.files().OpenReadOnlyDisk(folder);
    const bool several = path->shards.size() > 1;
    if (several && !flags.json) Print(system, "%s\n", folder);
    const absl::StatusOr<int> code = look({folder, path->file, disk.get()});
    worst = std::max(worst, ExitCode(system, code));
    if (several && !flags.json) Print(system, "\n");
  }
  return worst;
}

}  // namespace paxosstore::admin
