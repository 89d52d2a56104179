#include "sim/store/real/waits.h"

#include <algorithm>
#include <map>

#include "sim/store/run/faults/fault_table.h"

namespace paxosstore::paxsim::real {
namespace {

bool Overlap(const Wait& wait, const AppliedFault& fault) {
  return wait.from <= fault.end && wait.to >= fault.begin;
}

bool IsFaulty(const AppliedFault& fault, NodeId node) {
  return (fault.nodes >> (node.value() - 1) & 1) != 0;
}

// Returns a fault that overlaps the wait, or null. Sets `*several` if there is more than one.
const AppliedFault* FindFault(const std::vector<AppliedFault>& faults, const Wait& wait,
                              bool* several) {
  const AppliedFault* found = nullptr;
  for (const AppliedFault& fault : faults) {
    if (!Overlap(wait, fault)) continue;
    *several = found != nullptr;
    found = &fault;
    if (*several) break;
  }
  return found;
}

}  // namespace

std::vector<WaitRow> LongestWaits(const std::vector<AppliedFault>& faults,
                                  const std::vector<Wait>& waits) {
  WaitRow calm{"no fault"}, mixed{"several at once"};
  std::map<sim::FaultKind, WaitRow> rows;
  for (const AppliedFault& fault : faults) {
    WaitRow& row = rows[fault.kind];
    row.fault = std::string(sim::ToString(fault.kind));
    ++row.times;
  }
  for (const Wait& wait : waits) {
    bool several = false;
    const AppliedFault* fault = FindFault(faults, wait, &several);
    WaitRow& row = several ? mixed : fault == nullptr ? calm : rows[fault->kind];
    const bool faulty = fault != nullptr && !several && IsFaulty(*fault, wait.node);
    Duration& longest = faulty ? row.faulty : row.others;
    longest = std::max(longest, wait.to - wait.from);
  }
  std::vector<WaitRow> all{calm};
  for (const sim::FaultKind kind : sim::StoreFaultKinds()) {
    if (rows.contains(kind)) all.push_back(rows[kind]);
  }
  if (mixed.others.ns > 0) all.push_back(mixed);
  return all;
}

}  // namespace paxosstore::paxsim::real
