// Incidents from the literature, written as scenarios.
#include <gtest/gtest.h>

#include <string>

#include "scenarios/loader.h"
#include "sim/store/run/run.h"

namespace paxosstore::scenarios {
namespace {

// Returns the name of the oracle that fails, or nothing.
std::string FailureOfIncident(const std::string& text) {
  const absl::StatusOr<sim::Scenario> scenario = ParseScenario(text, "incident.textproto");
  if (!scenario.ok()) return std::string(scenario.status().message());
  const sim::RunReport report = sim::RunScenario(*scenario, 1);
  return report.failure.has_value() ? report.failure->oracle : "";
}

// At Cloudflare on 2020-11-02, a switch dropped some frames in one direction.
TEST(Incidents, EveryNodeServesBesideASwitchThatHalfWorks) {
  EXPECT_EQ(FailureOfIncident(R"(
    workload { clients: 9 objects: 20 think: "50ms" bad_links: "1%" }
    event { at: "1s" lasts: "3s" bad_link { node: 1 to: 3 network { loss: "30%" } } }
    phases { faults: "4s" grace: "1s" calm: "500ms" }
    checks { latency { within: "100ms" share: "95%" } })"),
            "");
}

// Gunawi et al., "Fail-Slow at Scale", FAST 2018. While node 3 restarts, every majority needs the
// node whose syncs, reads and processor are slow.
TEST(Incidents, AFailSlowNodeDelaysRequestsButLosesNone) {
  const std::string incident = R"(
    workload { clients: 4 objects: 50 think: "20ms" hashes_of_ten: 3 }
    event { at: "1s" slow_disk { node: 2 least: "100ms" length: "20ms" bytes_per_second: 1000000 } }
    event { at: "1s" when { node: 2 does: "reads" repeats: 100 } pause: 2 lasts: "5ms" }
    event { at: "1s" when { node: 2 does: "sends" repeats: 100 } pause: 2 lasts: "1ms" }
    event { at: "2s" kill_process: 3 lasts: "2s" }
    phases { faults: "5s" grace: "1s" calm: "500ms" })";
  EXPECT_EQ(FailureOfIncident(incident + R"( checks { latency { within: "4s" } })"), "");
  EXPECT_EQ(FailureOfIncident(incident + R"( checks { latency { within: "100ms" } })"),
            "latency bound");
}

}  // namespace
}  // namespace paxosstore::scenarios
