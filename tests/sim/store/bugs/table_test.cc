#include "sim/store/run/bugs/table.h"

#include <gtest/gtest.h>

#include "sim/store/run/planted.h"

namespace paxosstore::sim {
namespace {

TEST(BugTable, SurvivesWritingAndReading) {
  const std::string json = BugTableJson(BuiltInBugTable());
  EXPECT_EQ(BugTableJson(*ParseBugTable(json)), json);
}

TEST(BugTable, RefusesWhatItDoesNotUnderstand) {
  for (const char* json : {"", "[]", R"({"A": 1})", R"({"A": {"raeson": "x"}})",
                           R"({"A": {"kind": "x"}})", R"({"A": {"seeds": "1"}})"}) {
    EXPECT_FALSE(ParseBugTable(json).ok()) << json;
  }
}

TEST(BugTable, NewAndDeletedBugsCountAsMissed) {
  const absl::StatusOr<BugTable> table = ParseBugTable(R"({
      "Deleted": {"seeds": [1], "oracle": "check"},
      "PromiseNotSynced": {"seeds": [7], "oracle": "check"},
      "ClientReusesNumber": {"kind": "client", "seeds": [1], "oracle": "check"}})");
  ASSERT_TRUE(table.ok());
  EXPECT_EQ(ScoreOf(*table).found, 1u);
  EXPECT_EQ(ScoreOf(*table, 6).found, 0u);
  // The deleted bug is added to the catalogue's, and the bug of the clients is left out.
  EXPECT_EQ(ScoreOf(*table).total, sim::PlantedBugs().size());
  EXPECT_NE(BugDocument(*table).find("| Deleted |"), std::string::npos);
}

TEST(BugScore, NinetyPercentAreSufficient) {
  EXPECT_TRUE((BugScore{90, 100}).sufficient());
  EXPECT_FALSE((BugScore{285, 317}).sufficient());
}

}  // namespace
}  // namespace paxosstore::sim
