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

// The exit codes, in ascending order of severity.
inline constexpr int kSound = 0;
inline constexpr int kDamaged = 1;
inline constexpr int kUnreadable = 2;  // Also used for bad usage.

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

// The flags that several commands share.
struct Flags {
  std::string path;
  bool json = false;
};
void AddFlags(const CliCommand& command, Flags* flags);

struct ShardFiles {
  std::string folder;
  std::string file;  // One file of the log, or empty for the whole log.
  Disk* disk;
};
// Asks the operator for a confirmation.
bool SomebodyAgrees();
// Returns the exit code in `code`. If `code` is an error, prints it to standard error.
int ExitCode(const absl::StatusOr<int>& code);
// Calls `look` for each shard of flags.path, in order, and returns the worst exit code. Prints
// errors to standard error and continues.
int ForEachShard(const Flags& flags,
                 absl::FunctionRef<absl::StatusOr<int>(const ShardFiles&)> look);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_COMMANDS_H_
