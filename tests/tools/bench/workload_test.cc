#include "tools/bench/load/workload.h"

#include <gtest/gtest.h>

#include <set>
#include <string>

namespace paxosstore::bench {
namespace {

TEST(Workload, NoKeyIsInsertedTwiceOrIsOneOfTheKnown) {
  std::set<std::string> names;
  const auto is_new = [&names](LoadRequest request) {
    std::string name;
    AppendKey(request, name);
    return names.insert(name).second;
  };
  for (uint64_t key = 0; key < 10'000; ++key) is_new({LoadOp::kSet, key});
  for (const uint64_t seed : {0, 1, 2, 9'998}) {
    Workload workload(Mix::kInsert, /*keys=*/10'000, /*reads_percent=*/0, seed);
    for (int i = 0; i < 20'000; ++i) ASSERT_TRUE(is_new(workload.Next())) << seed << " " << i;
  }
}

}  // namespace
}  // namespace paxosstore::bench
