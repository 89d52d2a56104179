// `paxsim run --history`: writes what the clients of a run saw to a file.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_HISTORY_OUTPUT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_HISTORY_OUTPUT_H_

#include <string>

#include "sim/store/history/recorded_history.h"
#include "tools/command_line/command_line.h"

namespace paxosstore::paxsim {

struct HistoryFlags {
  std::string path;  // Empty if no history was requested.
  std::string format = "store";
  std::string key;  // Empty selects all keys.
};

// `flags` must outlive the command line.
void AddHistoryFlags(const CliCommand& run, HistoryFlags* flags);

// Writes the history and prints what was written. If the file cannot be written or the format does
// not support the history, prints the reason to standard error, leaves no file, and returns false.
[[nodiscard]] bool WriteHistoryTo(const HistoryFlags& flags, const sim::RecordedHistory& history);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_HISTORY_OUTPUT_H_
