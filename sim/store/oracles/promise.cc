#include "sim/store/oracles/promise.h"

#include <algorithm>

namespace paxosstore::sim {

namespace {

std::vector<OraclePromise>& ListedPromises() {
  static auto& promises = *new std::vector<OraclePromise>;
  return promises;
}

// These checks are made with the simulator library, or in several phases of a run.
ORACLE_PROMISE(kListedExpected, "expected answer",
               "An operation has one of the outcomes that the scenario expects.");
ORACLE_PROMISE(kListedCheck, "check", "No assertion of the store's own code fails.");
ORACLE_PROMISE(kListedException, "exception", "No exception escapes from the code of a run.");
ORACLE_PROMISE(kListedAlways, "always",
               "Each condition that the scenario's Lua program passes to always() is true.");
ORACLE_PROMISE(
    kListedLatency, "latency bound",
    "The latencies and the gaps between answers stay within the bounds of the scenario.");
ORACLE_PROMISE(kListedOrder, "linearizability",
               "One order of all operations on an object explains every answer, and an operation "
               "that ended before another began comes first in it.");
ORACLE_PROMISE(
    kListedAnswer, "something is acknowledged",
    "Some operation of a client is answered in every run, unless its scenario says otherwise.");
ORACLE_PROMISE(kListedProgress, "progress after healing",
               "When enough nodes are up and the network has healed, clients get their answers.");

}  // namespace

bool ListOracle(OraclePromise oracle) {
  std::vector<OraclePromise>& all = ListedPromises();
  all.insert(std::ranges::upper_bound(all, oracle.name, {}, &OraclePromise::name), oracle);
  return true;
}

const std::vector<OraclePromise>& OraclePromises() { return ListedPromises(); }

std::vector<std::string> OracleNames() {
  std::vector<std::string> names;
  for (const OraclePromise& oracle : OraclePromises()) names.emplace_back(oracle.name);
  return names;
}

std::string_view PromiseOf(std::string_view oracle) {
  const auto found = std::ranges::find(OraclePromises(), oracle, &OraclePromise::name);
  return found == OraclePromises().end() ? std::string_view() : found->promise;
}

}  // namespace paxosstore::sim
