// Generates docs/PLANTED_BUGS.md from the catalogue of planted bugs and their table.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BUGS_DOCUMENT_H_
#define PAXOSSTORE_SIM_STORE_RUN_BUGS_DOCUMENT_H_

#include <string>

#include "sim/store/run/bugs/table.h"

namespace paxosstore::sim {

// Returns the Markdown text of docs/PLANTED_BUGS.md. REQUIRES: `table` has a row for each planted
// bug, as ParseBugTable ensures.
std::string BugDocument(const BugTable& table);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BUGS_DOCUMENT_H_
