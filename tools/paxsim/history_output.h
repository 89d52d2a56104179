// `paxsim run --history`: writes what the clients of a run saw to a file.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_HISTORY_OUTPUT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_HISTORY_OUTPUT_H_

#include <string>

#include "core/runtime/console.h"
#include "sim/store/model/history/recorded_history.h"

namespace paxosstore::sim {

struct HistoryFlags {
  std::string path;  // The file to write the history to; empty if none was requested.
  std::string format = "store";
  std::string key;  // Only operations on this key are written. Empty selects all keys.
};

// Adds --history, --history-format and --history-key to the command `run`. `flags` receives their
// values and must outlive the command line.
void AddHistoryFlags(const CliCommand& run, HistoryFlags* flags);

// Writes `history` to flags.path and prints a summary. If the file cannot be written or the format
// cannot express the history, prints the reason to standard error and returns false.
[[nodiscard]] bool WriteHistoryTo(const HistoryFlags& flags, const sim::RecordedHistory& history);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_HISTORY_OUTPUT_H_
