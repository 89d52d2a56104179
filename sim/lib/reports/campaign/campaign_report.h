// The results of a campaign, as data for its page, its JUnit file and its JSON. They depend only on
// the set of its runs, not on their order or on the number of processes. Only Timing is different.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_CAMPAIGN_REPORT_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_CAMPAIGN_REPORT_H_

#include <paxsim/catalogue.h>
#include <paxsim/run_record.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace paxsim::reports {

// The runs that could tell whether the `when` of an event fires, and those in which it did.
struct ConditionCounts {
  uint64_t runs = 0;
  uint64_t fired = 0;
};

// Sums over runs, without canaries.
struct ScenarioRow {
  std::string name;  // "crashes"
  std::string path;
  uint64_t runs = 0;
  uint64_t failures = 0;
  uint64_t allowed_failures = 0;  // failures that the scenario allows
  uint64_t events = 0;
  Duration virtual_time = {};
  uint64_t answered = 0, unknown = 0, not_done = 0;
  Counts counters = {};
  uint64_t reruns = 0;
  Counts faults = {};
  std::map<std::string, ConditionCounts> conditions = {};  // The key describes the event.
};

// Failures with the same signature.
struct FailureGroup {
  std::string signature;
  std::vector<RunRecord> runs;  // ascending by seed; the first is stored
  // Relative to the report's folder; empty: does not exist.
  std::string stored;      // the failure file, for `paxsim replay`
  std::string trace;       // the page of the run
  std::string small_size;  // the size of `stored`: "2 fault events, 3 operations ..."
  // Whether these failures are known and do not make the campaign red (--fail-on new).
  bool tolerated = false;
};

// A stored failure that the campaign replayed before its seeds.
struct StoredRun {
  std::string path;
  std::string replay;     // the command that repeats the run
  std::string signature;  // empty if the run passed
  std::string what;       // the oracle and its message; empty if the run passed
  bool ended = true;      // false after a crash or a hang
  // Whether the file is from the --known directory and fails with the signature that it records.
  bool known = false;
  // Whether this failure is known and does not make the campaign red (--fail-on new).
  bool tolerated = false;

  bool failed() const { return !signature.empty(); }
  bool red() const { return failed() && !tolerated; }
};

// Runs with a planted bug, which the oracles must find.
struct CanaryRow {
  std::string bug;
  std::string mechanism;  // in one sentence
  std::string scenario;
  uint64_t runs = 0;
  uint64_t found = 0;
  // At least this many of a thousand runs find it, by the measurement in docs/PLANTED_BUGS.md.
  uint64_t expected_permille = 0;
};
struct Canaries {
  bool available = false;  // whether the program has bugs that can be canaries
  uint64_t one_in = 0;     // one in this many seeds is a canary; 0: none requested
  uint64_t runs = 0;
  uint64_t found = 0;
  double expected = 0;          // of `runs`
  double probability = 1;       // of finding no more than `found` if everything works
  bool too_few = false;         // so few were found that the campaign is red
  std::vector<CanaryRow> rows;  // by bug
};

struct SometimesRow {
  std::string name;
  std::string what;  // what has happened when the branch is passed
  uint64_t count = 0;
};

// The cases of an oracle, or of one of its rules, in all runs except the canaries.
struct OracleRow {
  Tally tally;
  uint64_t runs = 0;  // the runs in which it has judged any case
};

// The runs that continued past a violation that contains `text` (--continue-past). A run counts
// only for the first such violation.
struct KnownFailureRow {
  std::string text;
  uint64_t runs = 0;
};

// The latencies at healthy nodes while the other nodes were in the state `others`.
struct LatencyRow {
  std::string others;
  Latencies latencies;
};

// The only part that differs between equal campaigns.
struct Timing {
  uint64_t wall_ms = 0;  // summed over sessions and shards
  uint64_t cpu_us = 0;
  std::vector<uint64_t> scenario_cpu_us;  // in the order of the scenarios; empty: not known
};

struct CampaignReport {
  std::string title;    // the requested scenarios, such as "scenarios"
  std::string commit;   // the commit of the program that ran the campaign; may be empty
  std::string command;  // repeats this campaign
  // Which oracles cannot judge which programs of other builds: "old/paxsim-guest: elements agree".
  std::vector<std::string> unjudged;
  uint64_t first_seed = 1;
  std::optional<uint64_t> seeds;          // the requested number; nothing: limited by time
  std::optional<uint64_t> asked_time_ms;  // if the campaign was limited by time
  uint32_t shards = 1;                    // the number of shards of the campaign
  std::vector<uint32_t> missing_shards;   // 1 ... shards; shards without results
  uint64_t missing_runs = 0;  // requested runs without results: the campaign was interrupted
  bool cut_short = false;     // it had no limit but time, and was interrupted before that
  uint64_t trace_hash = 0;    // of all runs
  ScenarioRow all;            // name "all"
  std::vector<ScenarioRow> scenarios;  // in the campaign's order
  std::vector<FailureGroup> groups;    // by their first seed
  std::vector<StoredRun> stored_runs;  // by path
  Canaries canaries;
  bool sometimes_counted = false;
  bool sometimes_required = false;      // then the campaign is red if a branch was never reached
  std::vector<SometimesRow> sometimes;  // in the catalogue's order
  std::vector<WaitRow> waits;           // only of runs with real nodes (`paxsim real`)
  std::vector<LatencyRow> latencies;    // empty for runs with real nodes
  std::vector<KnownFailureRow> known_failures;
  // The kinds of faults that the program has, including all that were injected.
  std::vector<Catalogue::Kind> fault_kinds;
  std::vector<Catalogue::Counter> counters;  // the counters that have their own column
  std::map<std::string, OracleRow> oracles;  // by name
  Timing timing;

  // A campaign passes if no run has failed or is missing, the canaries were found, every `when` has
  // fired, and all rare branches were reached if that is required.
  // sim/lib/reports/campaign/verdict.h says in words what is wrong.
  bool green() const;
};

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_CAMPAIGN_REPORT_H_
