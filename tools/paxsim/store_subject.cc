#include "tools/paxsim/store_subject.h"

#include <memory>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "scenarios/chance.h"
#include "scenarios/loader.h"
#include "scenarios/writer.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/subject/store_case.h"
#include "tools/paxsim/guest_flags.h"
#include "tools/paxsim/scenario_files.h"

namespace paxosstore::sim {
namespace {

// The guests start at the first run, so each worker process of a campaign gets its own.
sim::StoreCase::GuestSource GuestsOnDemand(const std::vector<std::string>& flags) {
  if (flags.empty()) return {};
  return [flags, guests = std::make_shared<sim::Guests>()] {
    if (guests->empty()) CHECK(SetGuests(flags, guests.get()).ok());
    return guests.get();
  };
}

}  // namespace

absl::StatusOr<std::vector<sim::NamedCase>> StoreSubject::Find(
    const std::vector<std::string>& names) const {
  ASSIGN_OR_RETURN(std::vector<NamedScenario> found, ReadScenarios(names));
  if (!flags_.buggify.empty()) {
    const absl::StatusOr<sim::Ratio> chance = scenarios::ParseChance(flags_.buggify);
    if (!chance.ok()) {
      return absl::InvalidArgumentError("--buggify: " + std::string(chance.status().message()));
    }
    for (NamedScenario& named : found) named.scenario.buggify = *chance;
  }
  const sim::StoreCase::GuestSource guests = GuestsOnDemand(flags_.guests);
  std::vector<sim::NamedCase> cases;
  for (auto& [path, scenario] : found) {
    if (!flags_.guests.empty() && scenario.level == sim::Level::kNodes) {
      if (names.empty()) continue;  // A campaign with guests runs the other built-in scenarios.
      return absl::InvalidArgumentError("--guest: " + path +
                                        " has level: \"nodes\", and whole nodes cannot be guests");
    }
    cases.push_back(
        {path, std::make_shared<sim::StoreCase>(std::move(scenario), flags_.bug, guests)});
  }
  return cases;
}

std::vector<sim::PointInfo> StoreSubject::RareBranches() const {
  return {sim::SometimesPoints().begin(), sim::SometimesPoints().end()};
}

std::string StoreSubject::DefinitionOf(const sim::Case& scenario) const {
  return scenarios::WriteScenario(sim::StoreCase::Of(scenario).scenario());
}

StoredCase StoreSubject::Store(const Case& scenario) const {
  // Single quotes mean the same in a scenario, and JSON does not escape them.
  std::string text = DefinitionOf(scenario);
  for (size_t i = 0; i < text.size(); i += text[i] == '\\' ? 2 : 1) {
    if (text[i] == '"') text[i] = '\'';
  }
  return {.name = scenario.name(), .bug = StoreCase::Of(scenario).bug(), .scenario = text};
}

absl::StatusOr<std::shared_ptr<const Case>> StoreSubject::Restore(const StoredCase& stored,
                                                                  const std::string& file) const {
  if (stored.plan.faults.has_value()) {
    return absl::InvalidArgumentError(file + ": this is a failure of the test " + stored.name +
                                      "; open it with the program that has written it");
  }
  ASSIGN_OR_RETURN(Scenario scenario,
                   scenarios::ParseScenario(stored.scenario, file, /*is_stored=*/true));
  scenario.name = stored.name;
  return std::make_shared<StoreCase>(std::move(scenario), stored.bug);
}

}  // namespace paxosstore::sim
