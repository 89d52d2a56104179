#include "sim/lib/campaign/results_lines.h"

#include <boost/crc.hpp>
#include <nlohmann/json.hpp>

#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"

namespace paxsim {
namespace {

using Json = nlohmann::ordered_json;

// Each line ends with its checksum: `,"crc":"89abcdef"}`.
constexpr std::string_view kBeforeCrc = ",\"crc\":\"";
constexpr size_t kTail = kBeforeCrc.size() + 8 + 2;

std::string Crc32c(std::string_view bytes) {
  boost::crc_optimal<32, 0x1EDC6F41, 0xFFFFFFFF, 0xFFFFFFFF, true, true> crc;
  crc.process_bytes(bytes.data(), bytes.size());
  return absl::StrFormat("%08x", crc.checksum());
}

// Encodes [answers, sum, slowest, longest gap] for each name. Times are in nanoseconds.
Json LatenciesJson(const std::map<std::string, Latencies>& all) {
  Json json = Json::object();
  for (const auto& [name, row] : all) {
    json[name] = {row.answers, row.sum.ns, row.slowest.ns, row.longest_gap.ns};
  }
  return json;
}

std::map<std::string, Latencies> LatenciesFrom(const Json& json) {
  std::map<std::string, Latencies> all;
  for (const auto& [name, row] : json.items()) {
    all[name] = {row.at(0), Nanoseconds(row.at(1)), Nanoseconds(row.at(2)), Nanoseconds(row.at(3))};
  }
  return all;
}

// Encodes the fields in the order of their declaration. Times are in nanoseconds.
Json PerformanceJson(const Performance& all) {
  const LatencySummary& latency = all.latency;
  return {all.messages,   all.message_bytes, all.syncs,      all.disk_bytes,        latency.p50.ns,
          latency.p90.ns, latency.p99.ns,    latency.max.ns, latency.longest_gap.ns};
}

Performance PerformanceFrom(const Json& json) {
  const auto time = [&json](size_t i) { return Nanoseconds(json.at(i)); };
  return {json.at(0),
          json.at(1),
          json.at(2),
          json.at(3),
          {time(4), time(5), time(6), time(7), time(8)}};
}

// Each entry of a list is encoded as an array of its fields.
Json CatalogueJson(const Catalogue& catalogue) {
  Json kinds = Json::array(), branches = kinds, counters = kinds, bugs = kinds;
  for (const auto& k : catalogue.fault_kinds) kinds.push_back(Json::array({k.name, k.family}));
  for (const auto& b : catalogue.rare_branches) branches.push_back(Json::array({b.name, b.what}));
  for (const auto& c : catalogue.counters) {
    counters.push_back(Json::array({c.name, c.title, c.column, c.meaning}));
  }
  for (const auto& b : catalogue.canaries) {
    bugs.push_back(Json::array({b.name, b.mechanism, b.expected_permille}));
  }
  return {{"fault_kinds", kinds},
          {"rare_branches", branches},
          {"counters", counters},
          {"latencies", catalogue.latencies},
          {"cases_differ", catalogue.cases_differ},
          {"oracles", catalogue.oracles},
          {"canaries", bugs}};
}

Catalogue CatalogueFrom(const Json& json) {
  Catalogue catalogue;
  for (const Json& k : json.at("fault_kinds")) catalogue.fault_kinds.push_back({k.at(0), k.at(1)});
  for (const Json& b : json.at("rare_branches")) {
    catalogue.rare_branches.push_back({b.at(0), b.at(1)});
  }
  for (const Json& c : json.at("counters")) {
    catalogue.counters.push_back({c.at(0), c.at(1), c.at(2), c.at(3)});
  }
  json.at("latencies").get_to(catalogue.latencies);
  json.at("cases_differ").get_to(catalogue.cases_differ);
  catalogue.oracles = json.value("oracles", catalogue.oracles);
  for (const Json& b : json.at("canaries")) {
    catalogue.canaries.push_back({b.at(0), b.at(1), b.at(2)});
  }
  return catalogue;
}

std::string Sealed(const Json& json) {
  std::string line = json.dump(-1, ' ', false, Json::error_handler_t::replace);
  const std::string crc = Crc32c(line);
  line.pop_back();
  line += kBeforeCrc;
  return line + crc + "\"}";
}

absl::StatusOr<Json> Unsealed(std::string_view line) {
  if (line.size() <= kTail) return absl::DataLossError("the line is torn");
  std::string body(line.substr(0, line.size() - kTail));
  body += "}";
  if (line.substr(line.size() - kTail) != std::string(kBeforeCrc) + Crc32c(body) + "\"}") {
    return absl::DataLossError("the line's checksum does not match");
  }
  Json json = Json::parse(body, nullptr, /*allow_exceptions=*/false);
  if (json.is_object()) return json;
  return absl::InvalidArgumentError("not a JSON object");
}

std::string Hex(uint64_t number) { return absl::StrFormat("%016x", number); }

// Returns the nonzero counters, keyed by name.
Json CountsJson(const Counts& counts) {
  Json json = Json::object();
  for (const auto& [name, count] : counts) {
    if (count > 0) json[name] = count;
  }
  return json;
}

Counts CountsFrom(const Json& json, const char* field) {
  const Json named = json.value(field, Json::object());
  Counts counts;
  for (const auto& [name, count] : named.items()) counts[name] = count.get<uint64_t>();
  return counts;
}

// Encodes [judged, {reason: exempt}] for each oracle.
Json TalliesJson(const Tallies& all) {
  Json json = Json::object();
  for (const auto& [name, tally] : all) json[name] = {tally.judged, CountsJson(tally.exempt)};
  return json;
}

Tallies TalliesFrom(const Json& json) {
  Tallies all;
  for (const auto& [name, row] : json.items())
    all[name] = {row.at(0).get<uint64_t>(), row.at(1).get<Counts>()};
  return all;
}

Json FailureJson(const Failure& failure) {
  return {{"oracle", failure.oracle},
          {"what", failure.what},
          {"time_ns", failure.moment.time.ns},
          {"event", failure.moment.event}};
}

RunRecord RunFrom(const Json& json) {
  RunRecord run;
  run.seed = json.at("seed");
  run.scenario = json.at("scenario");
  run.canary = json.value("canary", "");
  if (const auto found = json.find("failure"); found != json.end()) {
    run.failure = Failure{found->at("oracle"),
                          found->at("what"),
                          {Instant{found->at("time_ns")}, found->at("event")}};
  }
  run.allowed_failure = json.value("excused", "");
  run.known_failure = json.value("known", "");
  run.replay = json.value("replay", "");
  run.trace_hash = std::stoull(json.at("hash").get<std::string>(), nullptr, 16);
  run.events = json.at("events");
  run.virtual_time = Duration{json.at("virtual_ns").get<int64_t>()};
  run.cpu_us = json.at("cpu_us");
  run.ended_ms = json.at("ended_ms");
  run.answered = json.at("answered");
  run.unknown = json.value("unknown", uint64_t{0});
  run.not_done = json.value("not_done", uint64_t{0});
  run.counters = CountsFrom(json, "counters");
  run.oracles = TalliesFrom(json.value("oracles", Json::object()));
  run.faults = CountsFrom(json, "faults");
  run.sometimes = CountsFrom(json, "sometimes");
  run.latencies = LatenciesFrom(json.value("latencies", Json::object()));
  if (json.contains("performance")) run.performance = PerformanceFrom(json["performance"]);
  run.rerun = json.value("rerun", false);
  run.conditions = json.value("conditions", run.conditions);
  return run;
}

CampaignHeader HeaderFrom(const Json& json) {
  CampaignHeader header;
  header.build = json.at("build");
  header.commit = json.value("commit", "");
  for (const Json& scenario : json.at("scenarios")) {
    header.scenarios.push_back({scenario.at("path"), scenario.at("digest"), scenario.at("name")});
  }
  header.first_seed = json.at("first_seed");
  header.rerun_one_in = json.at("rerun_one_in");
  header.canary_one_in = json.at("canary_one_in");
  json.at("continue_past").get_to(header.continue_past);
  json.at("settings").get_to(header.settings);
  header.catalogue = CatalogueFrom(json.at("catalogue"));
  header.counts_rare_branches = json.at("counts_rare_branches");
  header.shard.index = json.at("shard");
  header.shard.count = json.at("shards");
  if (json.contains("seeds")) header.seeds = json["seeds"].get<uint64_t>();
  if (json.contains("time_ms")) header.time_ms = json["time_ms"].get<uint64_t>();
  header.ended = json.value("ended", false);
  header.unjudged = json.value("unjudged", std::vector<std::string>());
  header.title = json.at("title");
  header.command = json.at("command");
  header.require_sometimes = json.at("require_sometimes");
  return header;
}

absl::StatusOr<ResultsLine> LineFrom(const Json& json) {
  if (json.contains("campaign")) {
    CampaignHeader header = HeaderFrom(json["campaign"]);
    const CampaignShard& shard = header.shard;
    if (shard.index >= 1 && shard.index <= shard.count && !header.scenarios.empty()) return header;
    return absl::InvalidArgumentError("campaign: has no such shard, or no scenario");
  }
  return RunFrom(json);
}

}  // namespace

std::string HeaderLine(const CampaignHeader& header) {
  Json scenarios = Json::array();
  for (const CampaignHeader::Scenario& scenario : header.scenarios) {
    scenarios.push_back(
        {{"path", scenario.path}, {"digest", scenario.digest}, {"name", scenario.name}});
  }
  Json json = {{"title", header.title},
               {"command", header.command},
               {"build", header.build},
               {"commit", header.commit},
               {"first_seed", header.first_seed},
               {"rerun_one_in", header.rerun_one_in},
               {"canary_one_in", header.canary_one_in},
               {"continue_past", header.continue_past},
               {"settings", header.settings},
               {"unjudged", header.unjudged},
               {"counts_rare_branches", header.counts_rare_branches},
               {"require_sometimes", header.require_sometimes},
               {"shard", header.shard.index},
               {"shards", header.shard.count},
               {"scenarios", scenarios},
               {"catalogue", CatalogueJson(header.catalogue)}};
  if (header.seeds.has_value()) json["seeds"] = *header.seeds;
  if (header.time_ms.has_value()) json["time_ms"] = *header.time_ms;
  if (header.ended) json["ended"] = true;
  return Sealed({{"campaign", json}});
}

std::string RunLine(const RunRecord& run) {
  Json json = {{"seed", run.seed}, {"scenario", run.scenario}};
  if (!run.canary.empty()) json["canary"] = run.canary;
  if (run.failure.has_value()) json["failure"] = FailureJson(*run.failure);
  if (!run.allowed_failure.empty()) json["excused"] = run.allowed_failure;
  if (!run.known_failure.empty()) json["known"] = run.known_failure;
  if (!run.replay.empty()) json["replay"] = run.replay;
  json["hash"] = Hex(run.trace_hash);
  json["events"] = run.events;
  json["virtual_ns"] = run.virtual_time.ns;
  json["cpu_us"] = run.cpu_us;
  json["ended_ms"] = run.ended_ms;
  json["answered"] = run.answered;
  json["unknown"] = run.unknown;
  json["not_done"] = run.not_done;
  json["counters"] = CountsJson(run.counters);
  if (!run.oracles.empty()) json["oracles"] = TalliesJson(run.oracles);
  json["latencies"] = LatenciesJson(run.latencies);
  if (run.performance.has_value()) json["performance"] = PerformanceJson(*run.performance);
  json["rerun"] = run.rerun;
  if (!run.conditions.empty()) json["conditions"] = run.conditions;
  json["faults"] = CountsJson(run.faults);
  json["sometimes"] = CountsJson(run.sometimes);
  return Sealed(json);
}

absl::StatusOr<ResultsLine> ParseLine(std::string_view line) {
  ASSIGN_OR_RETURN(const Json json, Unsealed(line));
  // The JSON library reports missing fields and wrong types with exceptions.
  try {
    return LineFrom(json);
  } catch (const std::exception& error) {
    return absl::InvalidArgumentError(error.what());
  }
}

}  // namespace paxsim
