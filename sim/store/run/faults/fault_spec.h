// The random faults of a run, and how often they happen. A family whose `every` is zero is off.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_SPEC_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_SPEC_H_

#include <paxsim/families.h>

#include <map>
#include <string_view>

#include "sim/store/library.h"

namespace paxosstore::sim {

class FaultSpec : public FaultLimits {
 public:
  // Returns the rate of a family, such as "crashes". REQUIRES: fault_table.cc has its row.
  FaultRate& operator[](std::string_view family);
  const FaultRate& operator[](std::string_view family) const;

  // The chance that a membership change or a damaged disk gets an extra fault, which is triggered
  // by one of the steps of that change or of the disk's recovery.
  Ratio faults_at_steps;
  // The chance that the damage of a run may hit any node. Otherwise all of it hits the same random
  // minority.
  Ratio damage_anywhere{1, 8};

 private:
  std::map<std::string_view, FaultRate> rates_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_SPEC_H_
