#include "tools/paxsim/store_subject.h"

#include <memory>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "scenarios/chance.h"
#include "scenarios/failure_file.h"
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

std::string StoreSubject::FailureEnding() const { return scenarios::kFailureEnding; }

std::string StoreSubject::WriteFailure(const sim::FailureCase& failing,
                                       const std::vector<std::string>& remarks) const {
  const sim::StoreCase& stored = sim::StoreCase::Of(*failing.scenario);
  return scenarios::WriteFailure(
      {stored.scenario(), failing.seed, failing.until, failing.continue_past, stored.bug(),
       failing.failure, failing.trace_hash, failing.commit, failing.robustness},
      remarks);
}

absl::StatusOr<sim::FailureCase> StoreSubject::ParseFailure(std::string_view text,
                                                            const std::string& file) const {
  ASSIGN_OR_RETURN(const scenarios::FailureFile read, scenarios::ParseFailure(text, file));
  return sim::FailureCase{std::make_shared<sim::StoreCase>(read.scenario, read.bug),
                          read.seed,
                          read.until,
                          read.continue_past,
                          read.failure,
                          read.trace_hash,
                          read.commit,
                          read.robustness};
}

}  // namespace paxosstore::sim
