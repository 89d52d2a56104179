// The promise of each oracle in one sentence, for people who see it fail.
#ifndef PAXOSSTORE_REPORTS_STORE_DUMP_ORACLE_PROMISES_H_
#define PAXOSSTORE_REPORTS_STORE_DUMP_ORACLE_PROMISES_H_

#include <string_view>

namespace paxosstore::reports {

// `oracle` is its name, "one chosen value". Empty if there is no such oracle.
std::string_view PromiseOf(std::string_view oracle);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_STORE_DUMP_ORACLE_PROMISES_H_
