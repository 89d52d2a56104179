// Reads directories of recorded histories with known verdicts, for the tests of
// the checker. In such a directory, expected.csv lists the file, format and verdict of each
// history.
#ifndef PAXOSSTORE_TESTS_SIM_CHECK_LISTED_HISTORIES_H_
#define PAXOSSTORE_TESTS_SIM_CHECK_LISTED_HISTORIES_H_

#include <paxsim/register_history.h>

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

struct ListedHistory {
  std::string path;
  std::string file;    // The file name as expected.csv gives it.
  std::string format;  // The format of the file: "etcd" or "kv".
  bool linearizable = false;
};

// Returns the histories listed in `folder`/expected.csv, or NotFound if that file is unreadable.
absl::StatusOr<std::vector<ListedHistory>> ListHistories(const std::string& folder);
absl::StatusOr<RegisterHistories> ReadHistories(const ListedHistory& listed);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_SIM_CHECK_LISTED_HISTORIES_H_
