#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/loader.h"

namespace paxosstore::scenarios {
namespace {

TEST(OldNames, AScenarioFieldThatWasRenamedIsRefusedWithItsNewName) {
  const auto error_of = [](std::string_view text) {
    return std::string(ParseScenario(text, "old.textproto").status().message());
  };
  EXPECT_THAT(error_of("cluster { founders: 3 }"),
              testing::EndsWith(" It is cluster.initial_members"));
  EXPECT_THAT(error_of("event { mend_link { node: 1 to: 2 } }"),
              testing::EndsWith(" It is event.restore_link"));
}

TEST(OldNames, SetsOfShardsAreRefused) {
  EXPECT_THAT(std::string(ParseScenario("cluster { groups: 2 }", "f").status().message()),
              testing::HasSubstr("Sets of shards are no longer supported"));
}

}  // namespace
}  // namespace paxosstore::scenarios
