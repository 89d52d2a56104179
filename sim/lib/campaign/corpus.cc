#include "sim/lib/campaign/corpus.h"

#include <paxsim/runtime/hash.h>
#include <paxsim/swarm_seed.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "sim/lib/os/replace_file.h"

namespace paxsim {
namespace {

constexpr uint64_t kRareOneIn = 16;
constexpr uint64_t kMagnitudeBase = 16;
constexpr size_t kKeptForFeature = 8;

}  // namespace

bool Corpus::Population::IsRare(const Feature& feature) const {
  return feature.plain_runs * kRareOneIn < plain_runs;
}

void Corpus::Add(const RunRecord& run) {
  if (run.failure.has_value() || !run.canary.empty()) return;
  Population& population = populations_[cases_differ_ ? run.scenario : ""];
  const uint64_t plain = run.instead_of.has_value() ? 0 : 1;
  population.plain_runs += plain;
  population.plain_events += plain * run.events;
  Counts counts = run.sometimes;
  AddCounts(run.counters, &counts);
  AddCounts(run.faults, &counts);
  for (const auto& [oracle, tally] : run.oracles) counts[oracle] += tally.judged;
  for (auto& [name, count] : counts) {
    for (int magnitude = 0; count > 0; ++magnitude, count /= kMagnitudeBase) {
      Feature& feature = population.features[{name, magnitude}];
      feature.plain_runs += plain;
      ++feature.effort;
      const auto [kept, is_new] = feature.kept.try_emplace(MixSeed(SwarmSeed(run.seed)));
      if (is_new || run.seed < kept->second.seed) kept->second = {run.seed, run.events};
      if (feature.kept.size() > kKeptForFeature) feature.kept.erase(std::prev(feature.kept.end()));
    }
  }
}

std::optional<uint64_t> Corpus::Pick(uint64_t random) {
  Feature* least = nullptr;
  uint64_t mean_events = 1;
  for (auto& [scenario, population] : populations_) {
    for (auto& [name, feature] : population.features) {
      if (!population.IsRare(feature)) continue;
      if (least != nullptr && least->effort <= feature.effort) continue;
      least = &feature;
      mean_events = 1 + population.plain_events / population.plain_runs;
    }
  }
  if (least == nullptr) return std::nullopt;
  const Kept& kept =
      std::next(least->kept.begin(), static_cast<int>(random % least->kept.size()))->second;
  // The cost is measured in events, because CPU time would make the choices depend on the machine.
  least->effort += 1 + kept.events / mean_events;
  return kept.seed;
}

absl::Status Corpus::Write(const std::string& folder) const {
  std::set<uint64_t> seeds;
  for (const auto& [scenario, population] : populations_) {
    for (const auto& [name, feature] : population.features) {
      if (population.IsRare(feature)) seeds.insert(feature.kept.begin()->second.seed);
    }
  }
  std::string text;
  for (const uint64_t seed : seeds) absl::StrAppend(&text, seed, "\n");
  return ReplaceFile(folder + "/corpus.txt", text);
}

absl::StatusOr<std::vector<uint64_t>> ReadCorpus(const std::string& path) {
  std::ifstream in(path);
  if (!in.good() || std::filesystem::is_directory(path)) {
    return absl::NotFoundError(
        path + ": cannot be read; name the corpus.txt of a guided campaign, or an empty file");
  }
  std::vector<uint64_t> seeds;
  for (std::string line; std::getline(in, line);) {
    if (absl::SimpleAtoi(line, &seeds.emplace_back())) continue;
    return absl::InvalidArgumentError(
        absl::StrCat(path, ":", seeds.size(), ": expected a seed; correct or remove the line"));
  }
  return seeds;
}

}  // namespace paxsim
