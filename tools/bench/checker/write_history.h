// Writes generated histories as files for other checkers.
#ifndef PAXOSSTORE_TOOLS_BENCH_CHECKER_WRITE_HISTORY_H_
#define PAXOSSTORE_TOOLS_BENCH_CHECKER_WRITE_HISTORY_H_

#include <paxsim/register_history.h>

#include <string>

#include "absl/status/status.h"
#include "sim/store/library.h"

namespace paxosstore::bench {

// Returns the history of one register in the format `etcd` of sim/lib/check/formats/formats.h.
std::string EtcdText(const sim::RegisterHistory& history, const sim::Values& values);
// Returns the history in the format `kv`. REQUIRES: there is no compare-and-set.
std::string KvText(const sim::RegisterHistory& history, const sim::Values& values);
bool HasCompareAndSet(const sim::RegisterHistory& history);

// Writes NAME.log in the format etcd, and NAME.txt in the format kv if there is no compare-and-set.
absl::Status WriteHistory(const std::string& folder, const std::string& name,
                          const sim::RegisterHistories& histories);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_CHECKER_WRITE_HISTORY_H_
