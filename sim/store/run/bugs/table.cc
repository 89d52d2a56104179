#include "sim/store/run/bugs/table.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "absl/strings/str_format.h"
#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "sim/store/run/planted.h"

namespace paxosstore::sim {

// The text of table.json when this program was built (table_json.cc.in).
extern const std::string_view kBugTableJson;

namespace {

constexpr std::array<std::string_view, 4> kBugKindNames = {"store", "determinism", "client",
                                                           "simulator"};

// Calls `visit` with the name and the address of each field except the kind.
template <typename Row, typename Visit>
void VisitBugRow(Row& row, Visit visit) {
  visit("test", &row.test);
  visit("reason", &row.reason);
  visit("seeds", &row.seeds);
  visit("scenario", &row.scenario);
  visit("oracle", &row.oracle);
  visit("searched", &row.searched);
  visit("reached", &row.reached);
  visit("hits", &row.hits);
}

absl::StatusOr<BugRow> BugRowFrom(const std::string& name, nlohmann::json json) {
  BugRow row;
  const auto kind = std::ranges::find(kBugKindNames, json.value("kind", "store"));
  if (kind == kBugKindNames.end()) return absl::InvalidArgumentError(name + ": unknown kind");
  row.kind = static_cast<BugKind>(kind - kBugKindNames.begin());
  json.erase("kind");
  VisitBugRow(row, [&json](const char* key, auto* field) {
    *field = json.value(key, *field);
    json.erase(key);
  });
  if (!json.empty()) {
    return absl::InvalidArgumentError(name + ": unknown field " + json.begin().key());
  }
  if (row.seeds.empty() || !sim::FindPlantedBug(name).has_value()) row.oracle.clear();
  return row;
}

}  // namespace

absl::StatusOr<BugTable> ParseBugTable(std::string_view json) {
  BugTable table;
  // The JSON library reports wrong syntax and wrong types with exceptions.
  try {
    for (const auto& [name, row] : nlohmann::json::parse(json).get<nlohmann::json::object_t>()) {
      ASSIGN_OR_RETURN(table[name], BugRowFrom(name, row));
    }
  } catch (const nlohmann::json::exception& error) {
    return absl::InvalidArgumentError(error.what());
  }
  for (const sim::PlantedBugInfo& info : sim::PlantedBugs()) {
    table.try_emplace(std::string(info.name));
  }
  return table;
}

// Each bug has one line, so that a diff shows which bugs have changed.
std::string BugTableJson(const BugTable& table) {
  std::string text;
  for (const auto& [name, row] : table) {
    nlohmann::json json = nlohmann::json::object();
    if (row.kind != BugKind::kStore) json["kind"] = kBugKindNames[static_cast<size_t>(row.kind)];
    VisitBugRow(row, [&json]<typename Field>(const char* key, const Field* field) {
      if (*field != Field()) json[key] = *field;
    });
    text += (text.empty() ? "\"" : ",\n\"") + name + "\": " + json.dump();
  }
  return "{\n" + text + "\n}\n";
}

BugTable BuiltInBugTable() {
  absl::StatusOr<BugTable> table = ParseBugTable(kBugTableJson);
  CHECK(table.ok());
  return *std::move(table);
}

BugScore ScoreOf(const BugTable& table, uint64_t last_seed) {
  BugScore score;
  for (const auto& [name, row] : table) {
    if (!row.in_store()) continue;
    ++score.total;
    if (row.found() && row.seeds.front() <= last_seed) ++score.found;
  }
  return score;
}

std::string ScoreText(const BugScore& score) {
  const uint64_t permille = score.found * 1000 / std::max<uint64_t>(score.total, 1);
  return absl::StrFormat("%d of %d planted bugs in the product (%d.%d %%)", score.found,
                         score.total, permille / 10, permille % 10);
}

namespace {

constexpr const char* kDocumentHead =
    R"(# Planted bugs

A planted bug is a deliberate mistake in this code, which only test builds contain.
`core/base/planted_bugs.def` lists them. This page shows which of them the stock campaign (`paxsim campaign`, with all
built-in scenarios) finds within at most 3,000 seeds. The authors of the simulator knew these bugs, so expect a lower
share for unknown ones.

Do not edit this page. It is generated from `sim/store/run/bugs/table.json`, and a test compares the two.
[CAMPAIGNS.md](CAMPAIGNS.md#planted-bugs) explains the measurement. These commands measure and write the page:

```
paxsim bugs --data sim/store/run/bugs/table.json
paxsim bugs --data sim/store/run/bugs/table.json --document docs/PLANTED_BUGS.md
```

)";

constexpr const char* kDocumentMissedHead = R"(
## Missed

*Reached* is the number of seeds whose run executes the line of the bug. The bugs in the simulator and in its clients
are marked, and do not count in the figures above. A deleted bug counts as missed.

| bug | what it does | where it happened | reached | why the campaign misses it | test that finds it |
|---|---|---|---:|---|---|
)";

constexpr const char* kDocumentFoundHead = R"(
## Found

*Seed* is the first seed at which the search found the bug. The run passes without the bug, and fails with this bug
alone: `paxsim run SCENARIO --seed SEED --bug BUG`. For the oracle *determinism*, add `--check-determinism`. *Canary* is
the measured rate at which the swarm finds a bug that campaigns use as a [canary](CAMPAIGNS.md#canaries).

| bug | what it does | where it happened | seed | scenario | oracle | canary |
|---|---|---|---:|---|---|---:|
)";

std::string DocumentSummary(const BugTable& table) {
  std::string text =
      absl::StrFormat("%d bugs.\n\n**The stock campaign finds %s.** The goal is %d %%.\n\n",
                      sim::PlantedBugs().size(), ScoreText(ScoreOf(table)), kFoundPercentMin);
  text += "| seeds | bugs found |\n|---:|---:|\n";
  // A search may have ended early, and the page must not show a figure for seeds that never ran.
  uint64_t searched = 0;
  for (const auto& [name, row] : table) searched = std::max<uint64_t>(searched, row.searched);
  for (const uint64_t seeds : {10, 30, 100, 300, 1000}) {
    if (seeds >= searched) break;
    text += absl::StrFormat("| %d | %d |\n", seeds, ScoreOf(table, seeds).found);
  }
  if (searched == 0) return text;
  // Single bugs may have been searched for beyond the seeds of the missed ones.
  return text + absl::StrFormat("| all that were searched, at least %d | %d |\n", searched,
                                ScoreOf(table).found);
}

std::string DescriptionCells(const sim::PlantedBugInfo& info, const BugRow& row) {
  return absl::StrFormat("| %s%s | %s | %s |", std::string(info.name),
                         row.in_store() ? "" : " (in `sim`)", std::string(info.mechanism),
                         std::string(info.anchor));
}

std::string MissedCells(const BugRow& row) {
  return absl::StrFormat(
      " %s | %s | %s |\n",
      row.searched == 0 ? "" : absl::StrFormat("%d of %d", row.reached, row.searched),
      row.reason.empty() ? "NO REASON" : row.reason, row.test.empty() ? "NO TEST" : row.test);
}

std::string FoundCells(const BugRow& row) {
  return absl::StrFormat(" %d | %s | %s | %s |\n", row.seeds.front(), row.scenario, row.oracle,
                         row.hits == 0 ? "" : absl::StrFormat("%d of %d", row.hits, kHitRateRuns));
}

}  // namespace

std::string BugDocument(const BugTable& table) {
  std::string missed, found;
  for (const sim::PlantedBugInfo& info : sim::PlantedBugs()) {
    const BugRow& row = table.at(std::string(info.name));
    if (row.found()) {
      found += DescriptionCells(info, row) + FoundCells(row);
    } else {
      missed += DescriptionCells(info, row) + MissedCells(row);
    }
  }
  for (const auto& [name, row] : table) {
    if (sim::FindPlantedBug(name).has_value()) continue;
    missed += "| " + name + " | | | | The bug was deleted. " + row.reason + " | |\n";
  }
  return kDocumentHead + DocumentSummary(table) + kDocumentMissedHead + missed +
         kDocumentFoundHead + found;
}

}  // namespace paxosstore::sim
