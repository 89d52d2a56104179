// The log of a node: lines such as "2026-03-01 12:00:00.000 info     stopped" on the standard error
// stream.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_CONSOLE_LOG_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_CONSOLE_LOG_H_

#include <spdlog/logger.h>

#include <memory>
#include <string>

#include "core/runtime/system.h"

namespace paxosstore {

// Returns a logger that prints the messages of `level` ("debug", "info", "warn" or "error") and
// above, with the time of the system's clock. A terminal shows the level in colour. Any thread may
// use the logger. `system` must outlive it.
std::shared_ptr<spdlog::logger> NewConsoleLog(System& system, const std::string& level);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_CONSOLE_LOG_H_
