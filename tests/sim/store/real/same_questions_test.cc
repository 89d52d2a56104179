// One seed asks the same questions in the simulator and of real nodes.
#include <gtest/gtest.h>

#include "core/model/command_table.h"
#include "sim/store/clients/workload/client_draws.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/real/load.h"
#include "sim/store/run/run.h"

namespace paxosstore::sim::real {
namespace {

TEST(SameQuestions, AsASimulatedClient) {
  constexpr uint64_t kSeed = 7;
  sim::Scenario scenario;
  scenario.world.shards = 2;
  scenario.fault_time = Milliseconds(500);
  scenario.grace = scenario.calm_time = Milliseconds(100);
  sim::RunOptions options;
  options.choices = true;
  const sim::RunReport report = sim::RunScenario(scenario, kSeed, options);
  ASSERT_GT(report.operations.size(), 50u);
  sim::Decisions decisions(kSeed, nullptr);
  const sim::CommandMaker commands(&scenario.workload);
  for (const sim::ScriptedOperation& asked : report.operations) {
    const sim::ActorId actor(FirstClientActor(scenario.world) + asked.client - 1);
    const sim::ClientDraws draws(&decisions, &scenario.workload, actor, scenario.world.nodes);
    sim::RandomStream random = draws.At(sim::purposes::kCommand, asked.number, 0);
    ASSERT_EQ(commands.DrawObject(random), asked.object);
    const std::vector<model::Command> drawn = commands.Draw(asked.object, 1, random);
    ASSERT_EQ(drawn.size(), asked.commands.size());
    for (size_t i = 0; i < drawn.size(); ++i) EXPECT_EQ(drawn[i].spec, asked.commands[i].spec);
  }
}

}  // namespace
}  // namespace paxosstore::sim::real
