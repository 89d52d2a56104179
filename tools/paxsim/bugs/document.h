// Generates docs/PLANTED_BUGS.md from the catalogue of planted bugs and their table.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_BUGS_DOCUMENT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_BUGS_DOCUMENT_H_

#include <string>

#include "tools/paxsim/bugs/table.h"

namespace paxosstore::paxsim {

// REQUIRES: The table has a row for each bug of the catalogue, as ParseBugTable ensures.
std::string BugDocument(const BugTable& table);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_BUGS_DOCUMENT_H_
