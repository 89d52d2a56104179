// The names and promises of the store's oracles. Each one is declared beside the code that checks
// it.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROMISE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROMISE_H_

#include <string>
#include <string_view>
#include <vector>

namespace paxosstore::sim {

// Defines `constant` as the `name` of a check that a client, the operator or a phase of a run makes
// by itself, and reports to Judge::Fail. `promise` says in one or two sentences what must hold. An
// oracle that observes the replicas uses STORE_ORACLE (oracle.h) instead.
#define ORACLE_PROMISE(constant, name, promise)           \
  inline constexpr char constant[] = name;                \
  [[maybe_unused]] inline const bool constant##IsListed = \
      ::paxosstore::sim::ListOracle({name, promise, __FILE__})

struct OraclePromise {
  std::string_view name;
  std::string_view promise;
  std::string_view file;  // the source file that declares the oracle
};

// Adds an oracle to the list, before main begins. Returns true.
bool ListOracle(OraclePromise oracle);

// Returns the oracles that are linked into this program, sorted by name.
const std::vector<OraclePromise>& OraclePromises();
std::vector<std::string> OracleNames();

// Returns the promise of the oracle with this name, or an empty string if there is no such oracle.
std::string_view PromiseOf(std::string_view oracle);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROMISE_H_
