#include "sim/store/run/bugs/table.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "absl/strings/str_format.h"
#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "sim/store/run/bugs/table_json.h"
#include "sim/store/run/planted.h"

namespace paxosstore::sim {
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

}  // namespace paxosstore::sim
