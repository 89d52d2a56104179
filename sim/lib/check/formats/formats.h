// Readers for the formats of register histories. Each reads a whole file. An error names file, line
// and column. An operation without an end is unanswered: it may take effect later.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_FORMATS_FORMATS_H_
#define PAXOSSTORE_SIM_LIB_CHECK_FORMATS_FORMATS_H_

#include <paxsim/register_history.h>

#include <string>
#include <string_view>

#include "absl/status/statusor.h"

namespace paxsim {

// Parses the log of a Jepsen test of etcd: one register with read, write and compare-and-set, one
// event per line: "INFO jepsen.util - PROCESS :invoke|:ok|:fail|:info :read|:write|:cas ARGUMENT".
// A refused compare-and-set (":fail") saw another value than expected.
absl::StatusOr<RegisterHistories> ParseEtcd(std::string_view text, const std::string& file);

// Parses a history of independent keys with get, put and append, one map per line: "{:process 0,
// :type :invoke, :f :put, :key "k", :value "v"}". A key that was never written is empty.
absl::StatusOr<RegisterHistories> ParseKv(std::string_view text, const std::string& file);

// Parses a Jepsen history of registers, which consists of maps, one after another or in a vector:
// {:process 0, :type :invoke|:ok|:fail|:info, :f :read|:write|:cas, :value V}. For :cas the value
// is [expected new]; with independent keys it is [key value]. An operation that failed did not
// happen. Processes without a number (:nemesis) are not clients.
absl::StatusOr<RegisterHistories> ParseJepsen(std::string_view text, const std::string& file);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_FORMATS_FORMATS_H_
