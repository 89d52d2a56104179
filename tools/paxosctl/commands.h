// The commands of paxosctl. Each has its own file and adds itself to the command line. None of them
// changes existing files.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_COMMANDS_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_COMMANDS_H_

#include <string>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "core/runtime/console.h"
#include "core/runtime/runtime.h"
#include "core/runtime/system.h"
#include "tools/paxosctl/program.h"

namespace paxosstore::admin {

// The exit codes of paxosctl, in ascending order of severity. kSound means that all is well.
inline constexpr int kSound = 0;
inline constexpr int kDamaged = 1;
inline constexpr int kUnreadable = 2;  // A file or node cannot be read, or the usage is bad.

// Each of these functions adds commands that run on `system`, which must outlive the command line.
void AddClusterJoin(System& system, const CliCommand& cluster);
void AddClusterChanges(System& system, const CliCommand& cluster);
void AddLogDump(System& system, const CliCommand& log);
void AddLogVerify(System& system, const CliCommand& log);
void AddEngineStats(System& system, const CliCommand& engine);
void AddVerifyBackup(System& system, const CliCommand& paxosctl);
void AddBackup(System& system, const CliCommand& paxosctl);
void AddRestore(System& system, const CliCommand& paxosctl);
void AddExport(System& system, const CliCommand& paxosctl);
void AddHealth(System& system, const CliCommand& paxosctl);
void AddImport(System& system, const CliCommand& paxosctl, RdbFileServer serve_file);
void AddMoveKeys(System& system, const CliCommand& paxosctl);
void AddRecover(System& system, const CliCommand& paxosctl);
void AddRecoverKeys(System& system, const CliCommand& paxosctl);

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
bool SomebodyAgrees(System& system);
// Returns the exit code in `code`. If `code` is an error, prints it to standard error and returns
// kUnreadable.
int ExitCode(System& system, const absl::StatusOr<int>& code);
// Calls `look` for each shard under flags.path, in order, and returns the highest exit code. If a
// shard yields an error, prints it to standard error and continues with the next shard.
int ForEachShard(System& system, const Flags& flags,
                 absl::FunctionRef<absl::StatusOr<int>(const ShardFiles&)> look);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_COMMANDS_H_
