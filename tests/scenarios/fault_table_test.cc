// The schema, the manual, the planner and the swarm agree with the tables of faults.
#include "sim/store/run/faults/fault_table.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <set>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "scenarios/faults.pb.h"
#include "scenarios/loader.h"
#include "scenarios/writer.h"
#include "sim/store/run/fault_plan.h"
#include "sim/store/run/run.h"

namespace paxosstore::scenarios {
namespace {

std::multiset<std::string> FieldNames(const auto& descriptor) {
  std::multiset<std::string> names;
  for (int i = 0; i < descriptor.field_count(); ++i) names.insert(descriptor.field(i)->name());
  return names;
}

TEST(FaultTable, HasOneRowForEachFieldOfTheSchema) {
  std::multiset<std::string> kinds, families{"damage_anywhere", "faults_at_steps"};
  for (const auto& row : sim::FaultKindRows()) kinds.insert(row.field);
  for (const auto& row : sim::FaultFamilyRows()) families.insert(row.field);
  EXPECT_THAT(FieldNames(*Event::descriptor()->FindOneofByName("what")),
              testing::ContainerEq(kinds));
  EXPECT_THAT(FieldNames(*Faults::descriptor()), testing::ContainerEq(families));
}

TEST(FaultTable, EachFamilyIsReadWrittenPlannedAndDrawn) {
  using enum sim::FaultEffect;
  for (const sim::FaultFamilyRow& row : sim::FaultFamilyRows()) {
    SCOPED_TRACE(row.field);
    auto scenario = ParseScenario(
        absl::StrCat("storage_damage: true repair: true cluster { nodes: 5 initial_members: 3 } ",
                     row.only == sim::Level::kNodes ? "level: 'nodes' " : "", "faults { ",
                     row.field, " { every: '1s' } }"),
        "f");
    ASSERT_TRUE(scenario.ok()) << scenario.status();
    EXPECT_THAT(WriteScenario(*scenario), testing::HasSubstr(absl::StrCat(row.field, " { every:")));

    sim::Scenario planned = *scenario;
    planned.events = PlanFaults(*scenario, 1);
    const auto plans = [&](bool (*trait)(sim::FaultKind)) {
      return std::ranges::any_of(planned.events, trait, &sim::Fault::kind);
    };
    EXPECT_TRUE(plans(sim::Injects));
    EXPECT_EQ(plans(sim::ChangesMembers), row.effect == kMemberChange);
    EXPECT_EQ(plans(sim::ExceedsPromise), row.effect == kLyingDisk || row.effect == kLostDisk);
    EXPECT_EQ(plans(sim::DamagesStorage), row.effect != kTransient && row.effect != kMemberChange);

    // A stored failure lists the planned faults as events, which must keep all their arguments.
    planned.fault_time = Seconds(60);
    const auto stored = ParseScenario(WriteScenario(planned), "f");
    ASSERT_TRUE(stored.ok()) << stored.status();
    for (size_t i = 0; i < planned.events.size(); ++i)
      EXPECT_EQ(ToString(stored->events.at(i)), ToString(planned.events[i]));

    scenario->swarm = true;
    std::set<bool> is_on;
    for (uint64_t seed = 1; seed <= 1000 && is_on.size() < 2; ++seed)
      is_on.insert(DrawSwarm(*scenario, seed).faults[row.field].on());
    EXPECT_EQ(is_on.size(), 2u);
  }
}

TEST(FaultTable, AMainScenarioHasEachFamilyThatTheStoreMustSurvive) {
  const sim::Scenario shards = LoadScenario("scenarios/everything.textproto").value();
  const sim::Scenario nodes = LoadScenario("scenarios/whole_nodes.textproto").value();
  for (const sim::FaultFamilyRow& row : sim::FaultFamilyRows()) {
    EXPECT_TRUE(shards.faults[row.field].on() || nodes.faults[row.field].on() ||
                row.effect == sim::FaultEffect::kLyingDisk)
        << "give " << row.field << " a rate in everything.textproto or whole_nodes.textproto";
  }
}

TEST(FaultTable, AFamilyThatDoesNotStartIsAConditionThatNeverFired) {
  const auto conditions = [](const std::string& text) {
    return RunScenario(
               ParseScenario(
                   "workload { clients: 1 } phases { faults: '2s' event_budget: 100 } " + text, "f")
                   .value(),
               1)
        .conditions;
  };
  const auto is_reported =
      testing::ElementsAre(testing::Pair(testing::HasSubstr("faults.rings"), false));
  EXPECT_THAT(conditions("faults { rings { every: '100ms' } }"), testing::IsEmpty());
  EXPECT_THAT(conditions("faults { rings { every: '100ms' } } cluster { nodes: 1 }"), is_reported);
  EXPECT_THAT(conditions("faults { rings { every: '10h' } }"), is_reported);
  EXPECT_THAT(conditions("faults { rings { every: '100ms' from: '1500ms' } }"), is_reported);
}

std::string HelpWithLevel(const auto& row) {
  if (!row.only.has_value()) return row.help;
  return absl::StrCat(row.help, " Only with ",
                      row.only == sim::Level::kNodes ? "whole nodes." : "shards.");
}

std::string TableOfFamilies() {
  using enum sim::FaultEffect;
  std::string text = "| family | what happens | fields besides the rate |\n|---|---|---|\n";
  for (const sim::FaultFamilyRow& row : sim::FaultFamilyRows()) {
    std::vector<std::string> settings;
    for (const sim::FaultSetting& setting : row.settings)
      settings.push_back(absl::StrCat("`", setting.field, "` ", setting.help));
    const char* mark = row.effect == kDamage ? " \\*" : "";
    if (row.effect == kLyingDisk || row.effect == kLostDisk) mark = " \\*\\*";
    absl::StrAppend(&text, "| `", row.field, "`", mark, " | ", HelpWithLevel(row), " | ",
                    absl::StrJoin(settings, "; "), " |\n");
  }
  return text;
}

std::string TableOfEvents() {
  // These examples are in the order of sim::FaultArgument.
  const std::vector<std::string> values = {": NODE",
                                           " { node: [1, 2] }",
                                           ": true",
                                           " { loss: \"5%\" }",
                                           " { node: 1 length: \"1s\" }",
                                           " { node: 1 ppm: 500 }",
                                           " { node: 1 ms: -20 }",
                                           " { node: 1 count: 3 }",
                                           ": NUMBER",
                                           " { node: 1 to: 2 }",
                                           " { node: 1 bytes_per_second: 9000 }",
                                           " { node: 4 count: 0 }",
                                           " { name: NAME node: 1 variant: 5 }"};
  std::string text = "| event | what happens |\n|---|---|\n";
  for (const sim::FaultKindRow& row : sim::FaultKindRows()) {
    absl::StrAppend(&text, "| `", row.field, values.at(static_cast<size_t>(row.argument)), "` | ",
                    HelpWithLevel(row), " |\n");
  }
  return text;
}

TEST(FaultTable, TheManualListsIt) {
  constexpr char kManual[] = "scenarios/README.md";
  const std::string manual = ReadText(kManual).value();
  std::string expected = manual;
  for (const std::string& table : {TableOfFamilies(), TableOfEvents()}) {
    const size_t begin = expected.find(table.substr(0, table.find('\n')));
    ASSERT_NE(begin, expected.npos);
    expected.replace(begin, expected.find("\n\n", begin) + 1 - begin, table);
  }
  if (std::getenv("REWRITE_GOLDEN") != nullptr) {
    std::ofstream(kManual) << expected;
  } else {
    EXPECT_TRUE(manual == expected) << "run this test with REWRITE_GOLDEN=1 to update " << kManual;
  }
}

}  // namespace
}  // namespace paxosstore::scenarios
