// Generates docs/PLANTED_BUGS.md from the catalogue of planted bugs and their table.
#ifndef PAXOSSTORE_SIM_STORE_BUGS_DOCUMENT_H_
#define PAXOSSTORE_SIM_STORE_BUGS_DOCUMENT_H_

#include <string>

#include "sim/store/bugs/table.h"

namespace paxosstore::paxsim {

// REQUIRES: The table has a row for each bug of the catalogue, as ParseBugTable ensures.
std::string BugDocument(const BugTable& table);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_STORE_BUGS_DOCUMENT_H_
