// The commands of paxosctl. Each has its own file and adds itself to the command line. None of them
// changes existing files.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_COMMANDS_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_COMMANDS_H_

#include <string>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "core/runtime/disk.h"
#include "tools/command_line/command_line.h"

namespace paxosstore::admin {

// The exit codes of paxosctl, in ascending order of severity. kSound means that all is well.
inline constexpr int kSound = 0;
inline constexpr int kDamaged = 1;
inline constexpr int kUnreadable = 2;  // A file or node cannot be read, or the usage is bad.

void AddClusterJoin(const CliCommand& cluster);
void AddClusterChanges(const CliCommand& cluster);
void AddLogDump(const CliCommand& log);
void AddLogVerify(const CliCommand& log);
void AddEngineStats(const CliCommand& engine);
void AddBackup(const CliCommand& paxosctl);
void AddRestore(const CliCommand& paxosctl);
void AddExport(const CliCommand& paxosctl);
void AddHealth(const CliCommand& paxosctl);
void AddRecover(const CliCommand& paxosctl);
void AddRecoverKeys(const CliCommand& paxosctl);

// The arguments of the commands that inspect stored files: the path to inspect, and --json.
struct Flags {
  std::string path;
  bool json = false;
};
void AddFlags(const CliCommand& command, Flags* flags);

// The files of one shard that a command inspects.
struct ShardFiles {
  std::string folder;
  std::string file;  // The name of the one file to inspect, or empty for the whole shard.
  Disk* disk;
};
// Asks for confirmation on the terminal, and returns whether the operator answered "yes". Returns
// false if standard input is not a terminal.
bool SomebodyAgrees();
// Returns the exit code in `code`. If `code` is an error, prints it to standard error and returns
// kUnreadable.
int ExitCode(const absl::StatusOr<int>& code);
// Calls `look` for each shard under flags.path, in order, and returns the highest exit code. If a
// shard yields an error, prints it to standard error and continues with the next shard.
int ForEachShard(const Flags& flags,
                 absl::FunctionRef<absl::StatusOr<int>(const ShardFiles&)> look);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_COMMANDS_H_
