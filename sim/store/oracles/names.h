// The list of all oracles of the store, at both levels: the names under which they report failures,
// and what they promise.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_NAMES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_NAMES_H_

#include <string>
#include <string_view>
#include <vector>

namespace paxosstore::sim {

// Returns the names of all oracles, sorted.
std::vector<std::string> OracleNames();

// Returns the promise of the oracle with this name, for people who see it fail. It is empty if
// there is no such oracle.
std::string_view PromiseOf(std::string_view oracle);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_NAMES_H_
