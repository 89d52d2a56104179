// Shows that tests can fail. For each case, a test of this binary runs again in a process of its
// own, with a planted bug switched on (core/base/planted_bug.h), and must fail. By hand:
// PLANTED_BUG=kOldFolderBelieved core_replica_test
#ifndef PAXOSSTORE_TESTS_CORE_REPLICA_PLANTED_BUG_CASES_H_
#define PAXOSSTORE_TESTS_CORE_REPLICA_PLANTED_BUG_CASES_H_

#include <gtest/gtest.h>

#include <string>

namespace paxosstore {

struct PlantedBugCase {
  std::string bug;
  std::string test;  // "Members.TooFewHaveRoom"
};

class PlantedBugCases : public testing::TestWithParam<PlantedBugCase> {
 public:
  static std::string NameOf(const testing::TestParamInfo<PlantedBugCase>& info) {
    return info.param.bug.substr(1);
  }
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CORE_REPLICA_PLANTED_BUG_CASES_H_
