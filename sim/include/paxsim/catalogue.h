// The names that the runs of a program can count, with their meanings. The catalogue is part of a
// campaign's header, so a report can also show what never happened, from the results file alone.
#ifndef PAXSIM_CATALOGUE_H_
#define PAXSIM_CATALOGUE_H_

#include <paxsim/buggify.h>
#include <paxsim/fault.h>

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace paxsim {

// The families of faults, by what they affect. Tables use the order of kFaultFamilies.
inline constexpr char kProcessFaults[] = "Process", kNetworkFaults[] = "Network",
                      kClockFaults[] = "Clock", kDiskFaultFamily[] = "Disk",
                      kOtherFaults[] = "Other";
inline constexpr const char* kFaultFamilies[] = {kProcessFaults, kNetworkFaults, kClockFaults,
                                                 kDiskFaultFamily, kOtherFaults};

// Each list is in the order in which a report shows it. A report adds the faults, rare branches,
// counters and latencies that runs have counted under other names.
struct Catalogue {
  struct Kind {
    std::string name;
    std::string family;  // one of kFaultFamilies
  };
  struct Branch {
    std::string name;
    std::string what;  // what has happened when the branch is reached
  };
  // A counter that gets its own column in the table of scenarios, and its own key in the JSON.
  struct Counter {
    std::string name;     // the key in RunResult::counters
    std::string title;    // the words after the sum, such as "files written"
    std::string column;   // the heading of the column, such as "Files"
    std::string meaning;  // an explanation below the table; may be empty
  };
  // A deliberate bug that some seeds run with (CampaignPlan::canary_of).
  struct Bug {
    std::string name;
    std::string mechanism;  // what the bug does, in one sentence
    // At least this many of a thousand runs with the bug find it.
    uint64_t expected_permille = 0;
  };

  std::vector<Kind> fault_kinds;  // only kinds that start a fault
  std::vector<Branch> rare_branches;
  std::vector<Counter> counters;
  std::vector<std::string> latencies;  // the keys of RunResult::latencies
  std::vector<Bug> canaries;
  // Whether the cases test different code, so that equal signatures in two of them may be different
  // bugs.
  bool cases_differ = false;
  // The names of the oracles, so that a report also shows those that have had no case.
  std::vector<std::string> oracles = {};
};

// Returns a catalogue of `rare_branches` and of those `kinds` that start a fault.
Catalogue CatalogueOf(std::span<const FaultKind> kinds, std::span<const PointInfo> rare_branches);

}  // namespace paxsim

#endif  // PAXSIM_CATALOGUE_H_
