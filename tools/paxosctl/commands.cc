#include "tools/paxosctl/commands.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <iostream>

#include "absl/strings/str_format.h"
#include "net/admin/data_directory.h"
#include "net/admin/read_only_disk.h"

namespace paxosstore::admin {
namespace {

int Refuse(const absl::Status& why) {
  std::fflush(stdout);
  std::fprintf(stderr, "paxosctl: %s\n", std::string(why.message()).c_str());
  return kUnreadable;
}

}  // namespace

int ExitCode(const absl::StatusOr<int>& code) { return code.ok() ? *code : Refuse(code.status()); }

bool SomebodyAgrees() {
  if (isatty(STDIN_FILENO) == 0) {
    std::fprintf(stderr, "paxosctl: cannot ask for confirmation without a terminal; use --yes\n");
    return false;
  }
  absl::PrintF("Go on? (yes/no) ");
  std::fflush(stdout);
  std::string answer;
  std::getline(std::cin, answer);
  return answer == "yes";
}

void AddFlags(const CliCommand& command, Flags* flags) {
  command
      .Text("PATH", &flags->path,
            "The data_dir of a node, the directory of a shard in it, or a file in that directory")
      .Required();
  command.Flag("--json", &flags->json, "Print JSON, one object per line");
}

int ForEachShard(const Flags& flags,
                 absl::FunctionRef<absl::StatusOr<int>(const ShardFiles&)> look) {
  const absl::StatusOr<DataPath> path = ResolveDataPath(flags.path);
  if (!path.ok()) return Refuse(path.status());
  int worst = kSound;
  for (const std::string& folder : path->shards) {
    const auto disk = ReadOnlyDisk::Open(folder);
    if (!disk.ok()) {
      worst = Refuse(disk.status());
      continue;
    }
    const bool several = path->shards.size() > 1;
    if (several && !flags.json) absl::PrintF("%s\n", folder);
    const absl::StatusOr<int> code = look({folder, path->file, disk->get()});
    worst = std::max(worst, ExitCode(code));
    if (several && !flags.json) absl::PrintF("\n");
  }
  return worst;
}

}  // namespace paxosstore::admin
